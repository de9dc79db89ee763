// What a log with partitions and its consumers say to each other, named as the requests of Kafka are.

import type { Given } from './messages.ts'

/** By partition: a place in it. */
export type Offsets = readonly (readonly [part: number, offset: number])[]

/** "Let me take part", or "I still do": in a rebalance every member says so again. */
export interface Join {
  readonly type: 'Join'
  readonly generation: number
  /** Partitions that it does not give back. */
  readonly keeps: readonly number[]
  readonly done: Offsets
}

/** The rebalance is over: these partitions are yours, from there on. */
export interface Assign {
  readonly type: 'Assign'
  readonly generation: number
  readonly parts: Offsets
}

/** The answer to a heartbeat during a rebalance, or to that of a stranger. */
export interface Rejoin {
  readonly type: 'Rejoin'
  /** It may keep its partitions meanwhile. */
  readonly keeps: boolean
}

export interface Leave {
  readonly type: 'Leave'
  readonly generation: number
  readonly done: Offsets
}

export interface Heartbeat {
  readonly type: 'Heartbeat'
  readonly generation: number
}

export interface Fetch {
  readonly type: 'Fetch'
  readonly from: Offsets
}

export interface Records {
  readonly type: 'Records'
  readonly part: number
  readonly offset: number
  readonly jobs: readonly Given[]
}

export interface Commit {
  readonly type: 'Commit'
  readonly generation: number
  readonly done: Offsets
}

export type LogMessage = Join | Assign | Rejoin | Leave | Heartbeat | Fetch | Records | Commit
