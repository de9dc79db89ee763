// Why a request failed or waited, recorded by the server that decided it. A failure's cause travels back to the user in
// the replies' `$meta`. No handler acts on a cause; the observer turns it into a reason.

import type { NodeId } from '../../../../src/kit/index.ts'
import { callEpoch } from './epochs.ts'
import type { Answer, FailureReason } from './messages.ts'

export type Resource = 'workers' | 'threads'

export interface Cause {
  /** Besides the failures: a wait for a resource, for the rate limiter, for the server's own work, or for a call. */
  readonly why: FailureReason | 'queued' | 'delayed' | 'work' | 'call'
  readonly node: NodeId
  readonly atUs: number
  /** What `node` had run out of at `atUs`. */
  readonly resource?: Resource | null
  /** The server that `node` called or, if it made no call, the component. */
  readonly callee?: string
  /** For a wait or a timeout, how long it took. */
  readonly waitUs?: number
  /** The limiter that had admitted the request without counting it. */
  readonly failedOpen?: NodeId
}

export interface CallFailure {
  /** What the caller reports in turn. */
  readonly why: FailureReason
  readonly cause: Cause
}

export interface Wait extends Cause {
  readonly waitUs: number
}

/** Shorter waits explain no timeout, and are too common to record. */
const MIN_WAIT_US = 10_000

export function isLongestWait(job: { readonly wait: Wait | null }, waitUs: number): boolean {
  return waitUs > (job.wait?.waitUs ?? MIN_WAIT_US)
}

/** Completes a new reply. */
export function withCause(answer: Answer, cause: Cause): Answer {
  return Object.assign(answer, { $meta: { call: callEpoch(answer), job: 0, cause } })
}
