// A cluster with spares and every mechanism on, whose members change under faults.

import { withSpares } from '../../../sims/raft/scenarios/cluster.ts'
import { sim } from '../../../sims/raft/sim.ts'
import type { Intervention } from '../../../src/engine/intervention.ts'
import type { Settings } from '../../../src/engine/process.ts'
import type { WorldSpec } from '../../../src/engine/worldSpec.ts'
import { specOf } from '../running.ts'
import { chaos } from './chaos.ts'
import { plan, tell } from './cluster.ts'

export const EVERYTHING: Settings = {
  reads: 'follower',
  batchReads: true,
  pipelineDepth: 2,
  parallelDisk: true,
  snapshotAfter: 4,
  trailingEntries: 1,
  keysPerChunk: 1,
  sessionTtlUs: 300_000,
  workloadEveryUs: 30_000,
  workloadKeys: 3,
}

/** Three voters, two spares and two clients. */
export function withSparesSpec(
  seed: string,
  settings: Settings,
  interventions: readonly Intervention[],
): WorldSpec {
  return specOf(sim, { ...sim.scenarios[0]!, topology: withSpares(3, 2, 2), settings, interventions }, seed)
}

export function operated(seed: string): WorldSpec {
  const orders = plan(
    [10, tell('n1', 'timeout')],
    [300, tell('c1', 'change', { voters: ['n1', 'n4', 'n5'], learners: ['n2'] })],
    [900, tell('c2', 'transfer', { server: 'n4' })],
    [1_300, tell('c1', 'replace', { server: 'n4', by: 'n3' })],
    [1_800, tell('c2', 'change', { voters: ['n1', 'n2', 'n3'] })],
  )
  const faults = chaos(seed, 3_000, ['n1', 'n2', 'n3', 'n4', 'n5']).filter((_, i) => i % 4 < 2)
  return withSparesSpec(seed, EVERYTHING, [...orders, ...faults])
}
