// Measures how many acknowledged writes an async failover loses: those that arrived within one replication lag of the
// crash. With random arrivals, the count is Poisson distributed with mean rate × lag.

import {
  type Ctx,
  ln,
  type Process,
  percentile,
  type Table,
  type TableRow,
  type World,
} from '../../../src/kit/index.ts'
import { idOf } from '../protocol/log.ts'
import type { ReplicationMessage } from '../protocol/messages.ts'
import type { Disk, Memory as ReplicaMemory } from '../protocol/state.ts'
import { benchWorld, READY_US } from './bench.ts'

const RATE = 100
const LAG_US = 100_000
const CRASH_US = READY_US + 500_000

interface Memory {
  n: number
  acked: string[]
}

/**
 * An open-loop client: it sends writes at random times, regardless of how many are pending. Each write uses its own
 * session.
 */
const openLoopClient: Process<object, Memory, ReplicationMessage> = {
  name: 'client',
  format: () => ({}),
  boot(_disk, ctx) {
    ctx.setTimer('next', READY_US)
    return { n: 0, acked: [] }
  },
  onTimer({ memory }, _timer, ctx) {
    memory.n++
    const primary = ctx.group('replica')[0]!
    const { n } = memory
    const what = { op: 'write', key: 'x', level: 'strong', seen: 0 } as const
    ctx.send(primary, { type: 'Request', value: n, clientId: `${ctx.id}-${n}`, sequenceNum: n, ...what })
    ctx.setTimer('next', pauseUs(ctx))
  },
  onMessage({ memory }, _from, m, ctx) {
    if (m.type === 'Reply' && m.status === 'OK')
      memory.acked.push(idOf({ clientId: `${ctx.id}-${m.sequenceNum}`, sequenceNum: m.sequenceNum }))
  },
}

function pauseUs(ctx: Ctx<object, ReplicationMessage>): number {
  return Math.ceil((-ln(1 - ctx.random('pause')) * 1_000_000) / RATE)
}

/** Runs until another replica is primary, and returns the number of acknowledged writes that the new primary lacks. */
function countLostWrites(seed: string): number {
  const world = benchWorld({
    seed,
    replicas: 3,
    clients: 1,
    client: openLoopClient,
    settings: { acks: 'none', shipDelayUs: LAG_US, latencyMinUs: 1_000, latencyMaxUs: 1_000, diskSyncUs: 1 },
    interventions: [{ id: 'crash', atUs: CRASH_US, do: { kind: 'crash', node: 'n1' } }],
  })
  world.advanceTo(CRASH_US)
  while (nextPrimary(world) === null && world.step());
  const has = new Set((nextPrimary(world)?.disk.log ?? []).map(idOf))
  const { acked }: Memory = world.nodes.find((node) => node.process === 'client')!.memory
  return acked.filter((id) => !has.has(id)).length
}

function nextPrimary({ nodes }: World): { readonly disk: Disk } | null {
  const isPrimary = (memory: ReplicaMemory | null, id: string) =>
    memory?.isActive === true && memory.configuration?.members[0] === id
  return nodes.find(({ process, id, memory }) => process === 'replica' && isPrimary(memory, id)) ?? null
}

function rows(effort: 'short' | 'full'): readonly TableRow[] {
  const trials = effort === 'full' ? 2000 : 200
  const lost = Array.from({ length: trials }, (_, i) => countLostWrites(String(i + 1)))
  const mean = lost.reduce((sum, n) => sum + n, 0) / trials
  const variance = lost.reduce((sum, n) => sum + (n - mean) * (n - mean), 0) / (trials - 1)
  const expected = (RATE * LAG_US) / 1_000_000
  // The tolerance is three standard errors of the sample mean and variance of a Poisson distribution.
  const error = 3 * Math.sqrt(expected / trials)
  const spread = 3 * Math.sqrt((expected + 2 * expected * expected) / trials)
  const row = (label: string, measured: number, published: number, allowed: number) => ({
    label,
    measured,
    published,
    allowed,
    unit: 'writes',
  })
  return [
    row('mean', mean, expected, error),
    row('variance', variance, expected, spread),
    row('median', percentile(lost, 0.5) ?? 0, 10, 1),
    row('99th percentile', percentile(lost, 0.99) ?? 0, 18, effort === 'full' ? 1 : 3),
  ]
}

export const lostWrites: Table = {
  id: 'failover',
  title: 'Acknowledged writes lost by an asynchronous failover, 100 writes a second, 100 ms behind',
  source: 'Poisson(rate × lag): mean, variance and median 10, 99th percentile 18',
  rows,
}
