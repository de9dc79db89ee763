// A site's state. The log is the source of truth: forced records survive a crash, and memory is rebuilt from them. A
// site may be a participant, a coordinator or both, and each role has its own records and memory.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import type { TransactionSettings } from '../settings.ts'
import type { Ctx, NodeView } from '../system.ts'
import type {
  AcceptedVote,
  AcceptorGroup,
  Choice,
  Event,
  Op,
  Part,
  Presumption,
  ReadValue,
  Step,
  TerminationState,
  TransactionMessage,
  Undo,
} from './messages.ts'
import type { Hold, Payment, PaymentRecord } from './payment/paymentState.ts'
import { type Deadlines, freshDeadlines } from './site/deadlines.ts'
import type { LockTable } from './site/locks.ts'

export type Outcome = 'commit' | 'abort'

/** A row's latest committed value. Immutable. */
export interface Row {
  readonly value: number
  /** The transaction that wrote the value, or empty for the initial value. */
  readonly by: string
  /** The saga that holds the row's semantic lock. */
  readonly holder?: string
}

/**
 * A coordinator's log record. 'begin' is written under presumed commit (where it is called the collecting or initiation
 * record), three-phase commit and Paxos Commit.
 */
export interface CoordinatorRecord {
  readonly role: 'coordinator'
  readonly kind: 'begin' | 'commit' | 'abort' | 'end'
  readonly tx: string
  readonly isForced: boolean
  readonly presumption: Presumption
  readonly request: string
  /** The sites that voted yes or may have done so. */
  readonly sites: readonly NodeId[]
  /** The values read, to be returned to the client. */
  readonly values: readonly ReadValue[]
  readonly council?: AcceptorGroup
}

export interface ParticipantRecord {
  readonly role: 'participant'
  readonly kind: 'prepared' | 'commit' | 'abort'
  readonly tx: string
  readonly isForced: boolean
  readonly presumption: Presumption
  readonly coordinator: NodeId
  readonly writers: readonly NodeId[]
  /** The new row values. */
  readonly effects: readonly Effect[]
  /** Under optimistic concurrency control: the rows that were only read and must stay locked until the outcome. */
  readonly reads?: readonly string[]
  readonly council?: AcceptorGroup
}

/** A Paxos Commit acceptor's log record: its complete state for a transaction, across all instances. */
export interface AcceptorRecord {
  readonly role: 'acceptor'
  readonly kind: 'promised' | 'accepted'
  readonly tx: string
  readonly isForced: boolean
  /** The promised ballot. The acceptor rejects lower ballots. */
  readonly ballot: number
  readonly council: AcceptorGroup
  readonly kept: readonly AcceptedVote[]
}

export interface Effect {
  readonly key: string
  readonly value: number
  readonly holder?: string
}

/** An orchestrator's log record of a saga's progress. */
export interface SagaRecord {
  readonly role: 'saga'
  readonly kind: 'begun' | 'did' | 'turned' | 'undid' | 'ended'
  readonly tx: string
  readonly isForced: boolean
  readonly request: string
  readonly parts: readonly Part[]
  /**
   * The index of the step that was executed or compensated. In a 'turned' record, which marks the start of
   * compensation, this is the first step to compensate.
   */
  readonly step: number
  readonly outcome: Outcome
  readonly why: string
  readonly values: readonly ReadValue[]
}

/** A site's log record of a saga step: its writes and, under choreography, the follow-up event. */
export interface StepRecord {
  readonly role: 'step'
  readonly kind: 'done' | 'refused' | 'undone' | 'sent'
  readonly tx: string
  readonly isForced: boolean
  /** The step's name or, for 'sent', the event's outbox key. */
  readonly name: string
  readonly effects: readonly Effect[]
  readonly emits: Event | null
}

export type LogRecord =
  CoordinatorRecord | ParticipantRecord | AcceptorRecord | SagaRecord | StepRecord | PaymentRecord

export interface Disk {
  /** The initial rows, before any log record. */
  readonly rows: Readonly<Record<string, Row>>
  readonly log: readonly LogRecord[]
  /** The number of times the site has booted. Used to keep the site's generated ids unique across restarts. */
  readonly epoch: number
}

/** A participant's state for a transaction in progress. */
export interface Task {
  readonly tx: string
  readonly coordinator: NodeId
  readonly presumption: Presumption
  readonly ops: readonly Op[]
  readonly writers: readonly NodeId[]
  /** If true, the participant votes as soon as its work is done, without waiting for a Prepare. */
  readonly isLast: boolean
  /** The number of inquiries sent about the outcome. */
  asked: number
  /**
   * Three-phase commit state. `isPre` is true once the pre-commit has arrived, and `isRecovered` if the task was
   * restored from the log. `standings` holds the peers' states while this site runs the termination protocol.
   */
  isPre: boolean
  readonly isRecovered: boolean
  standings: Record<NodeId, TerminationState> | null
  /** The task is waiting for locks ('waits'), has finished its work ('worked'), or has voted yes ('prepared'). */
  phase: 'waits' | 'worked' | 'prepared'
  effects: readonly Effect[]
  values: readonly ReadValue[]
  /** Under optimistic concurrency control: the version of each row that the task read. */
  versions?: Readonly<Record<string, string>>
  /**
   * Set only under Paxos Commit. `heard` holds the acceptors that have told this site directly that they accepted all
   * votes.
   */
  readonly council?: AcceptorGroup
  heard?: Record<NodeId, true>
  /** The initiators whose deadlock probes were already forwarded during this wait. */
  probedBy?: readonly string[]
  readonly sinceUs: number
  /** When the participant voted yes and became in doubt, or -1 if it has not. */
  doubtUs: number
  /** The next deadline, or -1 for none. */
  dueUs: number
}

/** A coordinator's state for a transaction in progress. */
export interface Transaction {
  readonly tx: string
  /**
   * The client's request id. Empty if this node took over the transaction, because the original coordinator then
   * replies to the client.
   */
  readonly request: string
  /** null if the transaction was recovered from the log or taken over. */
  readonly client: NodeId | null
  readonly presumption: Presumption
  readonly parts: readonly Part[]
  phase: 'works' | 'votes' | 'precommits' | 'decides' | 'tells' | 'asks' | 'claims' | 'proposes'
  worked: Record<NodeId, true>
  votes: Record<NodeId, Choice>
  values: readonly ReadValue[]
  outcome: Outcome | null
  why: string
  /** The sites that must learn the outcome, in sending order. */
  tell: readonly NodeId[]
  /** The sites that have not been sent the outcome yet in this round. */
  queue: NodeId[]
  acks: Record<NodeId, true>
  /** Set only under Paxos Commit. */
  readonly council?: AcceptorGroup
  lead?: Lead
  readonly sinceUs: number
  dueUs: number
}

/** A Paxos Commit leader's ballot and the replies that it has from acceptors. */
export interface Lead {
  /**
   * The leader's current ballot. It is 0 while the leader is just waiting for the participants' own votes to be
   * accepted.
   */
  ballot: number
  /** The number of ballots started (`tries`), and the highest ballot heard of (`seen`). */
  tries: number
  seen: number
  /** Maps each acceptor to its phase 1b reply for the current ballot. */
  promised: Record<NodeId, readonly AcceptedVote[]>
  /** Maps each acceptor to its latest phase 2b message, in any ballot. */
  accepted: Record<NodeId, { readonly ballot: number; readonly kept: readonly AcceptedVote[] }>
}

/** A Paxos Commit acceptor's state for one transaction. */
export interface Acceptance {
  readonly tx: string
  readonly council: AcceptorGroup
  /** The promised ballot. The acceptor rejects lower ballots. */
  promised: number
  /** Maps each participant to the vote that this acceptor has accepted in that participant's Paxos instance. */
  kept: Record<NodeId, AcceptedVote>
  /** The ballot in which this acceptor accepted and logged every site's vote, or -1 while votes are missing. */
  whole: number
  /**
   * The number of syncs since boot that must complete before the acceptor's latest record for this transaction is on
   * disk.
   */
  after: number
  /** The outcome, if this node determined it as the leader. */
  outcome?: Outcome
}

export interface Saga {
  readonly tx: string
  readonly request: string
  /** The client that requested the saga. Null if the saga was recovered from the log. */
  readonly client: NodeId | null
  readonly parts: readonly Part[]
  direction: 'forward' | 'back'
  /** The index of the step being executed or compensated. */
  step: number
  attempts: number
  /** The values read by the completed steps. */
  values: readonly ReadValue[]
  why: string
  readonly sinceUs: number
  dueUs: number
}

/** A step or compensation that is waiting for locks, the provider or the disk. */
export interface PendingStep {
  readonly id: string
  readonly from: NodeId
  readonly message: Step | Undo | Event
  phase: 'waits' | 'pays' | 'writes'
  payment?: Payment
  /** The rejection reason to report, if any. */
  why?: string
  values: readonly ReadValue[]
  readonly sinceUs: number
  dueUs: number
}

/** An outbox event that is not acknowledged yet. */
export interface Outgoing {
  readonly to: NodeId
  readonly event: Event
  dueUs: number
}

/** A coordinator's pending compare-and-set on the Raft cluster. */
export interface Proposal {
  readonly n: number
  readonly tx: string
  readonly purpose: 'commit' | 'isAborted' | 'inquire' | 'isMine' | 'abortRequest' | 'isRequestAborted'
  /** The value that the decision cell must hold for the write to succeed. null means that the cell must be empty. */
  readonly expect: string | null
  readonly value: string
  readonly inquirer: NodeId | null
  readonly presumption: Presumption
  server: NodeId
  dueUs: number
}

/** A coordinator's record of a request, for deduplicating retries. */
export interface RequestRecord {
  readonly tx: string
  readonly outcome: Outcome | null
  readonly why: string
  readonly values: readonly ReadValue[]
}

export interface Memory {
  // As a participant
  rows: Record<string, Row>
  locks: LockTable
  tasks: Record<string, Task>
  /** The outcomes of transactions that finished at this site. */
  decided: Record<string, Outcome>
  /** Payment authorizations, by transaction. */
  holds: Record<string, Hold>

  /**
   * Saga steps in progress (`errands`) and the results of finished ones (`steps`), keyed by saga id and step number.
   */
  errands: Record<string, PendingStep>
  steps: Record<string, 'done' | 'refused' | 'undone'>
  outbox: Record<string, Outgoing>

  // Coordinator state
  sagas: Record<string, Saga>
  deals: Record<string, Transaction>
  requests: Record<string, RequestRecord>

  // As an acceptor
  acceptances: Record<string, Acceptance>

  proposals: Record<string, Proposal>
  proposed: number
  /** The Raft server that last served a proposal, or empty if none has. */
  server: NodeId

  // Shared by all roles
  /** The transactions and steps that were granted a lock in this event and may resume. */
  ready: string[]
  /** Messages to this site itself, each with the number of syncs that must finish before it is delivered. */
  own: { readonly message: TransactionMessage; readonly after: number }[]
  /** The number of writes so far (`writes`), and the number of writes for which a sync has been requested (`asked`). */
  writes: number
  asked: number
  /** The number of finished syncs (`syncs`), and the number of running or queued syncs (`pending`). */
  syncs: number
  pending: number
  /** When the deadline timer fires, or -1 if it is not set. */
  tickUs: number
  agenda: Deadlines
  /** The transactions that the latest event touched. The observer needs to check only these. */
  touched: string[]
}

export type State = NodeState<Disk, Memory>
export type SiteCtx = Ctx<Disk>

export function isSite<N extends { readonly process: string }>(
  node: N,
): node is N & { readonly process: 'participant' | 'coordinator' } {
  return node.process === 'participant' || node.process === 'coordinator'
}

export function isProvider<N extends { readonly process: string }>(
  node: N,
): node is N & { readonly process: 'provider' } {
  return node.process === 'provider'
}

export function memoryOf({ nodes }: { readonly nodes: readonly NodeView[] }, site: NodeId): Memory | null {
  return nodes.filter(isSite).find(({ id }) => id === site)?.memory ?? null
}

export function isSagaIn({ protocol }: Pick<TransactionSettings, 'protocol'>): boolean {
  return protocol === 'orchestrated' || protocol === 'choreographed'
}

export function freshMemory(rows: Record<string, Row>): Memory {
  return {
    rows,
    locks: {},
    tasks: {},
    decided: {},
    holds: {},
    errands: {},
    steps: {},
    outbox: {},
    sagas: {},
    deals: {},
    requests: {},
    acceptances: {},
    proposals: {},
    proposed: 0,
    server: '',
    ready: [],
    own: [],
    writes: 0,
    asked: 0,
    syncs: 0,
    pending: 0,
    tickUs: -1,
    agenda: freshDeadlines(),
    touched: [],
  }
}
