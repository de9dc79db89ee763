// A Kafka broker in a design. Kafka's own process replicates the partitions, and this host connects it to the
// design's producers and consumers.

import { MS, type NodeId, type NodeState } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import { adaptServers, callsOf, type LoadCtx } from '../calls/callState.ts'
import type { Ask } from '../requests/messages.ts'
import { addReceipt, noReceipts } from '../requests/receipts.ts'
import { replyTo } from '../requests/requestMetadata.ts'
import { onRequest, sendResponses } from './append.ts'
import { onConsumerFetch, servePolls } from './deliver.ts'
import { kafka } from './kafka.ts'
import { StreamScope } from './scope.ts'
import { type BrokerDisk, type BrokerMemory, findLed, type Host, listEpochEnds, logOf } from './state.ts'

/** A busy leader answers its followers at most this often, which bounds the number of replication events. */
const BATCH_US = 10 * MS
/**
 * The replication lag with acks=1, as for an async database. Without one, a crash could hardly lose a record, because
 * messages that were already sent survive it.
 */
const LAG_US = 50 * MS

export const broker: Process<BrokerDisk, BrokerMemory> = {
  name: 'broker',
  format: (isReplacement) => ({ accepted: 0, ...kafka.broker.format(isReplacement) }),

  boot(disk, ctx) {
    const scope = new StreamScope(ctx)
    const partitions = Array.from({ length: scope.stream.partitions }, (_, part) => kafka.partitionAt(part))
    for (const partition of partitions) if (!(partition in disk)) ctx.write(partition, [])
    ctx.sync()
    return {
      protocol: { defersFetches: true, ...kafka.broker.boot(disk, scope.ctx) },
      open: {},
      early: {},
      earlyFetches: {},
      polls: partitions.map(() => []),
      unshipped: [],
      shipUs: 0,
      isShipScheduled: false,
      clients: [],
      requests: 0,
      calls: callsOf(ctx as unknown as LoadCtx),
      receipts: noReceipts(),
      bootUs: ctx.now(),
    }
  },

  onPlan: ({ memory }, ctx) => adaptServers(memory.calls, ctx),

  onMessage(state, from, m, ctx) {
    const host = enter(state, ctx)
    if (m.type === 'Kafka') for (const message of m.messages) onKafkaMessage(host, from, message)
    else if (!host.memory.clients.includes(from)) host.memory.clients.push(from)
    if (m.type === 'Ask') onAsk(host, from, m)
    else if (m.type === 'Fetch') onConsumerFetch(host, from, m)
    else if (m.type === 'FindLeaders') sendLeaders(host, [from])
    else if (m.type === 'Check') ctx.send(from, { type: 'Alive', round: m.round })
    finish(host)
  },

  onTimer(state, timer, ctx) {
    const host = enter(state, ctx)
    if (timer === 'replicate') ship(host)
    else kafka.broker.onTimer(host.state, 'heartbeat', host.scope.ctx)
    finish(host)
  },
}

function enter({ disk, memory }: NodeState<BrokerDisk, BrokerMemory>, ctx: Host['ctx']): Host {
  return { disk, memory, state: { disk, memory: memory.protocol }, scope: new StreamScope(ctx), ctx }
}

function onAsk(host: Host, from: NodeId, ask: Ask): void {
  const { part } = ask.produce!
  if (findLed(host, part)) {
    onRequest(host, from, ask)
    return afterProgress(host, part)
  }
  host.ctx.note('redirects', ask.n)
  host.ctx.send(from, replyTo(ask, 'moved'))
  sendLeaders(host, [from])
}

function onKafkaMessage(host: Host, from: NodeId, message: kafka.Message): void {
  const { memory, state, scope } = host
  if (message.type === 'Metadata') return onMetadata(host, from, message)
  if (message.type === 'Fetch' && message.epoch > (state.memory.states[message.partition]?.epoch ?? 0))
    memory.earlyFetches[`${from} ${message.partition}`] = { from, fetch: message }
  kafka.broker.onMessage(state, from, message, scope.ctx)
  if (message.type === 'Fetch') afterProgress(host, Number(message.partition.slice(1)))
}

function onMetadata(host: Host, controller: NodeId, message: kafka.Message & { type: 'Metadata' }): void {
  const { disk, memory, state, scope, ctx } = host
  const before = message.states.map(({ partition }) => state.memory.replicas[partition]?.state)
  const receipts = memory.receipts.total
  kafka.broker.onMessage(state, controller, message, scope.ctx)
  for (const [part, old] of before.entries()) {
    const now = findLed(host, part)?.replica.state
    if (now === undefined || now === old) continue
    afterProgress(host, part)
    if (now.epoch === old?.epoch) continue
    const [{ epoch, uncleanEpoch }, ends] = [now, listEpochEnds(logOf(disk, part))]
    addReceipt(
      memory.receipts,
      { kind: 'takeover', part, epoch, ends, isUnclean: uncleanEpoch === epoch },
      ctx,
    )
  }
  // Real clients refresh their metadata when a connection closes. Here there are no connections, so they are told.
  if (memory.receipts.total > receipts) sendLeaders(host, memory.clients)
  const fetches = Object.values(memory.earlyFetches)
  memory.earlyFetches = {}
  for (const { from, fetch } of fetches) onKafkaMessage(host, from, fetch)
}

function sendLeaders({ state, ctx }: Host, clients: readonly NodeId[]): void {
  const leaders = Object.values(state.memory.states).map(({ leader, epoch }) => ({ leader, epoch }))
  for (const client of clients) ctx.sendAtOnce(client, { type: 'Leaders', leaders })
}

/** Runs when a partition's log or high watermark may have grown. */
function afterProgress(host: Host, part: number): void {
  const { unshipped } = host.memory
  const { length } = logOf(host.disk, part)
  const isAwaited = Object.values(findLed(host, part)?.replica.parked ?? {}).some(
    ({ offset }) => offset < length,
  )
  if (isAwaited && !unshipped.includes(part)) unshipped.push(part)
  servePolls(host, part)
}

function finish(host: Host): void {
  const { memory, scope, ctx } = host
  if (memory.unshipped.length > 0 && !memory.isShipScheduled) {
    const waitUs = scope.stream.acks === 'all' ? memory.shipUs + BATCH_US - ctx.now() : LAG_US
    memory.isShipScheduled = waitUs > 0
    if (waitUs > 0) ctx.setTimer('replicate', waitUs)
    else ship(host)
  }
  sendResponses(host)
  scope.flush()
}

function ship(host: Host): void {
  const { memory, ctx } = host
  memory.shipUs = ctx.now()
  memory.isShipScheduled = false
  for (const part of memory.unshipped.splice(0)) {
    const local = findLed(host, part)
    if (local) kafka.answerFetches(local, false)
  }
}
