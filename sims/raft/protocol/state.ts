// A server's state as in Figure 2: persistent on disk, volatile in memory, and what only candidates and leaders use.

import type { Json, NodeId, NodeState } from '../../../src/kit/index.ts'
import type { Ctx, NodeView, RunningServer } from '../system.ts'
import { freshMachine, type Machine, type TransferIds } from './machine.ts'
import type { InstallSnapshot } from './messages.ts'

/** A command for the state machine, and the client's serial number (§8). */
export interface Command {
  readonly op: 'noop' | 'configure' | 'register' | 'write' | 'cas' | 'append'
  readonly key: string
  /** For configure: the members. For register: how long the session lasts without a request, µs. */
  readonly value: Json
  /** For cas: the value that must be there. */
  readonly expect: Json
  readonly clientId: string
  readonly sequenceNum: number
  /** The leader's clock, where sessions expire: all servers go by it (dissertation §6.3). */
  readonly timeUs?: number
  /** For noop: the transfer request that this leader's election completed. */
  readonly $meta?: TransferIds
}

/** §8: what a leader opens its term with. */
export const NOOP: Command = { op: 'noop', key: '', value: null, expect: null, clientId: '', sequenceNum: 0 }

/** One log entry: a command and the term in which a leader received it. Frozen. */
export interface Entry extends Command {
  readonly term: number
}

/** §6. A type and no interface, since an entry holds it as its value. */
export type Members = {
  readonly voters: readonly NodeId[]
  /** In a joint configuration, the voters of the old one. One that is to become a learner votes while it is here. */
  readonly outgoing: readonly NodeId[]
  /** They get the log, and count nowhere. */
  readonly learners: readonly NodeId[]
}

/** With the index of its entry; 0 for the founders. */
export type Configuration = Members & { readonly index: number }

/** §7: what the entries up to an index have led to. Frozen. */
export interface Snapshot {
  readonly lastIndex: number
  readonly lastTerm: number
  readonly configuration: Configuration
  readonly machine: Machine
}

/** Persistent state on all servers, updated on stable storage before answering. */
export interface Disk {
  /** Latest term this server has seen. */
  readonly currentTerm: number
  /** Whom it voted for in that term. */
  readonly votedFor: NodeId | null
  /** Read it through log.ts. */
  readonly log: readonly Entry[]
  readonly snapshot?: Snapshot
  /** The last entry that is gone from the log: the snapshot's last, or one before it. */
  readonly compacted?: { readonly index: number; readonly term: number }
  /** It stands in the place of a lost one, and lacks the record that the founding of a cluster leaves on a disk. */
  readonly isReplacement?: true
}

/** Figure 4; preCandidate is the dissertation's §9.6. */
export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader'

/** A client's request that stands in the log and is not applied yet. */
export interface WaitingRequest {
  readonly client: NodeId
  readonly clientId: string
  readonly sequenceNum: number
}

/** A read that waits until the leader knows that it still leads. */
export interface PendingRead {
  readonly client: NodeId
  readonly sequenceNum: number
  readonly key: string
  /** commitIndex when it came; -1 while no entry of this term is committed. */
  readIndex: number
  /** The heartbeat round that must be acknowledged by a majority. */
  round: number
  /** The follower that asks for the index, and answers the client itself. */
  readonly via?: NodeId
}

export interface FollowerRead extends Omit<PendingRead, 'round' | 'via'> {
  /** The term whose leader was asked for the index; 0 before. */
  askedTerm: number
}

/** See progress.ts. */
export type Progress =
  | { readonly mode: 'probe' }
  /** `inFlight`: the last index of each message that is not answered. */
  | { readonly mode: 'replicate'; inFlight: number[] }
  | {
      readonly mode: 'snapshot'
      readonly snapshot: Snapshot
      readonly offset: number
      readonly sentUs: number
    }

/** Who waits for the answer to an AdminRequest. */
export interface Operator {
  readonly client: NodeId
  readonly sequenceNum: number
}

/** A membership change under way. */
export interface Change extends Operator {
  readonly goal: Members
  readonly isJoint: boolean
  catchUp: {
    readonly round: number
    /** The round ends when the newcomers have this entry. */
    readonly lastIndex: number
    readonly beganUs: number
    /** How far they are, and since when. */
    readonly position: string
    readonly movedUs: number
  } | null
}

export interface Transfer {
  readonly target: NodeId
  /** Null where the leader decided it itself. */
  readonly operator: Operator | null
  /** TimeoutNow has been sent. */
  isSent: boolean
}

export interface Memory {
  // Volatile state on all servers
  role: Role
  /** Who leads currentTerm, as far as this server knows. */
  leader: NodeId | null
  /** When it last heard from that leader, on its own clock. */
  leaderHeardUs: number
  /** When it last stopped leading itself; -1 for never. */
  ledUntilUs: number
  commitIndex: number
  lastApplied: number
  machine: Machine
  /** The one in force, and the index of the latest in the log. Both follow from the disk. */
  configuration: Configuration
  lastChangeIndex: number
  /** From whom it last learnt of a higher term. */
  termFrom: NodeId | null
  /** It has rejected a leader because of a term that it took from a removed server. */
  wasDisrupted: boolean
  /** By operator: the highest serial number that it has seen. */
  operators: Record<NodeId, number>
  /** Only where the rule `compactsInTwoSyncs` is left out. */
  unsavedSnapshot: Snapshot | null

  // Volatile state on followers
  /** The chunks of a snapshot so far. */
  incoming: {
    readonly term: number
    readonly lastIndex: number
    readonly data: InstallSnapshot['data']
  } | null
  followerReads: FollowerRead[]

  // Volatile state on candidates
  /** Answers so far: true granted, false refused. */
  votes: Record<NodeId, boolean>
  /** It stands because the leader told it to. */
  isSuccessor: boolean
  /** The transfer request to record in the log once it wins. */
  transferRequest: TransferIds | null

  // Volatile state on leaders, made anew by each election
  /** Whom it sends to: the other members, and removed ones until their removal is committed. */
  followers: NodeId[]
  progress: Record<NodeId, Progress>
  nextIndex: Record<NodeId, number>
  matchIndex: Record<NodeId, number>
  /** Highest entry sent to each follower, so that an answer does not send again what is on its way. */
  sentIndex: Record<NodeId, number>
  /** Number of the latest heartbeat round, and the latest that each follower acknowledged. */
  round: number
  ackedRound: Record<NodeId, number>
  /** CheckQuorum: the round at which the quorum was last looked at. */
  quorumRound: number
  /** Lease: the round being measured (0: none) and when it was sent. */
  leaseRound: number
  leaseSentUs: number
  /** The lease it has: from when it runs, and until when. */
  leaseFromUs: number
  leaseUntilUs: number
  /** Requests to be answered when they are applied. */
  waiting: WaitingRequest[]
  reads: PendingRead[]
  change: Change | null
  transfer: Transfer | null
  hasSentTimeoutNow: boolean
  /** Dissertation §10.2.1: it sends entries before they are on its own disk. */
  isAheadOfDisk: boolean
  /** Then, or as the sole voter: its last durable entry, and the last that the sync under way is known to cover. */
  syncedIndex: number
  syncingIndex: number
}

export type State = NodeState<Disk, Memory>
export type RaftCtx = Ctx<Disk>

export function freshMemory(nowUs: number, configuration: Configuration): Memory {
  return {
    role: 'follower',
    leader: null,
    leaderHeardUs: nowUs,
    ledUntilUs: -1,
    commitIndex: 0,
    lastApplied: 0,
    machine: freshMachine(),
    configuration,
    lastChangeIndex: configuration.index,
    termFrom: null,
    wasDisrupted: false,
    operators: {},
    unsavedSnapshot: null,
    incoming: null,
    followerReads: [],
    votes: {},
    isSuccessor: false,
    transferRequest: null,
    followers: [],
    progress: {},
    nextIndex: {},
    matchIndex: {},
    sentIndex: {},
    round: 0,
    ackedRound: {},
    quorumRound: 0,
    leaseRound: 0,
    leaseSentUs: 0,
    leaseFromUs: -1,
    leaseUntilUs: -1,
    waiting: [],
    reads: [],
    change: null,
    transfer: null,
    hasSentTimeoutNow: false,
    isAheadOfDisk: false,
    syncedIndex: 0,
    syncingIndex: 0,
  }
}

/**
 * Figure 2: persistent state is "updated on stable storage before responding to RPCs". What is sent from now on
 * leaves when everything written so far is durable.
 */
export function persist(ctx: RaftCtx): void {
  if (ctx.broken.answersBeforeSync !== true) ctx.sync()
}

/** §5.2: randomized, so that split votes are rare. */
export function resetElectionTimer(ctx: RaftCtx): void {
  const { electionMinUs, electionMaxUs } = ctx.settings
  ctx.setTimer(
    'election',
    ctx.randomInteger('election', electionMinUs, Math.max(electionMinUs, electionMaxUs)),
  )
}

export function isRunning(node: NodeView): node is RunningServer {
  return node.process === 'server' && node.up
}
