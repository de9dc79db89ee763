// Translates each request into replication protocol operations once a worker has processed the request, and translates
// the protocol's replies into responses.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { NodeState } from '../../../../src/kit/index.ts'
import type { HostedReply, HostedRequest } from '../../../../src/kit/system/hosted.ts'
import { applyAccess, type Row } from '../actions/rows.ts'
import { restoredVersionOf, tableStatusOf } from '../backups/replicated.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { recordChange } from '../changes/feed.ts'
import type { FailureReason } from '../requests/messages.ts'
import { addReceipt, pathOf } from '../requests/receipts.ts'
import { isWrite } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'
import { finishRequest } from '../servers/service.ts'
import { type Evaluation, evaluate, rowAtVersion } from './conditions.ts'
import { usesIdempotencyKey } from './idempotency.ts'
import { parsePayload, serializePayload } from './payload.ts'
import type { Scope } from './scope.ts'
import type { DatabaseMemory } from './server.ts'
import { countRequest, keyField, passesFence } from './store.ts'
import { versionAt } from './versions.ts'

export interface Operation extends HostedRequest {
  readonly job: number
  /** The row of the reply, if it was decided before the protocol ran. */
  readonly result?: { readonly row?: Row; readonly isRefused?: true }
}

/** The context for handling one event on one database server. */
export interface Host {
  readonly memory: DatabaseMemory
  /** The node's state as the embedded replication protocol sees it. */
  readonly state: NodeState<unknown, unknown>
  readonly scope: Scope
  readonly ctx: LoadCtx
}

/** Bounds the number of requests that wait for replicas, like a connection limit. */
const MAX_OPERATIONS = 1_000
const READER = 'reader'
/** The key of entries that change nothing, and only wait for the entries before them to commit. */
const BARRIER = 'barrier'

export function startOperation(host: Host, at: number): void {
  const { memory, scope, ctx } = host
  const job = memory.jobs.list[at]!
  if (job.why !== '' || countRequest(memory, job, ctx)) return finishRequest(memory, at, ctx)
  if (memory.term === 0 && needsLeader(job, scope)) return fail(host, at, 'moved')
  // Writes can wait for a standby indefinitely, which must not lock out reads.
  const isLimited = !scope.settings.strictSync || isWrite(job.about)
  if (isLimited && memory.operations.length >= MAX_OPERATIONS) return fail(host, at, 'full')
  const status = tableStatusOf(host)
  if (status !== 'online' && job.about?.tags?.swap === undefined) return fail(host, at, status)
  ctx.note('submits', job.n)
  const swap = job.about?.tags?.swap
  if (swap !== undefined && scope.protocol.latest(host.state, swap.name) === swap.expected)
    writeToLog(host, at, swap.name, swap.next)
  else if (!isWrite(job.about)) read(host, at, swap?.name ?? keyField(job.about?.key ?? 0), false)
  else if (scope.protocol.log === undefined) read(host, at, keyField(writtenKey(job)), true)
  else if (checkFence(host, job)) writeToLog(host, at, keyField(writtenKey(job)), null)
  else finishRequest(memory, at, ctx)
}

export function needsLeader({ about }: Pick<Job, 'about'>, { protocol, settings }: Scope): boolean {
  if (protocol.log === undefined) return false
  return settings.reads !== 'anywhere' || isWrite(about) || about?.tags?.swap !== undefined
}

/** The key that the request writes. A job without a key is recorded under key 0. */
function writtenKey({ about }: Job): number {
  return about!.writes ? about!.key! : 0
}

function read(host: Host, job: number, key: string, isForWrite: boolean): void {
  submit(host, { session: READER, serial: ++host.memory.serial, key, value: null, isForWrite, job })
}

export function submit({ memory, state, scope }: Host, operation: Operation): void {
  const { protocol } = scope
  if (operation.job >= 0) memory.operations.push(operation)
  protocol.server.onMessage(state, operation.session, protocol.toMessage(operation, scope), scope)
}

/**
 * Checks the request's fencing token. The highest token is stored as an ordinary key and is logged before the write
 * itself, so the write cannot survive a failover unless the token survives too.
 */
function checkFence(host: Host, job: Job): boolean {
  const fence = job.about!.tags?.fence
  if (fence === undefined) return true
  const { name, token } = fence
  const highest = host.scope.protocol.latest(host.state, name)
  if (token > highest)
    submit(host, { session: name, serial: token, key: name, value: token, isForWrite: false, job: -1 })
  return passesFence(job, highest, host.ctx)
}

/**
 * Submits a write to the replicated log. Each idempotency key gets its own client session, so the protocol's
 * deduplication table recognizes a retry even after a failover.
 */
function writeToLog(host: Host, at: number, key: string, value: number | null): void {
  const { memory, state, scope, ctx } = host
  const log = scope.protocol.log!
  const job = memory.jobs.list[at]!
  const { n, size, from, c, callEpoch, about } = job
  const hasKey = usesIdempotencyKey(ctx, n, about!.job)
  const session = hasKey
    ? `${n}:${size}:${about!.tags?.lineage ?? 0}`
    : `${from}@${callEpoch}/${about!.connection}`
  const serial = hasKey ? 1 : c
  const executed = log.session(state.memory, session)?.sequenceNum ?? -1
  // A later request from this session has already been executed, so this one is a delayed duplicate. Fail it here,
  // because the protocol would ignore it without replying.
  if (executed > serial) return fail(host, at, 'expired')
  if (hasKey && executed === serial) ctx.note('knownKey', n)
  const index = log.entriesOn(state.disk).length + 1
  const version = versionAt(memory.term, index)
  const { box, capturesChanges } = boxPlan(ctx)
  const change = capturesChanges && value === null && recordChange(job, `${box} ${session} ${serial}`, ctx)
  const operation = { session, serial, key, value: value ?? version, isForWrite: false, job: at }
  const access = about!.tags?.access
  const evaluation = access && evaluate(host, operation, access, ctx.wallNow())
  if (evaluation?.kind === 'resent') return submit(host, { ...operation, key: BARRIER })
  if (evaluation?.kind === 'refused') return confirmRefusal(host, operation, evaluation)
  submit(
    host,
    Object.assign(serializePayload({ ...evaluation?.payload, ...(change && { change }) }), operation),
  )
  if (value === null && log.entriesOn(state.disk).length >= index) propose(host, job, version, session)
}

/** A refusal is a read, so it needs a committed row and a leader that has not been deposed. */
function confirmRefusal(
  host: Host,
  { job, key }: Operation,
  { row, isCommitted }: Extract<Evaluation, { kind: 'refused' }>,
): void {
  const { memory, ctx } = host
  const result = { isRefused: true, ...(row && { row }) } as const
  const serial = ++memory.serial
  const session = isCommitted ? READER : `${BARRIER} ${ctx.id}@${memory.tries.bootUs}/${serial}`
  submit(host, {
    session,
    serial,
    key: isCommitted ? key : BARRIER,
    value: isCommitted ? null : 0,
    job,
    result,
  })
}

/**
 * Submits a quorum write. The new version comes from a hybrid logical clock in milliseconds. The new version is greater
 * than the version being replaced, and is unique to this coordinator.
 */
function writeToQuorum(host: Host, { job, key }: Operation, { value: found, stored }: HostedReply): void {
  const { memory, scope, ctx } = host
  const { members } = scope.shard
  memory.clock =
    Math.max(memory.clock, Math.floor(found / members.length), Math.floor(ctx.wallNow() / 1000)) + 1
  const value = memory.clock * members.length + members.indexOf(ctx.id)
  const access = memory.jobs.list[job]!.about!.tags?.access
  const result = access && { row: applyAccess(parsePayload(stored).row, access, ctx.wallNow())! }
  const operation = { session: READER, serial: ++memory.serial, key, value, isForWrite: false, job }
  submit(host, result ? { result, ...serializePayload(result), ...operation } : operation)
  propose(host, memory.jobs.list[job]!, value, '')
}

function propose({ memory, ctx }: Host, job: Job, version: number, session: string): void {
  const { n, size, from, about } = job
  const [key, epoch] = [writtenKey(job), memory.term]
  addReceipt(
    memory.receipts,
    {
      kind: 'proposed',
      n,
      size,
      from: from!,
      job: about!.job ?? 0,
      path: pathOf(about),
      epoch,
      key,
      version,
      session,
    },
    ctx,
  )
}

/** Handles the protocol's reply. Requests with the same idempotency key all wait for the same reply. */
export function onReply(host: Host, session: string, reply: HostedReply): void {
  const { operations } = host.memory
  const isAnswered = (each: Operation) => each.serial === reply.serial && each.session === session
  for (let at = operations.findIndex(isAnswered); at >= 0; at = operations.findIndex(isAnswered)) {
    const operation = operations.splice(at, 1)[0]!
    if (reply.status !== 'ok') fail(host, operation.job, reply.status === 'moved' ? 'moved' : 'noQuorum')
    else if (operation.isForWrite) writeToQuorum(host, operation, reply)
    else if (host.memory.jobs.list[operation.job]!.about?.tags?.access) answerWithRow(host, operation, reply)
    else succeed(host, operation, reply.value)
  }
}

function succeed(host: Host, operation: Operation, found: number): void {
  const { memory, ctx } = host
  const job = memory.jobs.list[operation.job]!
  const { n, size, about } = job
  if (about?.key !== undefined) {
    const version =
      about.tags?.swap === undefined ? versionOf(host, operation, found) : (operation.value ?? found)
    job.found = { version, asOfUs: ctx.now() }
    if (operation.value === null && n > 0) {
      addReceipt(memory.receipts, { kind: 'hit', n, size, key: about.key, version }, ctx)
      ctx.note('reads', n, about.key, version)
    }
  }
  if (isWrite(about)) ctx.note('commits', n)
  finishRequest(memory, operation.job, ctx)
}

function answerWithRow(host: Host, operation: Operation, { value: found, stored }: HostedReply): void {
  const {
    memory,
    scope: { protocol },
    ctx,
  } = host
  const job = memory.jobs.list[operation.job]!
  const { n, size, about } = job
  const version = operation.result?.isRefused ? 0 : versionOf(host, operation, found)
  const row = protocol.log
    ? rowAtVersion(host, keyField(about!.key!), about!.writes ? version : found)
    : parsePayload(stored).row
  job.found = { version, asOfUs: ctx.now(), ...(operation.result ?? (row && { row })) }
  if (!about!.writes) addReceipt(memory.receipts, { kind: 'hit', n, size, key: about!.key!, version }, ctx)
  finishRequest(memory, operation.job, ctx)
}

/**
 * Returns the version to report to the caller. A read from the leader reports a higher version than any write from an
 * earlier term, so that a cache does not keep serving a write that was lost in a failover.
 */
function versionOf(host: Host, { job, session, value }: Operation, found: number): number {
  const { memory, state, scope } = host
  const { protocol } = scope
  const { key, writes } = memory.jobs.list[job]!.about!
  if (writes && protocol.log === undefined) return value!
  if (writes) {
    const { index } = protocol.log!.session(state.memory, session)!
    return versionAt(protocol.log!.termAt(state.disk, index), index)
  }
  return Math.max(
    value === null ? found : protocol.latest(state, keyField(key!)),
    versionAt(memory.term, 0),
    restoredVersionOf(host),
  )
}

export function fail({ memory, ctx }: Host, at: number, why: FailureReason): void {
  memory.jobs.list[at]!.why = why
  finishRequest(memory, at, ctx)
}
