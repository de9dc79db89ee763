// Benchmark setup: one order across a given number of sites, with constant message latency. Used to count costs and to
// crash nodes at each step.

import {
  createWorld,
  type Distribution,
  type Intervention,
  type Json,
  type Settings,
  Trace,
  type World,
} from '../../../src/kit/index.ts'
import { observer } from '../observer/observer.ts'
import { client } from '../protocol/client.ts'
import { createSiteProcess } from '../protocol/site.ts'
import { diskWith } from '../scenarios/cluster.ts'
import { settings as specs } from '../settings.ts'

export const LATENCY_US = 10_000
export const SYNC_US = 1_000
export const ORDER_SENT_US = 100_000

export interface Bench {
  readonly sites: number
  /** The number of coordinators, 1 by default. Client c1 sends its request to the first one. */
  readonly coordinators?: number
  readonly seed?: string
  readonly settings: Settings
  readonly broken?: readonly string[]
  /** If true, the last site is out of stock and votes no. */
  readonly isRefused?: boolean
  /** The name of c1's request. Defaults to 'order'. */
  readonly wish?: string
  readonly interventions?: readonly Intervention[]
}

const participant = createSiteProcess('participant')
const coordinator = createSiteProcess('coordinator')

export function benchWorld(
  bench: Bench,
  isRecorded = true,
): { readonly world: World; readonly trace: Trace } {
  const { sites, coordinators = 1, isRefused = false, wish = 'order' } = bench
  const defaults = Object.fromEntries(specs.map((spec) => [spec.key, spec.default]))
  const latency: Distribution = { kind: 'constant', us: LATENCY_US }
  const nodes = [
    ...Array.from({ length: coordinators }, (_, i) => ({ id: `k${i + 1}`, process: coordinator })),
    ...Array.from({ length: sites }, (_, i) => ({
      id: `p${i + 1}`,
      process: participant,
      disk: rowsOf(isRefused && i === sites - 1, i),
    })),
    { id: 'c1', process: client },
  ]
  const trace = new Trace(nodes.map(({ id }) => id))
  const asked: Intervention = {
    id: 'order',
    atUs: ORDER_SENT_US,
    do: { kind: 'tell', node: 'c1', order: { name: wish } },
  }
  const world = createWorld(
    {
      seed: bench.seed ?? '1',
      nodes,
      settings: { ...defaults, workloadKeys: sites, ...bench.settings },
      broken: bench.broken ?? [],
      network: () => ({ latency, loss: 0, duplicate: 0 }),
      disk: () => ({ sync: { kind: 'constant', us: SYNC_US } }),
      observer,
      interventions: [asked, ...(bench.interventions ?? [])],
    },
    { trace: isRecorded ? trace : null },
  )
  return { world, trace }
}

function rowsOf(isEmpty: boolean, place: number): Json {
  const left = isEmpty ? 0 : 100
  return diskWith({ item: left, slot: left, c1: left, shop: 0, [`a${place + 1}`]: 100 })
}
