// The fields of a system, in the groups that `defineSim` takes.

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
import type { AccountWords } from '../account/words.ts'
import type { Grader } from '../challenge/grader.ts'
import type { FaultPlan } from '../chaos/faultPlan.ts'
import type { RandomDesigns } from '../chaos/randomDesigns.ts'
import type { ClusterKit } from '../cluster/cluster.ts'
import type { UnderLoad } from '../metrics/knee.ts'
import type { Metric } from '../metrics/metric.ts'
import type { Comeback, Levels, RequestGauges, Samples, TimeChart } from '../metrics/timeCharts.ts'
import type { Findings, OutcomeView } from '../outcome/findings.ts'
import type { IsAnswer } from '../outcome/requests.ts'
import type { ClockLabel } from '../pictures/clockPicture.ts'
import type { DatabasePicture } from '../pictures/databasePicture.ts'
import type { FlowPicture } from '../pictures/flowPicture.ts'
import type { Knowing } from '../pictures/localView.ts'
import type { Legend } from '../pictures/nodeParts.ts'
import type {
  ChartPicture,
  DrawnNode,
  Hue,
  KeyPicture,
  LanePicture,
  Mark,
  RingPicture,
  WrongAnswer,
} from '../pictures/picture.ts'
import type { Placing } from '../pictures/placement.ts'
import type { Requests } from '../pictures/requestPicture.ts'
import type { TablePicture } from '../pictures/tablePicture.ts'
import type { HoldPicture, TransactionsPicture } from '../pictures/transactionsPicture.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import type { Practice } from '../story/practice.ts'
import type { Scenario, ScenarioNode } from '../story/scenario.ts'
import type { Grammar } from '../topology/grammar.ts'
import type { NodesReading } from '../topology/topology.ts'
import type { Swarm } from './settings.ts'
import type {
  ActionSpec,
  Electorate,
  InvariantSpec,
  Judged,
  KeptNote,
  NodeAction,
  NodeActionsView,
  PictureView,
  RuleSwitch,
  SettingSpec,
  WhyNot,
} from './sim.ts'
import type { Words } from './words.ts'

/** A system's identity and stories: the top level of its definition. */
export interface SimInfo {
  readonly id: string
  readonly title: string
  /** Under the title in the gallery: what it is and what is promised. */
  readonly blurb: string
  /** The model sheet: what is simulated, what is simplified, what is not modelled. */
  readonly sheet: {
    readonly simulated: readonly string[]
    readonly simplified: readonly string[]
    readonly absent: readonly string[]
  }
  /** Makes its nodes from text, where it can. The grammar is 1 when left out. */
  readonly nodesOf?: (line: string, grammar?: Grammar) => NodesReading
  /** A `DesignSupport`, for a system whose text is a design. The design layer owns that type; read it with `designsOf`. */
  readonly designs?: object
  /** The graded challenges, by scenario id. Each is loaded on demand. */
  readonly challenges?: Readonly<Record<string, () => Promise<Grader>>>
  /** What people can build a cluster of it from. Left out: it has no board. */
  readonly kit?: ClusterKit
  /** Tasks on the runs of its stories; fetched when somebody first wants to practise. */
  readonly practice?: () => Promise<readonly Practice[]>
  readonly scenarios: readonly Scenario[]
  /** Further stories. The registry adds them to `scenarios` when a link or file names one, or all are asked for. */
  readonly moreScenarios?: () => Promise<readonly Scenario[]>
}

/** What runs, and what can be configured. */
export interface SimProtocol<S extends SystemTypes = AnySystem> {
  readonly processes: {
    readonly [P in ProcessName<S>]: Process<S['nodes'][P]['disk'], S['nodes'][P]['memory'], AnySystem>
  }
  /** Names of the processes that are the system; the others are its clients. */
  readonly servers: readonly ProcessName<S>[]
  readonly settings: readonly SettingSpec<keyof SettingsOf<S> & string>[]
  readonly rules: readonly RuleSwitch<RuleId<S>, GuaranteeId<S>>[]
  /** The network and the disks as the settings describe them. */
  readonly network: (settings: SettingsOf<S>) => {
    readonly latency: Distribution
    readonly loss: number
    readonly duplicate: number
  }
  readonly disk: (settings: SettingsOf<S>) => { readonly sync: Distribution }
}

/** How a run is judged. */
export interface SimChecks<S extends SystemTypes = AnySystem> {
  readonly invariants: readonly InvariantSpec<SettingsOf<S>>[]
  readonly observer: Observer<S['truth'], S>
  /** Left out: nobody says by when service must be back. */
  readonly comeback?: (settings: SettingsOf<S>) => Comeback
  /** What clients experienced beyond the history: lost writes, stale reads and the system's own figures. */
  outcome?(view: OutcomeView<S['truth'], S>): Findings
  /** What checkers of histories must know besides what the clients did. */
  readonly judged?: Judged
  /** Which operations that are over were answered, where a client may be told no. Left out: those that are "ok". */
  readonly isAnswer?: IsAnswer
  /** The truth notes of the observer carry: key and text, or null if this note is not one. */
  readonly truth: (
    code: string,
    params: readonly Scalar[],
  ) => { readonly key: string; readonly text: string } | null
  /** Answers known to be wrong, from the violations or the observer's state, by operation id. */
  readonly wrong: (
    truth: S['truth'],
    violations: readonly Violation[],
  ) => Readonly<Record<number, WrongAnswer>>
}

/** What sweeps and random runs draw from. */
export interface SimChaos<S extends SystemTypes = AnySystem> {
  /** What `sweep --any-cluster` draws for a system that has `nodesOf` but no `kit`. */
  readonly randomDesigns?: RandomDesigns
  /** Settings under which the clients send operations by themselves: sweeps run with them. */
  readonly traffic: SomeSettings<S>
  /** Values that a run of chaos draws its settings from: every corner should be visited. */
  readonly swarm: IfTyped<S, Swarm<S['settings']>, Readonly<Record<string, readonly Settings[string][]>>>
  /** Settings that only make sense together, such as short timeouts on a quick network: chaos draws one of these over what it drew singly. */
  readonly corners?: readonly SomeSettings<S>[]
  /**
   * Who takes part in a run of chaos: one of these, or for null those of the first scenario. Without it, always those.
   */
  readonly chaosTopologies?: readonly (Scenario['topology'] | null)[]
  /** Nodes that a random run has besides, for the settings that it drew. None when left out. */
  readonly chaosNodes?: (settings: SettingsOf<S>) => readonly ScenarioNode[]
  /** Orders with which chaos stirs servers up at the worst moment. */
  readonly chaosOrders: readonly Order[]
  /** What else chaos does now and then, as an operator would: other settings, orders to those in charge. */
  readonly chaosCommands?: readonly Command[]
  /** Faults at the worst moments: a third of the runs of chaos have one of these plans, and no other faults. */
  readonly faultPlans?: readonly FaultPlan<S>[]
  /** What operators do in the other runs, where that depends on who is there. */
  readonly chaosOperations?: FaultPlan<S>['steps']
  /** For the search target "blocked transaction": the nodes that hold locks and cannot decide, and since when. */
  blocked?(truth: unknown): readonly { readonly node: NodeId; readonly sinceUs: number }[]
}

/** What a user can do to nodes, beyond the faults that every system has. */
export interface SimControls<S extends SystemTypes = AnySystem> {
  readonly actions: readonly ActionSpec<S>[]
  /** What can be done to a node besides what can be done to every one. Nothing when left out. */
  readonly nodeActions?: (node: NodeOf<S>, view: NodeActionsView<S>) => readonly NodeAction[]
  /** The settings, requests and triggers of its sandbox. Loaded on demand. */
  readonly sandbox?: () => Promise<Sandbox<S>>
  /**
   * Why this node cannot take the order, in a sentence that names the value and suggests a fix; null if it can. A rejected
   * order never becomes part of a run. Default: every order is accepted.
   */
  readonly orderProblem?: (
    node: ScenarioNode,
    order: Order,
    topology: readonly ScenarioNode[],
  ) => string | null
  /** Name of the timer that `align` lines up, if there is one. */
  readonly alignable: {
    readonly timer: TimerName<S>
    readonly process: string
    readonly title: string
  } | null
}

/** How messages are shown. `describeMessages` builds this from a table. */
export interface SimMessages {
  /** One compact line, without the addresses: "AppendEntries term=2 prev=1/1 +2 commit=1". */
  readonly describe: (message: Message) => string
  readonly look: (message: Message) => {
    readonly mark: Mark
    readonly hue: Hue
    readonly label: string
    /** The text on its arrow in a lesson; null for background traffic. Default: the label. */
    readonly caption?: string | null
    /** `trigger` is the recorded message that the sender was handling, if any. */
    readonly fullCaption?: (completeMessage: Message, trigger?: Message) => string
  }
  /** Sentence for the arrival of a message when no note says more. */
  readonly arrival: (message: Message, from: NodeId, to: NodeId) => string
}

/** How a moment of a run is drawn. */
export interface SimView<S extends SystemTypes = AnySystem> {
  /**
   * Fields of memory by which the code keeps its own house, and observers theirs: of no use to who asks what an event changed.
   * The state of a node shows them as all others. None when left out.
   */
  readonly housekeeping?: readonly string[]
  /** The one that leads now, for "leader alone" and for the first thing to press. */
  readonly leader: (nodes: readonly NodeOf<S>[]) => NodeId | null
  /** What the marks on its cards mean. */
  readonly legend?: Legend
  readonly picture: (view: PictureView<S>) => {
    readonly nodes: readonly DrawnNode[]
    readonly table: TablePicture | null
    readonly charts: readonly ChartPicture[]
    /** Who keeps what, where that is what the system is about. */
    readonly ring?: RingPicture | null
    /** What nodes show of each key, where several keep copies of it. */
    readonly keys?: readonly KeyPicture[]
    /** What is held, as bars on the lanes, where there are no transactions that hold it. */
    readonly holds?: readonly HoldPicture[]
    /** Where transactions are what the system is about. */
    readonly transactions?: TransactionsPicture | null
    /** Sessions and row versions, where a system is a single database. */
    readonly database?: DatabasePicture
    /** Where a system is boxes that ask each other, under load. */
    readonly flow?: FlowPicture | null
  }
  /** Requests one by one, where they can be followed. Fetched when somebody first asks. */
  readonly requests?: () => Promise<Requests<S>>
  /** What a note does to a node's lane, or null. */
  readonly lane: (code: string, params: readonly Scalar[]) => Pick<LanePicture, 'style' | 'hue'> | null
  /** The logical clocks that a note shows on the sequence diagram, or null. It sees only `keptNotes`. */
  readonly clockLabel?: (code: string, params: readonly Scalar[]) => ClockLabel | null
  /** How an operation reads: "x=7", "read x", and its answer. */
  readonly operation: (operation: Operation) => { readonly label: string; readonly answer: string }
  /** What its nodes know, drawn from their own past alone. Without it they are drawn by what their messages say. */
  readonly knowing?: () => Promise<Knowing>
  /** Placements beside the run's own; fetched when somebody first asks. */
  readonly placing?: () => Promise<Placing>
}

/** How events are described and explained. */
export interface SimNarration<S extends SystemTypes = AnySystem> {
  readonly words: Words
  /** Notes worth stopping at. */
  readonly landmarks: KeyedBy<NoteCode<S>, 'election' | 'commit' | 'change' | 'client error'>
  /**
   * Notes that the stage shows beside their node for a while: unusual decisions with their reasons, the most important first.
   * "stored:repair" matches only the `stored` notes that have the parameter "repair".
   */
  readonly decisions: readonly (NoteCode<S> | `${NoteCode<S>}:${string}`)[]
  /** Fetched when somebody first asks. */
  readonly whyNot: () => Promise<WhyNot>
  /** Its words for "What happened", loaded on first use. Without them, `landmarks` and the outcome are used. */
  readonly account?: () => Promise<AccountWords<S>>
  /** An order as an imperative phrase: "run COMMIT", "add tea to the cart". Null for the default wording. */
  readonly describeOrder?: (order: Order) => string | null
  /** Timers that run out because something did not come: their cause is what kept it from coming. */
  readonly waits: readonly TimerName<S>[]
  /** For a decision that a periodic check or heartbeat only triggers: what "Why?" follows instead of that trigger. */
  readonly basisOf?: (code: string, params: readonly Scalar[]) => DecisionBasis | null
  /**
   * Timers that servers set to go on with what a client asked for: what they send then, the operation caused. All their other
   * timers are upkeep, such as heartbeats. "restart": so does a server that is started again. None when left out.
   */
  readonly onBehalf?: readonly (TimerName<S> | 'restart')[]
}

/**
 * Another node's silence; the same node's latest note with one of these codes, unless one of `unless` came after it; or the
 * rows of several events that together make an anomaly, which also explain the reply to `client`.
 */
export type DecisionBasis =
  | { readonly silenceOf: NodeId }
  | { readonly notes: readonly string[]; readonly unless?: readonly string[] }
  | { readonly evidence: readonly number[]; readonly client: NodeId }

/** What is measured and charted. */
export interface SimMeasurement<S extends SystemTypes = AnySystem> {
  /** How it is tried at several loads, where it is under any. */
  readonly underLoad?: UnderLoad
  /** What a future is told by, where that is not who leads: what happened in its last moments. */
  readonly ending?: {
    /** Futures are so long, and looked at over so much of their end. */
    readonly afterUs: number
    readonly overUs: number
    /** "nearly all are answered in time" */
    readonly titleOf: (
      before: readonly number[],
      now: readonly number[],
      nodes: readonly NodeOf<S>[],
    ) => string
  }
  /** Codes of the notes that `metrics`, `electorate` and `clockLabel` read. None when left out. */
  readonly keptNotes?: readonly NoteCode<S>[]
  /** Where servers have a leader that another can take over from. Left out: there is nobody to be without. */
  readonly leadership?: {
    /** What the time without one is called: "no primary". */
    readonly without: string
    /** It leads only while it reaches most of all servers, or of its electorate. */
    readonly isByMajority: boolean
    readonly electorate?: Electorate
  }
  /** What is measured as a run goes on: running totals and levels, always in the same order. */
  readonly gauges?: (nodes: readonly NodeOf<S>[], nowUs: number) => readonly number[]
  /** For "What clients see", if the history holds only a sample of the requests. */
  readonly requestGauges?: (nodes: readonly NodeOf<S>[]) => readonly RequestGauges[]
  /** What the measurements come to, over time. Left out: how long clients waited, and how many got no answer. */
  readonly timeCharts?: (
    samples: Samples,
    nodes: readonly NodeOf<S>[],
    settings: SettingsOf<S>,
  ) => readonly TimeChart[]
  /** What else is worth a chart and can be read off any moment. It is asked for only when somebody looks at charts. */
  readonly levels?: Levels
  /** What this system is measured by, besides what every system is. */
  readonly metrics?: (view: PictureView<S>, notes?: readonly KeptNote[]) => readonly Metric[]
}
