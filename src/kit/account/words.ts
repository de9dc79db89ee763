// The text that a system contributes to "What happened". The system only describes events and states; the lab
// determines which action caused them. Every field is optional. Sentences are short and have no final period.

import type { Located } from '../../engine/distance.ts'
import type { ActiveFault } from '../../engine/intervention.ts'
import type { Operation, Violation, WorldView } from '../../engine/observer.ts'
import type { NodeId, Order } from '../../engine/process.ts'
import type { AnySystem, NoteCode, SystemTypes } from '../../engine/systemTypes.ts'
import type { Incidents } from '../outcome/findings.ts'
import type { Degradation } from '../sandbox/sandbox.ts'
import type { FaultHistory } from './faultHistory.ts'

export type AccountView<S extends SystemTypes = AnySystem> = WorldView<S> &
  FaultHistory & {
    readonly truth: S['truth']
    readonly violations: readonly Violation[]
    readonly spec: { readonly nodes: readonly (Located & { readonly id: NodeId })[] }
  }

export interface AccountWords<S extends SystemTypes = AnySystem> {
  /**
   * Formatters for the notes that are worth reporting, by note code. The text is in the past tense. `view` is the state
   * after the event. Return a list if parts of one note have different causes.
   */
  readonly events?: {
    readonly [Code in NoteCode<S>]?: (
      fields: S['notes'][Code]['fields'],
      node: NodeId,
      view: AccountView<S>,
    ) => AccountEvent | readonly AccountEvent[] | null
  }
  /**
   * Describes what currently blocks the system, or why it can still make progress. Called four times per simulated
   * second.
   */
  conditions?(view: AccountView<S>): readonly Condition[]
  /** Measures the work that waits for consumers, as often as `conditions`. */
  backlogs?(view: AccountView<S>): readonly Backlog[]
  /** Describes how an action moved the load, most important sentence first. It needs the system's `gauges`. */
  loadShift?(comparison: GaugeComparison): readonly string[]
  /** The node's role, such as "the leader" in "You crashed the leader, n1". */
  role?(node: NodeId, view: AccountView<S>): string | null
  /** Describes an order as a verb phrase with no subject, such as "added n5". Return null for the default wording. */
  order?(order: Order, node: NodeId): string | null
  /** Describes the start or the end of a fault on `nodes` in the same way. */
  degradation?(fault: Degradation, nodes: string, isEnded: boolean): string | null
  /** True if this order to a client can cause harm as a fault does. Any other is a request, and is never blamed. */
  isCommand?(order: Order): boolean
  /**
   * Set if it matters which client sends a request. The description of a user's request then includes the client, as in
   * "You ran COMMIT as c1".
   */
  readonly namesClient?: true
  /**
   * True if this command to a client (`order`) started the operation. Implement it if a client may skip a command, or
   * may run extra operations before or after it.
   */
  isOperationOf?(order: Order, operation: Operation): boolean
  /** Of the operations that the client ran straight after a user's request, the one that gives its final result. */
  findConclusion?(operation: Operation, later: readonly Operation[]): Operation | undefined
  /**
   * The id of the operation that a client's message or its reply belongs to. Null for background traffic, such as a
   * keepalive. Default, also for undefined: the client's latest pending operation.
   */
  operationIdOf?(message: S['message']): number | null | undefined
  /** Names a request, such as "deposit of 30" in "c1’s deposit of 30". Return null for the default wording. */
  requestName?(operation: Operation): string | null
  /** Set if many requests have the same name, such as "audit". Their send times then tell them apart. */
  readonly sharesRequestNames?: true
  /** Describes what delays a user's request, if it is worth reporting: "T2 waited for T1’s row lock on a". */
  obstacle?(operation: Operation, view: AccountView<S>): string | null
  /** Describes how a user's request succeeded, such as "Committed without n1". Return null for the default wording. */
  reply?(operation: Operation, view: AccountView<S>): string | null
  /**
   * The server to which the client is currently sending a pending request. Implement this hook if retries go to other
   * servers.
   */
  contactOf?(operation: Operation, view: AccountView<S>): NodeId | undefined
  /** The server to which this reply redirects its client, if it does. */
  redirectOf?(message: S['message']): NodeId | null
  /**
   * Returns a clause that describes how a request succeeded after a fault interrupted it. Return null to use the
   * request's reply text instead.
   */
  fate?(operation: Operation, view: AccountView<S>): string | null
  /**
   * Explains why a request has just failed, as a clause: "n1 rejected it for lack of a lease". Return null if the
   * request timed out, so that the "Why not?" answer from its wait is used.
   */
  failure?(operation: Operation, view: AccountView<S>): string | null
  /**
   * Explains why a request that has just succeeded took so long, as a clause. Return null to use the "Why not?" answers
   * from its wait.
   */
  delay?(operation: Operation, view: AccountView<S>): string | null
  /** Says in a full sentence that the server behind a late answer took over while the request was waiting. */
  takeover?(operation: Operation, server: NodeId, view: AccountView<S>): string | null
  /**
   * Explains in a full sentence why the system has tolerated an active fault so far. It is shown only if the fault harmed
   * no client. Return null for the default, which counts what the fault affected.
   */
  tolerance?(fault: ActiveFault, view: AccountView<S>): string | null
  /**
   * For a request whose client never learned the outcome, describes what became of it once that is certain, as a
   * clause: "took effect: n3 committed it" or "never took effect: n1 discarded it". Called after every event
   * until it returns a clause.
   */
  resolution?(operation: Operation, view: AccountView<S>): string | null
  /** Explains how a write that took effect without an acknowledgement was later discarded. Null unless it was. */
  explainDiscard?(operation: Operation, view: AccountView<S>): string | null
  /** The acknowledged write that replaced or reversed a user's write, if that is worth reporting. */
  findOverwrite?(operation: Operation, view: AccountView<S>): Overwrite | undefined
  /**
   * Explains how a data anomaly came about, in one or two full sentences. `topic` is an outcome field, a detail id, or
   * the id of a violated guarantee, and `row` is the anomaly's event. `view` may be up to a second later, so
   * read the faults with `faultsDuring`.
   */
  explainHarm?(topic: string, row: number, view: AccountView<S>): string | null
  /**
   * Returns the request affected by the failure at this trace row. Implement this hook if server faults never change
   * when the system's requests start. Blame is then assigned per request rather than by comparing failure rates: an
   * action is blamed if the same request is unaffected in a rerun without that action.
   */
  findHarmed?(row: number, view: AccountView<S>): Operation | undefined
  /**
   * Returns the observer's running counts, by outcome field or detail id. Implement this hook if incidents are so
   * frequent that `recordIncident` drops their events between two audits. It is called often, so it must be cheap.
   */
  runningHarms?(view: AccountView<S>): Readonly<Record<string, Incidents>>
  /** The latencies of all successful requests so far, for a system whose history is only a sample. */
  readonly histogram?: {
    copy(view: AccountView<S>): readonly number[]
    percentileUs(counts: readonly number[], fraction: number): number | null
  }
  /** The oldest open request, for a system with a `histogram`. Called as often as `conditions`, but never in a rerun. */
  slowestRequest?(view: AccountView<S>): SlowestRequest | null
  /** The failed requests that wrote data anyway, for a system whose history is only a sample. */
  appliedFailures?(view: AccountView<S>): readonly AppliedFailure[]
  /** Formats the count of each kind of failure or anomaly. The keys are outcome fields or detail ids. */
  readonly harms?: Readonly<Record<string, (count: number) => string>>
  /**
   * Says why the outcome has just stopped counting some harms, if "only temporarily" would mislead. Return null for that
   * default.
   */
  undoing?(topic: string, view: AccountView<S>): Undoing | null
  /** Timers that model user arrivals. "Why?" stops tracing causes at these timers. Default: `workload`. */
  readonly arrivalTimers?: readonly string[]
  /**
   * The names of the note field and the message field that hold the request id. "Why?" uses them to follow one request
   * through timers that are shared by many requests.
   */
  readonly requestFields?: { readonly note: string; readonly message: string }
}

/** The system's gauges at both ends of a period. */
export interface GaugePeriod {
  readonly before: readonly number[]
  readonly after: readonly number[]
}

/** One period in the actual run, and in a rerun without an action. */
export interface GaugeComparison {
  readonly nodes: readonly (Located & Pick<WorldView['nodes'][number], 'id' | 'process' | 'plan'>)[]
  readonly seconds: number
  readonly actual: GaugePeriod
  readonly control: GaugePeriod
}

export interface SlowestRequest {
  readonly waitUs: number
  /** The server that took most of that time, and why: "db, which had a long queue". Null if that is not known. */
  readonly awaited: string | null
}

export interface AppliedFailure {
  readonly failedRow: number
  /** The first component that accepted the write. */
  readonly store: string
  /** The later of the failure and the write. */
  readonly row: number
}

export interface Overwrite {
  readonly by: Operation
  /** Default: that the write was overwritten, and so is not lost. */
  readonly text?: string
}

/** Formats a clause about `count` of `total` harms: "clients later wrote new values to 3 of them". */
export type Undoing = (count: number, total: number) => string

export interface AccountEvent {
  /**
   * Events with the same topic are treated as equivalent and share one line. An action is not blamed for an event if
   * the rerun without the action has an event with the same topic. The topic should omit random details, such as which
   * node wins an election. Its first word must not be a kind of harm, such as `slow`. Default: the note's code.
   */
  readonly topic?: string
  readonly text: string
  /**
   * The subject that is placed before the text. The subjects of events with the same topic are joined: "n1 and n2
   * rejoined".
   */
  readonly subject?: string
  /** Set if different faults can cause the event for different subjects. Each subject is then attributed separately. */
  readonly isPerSubject?: boolean
  /** Replaces `text` with a count of the events: "dropped 12 calls". It needs a `subject`. */
  readonly tally?: (count: number) => string
  /** Formats a follow-up line for later events with the same topic, such as "3 more elections followed". */
  readonly repeats?: (count: number) => string
  /**
   * Set if the follow-up line from `repeats` is as important as the first line, for example because it names the final
   * leader.
   */
  readonly isRepeatImportant?: boolean
  /** If set, the event's line is among the first to be dropped when an action has too many consequences. */
  readonly isMinor?: boolean
  /** Set if the event is reported only once the faults behind it have ended. It is listed under the latest repair. */
  readonly isRecovery?: boolean
  /** Set if the same note also occurs without faults. It is not reported if it would have occurred at that moment anyway. */
  readonly isOrdinary?: boolean
  /** The id of the fault that is known to have caused the event. Without it, reruns decide. */
  readonly fault?: string
  /** Names what this event begins, such as one node's election. */
  readonly begins?: string
  /** Names what this event continues. It is listed with the event that began it, unless an action came in between. */
  readonly continues?: string
  /** For a failed request, its flow and all flows that have traffic. */
  readonly flow?: { readonly name: string; readonly among: readonly string[] }
  /** For a failed request, how long it had waited. */
  readonly waitUs?: number
  /** Identifies the failed request, also in a rerun. */
  readonly request?: number
  /** Set if the event can follow its cause by minutes, as an autoscaler's steps do. Older actions are then tested too. */
  readonly isDelayed?: boolean
  /** If the event ends a user's request that the history does not record, the time at which the request was sent. */
  readonly sentUs?: number
  /** How the event came about, in a full sentence. */
  readonly mechanism?: string
}

export interface Condition {
  /** Same meaning as `AccountEvent.topic`. */
  readonly topic: string
  /**
   * `stuck`: what the system is waiting for. `safe`: why it can still make progress. `event`: any other state worth
   * reporting.
   */
  readonly tone: 'stuck' | 'safe' | 'event'
  /**
   * The description, either in the past tense or with both tenses, as in "n1 [waits|waited]". If both are given, the
   * present tense is used while the condition lasts.
   */
  readonly text: string
  readonly subject?: string
  /** Tells apart occurrences that can have different causes, so that each is attributed separately. */
  readonly origin?: string
  /** The id of the fault that the text names as the cause. Reruns can mistake a fault that only shifted the timing for it. */
  readonly fault?: string
  /** Set if clients are still served while the system is stuck in this way, as they are while a consumer is down. */
  readonly sparesClients?: boolean
  /** Set if only some keys are affected, so that a request can be late for another reason meanwhile. */
  readonly isPartial?: boolean
  /** The clients that are held up. Default: those that the text names, or else all. */
  readonly clients?: readonly NodeId[]
  /** A full sentence that qualifies any recovery during this state, because requests may still fail. */
  readonly caveat?: string
  /** Set if no other line shows when the state ended. */
  readonly reportsEnd?: boolean
  /** How the state came about, in a full sentence. */
  readonly mechanism?: string
  /**
   * The node at which requests wait because of this condition. The "Why?" explanation traces events on that node to the
   * condition's cause.
   */
  readonly node?: NodeId
}

/** A job counts as harmed once it has waited this long. */
export const OLD_JOB_US = 5_000_000

/** While it is long, a backlog is reported as a condition. The lab adds its peak, and says when it had drained. */
export interface Backlog extends Pick<Condition, 'topic' | 'text' | 'node'> {
  /** Begins a sentence: "The backlog in q". */
  readonly name: string
  readonly size: number
  /** How many have entered it so far, if that is known. */
  readonly arrived?: number
  /** The component that holds it and, while it is long, the components that its work goes on to. */
  readonly component: string
  readonly downstream: readonly string[]
  readonly unit: string
  readonly isLong: boolean
  /** Set while it is empty because its disk was lost. */
  readonly isLost?: boolean
  /** Says why it is long, in full sentences. Called at once, and never in a rerun. */
  explain(): string
}

/**
 * Return this event for a note that records a failed request. If a system's history only samples the requests, this is
 * how its failures get reported. `mechanism` says in a full sentence why the request failed.
 */
export function failedRequest(mechanism?: string): AccountEvent {
  return { topic: 'errors', text: '', ...(mechanism && { mechanism }) }
}

export function stuck(topic: string, text: string): Condition {
  return { topic, tone: 'stuck', text }
}

export function safe(text: string): Condition {
  return { topic: 'safe', tone: 'safe', text }
}
