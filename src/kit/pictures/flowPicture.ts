// A system of boxes under load, as a figure can draw it: what stands where follows from who asks whom, and is worked out there.

import type { PartValue } from './nodeParts.ts'

export type BoxShape = 'users' | 'balancer' | 'service' | 'cache' | 'store' | 'queue' | 'scaler'

export interface FlowPicture {
  readonly boxes: readonly BoxPicture[]
  readonly wires: readonly WirePicture[]
  /** How long a message is on its way between two boxes, as a rule. */
  readonly hopUs: number
  /** Users' requests are failing, and none has succeeded for a second or more. */
  readonly isOutage?: true
  /** A user has read a stale value within the last second. */
  readonly hasStaleReads?: true
  /** The stores that run a replication protocol. Each of their servers is also among `boxes`. */
  readonly databases?: readonly DatabasePicture[]
}

export interface DatabasePicture {
  /** The component's name, as in `BoxPicture.box`. */
  readonly box: string
  /** The label on the links between replicas: "async", "Raft". */
  readonly mode: string
  readonly shards: readonly (readonly ReplicaPicture[])[]
  /** "14 writes not replicated", "14 acknowledged writes lost", "no primary"; null while all is well. */
  readonly warning: string | null
  /** The warning is only about the usual lag of working replication. */
  readonly isRoutine?: true
}

export interface ReplicaPicture {
  readonly node: string
  /** "primary", "replica", "leader", "follower", "candidate", "failover manager" */
  readonly role: string
  readonly kind: 'leader' | 'follower' | 'manager'
  /** "70 ms behind"; null if it is up to date, or if that does not apply. */
  readonly lag: string | null
  /** The failover manager has dropped it from the configuration. */
  readonly isStale?: true
  /** Replaces the mode on its link from the leader, while that mode does not apply to it. */
  readonly link?: 'stopped' | 'catch-up'
}

/** One node. Those with the same `box` are drawn as a group. */
export interface BoxPicture {
  readonly node: string
  readonly box: string
  readonly shape: BoxShape
  /** `off`: an autoscaler does not need it now, or it is still starting. */
  readonly status: 'up' | 'crashed' | 'paused' | 'off'
  /** Workers that are busy, of how many; null where nothing is worked on. */
  readonly workers: { readonly busy: number; readonly of: number } | null
  /** The row of those who wait: how many, for how many there is room (null: no bound), and which try the next ones are. */
  readonly waiting: {
    readonly count: number
    readonly of: number | null
    readonly tries: readonly number[]
  } | null
  /** What a limiter has left, and what it holds when it is full. */
  readonly bucket: { readonly level: number; readonly of: number; readonly says: string } | null
  /** Short lines under its name, what matters most first: "64% busy", "151 awaiting db". */
  readonly says: readonly string[]
  /** How busy it is, from 0 to 1; null where that means nothing. */
  readonly load: number | null
  /** Its workers are saturated, and a queue has built up. */
  readonly isOverloaded?: true
  /** Of users, over the last second: "25% failing". */
  readonly failing?: string
  /** A cache's hottest entries, stale ones first. If the first is stale, `newer` says why: "db has v4". */
  readonly cached?: { readonly entries: readonly PartValue[]; readonly newer: string | null }
  /** Its component elects a leader, and this server does not hold the lease. */
  readonly isStandby?: true
  /** Nodes that it starts and stops. */
  readonly scales?: readonly string[]
}

/** From one node to another that it asks. */
export interface WirePicture {
  readonly from: string
  readonly to: string
  /** Requests a second over the last second, and those of them that were tried before. */
  readonly perS: number
  readonly againPerS: number
  /** Answers a second that were errors, or did not come in time. */
  readonly failedPerS: number
  readonly breaker: { readonly state: 'open' | 'half'; readonly says: string } | null
  /** Why nobody is asked here just now: "ejected, back in 9 s". */
  readonly out: string | null
  /** It can be done without. */
  readonly isOptional: boolean
  /** It is used only while a cache is down. */
  readonly isFallback?: true
  /** The servers of the callee each hold their own keys. */
  readonly isToShard?: true
}
