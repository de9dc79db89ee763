// Reconstructs the path of each request from the messages that carry its request number: which node called which, how
// long the request was queued, and when it was processed.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Message, NodeId, Plan, Trace } from '../../../../src/kit/index.ts'
import type { RequestQueryContext } from '../../../../src/kit/pictures/requestPicture.ts'
import type { JobDone, QueueMessage } from '../../model/queues/messages.ts'
import type { Answer, Ask, FailureReason } from '../../model/requests/messages.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import { timerOf } from '../../model/servers/work.ts'
import { readNote } from '../words.ts'

interface TimeInterval {
  readonly fromUs: number
  /** Null if the interval has not ended. */
  readonly untilUs: number | null
}

/** One call from a node to another, or one job delivery from a queue. */
export interface Hop {
  readonly from: NodeId
  readonly node: NodeId
  readonly ask: Ask | Extract<QueueMessage, { type: 'Job' }>
  readonly sentUs: number
  /** True if the caller did not wait for this call. */
  readonly isAsync: boolean
  readonly arrivedUs: number | null
  /** The row in which the call or its answer was lost, or null. */
  lostRow: number | null
  answer: { readonly sentUs: number; readonly arrivedUs: number | null; readonly why: FailureReason } | null
  /** The time at which the caller stopped waiting, or null. */
  goneUs: number | null
  works: TimeInterval | null
  /** The time at which a replicated database finished processing the request and began to wait for its replicas. */
  submittedUs: number | null
  /** The downstream calls made for this hop. */
  readonly asks: Hop[]
}

export interface Request {
  readonly users: NodeId
  readonly n: number
  readonly wantedUs: number
  endedUs: number | null
  /** The failure reason, or '' if the request succeeded or is still pending. */
  why: FailureReason
  /** Null until the request's first message has been seen. */
  size: number | null
  /** All hops, in the order in which they began. Those sent by `users` are the user's attempts. */
  readonly hops: Hop[]
}

/** Adds to each request all of its hops up to the playhead. */
export function addHops(context: RequestQueryContext, requests: readonly Request[]): void {
  const { trace, row } = context
  const byNumber = new Map<number, Request[]>()
  for (const request of requests) byNumber.set(request.n, [...(byNumber.get(request.n) ?? []), request])
  const firstUs = Math.min(...requests.map(({ wantedUs }) => wantedUs))
  const firstRow = trace.rowAt(firstUs - 1) + 1
  for (let id = trace.firstSentFrom(firstRow); id < trace.messages && trace.sentRow(id) <= row; id++) {
    const same = byNumber.get(trace.numberIn(id, 'n'))
    if (same !== undefined) add(context, id, same)
  }
  for (let at = firstRow; at <= row; at++) readNotes(context, at, byNumber)
  for (const { hops } of requests) for (const hop of hops) hop.works ??= workInProgress(context, hop)
}

type TracedMessage = Ask | Answer | Extract<QueueMessage, { type: 'Job' }> | JobDone | Message

function add({ trace, row, view }: RequestQueryContext, id: number, same: readonly Request[]): void {
  const { from, to, message, sentUs, arrivesUs, endRow } = trace.messageAt(id)
  const m = message as TracedMessage
  // A message to a hung server is not lost: it arrives and waits there.
  const isLost = endRow >= 0 && endRow <= row && trace.isLost(id)
  const arrivedUs = isLost || arrivesUs > view.nowUs ? null : arrivesUs
  if ('size' in m) {
    const request = same.find((one) => belongsToRequest(one, from, m.size))
    if (request === undefined) return
    request.size = m.size
    const hop: Hop = {
      from,
      node: to,
      ask: m,
      isAsync: isAsyncCall(view.nodes[trace.senderOf(id)]!, to),
      sentUs,
      arrivedUs,
      lostRow: isLost ? endRow : null,
      answer: null,
      goneUs: null,
      works: null,
      submittedUs: null,
      asks: [],
    }
    const parent = parentOf(hop, request)
    if (parent !== null) {
      if (parent.asks.length === 0) parent.works ??= workBefore(trace, trace.sentBy(id))
      parent.asks.push(hop)
    }
    request.hops.push(hop)
  } else {
    const hop = same.flatMap(({ hops }) => hops).find((one) => isAnswerTo(m, from, to, one))
    if (hop === undefined) return
    hop.answer = { sentUs, arrivedUs, why: 'why' in m ? m.why : '' }
    if (isLost) hop.lostRow = endRow
    if (hop.asks.length === 0) hop.works = workBefore(trace, trace.sentBy(id))
  }
}

function isAsyncCall(caller: { readonly plan: Plan }, server: NodeId): boolean {
  return Object.values(boxPlan(caller).calls).some(
    ({ asyncMode, to }) => asyncMode !== undefined && to.includes(server),
  )
}

/**
 * Whether a message belongs to this request. Different user groups can use the same request number, so requests are
 * told apart by their `size` field, which is a random value.
 */
function belongsToRequest({ users, size: known }: Request, from: NodeId, size: number): boolean {
  return known === null ? from === users : known === size
}

function isAnswerTo(
  m: TracedMessage,
  from: NodeId,
  to: NodeId,
  { node, from: asker, ask, answer }: Hop,
): boolean {
  if (answer !== null || node !== from || asker !== to) return false
  return 'c' in m ? 'c' in ask && ask.c === m.c : 'job' in m && 'job' in ask && ask.job === m.job
}

/**
 * Finds the hop that caused the given hop, which is the latest incoming attempt that the sender is still handling.
 * Attempt numbers propagate downstream, so a hop with the same attempt number is preferred.
 */
function parentOf({ from, ask, sentUs }: Hop, { users, hops }: Request): Hop | null {
  if (from === users) return null
  const there = hops.filter(
    ({ node, arrivedUs, answer, ask: its }) =>
      node === from && arrivedUs !== null && arrivedUs <= sentUs && answer === null && its.try <= ask.try,
  )
  return there.findLast(({ ask: its }) => its.try === ask.try) ?? there.at(-1) ?? null
}

/**
 * Returns the processing interval that ended at `row`, or null if that row is not a worker's timer firing. The interval
 * starts when the timer was set.
 */
function workBefore(trace: Trace, row: number): TimeInterval | null {
  if (trace.kind(row) !== 'timer' || !trace.label(row).startsWith('work ')) return null
  return { fromUs: trace.atUs(trace.cause(row)), untilUs: trace.atUs(row) }
}

/** Returns the hop's processing interval if a worker is still processing it at the playhead. Otherwise returns null. */
function workInProgress(
  { view }: RequestQueryContext,
  { node, ask, answer, arrivedUs, asks }: Hop,
): TimeInterval | null {
  const box = view.nodes.find(({ id }) => id === node)
  const memory: ServiceMemory | null = box?.memory ?? null
  if (answer !== null || arrivedUs === null || asks.length > 0 || memory?.workers === undefined) return null
  const worker = memory.workers.jobs.findIndex((at) => {
    const job = memory.jobs.list[at]
    return job?.n === ask.n && job.size === ask.size && job.try === ask.try
  })
  const timer = box?.timers[timerOf(Math.max(0, worker))]
  return worker < 0 || timer === undefined ? null : { fromUs: timer.setUs, untilUs: null }
}

/**
 * Scans the notes of a trace row, and records the times at which a caller stopped waiting or a database began waiting
 * for its replicas.
 */
function readNotes(
  { trace }: RequestQueryContext,
  row: number,
  byNumber: ReadonlyMap<number, Request[]>,
): void {
  const end = trace.notesFrom(row + 1)
  for (let i = trace.notesFrom(row); i < end; i++) {
    if (!FOLLOWED_NOTES.has(trace.noteCodeAt(i))) continue
    const { node, code, fields } = readNote(trace.noteAtIndex(i))
    if (code !== 'timedOut' && code !== 'resends' && code !== 'submits') continue
    const atUs = trace.atUs(row)
    const hops = (byNumber.get(fields.request) ?? [])
      .flatMap((request) => request.hops)
      .filter(({ sentUs }) => sentUs < atUs)
    if (code === 'submits') {
      const hop = hops.find(
        (one) => one.node === node && one.submittedUs === null && (one.answer?.sentUs ?? atUs) >= atUs,
      )
      if (hop !== undefined)
        Object.assign(hop, { submittedUs: atUs, works: hop.works ?? workBefore(trace, row) })
      continue
    }
    const open = hops.filter(
      (one) => one.from === node && one.goneUs === null && (one.answer?.arrivedUs ?? atUs) >= atUs,
    )
    const hop = open.find((one) => (one.node === fields.server) === (code === 'timedOut'))
    if (hop !== undefined) hop.goneUs = atUs
  }
}

const FOLLOWED_NOTES = new Set(['timedOut', 'resends', 'submits'])
