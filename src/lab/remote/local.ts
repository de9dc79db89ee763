// A lab that runs in the caller's thread: for tests, Node, and pages that cannot start a worker.

import { registryWith } from '../../document/registry.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { createLab } from './client.ts'
import { Host } from './host.ts'
import type { Lab } from './lab.ts'

export function createLocalLab(sims: readonly Sim[], loadExercises?: () => Promise<readonly Sim[]>): Lab {
  const host = new Host(registryWith(sims, loadExercises))
  return createLab((call) => host.answer(call))
}
