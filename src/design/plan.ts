// What can be set at each box, as its node reads it. The text of a topology says only what differs from the defaults.

import type { NodeId, Plan, Settings } from '../kit/index.ts'

export type Choice = 'turns' | 'random' | 'two' | 'least' | 'key'
export type LimiterKind = 'bucket' | 'gcra' | 'leaky' | 'fixed' | 'sliding' | 'log'

export type CacheCall = {
  /** `lookaside`: the caller reads the origin on a miss. `inline`: the cache does, and the caller only while it is down. */
  readonly mode: 'lookaside' | 'inline'
  /** Identifies it among the caller's caches. */
  readonly bit: number
  /** Where callers with different origins share the cache, each origin has its own keys in it. */
  readonly keyspace?: readonly [index: number, count: number]
}

/** A component whose servers have roles: a replicated database, or a service that elects a leader. */
export type GroupPlan = {
  /** Its servers stand in the call's `to` from this index on, shard after shard. */
  readonly first: number
  readonly shards: number
  /** Servers per shard. */
  readonly size: number
  readonly routing: 'leader' | 'replicaReads' | 'any'
  /** A call that takes longer makes the caller ask the servers for their roles. */
  readonly probeUs: number
}

/** How a box asks another one. */
export interface CallPlan {
  /** The servers of that box. */
  readonly to: readonly NodeId[]
  /** So many of them are on at the start; all where that is left out. */
  readonly on?: number
  /** Where they belong to several components: those that an autoscaler has not started yet. */
  readonly off?: readonly NodeId[]
  /** Those in the caller's region. Others are called only when none of these is healthy. */
  readonly local?: readonly NodeId[]
  /** By server: its share of the traffic, where a balancer has weighted targets. */
  readonly weights?: readonly number[]
  readonly groups?: readonly GroupPlan[]
  /** The callee stores the caller's lease, besides its data or instead of it. */
  readonly lease?: 'also' | 'only'
  /** Left out: both. */
  readonly only?: 'reads' | 'writes'
  /** Where the callee is a cache whose outcome decides about later calls. */
  readonly cache?: CacheCall
  /** Bits of lookaside caches: a hit in any of them skips this call, and its answer fills them. */
  readonly unlessHit?: number
  /** Bits of inline caches: this call is made only if one of them is down. */
  readonly onlyIfDown?: number
  /** Calls of the same step are made at once; the next step waits for all of them. */
  readonly step: number
  /** Share of requests that need this call at all. */
  readonly share: number
  /** Without an answer it is done without. */
  readonly optional: boolean
  /** It counts for all servers of this box, so that one limit holds for them together. */
  readonly counts: boolean
  readonly choose: Choice
  /** The servers store data (stores and logs), so routing by key cannot fail over between them. */
  readonly ownsKeys?: boolean
  readonly timeoutUs: number
  /** The first one included. */
  readonly tries: number
  /** Before the second try, doubled before each further one; 0: at once. */
  readonly backoffUs: number
  /** A random part of the wait, so that those who failed together do not come back together. */
  readonly jitter: boolean
  /** Retries that each success pays for. */
  readonly budget: number
  /** Says how much time is left, so that nobody works for those who have given up. */
  readonly deadline: boolean
  /** Calls open at once; 0: no bound. */
  readonly pool: number
  /** Without an answer for so long, another server is asked as well; 0: never. */
  readonly hedgeUs: number
  /** Share of failures at which the breaker opens; 0: there is no breaker. */
  readonly breakAt: number
  /** It judges so many calls. */
  readonly breakOf: number
  readonly openUs: number
  /** Half open, it lets so many through. */
  readonly probes: number
  /** A breaker for each server instead of one for all. */
  readonly breakEach: boolean
  /** Health checks; 0: none. */
  readonly checkUs: number
  /** Failed checks in a row until a server is taken out, and good ones until it is back. */
  readonly fall: number
  readonly rise: number
  /** Errors in a row until a server is taken out for a while; 0: never. */
  readonly ejectAfter: number
  readonly ejectUs: number
  /** If fewer than this share of servers are well, all are asked. */
  readonly panic: number
}

/** Who gets in. */
export interface DoorPlan {
  /** Requests a second; 0: no limit. */
  readonly limit: number
  readonly burst: number
  readonly limiter: LimiterKind
  /** Of those whom a leaky bucket lets in over the rate, so many need not wait. */
  readonly undelayed: number
  /** Each user has a limit of its own. */
  readonly byUser: boolean
  /** Places in the queue. */
  readonly places: number
  readonly order: 'oldest' | 'newest'
}

/** What takes time. */
export interface WorkPlan {
  readonly workers: number
  readonly workUs: number
  readonly spread: 'exponential' | 'constant'
  /** Share of requests whose work depends on luck rather than on themselves. */
  readonly luck: number
  /** Requests inside at once, those included that wait for somebody else; 0: no bound. */
  readonly threads: number
  /** Times as slow as usual. */
  readonly slower: number
  /** Share of requests that fail at once. */
  readonly errors: number
  /** It takes requests in and begins with none of them. */
  readonly hangs: boolean
}

/** Where an autoscaler starts and stops the servers of a box. */
export interface ScaledPlan {
  /** Those that are on at the start. */
  readonly first: readonly NodeId[]
  /** How long it takes to start one. */
  readonly startUs: number
  /** Whoever asks them, and has to know who is on. */
  readonly askers: readonly NodeId[]
}

/** One replication group of a database. */
export interface ShardPlan {
  readonly protocol: 'replication' | 'raft' | 'quorum'
  readonly members: readonly NodeId[]
  readonly manager: NodeId | null
  readonly roundTripUs: number
  /** Those that differ from the protocol's defaults. */
  readonly settings: Settings
}

export interface BoxPlan extends DoorPlan, WorkPlan {
  readonly box: string
  readonly shard?: ShardPlan
  /** Which repeated writes a database ignores. Left out: a plain one ignores redelivered jobs, as in grammar 1. */
  readonly dedupe?: 'requests' | 'none'
  /** Only the server that holds the lease takes requests. */
  readonly election?: {
    readonly leaseUs: number
    readonly isFenced: boolean
    readonly members: readonly NodeId[]
  }
  /** Added to every request, without keeping a worker busy. */
  readonly latencyUs?: number
  /** Left out where all servers are always on. */
  readonly scaled?: ScaledPlan
  readonly calls: Readonly<Record<string, CallPlan>>
}

/** How a box takes jobs from a queue. */
export interface TakePlan {
  readonly from: readonly NodeId[]
  /** So often it tells the queue that it is still at work; 0: never. */
  readonly extendUs: number
  /** From a log: so often it notes how far it is. Left out for a queue without partitions. */
  readonly commitUs?: number
  /** The log's session timeout, if it is not the default. */
  readonly logSessionUs?: number
}

export interface WorkerPlan extends BoxPlan {
  /** By queue. */
  readonly takes: Readonly<Record<string, TakePlan>>
}

export interface QueuePlan {
  readonly box: string
  /** So long a job belongs to whoever took it. */
  readonly visibleUs: number
  /** A job that was taken so often is set aside; 0: never. */
  readonly mostReceives: number
  /** 0: none, and jobs are deleted when they are done. */
  readonly partitions: number
  /** Whoever of a consumer group is silent for so long loses its partitions. */
  readonly sessionUs: number
  /** In a rebalance members give back only the partitions that move. */
  readonly isCooperative: boolean
  /** Its jobs carry a `lineage`, because a database behind it has idempotency keys. */
  readonly tagsJobs?: boolean
  /** Those who take from it. */
  readonly calls: Readonly<Record<string, CallPlan>>
}

export interface CachePlan extends BoxPlan {
  /** So long a value is valid. */
  readonly ttlUs: number
  /** Entries that there is room for; 0: all fit. */
  readonly size: number
  /** What becomes of a write: the old value is forgotten, the new one is kept, or it is saved later. */
  readonly policy: 'aside' | 'through' | 'back'
  /** Who misses what is already being asked for waits for the same answer. */
  readonly oneFill: boolean
  /** How early reads refresh a value before it expires; 0: they do not. */
  readonly beta: number
  /** Written back after so long. */
  readonly saveUs: number
  /** Other caches are told of each write. */
  readonly tellsOthers: boolean
  /** Where its callers fill it (cache-aside): the nodes that they read on a miss. */
  readonly origins?: readonly NodeId[]
  /** No database is behind it, so responses carry no version, and it caches any successful one. */
  readonly isUnversioned?: boolean
  /** False if it keeps a fill even after it has heard of a later write. */
  readonly versionCheck?: false
  /** The share of reads that hit at most. */
  readonly hitRate?: number
}

export interface ScalerPlan {
  readonly box: string
  /** Its servers, in the order in which they are started. */
  readonly to: readonly NodeId[]
  readonly min: number
  /** So busy servers should be, from 0 to 1. */
  readonly target: number
  readonly lookUs: number
  /** Servers are stopped only if so many were not wished for within this time. */
  readonly windowUs: number
}

export interface UsersPlan {
  readonly box: string
  /** Requests a second, whether earlier ones were answered or not. */
  readonly rate: number
  readonly arrivals: 'random' | 'even'
  /** Where these are more than 0, so many people each wait for their answer, think, and ask again. */
  readonly people: number
  readonly thinkUs: number
  /** Each request is about one of so many keys, some much more often than others; 0: about none. */
  readonly keys: number
  /** Share of requests that write their key. */
  readonly writes: number
  /** So many jobs become of each request in a queue. */
  readonly jobs: number
  /** They come from so many users; 0: nobody tells them apart. */
  readonly users: number
  readonly calls: Readonly<Record<string, CallPlan>>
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
