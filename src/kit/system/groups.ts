// The fields of a system definition, grouped as `defineSim` expects them.

import type { Distribution } from '../../engine/distribution.ts'
import type { Command } from '../../engine/intervention.ts'
import type { Scalar } from '../../engine/json.ts'
import type { NodeOf, Observer, Operation, Violation } from '../../engine/observer.ts'
import type { Message, NodeId, Order, Process, Settings } from '../../engine/process.ts'
import type {
  AnySystem,
  GuaranteeId,
  IfTyped,
  KeyedBy,
  NoteCode,
  ProcessName,
  RuleId,
  SettingsOf,
  SomeSettings,
  SystemTypes,
  TimerName,
} from '../../engine/systemTypes.ts'
import type { AccountHooks } from '../account/hooks.ts'
import type { Grader } from '../challenge/grader.ts'
import type { FaultPlan } from '../chaos/faultPlan.ts'
import type { RandomDesigns } from '../chaos/randomDesigns.ts'
import type { ClusterKit } from '../cluster/cluster.ts'
import type { CapacityModel } from '../metrics/knee.ts'
import type { Metric } from '../metrics/metric.ts'
import type { Levels, RecoveryGoal, RequestGauges, Samples, TimeChart } from '../metrics/timeCharts.ts'
import type { Findings, OutcomeView } from '../outcome/findings.ts'
import type { IsAnswer } from '../outcome/requests.ts'
import type { ClockLabel } from '../pictures/clockPicture.ts'
import type { DatabasePicture } from '../pictures/databasePicture.ts'
import type { FlowPicture, TrafficSample } from '../pictures/flowPicture.ts'
import type { LocalViewRenderer } from '../pictures/localView.ts'
import type { Legend } from '../pictures/nodeParts.ts'
import type {
  ChartPicture,
  DrawnNode,
  Hue,
  KeyPicture,
  LanePicture,
  Mark,
  WrongAnswer,
} from '../pictures/picture.ts'
import type { PlacementSimulator } from '../pictures/placement.ts'
import type { RequestQueryContext, Requests } from '../pictures/requestPicture.ts'
import type { RingPicture } from '../pictures/ringPicture.ts'
import type { TablePicture } from '../pictures/tablePicture.ts'
import type { HoldPicture, TransactionsPicture } from '../pictures/transactionsPicture.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import type { Family } from '../story/family.ts'
import type { Practice } from '../story/practice.ts'
import type { Scenario, ScenarioNode } from '../story/scenario.ts'
import type { Grammar } from '../topology/grammar.ts'
import type { NodesReading } from '../topology/topology.ts'
import type { Swarm } from './settings.ts'
import type {
  ActionSpec,
  Electorate,
  HistoryCheckOptions,
  InvariantSpec,
  NodeAction,
  NodeActionsView,
  PictureView,
  RetainedNote,
  RuleSwitch,
  SettingSpec,
  WhyNot,
} from './sim.ts'
import type { Words } from './words.ts'

/** The top level of a system's definition: its id, description and scenarios. */
export interface SimInfo {
  readonly id: string
  readonly title: string
  /** Shown under the title in the gallery: what the system is and what it guarantees. */
  readonly blurb: string
  /** The model sheet, which lists what the system simulates, what it simplifies and what it does not model. */
  readonly sheet: {
    readonly simulated: readonly string[]
    readonly simplified: readonly string[]
    readonly absent: readonly string[]
  }
  /** Builds the topology from text, for systems that support it. The grammar version defaults to 1. */
  readonly nodesOf?: (line: string, grammar?: Grammar) => NodesReading
  /**
   * Set if the system's topology text is a design. The value is a `DesignSupport`, but that type belongs to the design
   * layer, so read it with `designsOf`.
   */
  readonly designs?: object
  /** The graded challenges, by scenario id. Each is loaded on demand. */
  readonly challenges?: Readonly<Record<string, () => Promise<Grader>>>
  /**
   * The node kinds and presets from which users can build their own cluster. If omitted, the system has no cluster
   * editor.
   */
  readonly kit?: ClusterKit
  /** Practice tasks based on the system's stories. Loaded on demand. */
  readonly practice?: () => Promise<readonly Practice[]>
  /** The families of generated questions. Loaded on demand. */
  readonly families?: () => Promise<readonly Family[]>
  readonly scenarios: readonly Scenario[]
  /**
   * Additional stories. The registry adds them to `scenarios` when a link or file refers to one of them, or when all
   * scenarios are requested.
   */
  readonly moreScenarios?: () => Promise<readonly Scenario[]>
}

/** A system's processes, settings and rules. */
export interface SimProtocol<S extends SystemTypes = AnySystem> {
  readonly processes: {
    readonly [P in ProcessName<S>]: Process<S['nodes'][P]['disk'], S['nodes'][P]['memory'], AnySystem>
  }
  /** Names of the server processes. All other processes are clients. */
  readonly servers: readonly ProcessName<S>[]
  readonly settings: readonly SettingSpec<keyof SettingsOf<S> & string>[]
  readonly rules: readonly RuleSwitch<RuleId<S>, GuaranteeId<S>>[]
  readonly network: (settings: SettingsOf<S>) => {
    readonly latency: Distribution
    readonly loss: number
    readonly duplicate: number
  }
  readonly disk: (settings: SettingsOf<S>) => { readonly sync: Distribution }
}

/** How a run is checked for correctness. */
export interface SimChecks<S extends SystemTypes = AnySystem> {
  readonly invariants: readonly InvariantSpec<SettingsOf<S>>[]
  readonly observer: Observer<S['truth'], S>
  /** The deadline for service to recover after all faults are healed. If omitted, there is no deadline. */
  readonly comeback?: (settings: SettingsOf<S>) => RecoveryGoal
  /**
   * Reports the results that the client history alone does not show: lost writes, stale reads and system-specific
   * metrics.
   */
  outcome?(view: OutcomeView<S['truth'], S>): Findings
  /** Context that the history checkers need besides the client operations. */
  readonly judged?: HistoryCheckOptions
  /**
   * Tests whether a finished operation counts as answered, for systems in which a refusal is a valid reply. By default,
   * an operation counts only if its outcome is "ok".
   */
  readonly isAnswer?: IsAnswer
  /** Extracts a key and the text of its ground-truth value from an observer note. Returns null for other notes. */
  readonly truth: (
    code: string,
    params: readonly Scalar[],
  ) => { readonly key: string; readonly text: string } | null
  /** Returns the replies known to be wrong, by operation id, based on the violations or the observer's state. */
  readonly wrong: (
    truth: S['truth'],
    violations: readonly Violation[],
  ) => Readonly<Record<number, WrongAnswer>>
}

/** The inputs from which sweeps and chaos runs are generated. */
export interface SimChaos<S extends SystemTypes = AnySystem> {
  /**
   * Generates the designs for `sweep --any-cluster`, for a system that builds its topology from text (`nodesOf`) but
   * has no cluster editor (`kit`).
   */
  readonly randomDesigns?: RandomDesigns
  /** Settings that make clients generate operations automatically. Sweeps run with them. */
  readonly traffic: SomeSettings<S>
  /** The candidate values of each setting in a chaos run. The values should include the setting's extremes. */
  readonly swarm: IfTyped<S, Swarm<S['settings']>, Readonly<Record<string, readonly Settings[string][]>>>
  /**
   * Combinations of settings that only make sense together, such as short timeouts on a fast network. A chaos run picks
   * one combination, which overrides the values picked from `swarm`.
   */
  readonly corners?: readonly SomeSettings<S>[]
  /**
   * The topologies that a chaos run picks from. Null means the first scenario's topology, which is also the default.
   */
  readonly chaosTopologies?: readonly (Scenario['topology'] | null)[]
  /** Returns the extra nodes that a chaos run needs under its randomly picked settings. Default: none. */
  readonly chaosNodes?: (settings: SettingsOf<S>) => readonly ScenarioNode[]
  /** Commands that a chaos run sends to random servers to provoke races. */
  readonly chaosOrders: readonly Order[]
  /** Operator commands that a chaos run injects occasionally, such as setting changes or administrative orders. */
  readonly chaosCommands?: readonly Command[]
  /** Plans for precisely timed faults. A third of all chaos runs use one of these plans and no other faults. */
  readonly faultPlans?: readonly FaultPlan<S>[]
  /** Operator actions that depend on the topology, for chaos runs without a fault plan. */
  readonly chaosOperations?: FaultPlan<S>['steps']
  /** The nodes that hold locks for a transaction that they cannot decide, for the search target "blocked transaction". */
  blocked?(truth: unknown): readonly { readonly node: NodeId; readonly sinceUs: number }[]
  /** Ids of the outcome's harms that a safer setting may cause in exchange, as a stricter isolation level causes aborts. */
  readonly tradeOffs?: readonly string[]
  /** Ids of the outcome's harms that the search target "duplicate effect" covers too. */
  readonly duplicates?: readonly string[]
}

/** The actions that a user can take on nodes, in addition to the faults that every system has. */
export interface SimControls<S extends SystemTypes = AnySystem> {
  readonly actions: readonly ActionSpec<S>[]
  /** The process to whose nodes a client's read or write can be addressed, with the order's field `to`. */
  readonly requestTarget?: ProcessName<S>
  /** Returns the system-specific actions for a node, in addition to those that every node has. Default: none. */
  readonly nodeActions?: (node: NodeOf<S>, view: NodeActionsView<S>) => readonly NodeAction[]
  /** Returns why a node cannot have this fault, or null. By default, every node can have every fault. */
  readonly faultProblem?: (node: ScenarioNode, fault: Command) => string | null
  /** The settings, requests and triggers of the system's sandbox. Loaded on demand. */
  readonly sandbox?: () => Promise<Sandbox<S>>
  /**
   * Validates a command (order) for a node. Returns an error message that names the invalid value and suggests a fix,
   * or null if the command is valid. A rejected command never becomes part of a run. Default: every command is
   * accepted.
   */
  readonly orderProblem?: (
    node: ScenarioNode,
    order: Order,
    topology: readonly ScenarioNode[],
  ) => string | null
  /** Returns why a valid order cannot be carried out in the current state, or null. It is checked when a user gives one. */
  orderConflict?(node: NodeOf<S>, order: Order, nodes: readonly NodeOf<S>[]): string | null
  /** The timer that the `align` command fires on several nodes at once, or null if there is none. */
  readonly alignable: {
    readonly timer: TimerName<S>
    readonly process: string
    readonly title: string
  } | null
}

/** The functions that format and style messages for display. `describeMessages` builds them from a table. */
export interface SimMessages {
  /**
   * Formats the message as one compact line, without its sender and receiver: "AppendEntries term=2 prev=1/1 +2
   * commit=1".
   */
  readonly describe: (message: Message) => string
  readonly style: (message: Message) => {
    readonly mark: Mark
    readonly hue: Hue
    readonly label: string
    /** The text on the message's arrow in a lesson; null for background traffic. Default: the label. */
    readonly caption?: string | null
    /**
     * Builds a caption from the complete message. `trigger` is the earlier message, if any, that caused this message to
     * be sent, as recorded in the trace.
     */
    readonly fullCaption?: (completeMessage: Message, trigger?: Message) => string
  }
  /** Fallback description of a message's arrival, used if its handler recorded no note. */
  readonly arrival: (message: Message, from: NodeId, to: NodeId) => string
}

/** The hooks that draw a system's state at one point in a run. */
export interface SimView<S extends SystemTypes = AnySystem> {
  /** Memory fields for bookkeeping. They appear in a node's state, but not among an event's changes. Default: none. */
  readonly housekeeping?: readonly string[]
  /** Decodes a node's state for Inspect, and for the queries that name its fields. Default: the state as it is. */
  readonly readableState?: (node: Record<'disk' | 'memory', unknown>) => Record<'disk' | 'memory', unknown>
  /** Returns the current leader, or null. Used for the "leader alone" partition and for the suggested first action. */
  readonly leader: (nodes: readonly NodeOf<S>[]) => NodeId | null
  /** Explains the marks on this system's node cards. */
  readonly legend?: Legend
  readonly picture: (view: PictureView<S>) => {
    readonly nodes: readonly DrawnNode[]
    readonly table: TablePicture | null
    readonly charts: readonly ChartPicture[]
    /** Key placement, for systems that shard data. */
    readonly ring?: RingPicture | null
    /** Each key's copies across nodes, for systems that replicate keys. */
    readonly keys?: readonly KeyPicture[]
    /** Locks or leases, drawn as bars on the lanes, for systems without transactions. */
    readonly holds?: readonly HoldPicture[]
    /** Locks, waits and progress, for systems that run transactions. */
    readonly transactions?: TransactionsPicture | null
    /** Sessions and row versions, for a system that is a single database. */
    readonly database?: DatabasePicture
    /** Components and the traffic between them, for a system under load. */
    readonly flow?: FlowPicture | null
  }
  /** Samples the recent messages, for the wires of `flow`. */
  readonly sampleTraffic?: (context: RequestQueryContext<S>) => readonly TrafficSample[]
  /** Tracing of individual requests, if the system supports it. Loaded on demand. */
  readonly requests?: () => Promise<Requests<S>>
  /** Returns the new style and hue of a node's lane after this note, or null if the note does not change the lane. */
  readonly lane: (code: string, params: readonly Scalar[]) => Pick<LanePicture, 'style' | 'hue'> | null
  /**
   * Returns the logical clock label to draw on the sequence diagram for a note, or null. Called only for notes listed
   * in `keptNotes`.
   */
  readonly clockLabel?: (code: string, params: readonly Scalar[]) => ClockLabel | null
  /** Returns an operation's label, such as "x=7" or "read x", and its reply text. */
  readonly operation: (operation: Operation) => { readonly label: string; readonly answer: string }
  /**
   * Draws a node's local view from that node's history alone. If omitted, a generic view is derived from the node's
   * messages. Loaded on demand.
   */
  readonly knowing?: () => Promise<LocalViewRenderer>
  /** Answers what-if placement queries. Loaded on demand. */
  readonly placing?: () => Promise<PlacementSimulator>
}

/** How events are described and explained. */
export interface SimNarration<S extends SystemTypes = AnySystem> {
  readonly words: Words
  /** The notes at which stepping and run-until searches can stop, each mapped to its category. */
  readonly landmarks: KeyedBy<NoteCode<S>, 'election' | 'commit' | 'change' | 'client error'>
  /**
   * The notes that explain unusual decisions. The stage shows the latest one of the selected node.
   * An entry such as "stored:repair" matches only the `stored` notes that have the parameter "repair".
   */
  readonly decisions: readonly (NoteCode<S> | `${NoteCode<S>}:${string}`)[]
  /** Generates the "Why not?" questions. Loaded on demand. */
  readonly whyNot: () => Promise<WhyNot>
  /** The key events and status for "What happened". Loaded on demand. Default: the landmarks, except commits. */
  readonly account?: () => Promise<AccountHooks<S>>
  /** The account's `events` again, if they must be indexed while recording because runs outgrow the trace's window. */
  readonly keyEvents?: AccountHooks<S>['events']
  /**
   * Describes an order as an imperative phrase: "run COMMIT", "add tea to the cart". Returns null to use the default
   * wording.
   */
  readonly describeOrder?: (order: Order) => string | null
  /**
   * The timers that are timeouts, meaning that they fire because an expected message did not arrive. A timeout is
   * attributed to whatever blocked that message.
   */
  readonly waits: readonly TimerName<S>[]
  /**
   * Returns the real reason for a decision that was made during a periodic check or heartbeat. "Why?" follows this
   * reason instead of the timer or heartbeat that triggered the decision.
   */
  readonly basisOf?: (code: string, params: readonly Scalar[]) => DecisionBasis | null
  /**
   * Timers that servers set to continue a client's request. Messages sent when such a timer fires are attributed to
   * that request. All other server timers count as background work, such as heartbeats. Include "restart" to attribute
   * the messages that a server sends after a restart to client requests as well. Default: none.
   */
  readonly onBehalf?: readonly (TimerName<S> | 'restart')[]
}

/**
 * The evidence behind a decision. One of:
 * - `silenceOf`: no messages arrived from another node.
 * - `notes`: this node's latest note with one of these codes, unless a note in `unless` followed it.
 * - `evidence`: the rows that together form an anomaly. They also explain the reply to `client`.
 */
export type DecisionBasis =
  | { readonly silenceOf: NodeId }
  | { readonly notes: readonly string[]; readonly unless?: readonly string[] }
  | { readonly evidence: readonly number[]; readonly client: NodeId }

/** A system's metrics and charts. */
export interface SimMeasurement<S extends SystemTypes = AnySystem> {
  /** Hooks for the capacity search, for systems under load. */
  readonly underLoad?: CapacityModel
  /**
   * Classifies each Monte Carlo run by its behavior at the end. Systems provide this if the result of interest is
   * something other than which node becomes leader.
   */
  readonly ending?: {
    /** Each Monte Carlo run lasts for `afterUs`, and only the last `overUs` of that time is evaluated. */
    readonly afterUs: number
    readonly overUs: number
    /**
     * Returns a title for the result, such as "nearly all are answered in time", given the gauge values at the start
     * and end of the evaluated window.
     */
    readonly titleOf: (
      before: readonly number[],
      now: readonly number[],
      nodes: readonly NodeOf<S>[],
    ) => string
  }
  /** The codes of the notes that `metrics`, `electorate` and `clockLabel` read. Default: none. */
  readonly keptNotes?: readonly NoteCode<S>[]
  /** Present if the system has a leader that can fail over. If omitted, leaderless time is not measured. */
  readonly leadership?: {
    /** The label for a period without a leader, such as "no primary". */
    readonly without: string
    /**
     * True if a node counts as leader only while it can reach a majority of the voters. The voters are all servers,
     * unless `electorate` is given.
     */
    readonly isByMajority: boolean
    readonly electorate?: Electorate
  }
  /**
   * Samples the system's cumulative counters and instantaneous values during a run. The values must always be in the
   * same order.
   */
  readonly gauges?: (nodes: readonly NodeOf<S>[], nowUs: number) => readonly number[]
  /**
   * Returns the positions of the request totals among the gauge values. The chart of requests needs them if the
   * history holds only a sample of the requests.
   */
  readonly requestGauges?: (nodes: readonly NodeOf<S>[]) => readonly RequestGauges[]
  /** Builds time charts from the sampled gauges. Default: charts of client latency and failed requests. */
  readonly timeCharts?: (
    samples: Samples,
    nodes: readonly NodeOf<S>[],
    settings: SettingsOf<S>,
  ) => readonly TimeChart[]
  /**
   * An additional chart whose values are computed from the state at each point in time, rather than from gauges. It is
   * evaluated only while charts are shown.
   */
  readonly levels?: Levels
  readonly metrics?: (view: PictureView<S>, notes?: readonly RetainedNote[]) => readonly Metric[]
}
