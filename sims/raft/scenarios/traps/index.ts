// A short scenario for each implementation pitfall (trap) that has no lesson of its own.

import type { Scenario } from '../../system.ts'
import { diskAndSessionTraps } from './diskAndSessions.ts'
import { memberTraps } from './members.ts'
import { snapshotTraps } from './snapshots.ts'
import { transferTraps } from './transfer.ts'
import { scenarioOf } from './trap.ts'

export const trapScenarios: readonly Scenario[] = [
  ...snapshotTraps,
  ...memberTraps,
  ...transferTraps,
  ...diskAndSessionTraps,
].map(scenarioOf)
