// Queues, balancing and overload: the lessons after the first.

import type { Scenario } from '../../system.ts'
import { checksTooEager } from './checksTooEager.ts'
import { longerQueue } from './longerQueue.ts'
import { newestFirst } from './newestFirst.ts'
import { oneLine } from './oneLine.ts'
import { slowOne } from './slowOne.ts'
import { twoRandom } from './twoRandom.ts'

export const overload: readonly Scenario[] = [
  oneLine,
  twoRandom,
  slowOne,
  checksTooEager,
  longerQueue,
  newestFirst,
]
