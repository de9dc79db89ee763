// Message and state types of Paxos, and the kit types specialized for them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { Truth } from './observer/observer.ts'
import type { PaxosSettings } from './settings.ts'
import type { notes } from './view/words.ts'

/** A wildcard register key. A leader uses it to run phase 1 for all registers at once. */
export const ALL_KEYS = '*'

export type Proposal = { readonly key: string; readonly ballot: number; readonly value: number }

/**
 * `n` is the client's request number, which stays the same across retries. A follower forwards a write with `n` = 0.
 */
type Write = { type: 'Write'; n: number; key: string; value: number }
export type Read = { type: 'Read'; n: number; key: string }
/** `value` is the register's chosen value, or null if the register is empty. */
type Result = {
  type: 'Result'
  n: number
  key: string
  value: number | null
  status: 'written' | 'taken' | 'read'
}
export type Prepare = { type: 'Prepare'; key: string; ballot: number }
/**
 * If the promise is for a single register, `value` is a copy of the accepted value. The copy is used for display,
 * because the trace does not store arrays.
 */
export type Promised = {
  type: 'Promised'
  key: string
  ballot: number
  accepted: readonly Proposal[]
  value: number | null
}
export type Accept = { type: 'Accept' } & Proposal
export type Accepted = { type: 'Accepted'; key: string; ballot: number }
export type Rejected = { type: 'Rejected'; key: string; ballot: number; promised: number }
export type Query = { type: 'Query'; client: kit.NodeId; n: number; key: string }
export type Report = { type: 'Report'; client: kit.NodeId; n: number; key: string; value: number | null }
export type Message =
  Write | Read | Result | Prepare | Promised | Accept | Accepted | Rejected | Query | Report

/** A record of an acceptor's log: a promise if `value` is null, otherwise an accepted proposal. */
export type LogRecord = { readonly key: string; readonly ballot: number; readonly value: number | null }
export type AcceptorDisk = { log: LogRecord[] }
/** The acceptor's promises and accepted proposals by register, derived from its log. */
export interface AcceptorMemory {
  promised: Record<string, number>
  accepted: Record<string, Proposal>
  highestPromised: number
}

/** A request that waits for a register's value. `value` is null for a read. */
export type Waiter = { n: number; value: number | null }

/**
 * A proposer's attempt to get a value chosen for one register. If `key` is `ALL_KEYS`, it is an attempt to become the
 * leader instead.
 */
export interface Attempt {
  readonly key: string
  /** The value to propose if none of the promises reports an accepted value. */
  readonly preferred: number
  phase: 'prepare' | 'accept' | 'backoff' | 'forwarded' | 'queued'
  ballot: number
  value: number
  /** The acceptors that have replied in this phase. */
  replies: kit.NodeId[]
  /** For each register, the highest-ballot proposal reported in the promises. This is the proposal to adopt. */
  reported: Record<string, Proposal>
  waiters: Record<kit.NodeId, Waiter>
  rejections: number
  requestedUs: number
  dueUs: number
  /** The leader at the time of forwarding. Another proposer may have become a candidate since. */
  forwardedTo?: string
}

/** `ballot` is the highest ballot that the proposer has used. */
export type ProposerDisk = { ballot: number }
export interface ProposerMemory {
  highestSeen: number
  attempts: Record<string, Attempt>
  /** The result of the leader's phase 1, which covers all registers. Null unless this proposer is the leader. */
  term: Pick<Attempt, 'ballot' | 'reported'> | null
  /** Maps each client to its read in progress and the acceptors that have reported an empty register. */
  reads: Record<kit.NodeId, { n: number; replies: kit.NodeId[] }>
  chosen: Record<string, number>
  lastChosenKey: string | null
  /** The deadline that the timer is set to. */
  timerUs: number | null
}

export type Task = { op: 'write' | 'read'; key: string; value: number }
export type ClientMemory = kit.RetryingMemory<Task> & {
  n: number
  proposer: kit.NodeId
  /** The id of the last operation that got a reply, or -1. */
  finished: number
  /**
   * The register that the automatic workload uses next, as a fractional number that is rounded down. It increases with
   * time if clients compete for registers, and otherwise with each write.
   */
  position: number
  positionUs: number
}

/** The types of the non-numeric fields in notes and violations. */
type Fields = Record<'key' | 'order' | 'acceptor' | 'proposer' | 'leader' | 'client' | 'next', string>

export interface System {
  message: Message
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'attempt'
  settings: PaxosSettings
  nodes: {
    proposer: { disk: ProposerDisk; memory: ProposerMemory }
    acceptor: { disk: AcceptorDisk; memory: AcceptorMemory }
    client: { disk: object; memory: ClientMemory }
  }
  truth: Truth
}

export type Ctx<Disk> = kit.Ctx<Disk, Message, System>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, Message, System>
export type PictureView = kit.PictureView<System>
export type Scenario = kit.Scenario<System>
export type Story = kit.Story<System>
export type Measure = kit.Measure<System>
export type Beat = kit.Beat<System>
