// Messages between Raft servers and clients. Fields follow Figure 2, except that `leaderId` and `candidateId` are
// omitted because they are always the sender. Index and term are always displayed as `index/term`.

import type { Json, NodeId } from '../../../src/kit/index.ts'
import type { Machine, TransferIds } from './machine.ts'
import type { Configuration, Entry } from './state.ts'

/** §5.2: a candidate asks for a vote. */
export interface RequestVote {
  readonly type: 'RequestVote'
  readonly term: number
  readonly lastLogIndex: number
  readonly lastLogTerm: number
  /**
   * Dissertation §4.2.3: set for a leadership transfer, so that voters reply even though they hear from the current
   * leader.
   */
  readonly isTransfer?: true
}

export interface RequestVoteReply {
  readonly type: 'RequestVoteReply'
  readonly term: number
  readonly voteGranted: boolean
}

/**
 * Dissertation §9.6: asks whether the receiver would vote for the sender in `term`. The reply is not binding, and no
 * term changes.
 */
export interface RequestPreVote {
  readonly type: 'RequestPreVote'
  /** The term in which the sender would campaign: its current term plus one. */
  readonly term: number
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

export interface RequestPreVoteReply {
  readonly type: 'RequestPreVoteReply'
  /** The requested term if the pre-vote is granted, otherwise the voter's current term. */
  readonly term: number
  readonly voteGranted: boolean
}

/** The leader sends this message to replicate entries (§5.3). A message without entries is a heartbeat (§5.2). */
export interface AppendEntries {
  readonly type: 'AppendEntries'
  readonly term: number
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: readonly Entry[]
  readonly leaderCommit: number
  /** The leader's heartbeat round. The reply echoes it, so that reads can wait for a round to be confirmed (§8). */
  readonly round: number
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply'
  readonly term: number
  readonly success: boolean
  /** On success: the follower's log matches the leader's up to this index. */
  readonly matchIndex: number
  /** On rejection (end of §5.3): the term of the conflicting entry, or 0 if the entry is missing. */
  readonly conflictTerm: number
  /**
   * On rejection: the first index of `conflictTerm`, or the index after the end of the log if the entry is missing. 0
   * if the request had a stale term.
   */
  readonly conflictIndex: number
  readonly round: number
}

/** One chunk of a snapshot (Raft paper, Figure 13). `offset` is measured in keys, not bytes. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot'
  readonly term: number
  readonly lastIncludedIndex: number
  readonly lastIncludedTerm: number
  readonly offset: number
  readonly data: readonly (readonly [key: string, value: Json])[]
  readonly done: boolean
  /** The parts of the snapshot other than the keys. Null except in the last chunk. */
  readonly rest: (Omit<Machine, 'values'> & { readonly configuration: Configuration }) | null
}

export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply'
  readonly term: number
  readonly lastIncludedIndex: number
  /** The offset at which the next chunk must begin. */
  readonly offset: number
  /** The index up to which the follower's log matches the leader's. It is 0 while the follower needs more chunks. */
  readonly matchIndex: number
}

/** Tells the target of a leadership transfer to "start an election now" (dissertation §3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow'
  readonly term: number
  /** Identifies the operator's transfer request, if there was one. */
  readonly $meta?: TransferIds
}

/**
 * A follower sends this message to get the read index for a client's read. The follower must apply the log up to that
 * index before it serves the read (dissertation §6.4).
 */
export interface ReadIndex {
  readonly type: 'ReadIndex'
  readonly term: number
  readonly client: NodeId
  readonly sequenceNum: number
}

export interface ReadIndexReply extends Omit<ReadIndex, 'type'> {
  readonly type: 'ReadIndexReply'
  /** The read index, or -1 if the request was refused. */
  readonly readIndex: number
}

/** AddServer and RemoveServer from Figure 4.1 of the dissertation, and related admin operations. */
export interface AdminRequest {
  readonly type: 'AdminRequest'
  readonly sequenceNum: number
  readonly op: 'add' | 'learner' | 'promote' | 'remove' | 'change' | 'transfer'
  /**
   * One server id or, for `change`, all new voters: "n1, n4, n5". A string, because the trace does not store arrays.
   */
  readonly servers: string
  /** For `change`: the servers that become learners. */
  readonly learners: string
}

export interface AdminReply {
  readonly type: 'AdminReply'
  readonly sequenceNum: number
  /** PENDING means that this request is in progress. BUSY means that a different request is in progress. */
  readonly status:
    | 'OK'
    | 'NOT_LEADER'
    | 'PENDING'
    | 'BUSY'
    | 'TIMEOUT'
    | 'NO_LEARNER'
    | 'NO_VOTER'
    | 'LAST_VOTER'
  readonly leaderHint: NodeId | null
}

/** §8: a command for the state machine. The serial number stays the same in every retry. */
export interface ClientRequest {
  readonly type: 'ClientRequest'
  readonly clientId: string
  readonly sequenceNum: number
  readonly op: 'register' | 'write' | 'cas' | 'append' | 'increment'
  readonly key: string
  readonly value: Json
  /** For cas: the expected current value. */
  readonly expect: Json
}

/** §8: a read. It is not written to the log. */
export interface ClientQuery {
  readonly type: 'ClientQuery'
  readonly sequenceNum: number
  readonly key: string
}

export interface ClientReply {
  readonly type: 'ClientReply'
  readonly sequenceNum: number
  /** If the status is REGISTERED, `response` holds the name of the new session. */
  readonly status: 'OK' | 'NOT_LEADER' | 'REGISTERED' | 'SESSION_EXPIRED'
  readonly response: Json
  readonly leaderHint: NodeId | null
}

/** Messages between servers. Each carries a term. */
export type ServerMessage =
  | RequestVote
  | RequestVoteReply
  | RequestPreVote
  | RequestPreVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow
  | ReadIndex
  | ReadIndexReply

export type RaftMessage =
  ServerMessage | ClientRequest | ClientQuery | ClientReply | AdminRequest | AdminReply
