// Measures the store as a black box. Each trial is a write, a pause and a read; extra writes or reads follow, to sample
// the latency tail. A single probe client next to the coordinator records the results. There is no other activity, so
// each trial matches the model of Bailis et al.

import type { NetworkOptions } from '../../../src/engine/network.ts'
import {
  type Ctx,
  createWorld,
  type Distribution,
  type NodeId,
  type Process,
  type Settings,
} from '../../../src/kit/index.ts'
import type { GetReply, QuorumMessage } from '../protocol/messages.ts'
import { replica } from '../protocol/quorum.ts'
import type { Version } from '../protocol/versions.ts'
import { settings as specs } from '../settings.ts'

export interface Experiment {
  readonly seed: string
  readonly n: number
  readonly r: number
  readonly w: number
  readonly asks: 'all' | 'enough'
  /** The delay between the write's acknowledgement and the start of the read. */
  readonly pauseUs: number
  readonly pairs: number
  readonly moreWrites: number
  readonly moreReads: number
  /** The cluster size. The first `n` nodes are the key's replicas. */
  readonly nodes: number
  /** Each operation picks its coordinator from these nodes at random. */
  readonly coordinators: readonly NodeId[]
  readonly legs: (from: NodeId, to: NodeId) => Readonly<Record<string, Distribution>>
}

/** Results in the order measured. Latencies are in µs. */
export interface Measurements {
  readonly writesUs: readonly number[]
  readonly readsUs: readonly number[]
  /** For each write-read pair, how many versions the read was behind the latest write. */
  readonly behind: readonly number[]
}

type MutableMeasurements = { readonly [K in keyof Measurements]: number[] }
type Memory = { startedUs: number; written: number }
type ProberCtx = Ctx<Record<string, never>, QuorumMessage>

/** This key always maps to n1 on the ring, because its character code is a multiple of every cluster size in use. */
const KEY = 'x'
const NEVER_US = 60_000_000

export function measure(experiment: Experiment): Measurements {
  const found: MutableMeasurements = { writesUs: [], readsUs: [], behind: [] }
  const { seed, nodes, legs } = experiment
  const network: NetworkOptions = { latency: { kind: 'constant', us: 0 }, loss: 0, duplicate: 0, legs }
  const world = createWorld({
    seed,
    nodes: [
      ...Array.from({ length: nodes }, (_, i) => ({ id: `n${i + 1}`, process: replica })),
      { id: 'c1', process: prober(experiment, found) },
    ],
    settings: settingsFor(experiment),
    // Read repair is off, because it would only propagate a version that the next write replaces.
    broken: ['noReadRepair'],
    network: () => network,
    disk: () => ({ sync: { kind: 'constant', us: 0 } }),
    observer: null,
    interventions: [],
  })
  while (!isOver(experiment, found) && world.step());
  return found
}

/**
 * Disables timeouts, hints, write-back and anti-entropy, so that a replica learns of a write only from the write
 * itself.
 */
function settingsFor({ n, r, w, asks }: Experiment): Settings {
  return {
    ...Object.fromEntries(specs.map((spec) => [spec.key, spec.default])),
    n,
    r,
    w,
    asks,
    writeBack: false,
    hints: false,
    exchangeEveryUs: 0,
    handoffAfterUs: NEVER_US,
    giveUpAfterUs: NEVER_US,
  }
}

function isOver(
  { pairs, moreWrites, moreReads }: Experiment,
  { writesUs, readsUs }: MutableMeasurements,
): boolean {
  return writesUs.length >= pairs + moreWrites && readsUs.length >= pairs + moreReads
}

function prober(
  experiment: Experiment,
  found: MutableMeasurements,
): Process<Record<string, never>, Memory, QuorumMessage> {
  const { pairs, moreWrites, pauseUs } = experiment
  return {
    name: 'prober',
    format: () => ({}),
    boot(_disk, ctx) {
      ctx.setTimer('write', 1)
      return { startedUs: 0, written: 0 }
    },
    onTimer({ memory }, timer, ctx) {
      memory.startedUs = ctx.now()
      if (timer === 'write') write(++memory.written, experiment, ctx)
      else read(memory.written, experiment, ctx)
    },
    onMessage({ memory }, _from, message, ctx) {
      const tookUs = ctx.now() - memory.startedUs
      if (message.type === 'PutReply') {
        found.writesUs.push(tookUs)
        if (memory.written <= pairs) return ctx.setTimer('read', pauseUs)
      }
      if (message.type === 'GetReply') {
        found.readsUs.push(tookUs)
        if (found.behind.length < pairs) found.behind.push(memory.written - newestIn(message))
      }
      ctx.setTimer(memory.written < pairs + moreWrites ? 'write' : 'read', 1)
    },
  }
}

function newestIn({ versions }: GetReply): number {
  return versions[0]?.n ?? 0
}

function write(n: number, { coordinators }: Experiment, ctx: ProberCtx): void {
  const seen = Object.freeze({ c1: n })
  const version: Version = Object.freeze({ value: n, writer: 'c1', n, stamp: n, seen })
  const glimpse = { shows: String(n), stamp: n, writer: 'c1' }
  ctx.send(oneOf(coordinators, ctx), {
    type: 'Put',
    serial: n,
    key: KEY,
    level: 'default',
    ...glimpse,
    version,
  })
}

function read(n: number, { coordinators }: Experiment, ctx: ProberCtx): void {
  ctx.send(oneOf(coordinators, ctx), { type: 'Get', serial: n, key: KEY, level: 'default', isAsk: false })
}

function oneOf(nodes: readonly NodeId[], ctx: ProberCtx): NodeId {
  return nodes[ctx.randomInteger('coordinator', 0, nodes.length - 1)]!
}
