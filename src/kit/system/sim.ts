// The definition of a system (`Sim`): its processes, rules that can be disabled, guarantees to check, and pictures. A
// `Sim` is data and pure functions. It does not depend on any view, and uses only the engine's clock and network.

import type { ActiveFault, Command, Intervention } from '../../engine/intervention.ts'
import type { Json, Scalar } from '../../engine/json.ts'
import type { NodeOf, NodeView, Operation } from '../../engine/observer.ts'
import type { Message, NodeId, Order, Plan, Settings } from '../../engine/process.ts'
import type {
  AnySystem,
  KeyedBy,
  RuleId,
  SettingsOf,
  SystemTypes,
  TimerName,
} from '../../engine/systemTypes.ts'
import type { Evidence, Exercise, Progress } from '../code/exercise.ts'
import type { ProgramInfo } from '../code/program.ts'
import type { WhyNotQuestion } from '../explain/question.ts'
import type {
  SimChaos,
  SimChecks,
  SimControls,
  SimInfo,
  SimMeasurement,
  SimMessages,
  SimNarration,
  SimProtocol,
  SimView,
} from './groups.ts'

export type SettingSpec<Key extends string = string> = {
  readonly key: Key
  readonly title: string
  readonly help: string
  /**
   * The effective maximum of a count setting: the number of nodes that run `process`, reduced by `minus`. If `setting`
   * is given, the value of that setting is also an upper bound.
   */
  readonly cap?: { readonly process: string; readonly minus?: number; readonly setting?: string }
} & (
  | { readonly type: 'time'; readonly default: number; readonly min: number; readonly max: number }
  | { readonly type: 'share'; readonly default: number; readonly min: number; readonly max: number }
  | { readonly type: 'count'; readonly default: number; readonly min: number; readonly max: number }
  | { readonly type: 'switch'; readonly default: boolean }
  | {
      readonly type: 'choice'
      readonly default: string
      readonly choices: readonly { readonly value: string; readonly title: string }[]
    }
)

/** A switch that disables one rule of the protocol. */
export interface RuleSwitch<Id extends string = string, Breaks extends string = string> {
  readonly id: Id
  /** Describes how the system behaves without the rule, such as "Votes twice in a term". */
  readonly title: string
  readonly help: string
  /** The id of the guarantee that can be violated when the rule is disabled. */
  readonly breaks: Breaks
  readonly paper: string
}

export interface InvariantSpec<Values = Settings> {
  readonly id: string
  /** The guarantee in plain language: "One leader per term". */
  readonly title: string
  /** The formal name: "Election Safety". */
  readonly formal: string
  /** The definition, shown after the formal name and a colon. */
  readonly statement?: string
  readonly paper: string
  /** The names of the values that a violation reports. */
  readonly fields?: readonly string[]
  /** The template that describes a violation, filled with the violation's parameters. */
  readonly broken: string
  /**
   * Returns a short reason if the guarantee does not apply under these settings, otherwise null. If omitted, the
   * guarantee always applies.
   */
  readonly unless?: (settings: Values) => string | null
  /** If set, giving up or breaking the guarantee explains only these harms, named by outcome field or detail id. */
  readonly prevents?: readonly string[]
  /** A setting whose other values can break the guarantee, which is checked all the same. Its default keeps it. */
  readonly dependsOn?: string
}

/** An action that the user can trigger on a node. */
export interface ActionSpec<S extends SystemTypes = AnySystem> {
  readonly id: string
  /** The menu label, such as "Trigger a timeout". */
  readonly title: string
  /** The keyboard shortcut that applies the action to the selection, if any. */
  readonly key?: string
  readonly appliesTo: (node: NodeOf<S>) => boolean
  /** The action overrides a safety check, so the failure search must not use it. */
  readonly isUnsafe?: true
  /** The process that receives the command, if it is not the selected node itself. */
  readonly to?: string
  /** Builds the command from the current state, so that each write can use a new value. */
  readonly order: (node: NodeOf<S>, history: readonly Operation[]) => Order
}

/** A system-specific action on a node: a fault or an option change. */
export interface NodeAction {
  readonly id: string
  /** The menu label, such as "Make it five times slower". */
  readonly title: string
  readonly command: Command
  readonly choice?: NodeChoice
}

/** A prompt that is shown before an order is sent. It asks the user to pick the nodes for one of the order's fields. */
export interface NodeChoice {
  readonly field: string
  readonly label: string
  readonly help: string
  readonly among: readonly NodeId[]
}

export type NodeActionsView<S extends SystemTypes = AnySystem> = Pick<
  PictureView<S>,
  'history' | 'settings' | 'broken'
> & {
  readonly nodes: readonly NodeOf<S>[]
}

/** A note that is retained for metrics and labels, because the system lists its code in `keptNotes`. */
export interface RetainedNote {
  readonly row: number
  readonly atUs: number
  readonly node: NodeId
  readonly code: string
  readonly params: readonly Scalar[]
}

/**
 * Determines which servers count toward a leader's majority. Needed for systems in which some servers may be
 * non-voters.
 */
export interface Electorate {
  readonly first: (plan: Plan, servers: readonly NodeId[]) => readonly NodeId[]
  /**
   * Returns the voter groups that apply to the note's server from this note on. The server needs a majority in each
   * group, and an empty list means that the server is not a cluster member. Returns null if the note changes nothing.
   */
  readonly after: (note: RetainedNote) => readonly (readonly NodeId[])[] | null
}

/** The state from which a picture is built. */
export interface PictureView<S extends SystemTypes = AnySystem> {
  readonly nowUs: number
  readonly nodes: readonly (NodeOf<S> & {
    readonly unsyncedWrites: number
    /** True while an fsync is in progress. A write can stay unsynced without one, and then holds up nothing. */
    readonly isSyncing: boolean
    /** Running timers, with the times at which each was set and is due, in simulated µs. */
    readonly timers: KeyedBy<TimerName<S>, { readonly setUs: number; readonly dueUs: number }>
    /** For each log on disk, the number of leading items that are synced. */
    readonly syncedLengths: Readonly<Record<string, number>>
    /** What `ctx.now()` and `ctx.wallNow()` would return now. */
    readonly clock: { readonly monotonicUs: number; readonly wallUs: number }
  })[]
  readonly truth: S['truth']
  readonly history: readonly Operation[]
  readonly settings: SettingsOf<S>
  /** The rules that are currently disabled. */
  readonly broken: KeyedBy<RuleId<S>, boolean>
  readonly faults: readonly ActiveFault[]
  /** The whole schedule, including the future. */
  readonly interventions?: readonly Intervention[]
  /**
   * The gauge values from about a second ago, for computing rates. `overUs` is their exact age. Set only for systems
   * with gauges.
   */
  readonly lately?: { readonly values: readonly number[]; readonly overUs: number } | null
  /**
   * If true, only the nodes, the ring and the flow will be drawn, so the system may omit other costly parts of the
   * picture.
   */
  readonly isBrief?: boolean
  /** Returns a copy of a node's disk as a crash would leave it. */
  readonly durableDisk?: (node: NodeId) => unknown
  /**
   * The state of the node that handles the current event, as it was just before the event. Null before the first event.
   */
  readonly before: NodeOf<S> | null
  readonly inFlight: readonly {
    readonly id: number
    readonly from: NodeId
    readonly to: NodeId
    readonly message: Message
    readonly sentUs: number
    /** The arrival time. If it is in the past, the message has arrived and is waiting to be processed. */
    readonly arrivesUs: number
  }[]
}

/** A system as the lab uses it: all definition groups merged into one record, with the defaults filled in. */
export interface Sim<S extends SystemTypes = AnySystem>
  extends SimInfo,
    SimProtocol<S>,
    SimChecks<S>,
    SimChaos<S>,
    SimControls<S>,
    SimMessages,
    SimView<S>,
    SimNarration<S>,
    SimMeasurement<S> {
  /** Set if the servers run a user's code. Each exercise is then a system of its own, with one scenario. */
  readonly code?: {
    readonly exercise: Exercise
    readonly program: ProgramInfo
    withSource(source: string): Sim
    evidenceOf(truth: unknown, guarantee: string): Evidence | undefined
    progressOf(node: NodeView): Progress
  }
}

export interface HistoryCheckOptions {
  /** The initial value of a key that `before` does not list. Default: no value. */
  readonly initial?: Json
  /** Derives the initial state from the disks that a run starts with. If omitted, every key starts at `initial`. */
  readonly before?: (disks: readonly Json[]) => InitialState
  /** Selects the operations to check. Default: all. */
  readonly meant?: (history: readonly Operation[]) => readonly Operation[]
}

/** The state left by operations that took place before the run began. */
export interface InitialState {
  readonly held: Readonly<Record<string, Json>>
  /** Operations with an unknown outcome. Each may still take effect, or may never do so. */
  readonly unsettled: readonly Pick<Operation, 'f' | 'key' | 'value'>[]
}

/** Returns the "Why not?" questions that apply at this moment, most important first. */
export type WhyNot<S extends SystemTypes = AnySystem> = (view: PictureView<S>) => readonly WhyNotQuestion[]
