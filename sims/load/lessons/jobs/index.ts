// Job queues, consumer groups and autoscaling.

import type { Scenario } from '../../system.ts'
import { celebrityPost } from './celebrityPost.ts'
import { poison } from './poison.ts'
import { scaledTooLate } from './scaledTooLate.ts'
import { seenAgain } from './seenAgain.ts'

export const jobs: readonly Scenario[] = [seenAgain, poison, celebrityPost, scaledTooLate]
