// The stories that the first page does not wait for.

import type { Scenario } from '../../../src/sim/scenario.ts'
import { operationScenarios } from './operations/index.ts'
import { trapScenarios } from './traps/index.ts'

export const moreScenarios: readonly Scenario[] = [...operationScenarios, ...trapScenarios]
