// Finds the requests that can be inspected: all requests that ended in the last second, and the request that started
// most recently.

import type { NodeId, Trace } from '../../../../src/kit/index.ts'
import type { RequestQueryContext } from '../../../../src/kit/pictures/requestPicture.ts'
import type { FailureReason } from '../../model/requests/messages.ts'
import type { UsersMemory } from '../../model/users/users.ts'
import { readNote } from '../words.ts'
import type { Request } from './hops.ts'

const RECENT_WINDOW_US = 1_000_000
/** A request that fails at once sends no message, and the search for one must not replay the whole run. */
const MAX_SCANNED_MESSAGES = 400_000

interface Ended {
  readonly users: number
  readonly n: number
  readonly endedUs: number
  readonly why: FailureReason
  /** The request's start time, or null until that time has been looked up from the request's first message. */
  wantedUs: number | null
}

/** All requests that succeeded or failed in the last second, in the order in which they ended. */
export function recentlyEndedRequests(context: RequestQueryContext): readonly Request[] {
  return listEnded(context, context.view.nowUs - RECENT_WINDOW_US, context.view.nowUs)
}

export function listEnded(
  context: RequestQueryContext,
  afterUs: number,
  untilUs: number,
): readonly Request[] {
  const { trace, view, row } = context
  const ended = endsSince({ ...context, row: Math.min(row, trace.rowAt(untilUs)) }, trace.rowAt(afterUs) + 1)
  findBeginnings(context, ended)
  return [...ended.values()].flatMap(({ users, n, endedUs, why, wantedUs }) =>
    wantedUs === null ? [] : [request(view.nodes[users]!.id, n, wantedUs, endedUs, why)],
  )
}

function request(
  users: NodeId,
  n: number,
  wantedUs: number,
  endedUs: number | null,
  why: FailureReason,
): Request {
  return { users, n, wantedUs, endedUs, why, size: null, hops: [] }
}

const keyOf = (users: number, n: number) => `${users} ${n}`

function endsSince({ trace, row: last, view }: RequestQueryContext, first: number): Map<string, Ended> {
  const ended = new Map<string, Ended>()
  const isOpen = new Set(
    view.nodes.flatMap(({ process, memory }, users) =>
      process === 'users' && memory !== null ? openOf(memory).map((n) => keyOf(users, n)) : [],
    ),
  )
  for (let row = first; row <= last; row++) {
    const users = trace.node(row)
    if (view.nodes[users]?.process !== 'users') continue
    const endedUs = trace.atUs(row)
    let isLate = false
    for (const note of trace.notes(row)) {
      if (note.code === 'tooLate' || note.code === 'asyncReply') isLate = true
      const failure = note.code === 'gaveUp' ? readNote(note) : null
      if (failure?.code !== 'gaveUp') continue
      const { request: n, why, waitUs } = failure.fields
      const one = { users, n, endedUs, why, wantedUs: endedUs - waitUs }
      ended.set(keyOf(users, one.n), one)
    }
    if (isLate || trace.kind(row) !== 'deliver' || trace.label(row) !== 'Answer') continue
    const n = trace.numberIn(trace.message(row), 'n')
    const key = keyOf(users, n)
    // A request that makes several calls ends when the last reply arrives.
    if (!isOpen.has(key) && ended.get(key)?.endedUs !== endedUs)
      ended.set(key, { users, n, endedUs, why: '', wantedUs: null })
  }
  return ended
}

function openOf({ jobs }: UsersMemory): readonly number[] {
  return jobs.list.flatMap((job) => (job === null || job.isDetached ? [] : job.n))
}

/** The later hops of a request are first attempts too, but they are sent when an earlier call ends. */
function isFirstMessage(trace: Trace, id: number): boolean {
  return (
    trace.numberIn(id, 'try') === 1 &&
    !/^(Answer|Role|timeout |check |probe )/.test(trace.label(trace.sentBy(id)))
  )
}

/** Sets the start time of each successful request to the send time of its first message. */
function findBeginnings({ trace, row, view }: RequestQueryContext, ended: ReadonlyMap<string, Ended>): void {
  let missing = [...ended.values()].filter(({ wantedUs }) => wantedUs === null).length
  const end = trace.firstSentFrom(row + 1)
  for (let id = end - 1; id >= Math.max(0, end - MAX_SCANNED_MESSAGES) && missing > 0; id--) {
    const users = trace.senderOf(id)
    if (view.nodes[users]?.process !== 'users' || !isFirstMessage(trace, id)) continue
    const one = ended.get(keyOf(users, trace.numberIn(id, 'n')))
    if (one === undefined || one.wantedUs !== null) continue
    one.wantedUs = trace.atUs(trace.sentRow(id))
    missing--
  }
}

/** The latest request that was sent by `untilUs` and matches. */
export function findRequest(
  context: RequestQueryContext,
  untilUs: number,
  matches: (n: number, users: NodeId) => boolean,
): Request | null {
  const { trace, view } = context
  const row = Math.min(context.row, trace.rowAt(untilUs))
  const end = trace.firstSentFrom(row + 1)
  for (let id = end - 1; id >= Math.max(0, end - MAX_SCANNED_MESSAGES); id--) {
    const users = view.nodes[trace.senderOf(id)]!
    if (users.process !== 'users' || !isFirstMessage(trace, id)) continue
    const n = trace.numberIn(id, 'n')
    if (!matches(n, users.id)) continue
    return withEnd(context, request(users.id, n, trace.atUs(trace.sentRow(id)), null, ''))
  }
  return null
}

function withEnd(context: RequestQueryContext, one: Request): Request {
  const { trace, view } = context
  const users = view.nodes.findIndex(({ id }) => id === one.users)
  const ended = endsSince(context, trace.rowAt(one.wantedUs - 1) + 1).get(keyOf(users, one.n))
  return ended === undefined ? one : { ...one, endedUs: ended.endedUs, why: ended.why }
}
