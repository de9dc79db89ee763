// Lessons that compare two architectures for the same work, under the same faults.

import type { Scenario } from '../../system.ts'
import { leaderVsBalancer } from './leaderVsBalancer.ts'
import { monolithVsServices } from './monolithVsServices.ts'

export const architecture: readonly Scenario[] = [leaderVsBalancer, monolithVsServices]
