// Handles writes on an isolated replica. If the settings allow it, a partitioned replica accepts writes without
// replicating them, and stores them separately from the shared log. After reconnecting, the replica sends the primary
// its final value for each key (the handover). The primary appends these writes to the log, applying the conflict
// policy to keys that were written on both sides. The replica retains the writes until the primary confirms that they
// are committed.

import type { NodeId } from '../../../src/kit/index.ts'
import { localValueOf } from './apply.ts'
import { countSharedEntries, findConflictingWrites, resolve } from './conflicts.ts'
import { idOf } from './log.ts'
import { appendItem, cellOf, displayValue, frozenCopy, isExecuted } from './machine.ts'
import type { HandedOver, HandedWrite, Handover, Request } from './messages.ts'
import { shipNew } from './shipping.ts'
import {
  configurationOf,
  type IsolatedWrite,
  isCutOff,
  isFirst,
  mayAct,
  persist,
  type ReplicaCtx,
  type State,
} from './state.ts'

type IsolatedWriteRequest = Pick<Request, 'clientId' | 'sequenceNum' | 'key' | 'value'> & {
  readonly op: 'write' | 'append'
}

/** Stores a write on this replica only, and acknowledges it. */
export function acceptIsolatedWrite(
  state: State,
  from: NodeId,
  m: IsolatedWriteRequest,
  ctx: ReplicaCtx,
): void {
  const { disk, memory } = state
  const isHere = disk.alone.some(
    ({ clientId, sequenceNum }) => clientId === m.clientId && sequenceNum === m.sequenceNum,
  )
  if (!isHere && !isExecuted(memory.machine, m.clientId, m.sequenceNum)) {
    const { op, key, value, clientId, sequenceNum } = m
    const number = disk.aloneCount + 1
    ctx.write('aloneCount', number)
    const stampUs = ctx.wallNow()
    const after = memory.machine.applied
    const afterEpoch = disk.log[after - 1]?.epoch ?? 0
    const result = op === 'append' ? appendItem(localValueOf(state, key).value, value) : value
    ctx.append('alone', { number, op, key, value, clientId, sequenceNum, stampUs, result, after, afterEpoch })
    ctx.note('takenAlone', from, key, displayValue(value))
  }
  persist(state, ctx)
  const { sequenceNum } = m
  const index = memory.machine.applied
  const version = idOf(m)
  ctx.send(from, { type: 'Reply', sequenceNum, status: 'OK', response: null, version, index, hint: null })
}

/**
 * Called when the lease expires. Pending writes at level `available` are accepted locally, without waiting for the
 * other replicas.
 */
export function acceptWaitingWritesLocally(state: State, ctx: ReplicaCtx): void {
  const { memory } = state
  for (const { client, level, op, ...write } of memory.waiting)
    if (level === 'available' && (op === 'write' || op === 'append'))
      acceptIsolatedWrite(state, client, { ...write, op }, ctx)
  memory.waiting = memory.waiting.filter(({ level }) => level !== 'available')
}

// Sending the writes accepted during a partition to the primary, after reconnecting.

/**
 * Hands over the writes that this replica accepted while partitioned: sends them to the primary or, if this replica is
 * the primary, appends them to the log. Called on every heartbeat until the handover is complete.
 */
export function handOver(state: State, ctx: ReplicaCtx): void {
  const { disk, memory } = state
  const first = configurationOf(state)?.members[0]
  if (disk.alone.length === 0 || first === undefined || isCutOff(state, ctx) || !memory.isActive) return
  if (ctx.broken.dropsAlone === true) {
    ctx.note('aloneForgotten', disk.alone.length)
    return ctx.write('alone', [])
  }
  const writes = handedWrites(state)
  const afterEpochs = writes.map(({ key }) => disk.alone.find((write) => write.key === key)!.afterEpoch)
  const handover: Handover = { type: 'Handover', writes, $meta: { afterEpochs } }
  if (first !== ctx.id) ctx.send(first, handover)
  else if (mayAct(state, ctx) && integrate(state, ctx.id, handover, ctx))
    dropHandedOverWrites(state, lastWriteNumber(writes), ctx)
}

/**
 * Coalesces the writes accepted during a partition into one item per key, holding the key's final value. The items are
 * ordered by each key's last write.
 */
function handedWrites({ disk: { alone } }: State): readonly HandedWrite[] {
  const keys = [...new Set(alone.map(({ key }) => key))]
  const writes = keys.map((key): HandedWrite => {
    const own = alone.filter((write) => write.key === key)
    const { number, stampUs, result } = own.at(-1)!
    return {
      key,
      value: frozenCopy(result),
      ids: own.map(idOf),
      isAddition: own.every(({ op }) => op === 'append'),
      stampUs,
      after: own[0]!.after,
      number,
    }
  })
  return Object.freeze(writes.sort((a, b) => a.number - b.number))
}

function lastWriteNumber(writes: readonly HandedWrite[]): number {
  return writes.at(-1)?.number ?? 0
}

export function onHandover(state: State, from: NodeId, m: Handover, ctx: ReplicaCtx): void {
  if (!isFirst(state, ctx.id) || !mayAct(state, ctx)) return ctx.note('handoverIgnored', from)
  if (!integrate(state, from, m, ctx)) return
  persist(state, ctx)
  ctx.send(from, { type: 'HandedOver', upTo: lastWriteNumber(m.writes) })
}

/**
 * Appends the writes that a replica accepted while partitioned, unless they are already in the log. Returns true once
 * all of them are committed.
 */
function integrate(state: State, from: NodeId, { writes, $meta }: Handover, ctx: ReplicaCtx): boolean {
  const { memory } = state
  const done = memory.machine.sessions[sessionOf(from)]?.sequenceNum ?? 0
  const inLog = Math.max(done, memory.integrating[from] ?? 0)
  const news = writes
    .map((write, i) => ({
      ...write,
      after: countSharedEntries(state.disk.log, write.after, $meta.afterEpochs[i]!),
    }))
    .filter(({ number }) => number > inLog)
  for (const write of news) integrateOne(state, from, write, ctx)
  if (news.length > 0) {
    memory.integrating[from] = lastWriteNumber(writes)
    shipNew(state, ctx)
  }
  return done >= lastWriteNumber(writes)
}

/** The session id under which to log the writes that a replica accepted while partitioned. */
function sessionOf(replica: NodeId): string {
  return `${replica}!`
}

function integrateOne(state: State, from: NodeId, mine: HandedWrite, ctx: ReplicaCtx): void {
  const { disk } = state
  const clientId = sessionOf(from)
  const theirs = findConflictingWrites(
    disk.log,
    valueInLog(state, mine.key),
    mine,
    (entry) => entry.clientId === clientId,
  )
  const { conflicts } = ctx.settings
  const { value, drops } = resolve(conflicts, mine, theirs)
  ctx.append('log', {
    epoch: disk.epoch,
    op: 'resolve',
    key: mine.key,
    value: frozenCopy(value),
    clientId,
    sequenceNum: mine.number,
    client: '',
    stampUs: Math.max(mine.stampUs, theirs?.stampUs ?? 0),
    takes: mine.ids,
    drops,
  })
  ctx.note(theirs === null ? 'handedIn' : 'conflict', from, mine.key, displayValue(value), conflicts)
}

/** The value that a key will have once the whole log is applied. */
function valueInLog({ disk, memory }: State, key: string) {
  const { machine } = memory
  let value = cellOf(machine, key)?.value ?? null
  for (const entry of disk.log.slice(machine.applied))
    if (entry.key === key) value = entry.op === 'append' ? appendItem(value, entry.value) : entry.value
  return value
}

export function onHandedOver(state: State, from: NodeId, m: HandedOver, ctx: ReplicaCtx): void {
  ctx.note('handedOver', from, m.upTo)
  dropHandedOverWrites(state, m.upTo, ctx)
}

function dropHandedOverWrites({ disk }: State, upTo: number, ctx: ReplicaCtx): void {
  const left = disk.alone.filter(({ number }: IsolatedWrite) => number > upTo)
  if (left.length < disk.alone.length) ctx.write('alone', left)
}
