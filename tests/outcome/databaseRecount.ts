// Runs a design under chaos and recounts its harms without the ledger: from the messages that users and databases
// received, and from the logs that are left at the end. The protocols' own observers check their guarantees meanwhile.

import { settingsOfShard } from '../../sims/load/model/databases/scope.ts'
import { listShards } from '../../sims/load/model/databases/status.ts'
import { sim } from '../../sims/load/sim.ts'
import { sim as quorum } from '../../sims/quorum/sim.ts'
import { sim as raft } from '../../sims/raft/sim.ts'
import { sim as replication } from '../../sims/replication/sim.ts'
import type { AnyProcess } from '../../src/engine/process.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import { designNodes } from '../design/frozen.ts'
import { type Fields, randomSpec } from './recorded.ts'

const S = 1_000_000
const CHAOS_US = 9 * S
const END_US = 24 * S
const SIMS = { replication, raft, quorum }

interface Request {
  readonly ask: Fields
  readonly startRow: number
  ackRow: number
  version: number
}

const idOf = ({ n, size }: Fields) => `${n}:${size}`

export function runUnderChaos(line: string, seed: number, wipes: readonly string[]) {
  const topology = designNodes(line)
  const server = topology.find(({ plan }) => plan!.shard)!.process
  const spec = randomSpec(
    sim,
    seed,
    { topology, crashes: [server], wipes: wipes.map((each) => each || server) },
    CHAOS_US,
  )
  const requests = new Map<string, Request>()
  /** The writes that reached a database, with their sender. */
  const asks: Fields[] = []
  const open = new Map<number, Request>()
  const watchUsers = ({ memory }: Fields, message: Fields | null) => {
    const jobs: Fields[] = memory.jobs.list.filter(Boolean)
    const ended = message?.type === 'Answer' && message.why === '' ? open.get(message.n) : undefined
    if (ended && !jobs.some(({ n }) => n === message!.n))
      Object.assign(ended, { ackRow: world.row, version: message!.version })
    open.clear()
    for (const { n, size, about } of jobs) {
      const ask = { n, size, ...about }
      if (!requests.has(idOf(ask)))
        requests.set(idOf(ask), { ask, startRow: world.row, ackRow: Infinity, version: 0 })
      open.set(n, requests.get(idOf(ask))!)
    }
  }
  const spy = (process: AnyProcess): AnyProcess => ({
    ...process,
    boot(disk, ctx) {
      if (process.name === 'users') open.clear()
      return process.boot(disk, ctx)
    },
    onMessage(state, from, message, ctx) {
      process.onMessage(state, from, message, ctx)
      if (process.name === 'users') watchUsers(state, message)
      else if (message.connection !== undefined) asks.push({ ...message, from })
    },
    onTimer(state, timer, ctx) {
      process.onTimer(state, timer, ctx)
      if (process.name === 'users') watchUsers(state, null)
    },
  })
  const violations: string[] = []
  const stop = { kind: 'plan', name: 'stop', nodes: ['users'], plan: { rate: 0 } } as const
  const world: World = createWorld({
    ...spec,
    nodes: spec.nodes.map((node) => ({ ...node, process: spy(node.process) })),
    interventions: [...spec.interventions, { id: 'stop', atUs: END_US / 2, do: stop }],
    observer: {
      ...sim.observer,
      after(truth, view, node, report) {
        sim.observer.after(truth, view, node, report)
        for (const observe of observers) observe(node)
      },
    },
  })
  const observers = listShards(world.nodes as never).map((shard) =>
    observeShard(world, shard.plan, violations),
  )
  world.advanceTo(END_US)
  return { world, requests: [...requests.values()], asks, violations }
}

/** Shows a protocol's observer the nodes of one shard, as if they were the whole world. */
function observeShard(world: World, plan: Fields, violations: string[]): (node: number) => void {
  const { observer, servers } = SIMS[plan.protocol as keyof typeof SIMS]
  const own = world.nodes.filter(({ id }) => plan.members.includes(id) || id === plan.manager)
  const scope = () =>
    own.map(({ id, up, paused, disk, memory }) => {
      const process = servers[id === plan.manager ? 1 : 0]!
      return { id, up, paused, disk, process, plan: {}, memory: memory?.protocol ?? null }
    })
  const truth = observer.start(scope())
  const report = { violate: (...what: unknown[]) => violations.push(what.join(' ')), note() {} }
  return (index) => {
    const node = own.indexOf(world.nodes[index]!)
    if (node < 0) return
    const { nowUs, row, faults, disturbedUs, farthestUs } = world
    const view = { nowUs, row, faults, disturbedUs, farthestUs, history: [], nodes: scope() }
    const settings = settingsOfShard(plan as never)
    observer.after(truth, { ...view, settings, unsynced: (id) => world.unsynced(id) }, node, report)
  }
}

type Run = ReturnType<typeof runUnderChaos>

/** By request: the values of its entries in the final logs, without those that repeat a session's serial number. */
function executedWrites({ world, asks }: Run): Map<string, number[]> {
  const senders = new Map(
    asks.map((ask) => [`${ask.from}@${ask.$meta?.call ?? 0}/${ask.connection} ${ask.c}`, ask]),
  )
  const executed = new Map<string, number[]>()
  for (const { leader } of listShards(world.nodes as never)) {
    const serials = new Map<string, number>()
    for (const { op, clientId, sequenceNum, value } of (leader!.disk as Fields).log) {
      if (op !== 'write' || sequenceNum <= (serials.get(clientId) ?? -1)) continue
      serials.set(clientId, sequenceNum)
      const ask = senders.get(`${clientId} ${sequenceNum}`)
      const id = ask === undefined ? clientId.split(':').slice(0, 2).join(':') : idOf(ask)
      executed.set(id, [...(executed.get(id) ?? []), value])
    }
  }
  return executed
}

function countStale({ requests }: Run, versionOf: (write: Request) => number): number {
  const acknowledged = requests.filter(({ ackRow }) => ackRow < Infinity)
  const writes = acknowledged.filter(({ ask }) => ask.writes)
  const misses = (read: Request) => (write: Request) =>
    write.ask.key === read.ask.key && write.ackRow < read.startRow && versionOf(write) > read.version
  return acknowledged.filter((read) => !read.ask.writes && writes.some(misses(read))).length
}

/** Each figure is a range. The end of a run does not show a duplicate, or a read's missed write, that was lost later. */
export function recount(run: Run): Record<string, readonly [min: number, max: number]> {
  const { world, requests, asks } = run
  const hasQueue = world.group('queue').length > 0
  const acknowledged = requests.filter(({ ask, ackRow }) => ackRow < Infinity && (ask.writes || hasQueue))
  const deliveries = ({ ask }: Request) => asks.filter((each) => idOf(each) === idOf(ask)).length
  const repeated = requests.filter((request) => deliveries(request) > 1).length
  const isWiped = world.interventions.some(({ do: command }) => command.kind === 'crash' && command.loseDisk)
  const stale = (min: number, max: number) => (hasQueue ? {} : { staleReads: [min, max] as const })
  const maxStale = countStale(run, ({ version }) => version)
  if (world.group('quorumNode').length > 0) {
    const minStale = countStale(run, (write) => (deliveries(write) === 1 ? write.version : 0))
    return {
      lostWrites: [0, isWiped ? acknowledged.length : 0],
      duplicateWrites: [0, repeated],
      ...stale(isWiped ? 0 : minStale, maxStale),
    }
  }
  const executed = executedWrites(run)
  const lost = acknowledged.filter(({ ask }) => !executed.has(idOf(ask))).length
  const duplicates = [...executed.values()].filter((values) => values.length > 1).length
  const minStale = countStale(run, ({ ask }) => executed.get(idOf(ask))?.[0] ?? 0)
  const isDurable = !isWiped && listShards(world.nodes as never)[0]!.plan.settings.acks !== 'none'
  return {
    lostWrites: [lost, lost],
    duplicateWrites: [duplicates, isDurable ? duplicates : repeated],
    ...stale(isDurable ? minStale : 0, isDurable ? minStale : maxStale),
  }
}
