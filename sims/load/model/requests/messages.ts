// The messages between components. Every message carries the number of the request that it belongs to, so the request
// can be traced through all components.

import type { DataOperation } from '../../../../src/design/flowPlan.ts'
import type { LimiterKind } from '../../../../src/design/plan.ts'
import type { RequestData } from '../actions/request.ts'
import type { Access, Row } from '../actions/rows.ts'
import type { BackupMessage } from '../backups/messages.ts'
import type { ProduceHeader, StreamMessage } from '../kafka/messages.ts'
import type { LogMessage } from '../logs/messages.ts'
import type { QueueMessage } from '../queues/messages.ts'
import type { ScalerMessage } from '../scaling/messages.ts'
import type { Stamped } from './epochs.ts'

export type FailureReason =
  /** No error: the request was served. */
  | ''
  /** The rate limiter rejected the request. */
  | 'limit'
  /** The queue was full. */
  | 'full'
  /** The request's deadline passed before it could be served. */
  | 'expired'
  /** The server failed to process the request. */
  | 'error'
  /** A downstream call timed out. */
  | 'timeout'
  /** The circuit breaker is open. */
  | 'open'
  /** The connection pool is exhausted. */
  | 'pool'
  /** No server is available. */
  | 'nobody'
  /** The server was down when the request arrived. */
  | 'refused'
  /** The server crashed while it had the request. */
  | 'reset'
  /** The server is switched off. */
  | 'off'
  /** The server is not the leader. The caller's driver then looks for the leader. */
  | 'moved'
  | 'noLeader'
  | 'noQuorum'
  /** The database's table was dropped, or is offline for a restore. */
  | 'dropped'
  | 'restoring'
  | 'underMinIsr'
  /** The database has seen a higher fencing token. */
  | 'fenced'
  /** Another request took the id or changed the row, on every attempt. */
  | 'conflict'

/** Request tags, which are passed on from call to call. */
export interface Tags {
  /**
   * Distinguishes the jobs that one request creates. Unlike a job id, this tag stays the same if the request is
   * retried.
   */
  readonly lineage?: number
  /** The index of the request's flow. */
  readonly flow?: number
  /** Selects the receiver's hops if the flow has returned to it. On a first visit, `flow` selects them. */
  readonly leg?: number
  /** In a flow, the operation of hops that have none of their own. */
  readonly operation?: DataOperation
  /** Identifies the asynchronous call or captured change that this work belongs to. No user waits for it. */
  readonly branch?: number
  /** Set if the request's flow has an action. */
  readonly data?: RequestData
  /** What the receiving store or cache does with the row. */
  readonly access?: Access
  /** In a sampled run, the number of requests that a real user sends for each one that this user sends. */
  readonly userWeight?: number
  /** Tells a queue that each of the request's jobs is for another follower. */
  readonly fansOut?: boolean
  readonly fence?: { readonly name: string; readonly token: number }
  /** A compare-and-set operation. The response carries the value that is stored after the operation. */
  readonly swap?: { readonly name: string; readonly expected: number; readonly next: number }
}

export interface RequestMetadata extends Stamped {
  /** Keys are numbered by popularity, starting at 1. */
  readonly key?: number
  readonly writes?: boolean
  /** The user who sent the request. Omitted if users are not distinguished. */
  readonly user?: string
  // In a request to a shared rate limit counter: the limit key and the rule to apply.
  readonly whose?: string
  readonly limit?: number
  readonly burst?: number
  readonly limiter?: LimiterKind
  /** The number of jobs that the request creates in a queue. Defaults to 1. */
  readonly jobs?: number
  /** The id of the queue job that the request belongs to, used for deduplication. */
  readonly job?: number
  readonly tags?: Tags
  /** A copy of `tags.flow` for the trace, which does not store nested values. */
  readonly flow?: number
  /**
   * In a request to a replicated database, the id of the caller's connection. The connection id and the call number `c`
   * together identify a resent write.
   */
  readonly connection?: number
}

export interface Ask extends RequestMetadata {
  readonly type: 'Ask'
  /** The request number, assigned by the load generator. It is the same in every component and every attempt. */
  readonly n: number
  /** The call number, which matches the reply to the call. */
  readonly c: number
  readonly try: number
  /** 32 random bits that determine the request's service time on every server that handles it. */
  readonly size: number
  /** The time left until the request's deadline, or 0 if no deadline is propagated. */
  readonly leftUs: number
  /** For a request with a key: the send time on the caller's clock. The reply echoes it. */
  readonly askedUs?: number
  /** Captured changes, which a queue or log appends in this order instead of the request itself. */
  readonly batch?: readonly Change[]
  readonly produce?: ProduceHeader
}

/** A committed write, as change data capture sends it. */
export interface Change extends RequestMetadata {
  readonly n: number
  readonly size: number
}

export interface Answer extends Stamped {
  readonly type: 'Answer'
  readonly n: number
  readonly c: number
  readonly why: FailureReason
  readonly flow?: number
  // Set only in replies to requests with a key.
  readonly key?: number
  readonly writes?: boolean
  readonly askedUs?: number
  /** The version that was read or written. */
  readonly version?: number
  /** The age of the value: how long ago this version was known to be current. */
  readonly ageUs?: number
  /** Set by a lookaside cache on a miss: the time of the miss, on the cache's clock. */
  readonly missedUs?: number
  /** The request's data after the steps of a service. */
  readonly data?: RequestData
  /** The row that was read or written or, with `isRefused`, that made a condition fail. */
  readonly row?: Row
  readonly isRefused?: true
}

/** A health check. It waits in the server's request queue like an ordinary request. */
export interface Check {
  readonly type: 'Check'
  readonly round: number
}

export interface Alive {
  readonly type: 'Alive'
  readonly round: number
}

/**
 * Asks a server whether it is the leader of its group. Unlike a health check, a probe does not wait in the request
 * queue.
 */
interface Probe {
  readonly type: 'Probe'
}

export interface Role {
  readonly type: 'Role'
  /** The term in which the sender is the leader, or 0 if it is not the leader. */
  readonly term: number
}

/** Tells a cache that a key has been written, so older versions are stale. */
export interface Invalidate {
  readonly type: 'Invalidate'
  readonly key: number
  readonly version: number
}

/**
 * Sent by a caller to store a value in its lookaside cache, after the caller has missed the cache and read the value
 * from the origin.
 */
export interface Fill {
  readonly type: 'Fill'
  readonly key: number
  readonly version: number
  readonly missedUs: number
  /** The age of the value when it was read, if it came from another cache. */
  readonly ageUs: number
  readonly row?: Row
}

export type LoadMessage =
  | Ask
  | Answer
  | Check
  | Alive
  | Probe
  | Role
  | Invalidate
  | Fill
  | BackupMessage
  | QueueMessage
  | LogMessage
  | StreamMessage
  | ScalerMessage
