// The lessons on retries, retry budgets, circuit breakers, connection pools and deadlines.

import type { Scenario } from '../../system.ts'
import { backoffNotEnough } from './backoff.ts'
import { breakerTooWide } from './breakerTooWide.ts'
import { gaveUp } from './gaveUp.ts'
import { hangingFriend } from './hangingFriend.ts'
import { staysDown } from './staysDown.ts'
import { tenSeconds } from './tenSeconds.ts'
import { threeLayers } from './threeLayers.ts'

export const retries: readonly Scenario[] = [
  staysDown,
  backoffNotEnough,
  tenSeconds,
  threeLayers,
  gaveUp,
  breakerTooWide,
  hangingFriend,
]
