// An observer sees the whole world after every event: the source of truth on the engine's side. Invariants and
// history variables (who led which term, what was ever committed) live here, never in a node's state.

import type { ActiveFault } from './intervention.ts'
import type { Json, Scalar } from './json.ts'
import type { Message, NodeId, Plan } from './process.ts'
import type {
  AnySystem,
  GuaranteeId,
  IfTyped,
  NoteCode,
  ProcessName,
  SettingsOf,
  SystemTypes,
} from './systemTypes.ts'

/** A node as the outside sees it. `memory` is null while it is down. */
export interface NodeView {
  readonly id: NodeId
  readonly process: string
  readonly up: boolean
  readonly paused: boolean
  /** Its own options. */
  readonly plan: Plan
  // biome-ignore lint/suspicious/noExplicitAny: observers belong to a sim and know the state types of its processes
  readonly disk: any
  // biome-ignore lint/suspicious/noExplicitAny: as above
  readonly memory: any
}

interface TypedNode<Name extends string, Disk, Memory> extends NodeView {
  readonly process: Name
  readonly disk: Readonly<Disk>
  readonly memory: Memory | null
}

/** A node of system `S` that runs one of the processes `P`. Comparing `process` narrows `disk` and `memory`. */
export type NodeOf<S extends SystemTypes, P extends ProcessName<S> = ProcessName<S>> = IfTyped<
  S,
  { [Name in P]: TypedNode<Name, S['nodes'][Name]['disk'], S['nodes'][Name]['memory']> }[P],
  NodeView
>

/** One client operation, as the history records it. */
export interface Operation {
  readonly id: number
  readonly client: NodeId
  readonly f: string
  readonly key: string
  readonly value: Json
  /** The consistency it asked for, where operations can differ in it. */
  readonly level?: string
  readonly invokedUs: number
  readonly invokedRow: number
  completedUs: number | null
  completedRow: number | null
  outcome: 'pending' | 'ok' | 'fail' | 'unknown'
  result: Json
  /** When its client crashed. It stays pending, but nobody waits for it any more. */
  abandonedUs?: number
}

export interface WorldView<S extends SystemTypes = AnySystem> {
  readonly nowUs: number
  /** Row of the event that just happened. */
  readonly row: number
  readonly nodes: readonly NodeOf<S>[]
  readonly history: readonly Operation[]
  /** What was promised may depend on these. */
  readonly settings: SettingsOf<S>
  /** Rule switches: true means the rule is left out. */
  readonly broken?: Readonly<Record<string, boolean>>
  /** What must come about in the end need not while something is broken, nor at once after that. */
  readonly faults: readonly ActiveFault[]
  /** When a fault last began or ended, or something else was changed from outside. */
  readonly disturbedUs: number
  /** For each log on a node's disk: how many of its leading items a crash would leave. */
  unsynced(id: NodeId): { readonly syncedLengths: Readonly<Record<string, number>> }
  inFlight?(): readonly { readonly to: NodeId; readonly message: Message; readonly doom: object | null }[]
  /** What distance adds to a message at most, one way; nothing when left out. */
  readonly farthestUs?: number
}

/** What an observer may say. Only the first violation of each invariant is kept, with its event. */
export interface Report<S extends SystemTypes = AnySystem> {
  violate<Id extends GuaranteeId<S>>(guarantee: Id, ...params: S['guarantees'][Id]['params']): void
  /** A note about the world rather than a node ("x=7 is now the truth"). */
  note<Code extends NoteCode<S>>(code: Code, ...params: S['notes'][Code]['params']): void
}

export interface Observer<State = Json, S extends SystemTypes = AnySystem> {
  /** Fresh observer state: JSON, checkpointed with the world. */
  start(nodes: readonly NodeOf<S>[]): State
  /** Called after each event that ran a handler of `node`, or crashed or restarted it (index into `world.nodes`). */
  after(state: State, world: WorldView<S>, node: number, report: Report<S>): void
  /** Memory needed to compute the outcome, where that can far exceed the state. It counts toward the size limit. */
  outcomeBytes?(truth: State, nodes: readonly NodeOf<S>[]): number
}

export interface Violation {
  readonly invariant: string
  readonly row: number
  readonly atUs: number
  readonly params: readonly Scalar[]
}
