// What Raft's servers and clients say to each other. Fields are those of Figure 2; `leaderId` and `candidateId`
// are left out because they are always the sender. `index/term` pairs are printed in that order everywhere.

import type { Json, NodeId } from '../../../src/kit/index.ts'
import type { Machine, TransferIds } from './machine.ts'
import type { Configuration, Entry } from './state.ts'

/** §5.2: a candidate asks for a vote. */
export interface RequestVote {
  readonly type: 'RequestVote'
  readonly term: number
  readonly lastLogIndex: number
  readonly lastLogTerm: number
  /** Dissertation §4.2.3: the leader sent it, so voters answer although they hear that leader. */
  readonly isTransfer?: true
}

export interface RequestVoteReply {
  readonly type: 'RequestVoteReply'
  readonly term: number
  readonly voteGranted: boolean
}

/** Dissertation §9.6: "would you vote for me in this term?" It binds nobody and changes no term. */
export interface RequestPreVote {
  readonly type: 'RequestPreVote'
  /** The term the sender would stand in: its own plus one. */
  readonly term: number
  readonly lastLogIndex: number
  readonly lastLogTerm: number
}

export interface RequestPreVoteReply {
  readonly type: 'RequestPreVoteReply'
  /** The term asked about if granted, else the voter's own. */
  readonly term: number
  readonly voteGranted: boolean
}

/** §5.3: the leader replicates entries; without entries it is a heartbeat (§5.2). */
export interface AppendEntries {
  readonly type: 'AppendEntries'
  readonly term: number
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: readonly Entry[]
  readonly leaderCommit: number
  /** Number of the leader's heartbeat round; comes back in the reply, so that reads can wait for it (§8). */
  readonly round: number
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply'
  readonly term: number
  readonly success: boolean
  /** Success: the follower's log equals the leader's up to here. */
  readonly matchIndex: number
  /** Refusal (end of §5.3): term of the conflicting entry, 0 if it is missing, and where that term begins. */
  readonly conflictTerm: number
  /** 0 if no entry is in conflict: the request was of an older term. */
  readonly conflictIndex: number
  readonly round: number
}

/** Figure 13: one chunk of a snapshot. Offsets count keys. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot'
  readonly term: number
  readonly lastIncludedIndex: number
  readonly lastIncludedTerm: number
  readonly offset: number
  readonly data: readonly (readonly [key: string, value: Json])[]
  readonly done: boolean
  /** With the last chunk: all that is no key. */
  readonly rest: (Omit<Machine, 'values'> & { readonly configuration: Configuration }) | null
}

export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply'
  readonly term: number
  readonly lastIncludedIndex: number
  /** Where the next chunk must begin. */
  readonly offset: number
  /** As after AppendEntries, once no more chunks are needed; 0 before. */
  readonly matchIndex: number
}

/** Dissertation §3.10: "start an election now". */
export interface TimeoutNow {
  readonly type: 'TimeoutNow'
  readonly term: number
  /** The request behind it, if an operator asked. */
  readonly $meta?: TransferIds
}

/** Dissertation §6.4: a follower asks how far it must have applied to answer this read of a client. */
export interface ReadIndex {
  readonly type: 'ReadIndex'
  readonly term: number
  readonly client: NodeId
  readonly sequenceNum: number
}

export interface ReadIndexReply extends Omit<ReadIndex, 'type'> {
  readonly type: 'ReadIndexReply'
  /** -1: refused. */
  readonly readIndex: number
}

/** AddServer and RemoveServer of the dissertation's Figure 4.1, and their like. */
export interface AdminRequest {
  readonly type: 'AdminRequest'
  readonly sequenceNum: number
  readonly op: 'add' | 'learner' | 'promote' | 'remove' | 'change' | 'transfer'
  /** One name; for change all new voters, "n1, n4, n5". Text, because a recorded message keeps no lists. */
  readonly servers: string
  /** For change: who becomes a learner. */
  readonly learners: string
}

export interface AdminReply {
  readonly type: 'AdminReply'
  readonly sequenceNum: number
  /** PENDING: this request is under way. BUSY: another one is. */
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
  readonly op: 'register' | 'write' | 'cas' | 'append'
  readonly key: string
  readonly value: Json
  /** For cas: the value that must be there. */
  readonly expect: Json
}

/** §8: a read. It goes into no log. */
export interface ClientQuery {
  readonly type: 'ClientQuery'
  readonly sequenceNum: number
  readonly key: string
}

export interface ClientReply {
  readonly type: 'ClientReply'
  readonly sequenceNum: number
  /** REGISTERED: the response names the new session. */
  readonly status: 'OK' | 'NOT_LEADER' | 'REGISTERED' | 'SESSION_EXPIRED'
  readonly response: Json
  readonly leaderHint: NodeId | null
}

/** Between servers: each carries its sender's term. */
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
  | ServerMessage
  | ClientRequest
  | ClientQuery
  | ClientReply
  | AdminRequest
  | AdminReply
