// The parts of a node's plan that describe request flows.

import type { ActionId } from './actions.ts'
import type { OperationId } from './operations.ts'

/** What a request does with its key. */
export type DataOperation = 'read' | 'write'

/** A cache in front of several origins gives each one a separate range of keys. */
export type Keyspace = readonly [index: number, count: number]

export type FlowPlan = {
  readonly name: string
  /** The flow's fraction of its users' requests. */
  readonly share: number
  /** Multiplies the flow's rate during a spike. */
  readonly factor: number
  /** Multiplies the flow's rate, as the load slider says. */
  readonly load?: number
  readonly keys: number
  readonly writes: number
  /** Set if each write creates a key, instead of overwriting one of `keys`. */
  readonly newKeys?: boolean
  /** True if one of the flow's hops writes even for a read request. */
  readonly hasWriteHop: boolean
  readonly action?: ActionId
  /** Set if the flow names no action, and counts only because a step needs data. */
  readonly isActionImplied?: boolean
  /** Set if users learn the result from a push gateway, so that a response only accepts the request. */
  readonly awaitsPush?: boolean
}

/** A hop's operation with all of its `HOP_OPTIONS`, in a flow with an action. */
export type DataStep = {
  readonly operation: OperationId
  readonly key: 'subject' | 'request' | 'id'
  readonly each: 'once' | 'followers' | 'followees' | 'celebrities'
  /** The number of calls or jobs that `each` stands for, and this call's index among them. */
  readonly count: number
  readonly item?: number
  readonly ttlUs: number
  readonly attempts: number
  readonly onDuplicate: 'continue' | 'stop'
  readonly by: number
  readonly min?: number
  readonly max?: number
  readonly rangeSize: number
  readonly isAtProvider?: true
  /** Set if a fan-out writes to the callee. */
  readonly holdsFeeds?: true
  /** Set on a read that is followed by a write of the same row with an idempotency key. */
  readonly precedesKeyedWrite?: true
}

export type GeneratorPlan = { readonly generator: 'random' | 'snowflake'; readonly clockGuard: boolean }

/** What a flow adds to one use of a call. The call's timeout, pool, breaker and health checks are shared. */
export interface FlowHopPlan {
  /** The call's key in the node's `calls`. */
  readonly box: string
  /** Added to the request's lineage, which then tells two deliberate writes from a retry. */
  readonly pathId?: number
  /** For each server in the call's `to`, the request's leg there. Omitted if all are first visits. */
  readonly legs?: readonly number[]
  /** Later hops inherit the operation, unless they have their own. */
  readonly operation?: DataOperation
  /** Set if the callee goes on to write, so that no cache on the way may answer the request. */
  readonly leadsToWrite?: true
  readonly data?: DataStep
  /** Set if a cache passes its caller's operation on to its origin. */
  readonly relaysAccess?: true
  readonly leadsToPush?: true
  readonly leadsToId?: true
  /** Indexes into the call's `to`, if the flow uses only some of a balancer's targets. */
  readonly servers?: readonly number[]
  /** The range into which the key is translated for the cache that this hop calls. */
  readonly keyspace?: Keyspace
  /** Set if the callee is a cache and nothing in this flow is read on a miss. */
  readonly isCacheOnly?: true
  /** The lookaside caches that the caller invalidates after a write. */
  readonly invalidates?: readonly { readonly box: string; readonly keyspace?: Keyspace }[]
}
