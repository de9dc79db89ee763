// The picture of a system of components under load. It has no positions: the figure computes the layout from the call
// graph.

import { pluralize } from '../system/words.ts'
import type { PartValue } from './nodeParts.ts'

export type BoxShape = 'users' | 'balancer' | 'service' | 'cache' | 'store' | 'queue' | 'scaler'

/** The sections of a server's card. `work` is the queue with its workers. */
export type BoxSection = 'limiter' | 'work' | 'threads' | 'entries' | 'fetching' | 'backup'

/** A request is `abandoned` once its caller has stopped waiting for it, usually after a timeout. */
export type RequestKind = 'request' | 'retry' | 'abandoned'

/** Requests that wait in one place. */
export interface RequestLine {
  readonly count: number
  readonly abandoned: number
  /** Every `oneIn`th request, oldest first. */
  readonly marks: readonly RequestKind[]
  readonly oneIn: number
  /** When the oldest request arrived; null if there is none, or the time is unknown. */
  readonly oldestSinceUs: number | null
}

/** The lag of the consumer group that is furthest behind, and whether any group cannot consume the partition. */
export interface PartitionLag {
  readonly lag: number
  readonly isStalled: boolean
}

/** The jobs that wait for one server in the queues and logs that it consumes. */
export interface ConsumerBacklog {
  readonly count: number
  /** Over the last second. Negative while the backlog shrinks. */
  readonly growthPerS: number
  /** The partitions that the server reads. 0 for a queue. */
  readonly partitions: number
  /** False if the server has idle workers, so that something else limits it. */
  readonly isSaturated: boolean
}

/** A message. An `abandoned` mark is a timeout if it is from the caller, and otherwise a reply that came too late. */
export interface WireMark {
  readonly kind: RequestKind | 'reply' | 'failure'
  readonly from: string
  readonly to: string
  readonly sentUs: number
  readonly arrivesUs: number
  readonly isLost?: true
  /** The index of the request's flow, if the design has flows. */
  readonly flow?: number
  /** Records that a consumer fetched from a log. They can belong to any flow that uses the wire. */
  readonly isBatch?: true
  /** Set on a random half of a dense sample. A figure with short wires leaves these marks out. */
  readonly isExtra?: true
  /** What the message carries, such as "read k1" or "v2". Set only if requests are sent one by one. */
  readonly label?: string
}

/** One in `oneIn` of the messages that were sent during the last `windowUs`, or are still in flight. */
export interface TrafficSample {
  readonly windowUs: number
  readonly oneIn: number
  readonly isDense?: boolean
  readonly marks: readonly WireMark[]
}

export interface FlowPicture {
  readonly boxes: readonly BoxPicture[]
  readonly wires: readonly WirePicture[]
  /** Recent traffic over several windows, shortest first. */
  readonly traffic?: readonly TrafficSample[]
  /** Mean one-way network latency between two components. */
  readonly hopUs: number
  /** Set if users' requests are failing, and none has succeeded for a second or more. */
  readonly isOutage?: true
  /** The stores that run a replication protocol. Their servers are also listed in `boxes`. */
  readonly databases?: readonly FlowDatabase[]
  /** The request flows, in the design's order. Omitted if the design has none. */
  readonly flows?: readonly FlowStats[]
  /** The load in effect: of the whole design, and then of each flow that has any. */
  readonly loads?: readonly Load[]
  /** Set in a sampled run: one request in this many is simulated. It is 1 if only the servers are a sample. */
  readonly sample?: number
}

/** The amounts are real ones, even if a sample or a slice is simulated. */
export interface Load {
  /** Null for the whole design. */
  readonly flow: string | null
  /** Closed-loop users have no rate to set. */
  readonly unit: 'req/s' | 'users'
  readonly value: number
  /** Differs from `value` only in a stored run, whose load is limited to what can be simulated in full. */
  readonly uncapped: number
  readonly designed: number
  /** The range that `Lab.setLoad` accepts. */
  readonly min: number
  readonly max: number
}

/** One request flow over the last second. */
export interface FlowStats {
  readonly name: string
  /** The ids, among the outcome's details, of the invariants of the flow's action. */
  readonly invariants?: readonly string[]
  readonly perS: number
  /** Failures as a fraction of finished requests; 0 if none finished. */
  readonly errorRate: number
  readonly droppedPerS: number
  /** Latency percentiles of confirmed requests; null if there were none, or too few in the sample. */
  readonly p50Us: number | null
  readonly p99Us: number | null
  /** Set if the sample has too few of the flow's requests for any of these figures to be shown. */
  readonly isSparse?: true
}

export function hasNoResponses({ p50Us, errorRate }: FlowStats): boolean {
  return p50Us === null && errorRate === 0
}

export interface FlowDatabase {
  /** The component's name, as in `BoxPicture.box`. */
  readonly box: string
  /** The label on the links between replicas: "async", "Raft". */
  readonly mode: string
  /** Shown instead of the servers' utilization, as "lag 12" is for Kafka. */
  readonly summary?: string
  readonly shards: readonly (readonly ReplicaPicture[])[]
  /**
   * A warning such as "14 writes not replicated", "14 acknowledged writes lost" or "no primary"; null if the database
   * is healthy.
   */
  readonly warning: string | null
  /** Set if the warning only reports the normal lag of healthy replication. */
  readonly isRoutine?: true
}

export interface ReplicaPicture {
  readonly node: string
  /** Role label: "primary", "replica", "leader", "follower", "candidate" or "failover manager". */
  readonly role: string
  /** Used where the role is too long: "manager". */
  readonly shortRole?: string
  readonly kind: 'leader' | 'follower' | 'manager'
  /** Replication lag, such as "70 ms behind"; null if the replica is up to date or lag does not apply. */
  readonly lag: string | null
  /** Shown instead of the utilization, as "leads 4 of 12" is for a broker. */
  readonly duty?: string
  /** True if the failover manager has removed this replica from the configuration. */
  readonly isStale?: true
  /**
   * Set while this replica is not replicating normally. The value replaces the mode label on the link from the leader.
   */
  readonly link?: 'stopped' | 'catch-up'
}

export interface EntryPicture extends PartValue {
  /** Shown instead of a text that is too wide for its card. */
  readonly shortText?: string
}

/** The contents of a database's backup storage. */
export interface BackupPicture {
  /** A server of the database. */
  readonly source: string
  readonly snapshot: string
  readonly archive: string
  /** The restore in progress, or the result of the latest one. `progress` runs from 0 to 1. */
  readonly restore: { readonly progress: number; readonly lines: readonly string[] } | null
}

/** A short line under a node's name, such as "64% busy". */
export interface StatusLine {
  readonly text: string
  /**
   * Set on the lines that some figures treat differently: a `percentage` of the last second, the open `calls` to one
   * component, a queue's `detail` besides its length, or a line that only repeats the node's status.
   */
  readonly kind?: 'percentage' | 'calls' | 'detail' | BoxPicture['status']
}

/**
 * One node. Nodes with the same `box` belong to one component and are drawn as a group. Its figures are those of one real
 * server, even if it stands for several.
 */
export interface BoxPicture {
  readonly node: string
  readonly box: string
  readonly shape: BoxShape
  /** The number of the design's servers or shards that the node stands for, unless it is 1. It need not be whole. */
  readonly standsFor?: number
  /** How many of those are running, if an autoscaler decides that. */
  readonly running?: number
  /** `off` means that the autoscaler does not currently need this server, or that it is still starting. */
  readonly status: 'up' | 'crashed' | 'paused' | 'off'
  readonly workers: { readonly busy: number; readonly of: number } | null
  /**
   * The node's queue: its length, its capacity (null if unbounded), and the attempt numbers of the requests at its
   * head.
   */
  readonly waiting: {
    readonly count: number
    readonly of: number | null
    readonly tries: readonly number[]
  } | null
  /** The card's sections. They depend only on the node's options, so a crash does not change the layout. */
  readonly sections: readonly BoxSection[]
  readonly queued?: RequestLine
  /** Drawn instead of `queued`, for a log with several partitions. */
  readonly partitions?: readonly PartitionLag[]
  /** A problem with the component's data or deliveries, short enough for a compact card: "2 of 8 stalled". */
  readonly warning?: string
  /** The request that each worker is processing, or null if it is idle. A large pool lists only its first workers. */
  readonly slots?: readonly ({
    readonly kind: RequestKind
    readonly fromUs: number
    readonly untilUs: number
  } | null)[]
  /** The mean service time. Absent while the server hangs. */
  readonly serviceUs?: number
  /** A limited thread pool, and the components that its threads wait for, busiest first. */
  readonly threads?: {
    readonly used: number
    readonly of: number
    readonly blocked: readonly { readonly on: string; readonly count: number }[]
    /** The most threads that calls to one component may hold. */
    readonly bulkhead?: { readonly on: string; readonly size: number }
  }
  /** A load balancer's algorithm for each component that it calls. */
  readonly algorithms?: Readonly<Record<string, string | undefined>>
  /** The requests in a cache that wait for its origin. */
  readonly fetching?: RequestLine
  /** A database's versions of the keys that its caches show. */
  readonly stored?: readonly EntryPicture[]
  /** For a database with backups or after a bad delete: its row count, and why its table is unavailable. */
  readonly table?: {
    readonly rows: string
    readonly warning: string | null
    /** A bad delete that is logged but not yet applied. */
    readonly statement?: string
  }
  readonly backup?: BackupPicture
  /** A rate limiter's tokens, or the count in its window: current level, capacity and labels. */
  readonly bucket: {
    readonly level: number
    readonly of: number
    readonly says: string
    readonly note?: string
  } | null
  /** Most important first. */
  readonly lines: readonly StatusLine[]
  /** Requests per second that reached the server, or that users sent, over the last second. */
  readonly perS?: number
  /** A cache's share of hits over the last second. */
  readonly hitRate?: number
  /** Utilization from 0 to 1; null if it does not apply. */
  readonly load: number | null
  /** Set if all of the node's workers are busy and a queue has built up, or if it has a `backlog`. */
  readonly isOverloaded?: true
  /** Set on a consumer that cannot keep up. */
  readonly backlog?: ConsumerBacklog
  /** For users who send only a few requests on command, the number sent so far. */
  readonly sent?: number
  /** For users, the failure rate over the last second: "25% failing". */
  readonly failing?: string
  /**
   * A cache's hottest entries, with stale entries first. If the first entry is stale, `newer` describes the newer
   * version: "db has v4". Otherwise `note` may describe it: "k1 expires in 2.0 s".
   */
  readonly cached?: {
    readonly entries: readonly EntryPicture[]
    readonly newer: string | null
    readonly note?: string
  }
  /** Set if the component elects a leader and this server does not hold the lease. */
  readonly isStandby?: true
  /** For an autoscaler, the nodes that it starts and stops. */
  readonly scales?: readonly string[]
}

/** The number of real servers that a node stands for now. */
export function weightOf({ running, standsFor = 1 }: BoxPicture): number {
  return running ?? standsFor
}

/** "80 servers" or "25 shards". Null if the node stands only for itself. */
export function describeWeight(box: BoxPicture): string | null {
  const count = Math.round(weightOf(box))
  return count > 1 ? pluralize(count, box.shape === 'store' ? 'shard' : 'server') : null
}

/** Why a caller sends no requests to a server. A `silent` server has not answered its database driver. */
export type OutOfRotation =
  | { readonly reason: 'stopped' | 'silent' | 'unhealthy' }
  | { readonly reason: 'ejected'; readonly remainingUs: number }

/** A connection from a calling node to its callee. */
export interface WirePicture {
  readonly from: string
  readonly to: string
  /** Requests per second over the last second: all of them (`perS`), and retries only (`againPerS`). */
  readonly perS: number
  readonly againPerS: number
  /** Requests per second that failed or timed out. */
  readonly failedPerS: number
  readonly breaker: { readonly state: 'open' | 'half'; readonly says: string } | null
  /** Null if the connection is in use. */
  readonly out: OutOfRotation | null
  /** True if the caller can succeed even when this call fails. */
  readonly isOptional: boolean
  /** The caller does not wait: fire and forget, or change data capture. */
  readonly isAsync?: true
  /** The connection is used only while a cache is down. */
  readonly isFallback?: true
  /** True if the callee is sharded, so that each of its servers holds different keys. */
  readonly isToShard?: true
}
