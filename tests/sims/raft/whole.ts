// Raft with all its stories: by itself it has only the one that the page opens with.

import { operationScenarios } from '../../../sims/raft/scenarios/operations/index.ts'
import { trapScenarios } from '../../../sims/raft/scenarios/traps/index.ts'
import { SIMS } from '../../../src/app/registry.ts'

export const sim = SIMS.find(({ id }) => id === 'raft')!

/** Those about elections and the log, for checks that look at every event. */
export const basicScenarios = sim.scenarios.filter(({ id }) =>
  [...operationScenarios, ...trapScenarios].every((other) => other.id !== id),
)
