// The leader of one region. It executes requests on its own copy of the data, replies once the write is on its own disk,
// and replicates in the background.
//
// Every write carries a wall-clock timestamp, a Lamport timestamp and a vector clock. Both logical clocks tick on writes
// only. Replication is causal (Birman, Schiper and Stephenson, 1991): a region applies a write once, and only after all
// the writes that its origin had seen. Anti-entropy repairs whatever was lost or arrived too early: a region sends its
// vector, and its peers reply with the part of their log that the vector does not cover.

import { hueOf, type NodeId, type NodeState, type Process } from '../../../src/kit/index.ts'
import type { Message, RegionCtx, RegionDisk, RegionMemory, Replicate, Request, System } from '../system.ts'
import { noteResolution } from './notes.ts'
import { cellOf, computeValue, lowestBalance, replay, resolve } from './resolution.ts'
import { formatStamp, formatTask, formatUpdate, formatValue, formatVector } from './text.ts'
import {
  BALANCE,
  CART,
  countMissing,
  hasDependencies,
  hasSeen,
  type Vector,
  type Write,
  zeroVector,
} from './writes.ts'

type State = NodeState<RegionDisk, RegionMemory>

export const leader: Process<RegionDisk, RegionMemory, Message, System> = {
  name: 'leader',
  format: (isReplacement) => ({ log: [], executed: {}, actor: isReplacement ? '' : null }),
  boot(disk, ctx) {
    if (disk.actor === '') becomeNewActor(ctx)
    const { resolution, antiEntropyUs } = ctx.settings
    const data = replay(disk.log, resolution, ctx.broken)
    const memory = { data, resolution, vector: zeroVector(ctx.group('leader')), lamport: 0, rounds: 0 }
    for (const write of disk.log) advanceClocks(memory, write)
    if (disk.log.length > 0) ctx.note('replays', disk.log.length)
    ctx.setTimer('antiEntropy', antiEntropyUs)
    return memory
  },
  onMessage(state, from, message, ctx) {
    adoptStrategy(state, ctx)
    if (message.type === 'Request') onRequest(state, from, message, ctx)
    else if (message.type === 'Reply') ctx.sendAtOnce(message.client, message)
    else if (message.type === 'Digest') onDigest(state, from, message.vector, ctx)
    else onWrites(state, from, message, ctx)
  },
  onTimer(state, _timer, ctx) {
    adoptStrategy(state, ctx)
    state.memory.rounds++
    sendDigest(state.memory, ctx.peers, ctx)
    ctx.setTimer('antiEntropy', ctx.settings.antiEntropyUs)
  },
}

/**
 * Gives a region that lost its log a new actor name. If it restarted its sequence numbers from 1 under the old name,
 * other regions would treat its new writes as duplicates.
 */
function becomeNewActor(ctx: RegionCtx): void {
  const actor = `${ctx.id}@${ctx.now() / 1000}`
  ctx.write('actor', actor)
  ctx.sync()
  ctx.note('newActor', actor)
}

function adoptStrategy({ disk, memory }: State, ctx: RegionCtx): void {
  const { resolution } = ctx.settings
  if (resolution === memory.resolution) return
  memory.resolution = resolution
  memory.data = replay(disk.log, resolution, ctx.broken)
  ctx.note('replays', disk.log.length)
}

function onRequest(state: State, from: NodeId, request: Request, ctx: RegionCtx): void {
  const home = request.isForHome ? ctx.group('leader')[0]! : ctx.id
  if (home !== ctx.id) {
    ctx.note('forwards', formatTask(request), home)
    return ctx.sendAtOnce(home, request)
  }
  const { id, client, op, key } = request
  const isRead = op === 'read'
  if (!isRead) executeOnce(state, request, ctx)
  const last = state.disk.executed[client]
  if (!isRead && last?.id !== id) return
  const isOk = isRead || last!.isOk
  const value = isRead ? cellOf(state.memory.data, key).value : null
  const text = isRead ? formatValue(key, value) : isOk ? 'OK' : 'declined'
  if (isRead) ctx.note('reads', text, client)
  const reply = { type: 'Reply', id, client, isOk, value, vector: { ...state.memory.vector }, text } as const
  if (ctx.broken.acksBeforeSync === true) ctx.sendAtOnce(from, reply)
  else ctx.send(from, reply)
}

/**
 * Executes a request at most once. Declined requests are also recorded as executed, because otherwise a late duplicate
 * could succeed after the client was told that the request was declined.
 */
function executeOnce(state: State, request: Request, ctx: RegionCtx): void {
  const { id, client, op, key, arg } = request
  const { executed } = state.disk
  if (id <= (executed[client]?.id ?? -1)) return ctx.note('repeated', client)
  const { value } = cellOf(state.memory.data, key)
  const isOk = op !== 'withdraw' || lowestBalance(value) >= Number(arg)
  ctx.write('executed', { ...executed, [client]: { id, isOk } })
  if (isOk) return accept(state, request, ctx)
  ctx.sync()
  ctx.note('declines', formatTask(request), formatValue(key, value))
}

function accept({ disk, memory }: State, request: Request, ctx: RegionCtx): void {
  const { id, op, key, arg } = request
  const before = cellOf(memory.data, key)
  const actor = disk.actor ?? ctx.id
  const vector = { ...memory.vector }
  const seq = (vector[actor] ?? 0) + 1
  vector[actor] = seq
  const lamport = ctx.broken.lamportIgnoresPeers === true ? seq : memory.lamport + 1
  const value = computeValue(before.value, request)
  const write: Write = { id, op, key, arg, actor, seq, wallUs: ctx.wallNow(), lamport, vector, value }
  apply(memory, write, ctx)
  ctx.sync()
  const message = toMessage('Replicate', [write], memory, ctx)
  for (const peer of ctx.peers) ctx.send(peer, message)
  if (!ctx.isRecorded) return
  ctx.note('accepts', formatTask(write), formatStamp(write, memory.resolution), lamport, formatVector(vector))
  noteResolution(before, write, memory, ctx)
}

function onWrites({ memory }: State, from: NodeId, { type, writes }: Replicate, ctx: RegionCtx): void {
  let count = 0
  for (const write of writes) {
    if (hasSeen(memory.vector, write)) {
      if (ctx.broken.appliesDuplicates === true) updateData(memory, write, ctx)
    } else if (hasDependencies(memory.vector, write) || ctx.broken.ignoresCausalOrder === true) {
      const before = cellOf(memory.data, write.key)
      apply(memory, write, ctx)
      count++
      // An anti-entropy repair can contain thousands of writes, so emit a note only for the last write.
      if (ctx.isRecorded && write === writes.at(-1)) noteResolution(before, write, memory, ctx)
    } else {
      ctx.note('gap', from)
      if (type === 'Replicate') sendDigest(memory, [from], ctx)
      break
    }
  }
  const repeat = ctx.broken.appliesDuplicates === true ? 'reapplies' : 'duplicate'
  if (count === 0) return hasSeen(memory.vector, writes[0]!) ? ctx.note(repeat, from) : undefined
  ctx.sync()
  if (!ctx.isRecorded) return
  const change =
    writes.length === 1 ? formatUpdate(writes[0]!, memory.resolution) : `${count} of ${writes.length} writes`
  ctx.note('applies', change, from, memory.lamport, formatVector(memory.vector))
}

function apply(memory: RegionMemory, write: Write, ctx: RegionCtx): void {
  ctx.append('log', write)
  advanceClocks(memory, write)
  updateData(memory, write, ctx)
}

function advanceClocks(memory: RegionMemory, write: Write): void {
  memory.vector[write.actor] = write.seq
  memory.lamport = Math.max(memory.lamport, write.lamport)
}

function updateData({ data, resolution }: RegionMemory, write: Write, ctx: RegionCtx): void {
  data[write.key] = resolve(cellOf(data, write.key), write, resolution, ctx.broken)
}

function sendDigest({ vector }: RegionMemory, peers: readonly NodeId[], ctx: RegionCtx): void {
  if (ctx.broken.noAntiEntropy === true) return
  const digest = { type: 'Digest', vector: { ...vector } } as const
  for (const peer of peers) ctx.send(peer, digest)
}

/**
 * Replies to an anti-entropy digest with the writes that the sender lacks. The log is in causal order, so the sender
 * can apply those writes from first to last.
 */
function onDigest({ disk: { log }, memory }: State, from: NodeId, vector: Vector, ctx: RegionCtx): void {
  const count = countMissing(vector, memory.vector)
  const missing: Write[] = []
  for (let i = log.length - 1; i >= 0 && missing.length < count; i--)
    if (!hasSeen(vector, log[i]!)) missing.push(log[i]!)
  if (missing.length === 0) return
  ctx.note('repairs', from, missing.length)
  ctx.send(from, toMessage('Repair', missing.reverse(), memory, ctx))
}

function toMessage(
  type: Replicate['type'],
  writes: readonly Write[],
  { resolution }: RegionMemory,
  ctx: RegionCtx,
): Replicate {
  const hue = hueOf(ctx.group('leader').indexOf(ctx.id) + 1)
  if (writes.length > 1) return { type, writes, hue, text: `${writes.length} writes` }
  const write = writes[0]!
  const stamp = write.key === CART || write.key === BALANCE ? '' : ` @ ${formatStamp(write, resolution)}`
  return { type, writes, hue, text: formatUpdate(write, resolution) + stamp }
}
