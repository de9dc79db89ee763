// The table of open calls, indexed by the call number in each reply. The calls to each dependency form a linked list in
// the order they were sent. They all have the same timeout, so the head of the list is always the next to time out.

import { noReceipts, type Receipts } from '../requests/receipts.ts'
import type { Resend } from './resends.ts'

export interface CallAttempt {
  /**
   * The call number. It encodes the attempt's slot in the table and the number of times that the slot has been reused,
   * so a late reply cannot match a newer call.
   */
  readonly c: number
  /**
   * `call` is the index of the dependency that this attempt calls, and `job` is the index of the job that made the
   * attempt.
   */
  readonly call: number
  readonly job: number
  /** The index among the job's hops. */
  readonly hop: number
  /** The attempt number, starting at 1. */
  readonly number: number
  /** The index of the server that the attempt was sent to. */
  server: number
  /** True if the server turned out not to be the leader, so the attempt is waiting for a leader to be found. */
  isParked: boolean
  readonly sentUs: number
  readonly dueUs: number
  /** If the request was hedged, the call number of the other attempt. Otherwise -1. */
  twin: number
  before: number
  after: number
}

export interface CallAttempts {
  list: (CallAttempt | null)[]
  /** The next call number for each free slot. */
  free: number[]
  /** The node's boot time. Call numbers start over after a crash. */
  readonly bootUs: number
  readonly resends: Receipts<Resend>
}

/** The head and tail slots of a linked list, both -1 if it is empty. */
export interface ListEnds {
  first: number
  last: number
}

/** The maximum number of open calls, chosen to match the number of ports on one IP address. */
export const MAX_OPEN = 65_536

/** Call numbers soon exceed 32 bits, where `%` is a slow floating-point operation. */
function slotOf(c: number): number {
  return c & (MAX_OPEN - 1)
}

export function emptyAttempts(bootUs: number): CallAttempts {
  return { list: [], free: [], bootUs, resends: noReceipts() }
}

export function isFull({ list, free }: CallAttempts): boolean {
  return free.length === 0 && list.length >= MAX_OPEN
}

/** Appends an attempt to its list and returns it. */
export function openAttempt(
  tries: CallAttempts,
  ends: ListEnds,
  call: Omit<CallAttempt, 'c' | 'isParked' | 'twin' | 'before' | 'after'>,
): CallAttempt {
  const { list, free } = tries
  const c = free.pop() ?? list.length
  const at = slotOf(c)
  const { call: index, job, hop, number, server, sentUs, dueUs } = call
  const attempt = {
    c,
    call: index,
    job,
    hop,
    number,
    server,
    isParked: false,
    sentUs,
    dueUs,
    twin: -1,
    before: ends.last,
    after: -1,
  }
  list[at] = attempt
  if (ends.last < 0) ends.first = at
  else list[ends.last]!.after = at
  ends.last = at
  return attempt
}

/** The open attempt with this call number, or null if it has ended. */
export function findAttempt({ list }: CallAttempts, c: number): CallAttempt | null {
  const one = list[slotOf(c)] ?? null
  return one?.c === c ? one : null
}

export function closeAttempt(
  { list, free }: CallAttempts,
  ends: ListEnds,
  { c, before, after }: CallAttempt,
): void {
  if (before < 0) ends.first = after
  else list[before]!.after = after
  if (after < 0) ends.last = before
  else list[after]!.before = before
  list[slotOf(c)] = null
  free.push(c + MAX_OPEN)
}
