// Benchmark setup for replication: the normal replica and master processes, with purpose-built clients.

import {
  type AnyProcess,
  createWorld,
  type Intervention,
  type Settings,
  uniformNetwork,
  type World,
} from '../../../src/kit/index.ts'
import { constantLatencyDisk } from '../../../src/kit/system/commonSettings.ts'
import { master } from '../protocol/master.ts'
import { replica } from '../protocol/replica.ts'
import { settings as specs } from '../settings.ts'

export interface Bench {
  readonly seed: string
  readonly replicas: number
  readonly clients: number
  readonly client: AnyProcess
  readonly settings: Settings
  readonly interventions: readonly Intervention[]
}

/** Creates a world without an observer, because benchmarks do not check guarantees. */
export function benchWorld({ seed, replicas, clients, client, settings, interventions }: Bench): World {
  const defaults = Object.fromEntries(specs.map((spec) => [spec.key, spec.default]))
  return createWorld({
    seed,
    nodes: [
      ...Array.from({ length: replicas }, (_, i) => ({ id: `n${i + 1}`, process: replica })),
      { id: 'm', process: master },
      ...Array.from({ length: clients }, (_, i) => ({ id: `c${i + 1}`, process: client })),
    ],
    settings: { ...defaults, ...settings },
    broken: [],
    network: uniformNetwork,
    disk: constantLatencyDisk,
    observer: null,
    interventions,
  })
}

/** The time by which the first configuration is active. */
export const READY_US = 1_000_000
