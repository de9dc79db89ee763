// The stories about running a cluster for years: snapshots, changing members, hand-over, reads at followers.

import type { Scenario } from '../../../../src/sim/scenario.ts'

export const operationScenarios: readonly Scenario[] = []
