// The per-component configuration (plan) that nodes read at run time. The topology text specifies only the values that
// differ from the defaults.

import type { NodeId, Plan, Settings } from '../kit/index.ts'
import type { FlowHopPlan, FlowPlan, GeneratorPlan, Keyspace } from './flowPlan.ts'
import type { ProducerPlan, StreamPlan } from './stream.ts'

export type Choice = 'turns' | 'random' | 'two' | 'least' | 'key'
export type LimiterKind = 'bucket' | 'gcra' | 'leaky' | 'fixed' | 'sliding' | 'log'

type CacheCall = {
  /**
   * With `lookaside`, the caller reads the origin on a miss. With `inline`, the cache reads the origin on a miss, and
   * the caller reads the origin only while the cache is down.
   */
  readonly mode: 'lookaside' | 'inline'
  /** The bit that identifies this cache among the caller's caches. */
  readonly bit: number
  /**
   * Set if the cache fronts several origins, such as two databases. Each origin then has a separate key space in the
   * cache.
   */
  readonly keyspace?: Keyspace
}

/** A component whose servers have roles: a replicated database, or a service that elects a leader. */
export type GroupPlan = {
  /** The index of this component's first server in the call's `to` list. The servers are listed shard by shard. */
  readonly first: number
  readonly shards: number
  /** Servers per shard. */
  readonly size: number
  readonly routing: 'leader' | 'replicaReads' | 'any'
  /** As in `CallPlan`. */
  readonly tiers?: readonly number[]
  /** If a call takes longer than this, the caller probes the servers to learn their roles. */
  readonly probeUs: number
}

/** The default of `CallPlan.maxEjected`, as in Envoy. */
export const MAX_EJECTED = 0.1

export interface CallPlan {
  readonly to: readonly NodeId[]
  /** The number of servers that are running at the start. Defaults to all. */
  readonly on?: number
  /** The servers that an autoscaler has not started yet. Used when `to` contains the servers of several components. */
  readonly off?: readonly NodeId[]
  /** The servers that a live change has removed. Present once the number of servers has changed. */
  readonly removed?: readonly NodeId[]
  /**
   * The callee's servers in the caller's region. Servers in other regions are called only when no local server is
   * healthy.
   */
  readonly local?: readonly NodeId[]
  /** Each server's fraction of the traffic, if a balancer has weighted targets. */
  readonly weights?: readonly number[]
  /** If the callee's servers or shards are a sample, the number of real ones that each stands for. See `placeKey`. */
  readonly tiers?: readonly number[]
  readonly groups?: readonly GroupPlan[]
  /** The Kafka clusters whose brokers are in `to`. */
  readonly streams?: readonly ProducerPlan[]
  /**
   * Set if the callee stores the caller's leader lease. `also` means that the callee stores data too, and `only` means
   * that it stores just the lease.
   */
  readonly lease?: 'also' | 'only'
  /** Restricts the call to reads or to writes. Omitted for both. */
  readonly only?: 'reads' | 'writes'
  /** Set if the callee is a cache, in which case a hit or miss determines which later calls are made. */
  readonly cache?: CacheCall
  /** Set if the callee is a cache whose entries only expire. */
  readonly skipsInvalidation?: true
  /**
   * A bitmask of lookaside caches. This call is skipped on a hit in any of them. If they all miss, the call's reply
   * fills them.
   */
  readonly unlessHit?: number
  /** A bitmask of inline caches. This call is made only if one of these caches is down. */
  readonly onlyIfDown?: number
  /**
   * The call's position in the caller's sequence. Calls with the same step run in parallel, and the next step waits for
   * all of them.
   */
  readonly step: number
  /** The fraction of requests that make this call. */
  readonly share: number
  /** If true, the request can succeed even if this call fails. */
  readonly optional: boolean
  /** Set if the caller does not wait: `forget` for fire and forget, and `changes` for change data capture. */
  readonly asyncMode?: 'forget' | 'changes'
  /** Set if the callee is a queue or log, which accepts captured changes in batches. */
  readonly takesBatches?: true
  /** If true, the callee is a shared counter that enforces one rate limit across all of the caller's servers. */
  readonly counts: boolean
  readonly choose: Choice
  /**
   * Set if each key lives on one specific server, as in stores and logs. A request that is routed by key then cannot
   * fail over to another server.
   */
  readonly ownsKeys?: boolean
  readonly timeoutUs: number
  /** The maximum number of attempts, including the first. */
  readonly tries: number
  /** The delay before the first retry, which doubles for each further retry. With 0, retries are immediate. */
  readonly backoffUs: number
  /** Randomizes the backoff, so that calls that failed together do not retry together. */
  readonly jitter: boolean
  /** The retry budget: the number of retries that each successful call earns. */
  readonly budget: number
  /** Set if retries and hedges are sent regardless of `budget`. */
  readonly isUnbudgeted?: true
  /** Propagates the deadline, so that servers can skip requests whose caller has given up. */
  readonly deadline: boolean
  /** The maximum number of concurrent calls, or 0 for no limit. */
  readonly pool: number
  /** The delay after which a hedged request goes to another server, or 0 for no hedging. */
  readonly hedgeUs: number
  /** The failure rate at which the circuit breaker opens, or 0 for no breaker. */
  readonly breakAt: number
  /** The size of the breaker's sliding window, in calls. */
  readonly breakOf: number
  readonly openUs: number
  /** The number of calls that a half-open breaker allows. */
  readonly probes: number
  /** Uses one circuit breaker per server instead of one for the whole callee. */
  readonly breakEach: boolean
  /** The health check interval, or 0 for no health checks. */
  readonly checkUs: number
  /**
   * The number of consecutive failed health checks that mark a server down (`fall`), and the number of consecutive
   * successful checks that mark it up again (`rise`).
   */
  readonly fall: number
  readonly rise: number
  /** The number of consecutive errors after which a server is temporarily ejected, or 0 for no outlier ejection. */
  readonly ejectAfter: number
  readonly ejectUs: number
  /** The maximum fraction of servers that can be ejected at once. One server can always be ejected. */
  readonly maxEjected?: number
  /** Set if a failed connection sends the request to another server, and error responses never eject one. */
  readonly triesNextServer?: true
  /**
   * The panic threshold: if the fraction of healthy servers falls below this value, traffic goes to all servers,
   * healthy or not.
   */
  readonly panic: number
}

/** The fields of a call that say when it is made. With flows, each hop has its own. */
type CallCondition = Pick<CallPlan, 'step' | 'share' | 'only' | 'cache' | 'unlessHit' | 'onlyIfDown'>

export type HopPlan = FlowHopPlan & CallCondition

/** Admission options: the rate limit and the queue. */
interface AdmissionPlan {
  /** Requests per second, or 0 for no limit. */
  readonly limit: number
  readonly burst: number
  readonly limiter: LimiterKind
  /** For a leaky bucket, the number of requests over the rate limit that pass without delay. */
  readonly undelayed: number
  /** Applies the limit to each user separately. */
  readonly byUser: boolean
  /** The queue size. */
  readonly places: number
  readonly order: 'oldest' | 'newest'
}

export interface WorkPlan {
  readonly workers: number
  readonly workUs: number
  readonly spread: 'exponential' | 'constant'
  /**
   * The fraction of requests that draw a new service time on each attempt. The other requests take the same time on
   * every attempt.
   */
  readonly luck: number
  /** The maximum number of requests in progress, including those waiting for downstream calls, or 0 for no limit. */
  readonly threads: number
  /** The workers and threads are one concurrency limit, so a request that waits for a call counts as busy. */
  readonly isServerless?: true
  /** The factor by which service times are multiplied. */
  readonly slower: number
  /** The fraction of requests that fail immediately. */
  readonly errors: number
  /** If true, the server queues requests but processes none. */
  readonly hangs: boolean
}

/** Options for a component whose servers an autoscaler starts and stops. */
export interface ScaledPlan {
  /** The servers that are running at the start. */
  readonly first: readonly NodeId[]
  readonly startUs: number
  /** The callers, which must be notified when a server starts or stops. */
  readonly askers: readonly NodeId[]
  /** Set if the nodes are a sample: all of them always run, and together stand for at least this many servers. */
  readonly minServers?: number
}

/** One replication group of a database. */
export interface ShardPlan {
  readonly protocol: 'replication' | 'raft' | 'quorum'
  readonly members: readonly NodeId[]
  readonly manager: NodeId | null
  readonly roundTripUs: number
  /** Set for PostgreSQL's sync replication, which runs the semi-sync protocol under its own name. */
  readonly hasSyncStandby?: true
  /** The settings that differ from the protocol's defaults. */
  readonly settings: Settings
}

/** Set on every node of a sampled run. All other fields keep the design's real values. */
export interface SampledPlan {
  /** One request in this many is simulated. It is 1 if only the servers are a sample. */
  readonly sample?: number
  /** The number of real servers, shards or replicas that this node stands for. It need not be whole. */
  readonly standsFor?: number
  /** How finely the hot keys are told apart. See `chooseKeyGroups`. */
  readonly keyGroups?: number
}

export interface BoxPlan extends AdmissionPlan, WorkPlan, SampledPlan {
  readonly box: string
  /** Set for a server that a live change has added. */
  readonly hasJoined?: true
  /** Set while a live change has removed the server. It finishes its work, and gets no more. */
  readonly isRemoved?: boolean
  readonly shard?: ShardPlan
  /**
   * Controls how a database deduplicates writes. If omitted, a plain store ignores redelivered jobs, as it did under
   * version 1 of the design grammar.
   */
  readonly dedupe?: 'requests' | 'none'
  /** Set if the component elects a leader. Only the server that holds the lease then accepts requests. */
  readonly election?: {
    readonly leaseUs: number
    readonly isFenced: boolean
    readonly members: readonly NodeId[]
  }
  /** Extra latency that is added to every request without occupying a worker. */
  readonly latencyUs?: number
  /** The autoscaling options. Omitted if all servers are always running. */
  readonly scaled?: ScaledPlan
  /**
   * The component's hops by leg, if the design has flows. A leg is one visit by one flow. The leg of a first visit is
   * the flow's index, and later visits follow.
   */
  readonly hops?: readonly (readonly HopPlan[])[]
  /** The number of flows, if `hops` also holds later visits. */
  readonly flowCount?: number
  /** By leg, the generator that gives arriving requests an id. */
  readonly generators?: Readonly<Record<number, GeneratorPlan>>
  /** What the component does in the outside world: it notifies users, or charges their cards. */
  readonly effect?: 'push' | 'charge'
  /** Set for a database with change data capture. */
  readonly capturesChanges?: true
  /** For a database that takes snapshots, the node that stores them. */
  readonly backupStorage?: NodeId
  /** The callers that notice a crash of this server at once, because their connections are reset or refused. */
  readonly resetsCallers?: readonly NodeId[]
  /** Set if the server passes a health check only once its dependencies have responded. */
  readonly checksDependencies?: boolean
  /** Set for a load balancer that may have no target for a request. */
  readonly needsTarget?: true
  /** Set if the data is on a storage service, and not on the server's own disk. */
  readonly sharedStorage?: true
  /** Set if a database acknowledges writes from memory, and saves them only this often. */
  readonly persistIntervalUs?: number
  /** The most reads and writes per second that one key takes. */
  readonly keyReadLimit?: number
  readonly keyWriteLimit?: number
  readonly calls: Readonly<Record<string, CallPlan>>
}

/** Consumer options for a component that reads from a queue or log. */
export interface TakePlan {
  readonly from: readonly NodeId[]
  /** The interval at which a worker extends the visibility timeout of its jobs, or 0 for never. */
  readonly extendUs: number
  /** Set if the queue notices a crash of the worker, because its connection closes. */
  readonly isConnected?: true
  /** The offset commit interval for a log. Omitted for a queue without partitions. */
  readonly commitUs?: number
  /** The log's session timeout, if it is not the default. */
  readonly logSessionUs?: number
  /** Set if the log has brokers. `from` is then its controller, which coordinates the group. */
  readonly stream?: StreamPlan
  /** If the log's partitions are a sample, the number of real ones that each stands for. */
  readonly tiers?: readonly number[]
  /** In a sampled run, the round trip to a queue in another region. */
  readonly roundTripUs?: number
}

export interface WorkerPlan extends BoxPlan {
  /** The consumer options for each queue, by queue name. */
  readonly takes: Readonly<Record<string, TakePlan>>
}

export interface QueuePlan extends SampledPlan {
  readonly box: string
  /** The visibility timeout. */
  readonly visibleUs: number
  /** The number of deliveries after which a job is dead-lettered, or 0 for never. */
  readonly mostReceives: number
  /** The number of partitions. 0 means a plain queue, which deletes each job once the job is done. */
  readonly partitions: number
  /** As in `TakePlan`. */
  readonly tiers?: readonly number[]
  /** The session timeout: a consumer group member that is silent for this long loses its partitions. */
  readonly sessionUs: number
  /** Enables cooperative rebalancing, in which members give up only the partitions that move. */
  readonly isCooperative: boolean
  /** The jobs of a consumer whose connection has closed are delivered again at once. */
  readonly requeueOnDisconnect?: true
  /** Set if a log pushes its messages, and gives each this many attempts of this length. */
  readonly pubSub?: {
    readonly attempts: number
    readonly timeoutUs: number
    /** The subscribing components whose attempts are not limited. */
    readonly unlimited: readonly string[]
  }
  /** A new consumer group skips the initial rebalance delay. */
  readonly startsAssigned?: true
  /**
   * If true, each job carries a `lineage` tag that stays the same across retries. The tag is needed when a downstream
   * database uses idempotency keys.
   */
  readonly tagsJobs?: boolean
  /** The queue's consumers. */
  readonly calls: Readonly<Record<string, CallPlan>>
}

export interface CachePlan extends BoxPlan {
  readonly ttlUs: number
  /** The maximum number of entries, or 0 for no limit. */
  readonly size: number
  /** In a sampled run, the number of real servers, if they split the keys between them. */
  readonly splitOver?: number
  /**
   * The write policy: invalidate the old value (cache-aside), store the new value (write-through), store the new
   * value and flush it to the origin later (write-back), or keep the old value until it expires (TTL only).
   */
  readonly policy: 'aside' | 'through' | 'back' | 'ttl'
  /** Request coalescing: concurrent misses for a key share one fetch. */
  readonly oneFill: boolean
  /**
   * The beta parameter of probabilistic early expiration. A higher beta makes reads refresh a value further ahead of
   * its expiry. 0 disables early refresh.
   */
  readonly beta: number
  /** The delay before a write-back cache flushes a write. */
  readonly saveUs: number
  /** Broadcasts an invalidation to the other cache servers on each write. */
  readonly tellsOthers: boolean
  /** The origin nodes of a lookaside cache. On a miss, the caller reads from the origin and then fills the cache. */
  readonly origins?: readonly NodeId[]
  /**
   * True if there is no database behind the cache. Responses then carry no version, and every successful response is
   * cached.
   */
  readonly isUnversioned?: boolean
  /**
   * Set to false to disable the version check. The cache then stores a value fetched from the origin even if it already
   * knows of a newer write.
   */
  readonly versionCheck?: false
  /** An upper bound on the hit rate. */
  readonly hitRate?: number
  /** With flows, the number of keyspaces, if there are several. */
  readonly keyspaces?: number
  /** Without flows, set if change data capture reaches the cache, perhaps through a consumer. */
  readonly takesChanges?: true
  /** With flows, the servers of the one database whose versions the cache holds, or none if there is no such database. */
  readonly stores?: readonly NodeId[]
}

export interface ScalerPlan extends SampledPlan {
  readonly box: string
  /** The scaled servers, in the order in which they are started. */
  readonly to: readonly NodeId[]
  readonly min: number
  /** The most servers, if `to` is a sample of them. */
  readonly max?: number
  /** The target utilization, from 0 to 1. */
  readonly target: number
  readonly lookUs: number
  /**
   * The stabilization window: the autoscaler never scales down below the highest server count that was recommended
   * within this time.
   */
  readonly windowUs: number
}

export interface UsersPlan extends SampledPlan {
  readonly box: string
  /** The open-loop request rate, per second. */
  readonly rate: number
  /** Multiplies `rate` and `people`, as the load slider says. */
  readonly load?: number
  /** Set by a command that changes the load, and lets the run's sample factor rise to suit it. */
  readonly canSample?: boolean
  readonly arrivals: 'random' | 'even'
  /** The number of closed-loop users. Each waits for its reply, thinks, and sends the next request. */
  readonly people: number
  readonly thinkUs: number
  /** The number of keys, whose popularity follows Zipf's law. With 0, requests have no key. */
  readonly keys: number
  /** The fraction of requests that go to the most popular key instead of their own. */
  readonly hotShare?: number
  /** The fraction of requests that are writes. */
  readonly writes: number
  readonly newKeys?: boolean
  /** The number of jobs that each request creates in a queue. */
  readonly jobs: number
  /** The number of distinct users, or 0 if users are not distinguished. */
  readonly users: number
  /** The flows of these users, by their index in the design. `rate` is their total. */
  readonly flows?: Readonly<Record<number, FlowPlan>>
  readonly calls: Readonly<Record<string, CallPlan>>
}

/** The autoscaler's options, plus the startup time of a server. */
export type Scaling = Omit<ScalerPlan, 'box' | 'to'> & Pick<ScaledPlan, 'startUs'>

export interface BackupSchedule {
  readonly snapshotIntervalUs: number
  readonly archiveIntervalUs: number
  readonly restoreRate: number
  readonly replayRate: number
}

/** The plans in which an option can have a field. Run files contain the fields, so they cannot be renamed. */
export interface OptionPlans {
  readonly node: UsersPlan & CachePlan & QueuePlan
  readonly call: CallPlan
  readonly take: TakePlan
  readonly scaler: Scaling
  readonly backup: BackupSchedule
}

export function boxPlan(ctx: { readonly plan: Plan }): BoxPlan {
  return ctx.plan as unknown as BoxPlan
}

export function workerPlan(ctx: { readonly plan: Plan }): WorkerPlan {
  return ctx.plan as unknown as WorkerPlan
}

export function queuePlan(ctx: { readonly plan: Plan }): QueuePlan {
  return ctx.plan as unknown as QueuePlan
}

export function cachePlan(ctx: { readonly plan: Plan }): CachePlan {
  return ctx.plan as unknown as CachePlan
}

export function scalerPlan(ctx: { readonly plan: Plan }): ScalerPlan {
  return ctx.plan as unknown as ScalerPlan
}

export function usersPlan(ctx: { readonly plan: Plan }): UsersPlan {
  return ctx.plan as unknown as UsersPlan
}

/** This panic threshold is so low that unhealthy servers get traffic only when no server is healthy. */
export const LAST_RESORT_PANIC = 0.005
