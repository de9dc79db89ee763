// A client's state: its cluster view and the operation in progress. None of it survives a crash.

import type { NodeId, NodeState, PriorityMemory } from '../../../src/kit/index.ts'
import type { Ctx } from '../system.ts'
import type { View } from './layout.ts'

export interface Task {
  readonly f: 'read' | 'write' | 'both' | 'query'
  /**
   * The target of the operation: a post, a pair of posts such as "post:010+post:011", or a query such as "recent" or
   * "user:07".
   */
  readonly key: string
  readonly value: number
  /** The keys to read or write: `key` itself, or its salted variants. */
  names: readonly string[]
  /** In a two-key write, holds the second key while the first key is being written. Otherwise null. */
  next: string | null
  /** 'get' reads the latest version or the value, 'put' writes, and 'scan' counts across nodes. */
  step: 'get' | 'put' | 'scan'
  version: number
  /**
   * The replies received so far. For a read or write, maps each key to a version or an acknowledgement. For a query,
   * maps each node to the number of matching posts that it reported.
   */
  heard: Record<string, number>
  /** The nodes that a query is sent to, or null until they are chosen. */
  nodes: readonly NodeId[] | null
  /** A fraction in [0, 1) that selects which replica to try first. */
  readonly start: number
  attempts: number
  operation: number
}

/**
 * The most recently finished operation: its id in the history, and the keys and version that the operation read or
 * wrote.
 */
export interface Finished {
  readonly operation: number
  readonly names: readonly string[]
  readonly version: number
  readonly tag: string
}

/** An entry of the client-side cache, valid until `untilUs`. */
export interface CachedRead {
  readonly value: number
  readonly version: number
  readonly tag: string
  readonly untilUs: number
}

export interface ClientMemory extends PriorityMemory {
  view: View | null
  /** Partition owners that were looked up in the directory, keyed by "p" plus the partition number. */
  located: Readonly<Record<string, NodeId>>
  /** The request number of the latest operation. */
  n: number
  task: Task | null
  queue: Task[]
  finished: Finished | null
  /** The number of nodes that the latest query was sent to, or 0 if there was no query. */
  shards: number
  remembered: Readonly<Record<string, CachedRead>>
  /** A counter for generating unique workload values. */
  made: number
}

export type ClientState = NodeState<object, ClientMemory>
export type ClientCtx = Ctx<object>
