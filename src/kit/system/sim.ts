// What a sim is: processes that run, rules that can be left out, promises that are checked, and pictures to draw.
// A sim is data and pure functions; it knows no view, no clock and no network but the engine's.

import type { ActiveFault, Command } from '../../engine/intervention.ts'
import type { Json, Scalar } from '../../engine/json.ts'
import type { NodeOf, Operation } from '../../engine/observer.ts'
import type { Message, NodeId, Order, Plan, Settings } from '../../engine/process.ts'
import type {
  AnySystem,
  KeyedBy,
  RuleId,
  SettingsOf,
  SystemTypes,
  TimerName,
} from '../../engine/systemTypes.ts'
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
  /** For a count: the system uses no more than the nodes that run `process` (less `minus`), or than another `setting`. */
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

/** A named way to leave a rule out. */
export interface RuleSwitch<Id extends string = string, Breaks extends string = string> {
  readonly id: Id
  /** "Votes twice in a term" */
  readonly title: string
  readonly help: string
  /** The invariant it breaks. */
  readonly breaks: Breaks
  readonly paper: string
}

export interface InvariantSpec<Values = Settings> {
  readonly id: string
  /** The promise in plain words: "One leader per term". */
  readonly title: string
  readonly formal: string
  readonly paper: string
  /** The names of the values that a violation reports. */
  readonly fields?: readonly string[]
  /** Sentence of a violation, a template over its parameters. */
  readonly broken: string
  /** Under some settings nothing of the kind is promised: why, in a few words; null where it is. Left out: it always is. */
  readonly unless?: (settings: Values) => string | null
}

/** Something a person can tell a node to do. */
export interface ActionSpec<S extends SystemTypes = AnySystem> {
  readonly id: string
  /** "Trigger a timeout" */
  readonly title: string
  /** Key that does it to the selection, if any. */
  readonly key?: string
  readonly appliesTo: (node: NodeOf<S>) => boolean
  /** Name of the process that is told of the node, where it is not the node itself that is told. */
  readonly to?: string
  /** Orders are made from what is so now, so that each write writes a new value. */
  readonly order: (node: NodeOf<S>, history: readonly Operation[]) => Order
}

/** Something a person can do to a node in the terms of its system: a fault, or an option. */
export interface NodeAction {
  readonly id: string
  /** "Make it five times slower" */
  readonly title: string
  readonly command: Command
  readonly choice?: NodeChoice
}

/** Before an order is given, a person chooses the nodes that one of its fields lists. */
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

/** A note whose code is among a system's `keptNotes`. */
export interface KeptNote {
  readonly row: number
  readonly atUs: number
  readonly node: NodeId
  readonly code: string
  readonly params: readonly Scalar[]
}

/** Of whom a server needs a majority, where that is not always all servers. */
export interface Electorate {
  readonly first: (plan: Plan, servers: readonly NodeId[]) => readonly NodeId[]
  /** From this note on, of each of these groups. Without a group it takes no part; null if the note changes nothing. */
  readonly after: (note: KeptNote) => readonly (readonly NodeId[])[] | null
}

/** What a picture may be made from. */
export interface PictureView<S extends SystemTypes = AnySystem> {
  readonly nowUs: number
  readonly nodes: readonly (NodeOf<S> & {
    readonly unsyncedWrites: number
    /** Armed timers: when armed, and when due, in simulated µs. */
    readonly timers: KeyedBy<TimerName<S>, { readonly setUs: number; readonly dueUs: number }>
    /** For each log on disk: how many leading items are synced. */
    readonly syncedLengths: Readonly<Record<string, number>>
    /** What `ctx.now()` and `ctx.wallNow()` would return now. */
    readonly clock: { readonly monotonicUs: number; readonly wallUs: number }
  })[]
  /** The observer's state. */
  readonly truth: S['truth']
  readonly history: readonly Operation[]
  readonly settings: SettingsOf<S>
  /** Rules left out now. */
  readonly broken: KeyedBy<RuleId<S>, boolean>
  readonly faults: readonly ActiveFault[]
  /** What was measured about a second ago, where a system has gauges: rates are differences to that. */
  readonly lately?: { readonly values: readonly number[]; readonly overUs: number } | null
  /** Only the nodes, the ring and the flow will be drawn, so costly parts of the picture may be left out. */
  readonly isBrief?: boolean
  /** The node that this event happened on, as it was before it; null before the first event. */
  readonly before: NodeOf<S> | null
  readonly inFlight: readonly {
    readonly from: NodeId
    readonly to: NodeId
    readonly message: Message
    readonly sentUs: number
    /** What has arrived and is still here waits its turn. */
    readonly arrivesUs: number
  }[]
}

/** A system as the lab reads it: all groups in one record, with the defaults filled in. */
export interface Sim<S extends SystemTypes = AnySystem>
  extends SimInfo,
    SimProtocol<S>,
    SimChecks<S>,
    SimChaos<S>,
    SimControls<S>,
    SimMessages,
    SimView<S>,
    SimNarration<S>,
    SimMeasurement<S> {}

export interface Judged {
  /** What a key holds at the start if nothing else is said of it. Nothing when left out. */
  readonly initial?: Json
  /** What there is at the start of a run that begins with these disks. Left out: nothing else. */
  readonly before?: (disks: readonly Json[]) => Before
  /** The operations that checkers are meant for; all when left out. */
  readonly meant?: (history: readonly Operation[]) => readonly Operation[]
}

/** What was done before the run began, by clients that are long gone. */
export interface Before {
  /** By key, what it holds. */
  readonly held: Readonly<Record<string, Json>>
  /** What nobody has settled: each may yet take effect, or never. */
  readonly unsettled: readonly Pick<Operation, 'f' | 'key' | 'value'>[]
}

/** What did not happen and makes sense to ask about at this moment, what matters most first. */
export type WhyNot<S extends SystemTypes = AnySystem> = (view: PictureView<S>) => readonly WhyNotQuestion[]
