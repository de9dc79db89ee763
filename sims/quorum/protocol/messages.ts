// Messages between nodes and clients. Messages between nodes follow the WARS model of Bailis et al.: write (W),
// acknowledgement (A), read (R) and response (S). The trace stores only scalar fields, so a message that carries
// versions also has a scalar summary for display: the values as text, and the timestamp and writer of the newest
// version.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Version } from './versions.ts'

/**
 * Consistency levels, named as in Cassandra. `default` uses the R and W settings. `one`, `quorum` and `all` wait for
 * one, a majority or all of the N replicas. `any` accepts any node, even one that only stores a hint.
 */
export const LEVELS = ['default', 'any', 'one', 'quorum', 'all'] as const
export type Level = (typeof LEVELS)[number]

/** A scalar summary of a list of versions, for display. */
export interface VersionSummary {
  /** The values as text, such as "7", "1 | 2" or "nothing". */
  readonly shows: string
  /** The timestamp and writer of the newest version; 0 and "" if there is none. */
  readonly stamp: number
  readonly writer: string
}

/** A client's request to read a key. Any node can coordinate it. */
export interface Get {
  readonly type: 'Get'
  readonly serial: number
  readonly key: string
  readonly level: Level
  /** True if this read fetches the causal context before a write, to find the versions that the write supersedes. */
  readonly isAsk: boolean
}

/** Describes the quorum that produced a reply, for the client and the observer. */
export interface QuorumInfo {
  readonly status: 'OK' | 'REFUSED'
  /** The number of replicas. The operation required replies from `need` of them. */
  readonly copies: number
  readonly need: number
  /** True if fallback nodes were counted, or fewer replies than required were accepted. */
  readonly isSloppy: boolean
}

export interface GetReply extends VersionSummary, QuorumInfo {
  readonly type: 'GetReply'
  readonly serial: number
  readonly key: string
  readonly isAsk: boolean
  /** The number of replicas confirmed to store the read's result; 0 if read write-back is off. */
  readonly stores: number
  readonly versions: readonly Version[]
}

export interface Put extends VersionSummary {
  readonly type: 'Put'
  readonly serial: number
  readonly key: string
  readonly level: Level
  readonly version: Version
}

export interface PutReply extends QuorumInfo {
  readonly type: 'PutReply'
  readonly serial: number
  readonly key: string
  /** The timestamp with which the version was stored. */
  readonly stamp: number
}

/** R in the WARS model: the coordinator requests a node's versions of a key. */
export interface Read {
  readonly type: 'Read'
  readonly request: number
  readonly key: string
}

/** S in the WARS model: a node's response to a read. */
export interface ReadReply extends VersionSummary {
  readonly type: 'ReadReply'
  readonly request: number
  readonly key: string
  readonly versions: readonly Version[]
}

/** The reason for a Write: a client write, write-back during a read, read repair or hinted handoff. */
export type WriteReason = 'put' | 'writeBack' | 'repair' | 'handoff'

/** W in the WARS model: sends versions for a node to store. */
export interface Write extends VersionSummary {
  readonly type: 'Write'
  readonly request: number
  readonly key: string
  readonly why: WriteReason
  /** The intended replica if the receiver is a fallback node, otherwise null. */
  readonly hintFor: NodeId | null
  readonly versions: readonly Version[]
}

/**
 * Acknowledges that a write is on disk. This is the "A" message in the WARS (write, ack, read, response) latency model.
 */
export interface WriteReply {
  readonly type: 'WriteReply'
  readonly request: number
  readonly key: string
  readonly why: WriteReason
  readonly hintFor: NodeId | null
}

/** §4.7: the hashes of the four children of `path` in the sender's Merkle tree. */
export interface Compare {
  readonly type: 'Compare'
  /** The path of the subtree: "" for the root, or "2" for the root's third child. */
  readonly path: string
  readonly hashes: readonly number[]
}

/** Carries the sender's entries for a leaf at which the two Merkle trees differ (§4.7). */
export interface Exchange {
  readonly type: 'Exchange'
  readonly path: string
  /** True if this message is the reply to another Exchange. */
  readonly isBack: boolean
  readonly entries: readonly Entry[]
}

export interface Entry {
  readonly key: string
  readonly versions: readonly Version[]
}

type NodeMessage = Read | ReadReply | Write | WriteReply | Compare | Exchange

export type QuorumMessage = NodeMessage | Get | GetReply | Put | PutReply
