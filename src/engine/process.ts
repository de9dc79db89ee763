// The API for protocol authors: handlers on plain state, with all side effects going through `ctx`. The engine knows
// nothing else about a protocol, and each node may run a different process.

import type { DiceVersion } from './dice.ts'
import type { Json } from './json.ts'
import type {
  AnySystem,
  KeyedBy,
  NoteCode,
  ProcessName,
  RuleId,
  SettingsOf,
  SystemTypes,
  TimerName,
} from './systemTypes.ts'

/** A node id must not look like an integer, because objects iterate over integer-like keys in numeric order. */
export type NodeId = string

/** Values that the user can change during a run. Time settings are in microseconds, and their keys end in `Us`. */
export type Settings = Readonly<Record<string, number | boolean | string>>

/**
 * Per-node configuration, such as the node's position in the system and its options, as nested records of plain values.
 */
export type Plan = Readonly<Record<string, Json>>

/** Immutable once sent. Fields are scalars, or arrays and records of immutable values. */
export interface Message {
  readonly type: string
}

/** An external instruction to a process, such as a client write or an early timeout. */
export interface Order {
  readonly name: string
  readonly [key: string]: Json
}

/**
 * A node's state. `disk` is changed only through `ctx.write/put/append/truncate/discard`, and its synced writes survive
 * a crash. `memory` may be mutated freely, and is lost in a crash.
 */
export interface NodeState<Disk, Memory> {
  readonly disk: Readonly<Disk>
  memory: Memory
}

export type Outcome = 'ok' | 'fail' | 'unknown'

/** A client request, as recorded in the history. */
export interface Request {
  /** The operation type, such as 'read', 'write', 'cas' or 'append'. */
  readonly f: string
  readonly key: string
  readonly value: Json
  /** The requested consistency level, in systems where it can vary per operation. */
  readonly level?: string
}

/** The keys of a disk record whose values are arrays (logs). */
export type LogKey<Disk> = {
  [K in keyof Disk]: Disk[K] extends readonly unknown[] ? K : never
}[keyof Disk] &
  string
type Entry<T> = T extends Readonly<Record<string, infer U>> ? U : never
type Item<T> = T extends readonly (infer U)[] ? U : never

/** The interface through which a handler performs all side effects. */
export interface Ctx<
  Disk = Record<string, Json>,
  M extends Message = Message,
  S extends SystemTypes = AnySystem,
> {
  readonly id: NodeId
  /** The other nodes that run the same process, in the order of the topology. */
  readonly peers: readonly NodeId[]
  readonly settings: SettingsOf<S>
  /** This node's options, with active `degrade` faults applied. The options survive crashes. */
  readonly plan: Plan
  /** Rule switches. True means that the rule is disabled. */
  readonly broken: KeyedBy<RuleId<S>, boolean>
  /** The run's random stream version. Use it only to preserve the behavior of runs recorded with an older version. */
  readonly dice: DiceVersion
  /** All nodes that run the named process, in the order of the topology. */
  group(process: ProcessName<S>): readonly NodeId[]
  /** The nodes running the named process that are nearest to this node. Without regions, returns all of them. */
  nearest(process: ProcessName<S>): readonly NodeId[]
  /**
   * The largest extra one-way delay caused by the distance between regions, or 0 if there are no regions. Use it to
   * size timeouts that the user cannot configure.
   */
  readonly farthestUs: number

  /** This node's monotonic clock in µs. It is affected by drift but not by clock jumps. */
  now(): number
  /** This node's wall clock in µs, including any offset and clock jumps. */
  wallNow(): number
  /** Returns a number in [0, 1) from this node's random stream for `purpose`. */
  random(purpose: string): number
  /** Returns an integer in [min, max] from this node's random stream for `purpose`. Consumes one draw. */
  randomInteger(purpose: string, min: number, max: number): number

  /**
   * Sends a message. If a requested sync is still pending, the message is held until the sync completes, so that a node
   * never acknowledges state that is not yet durable. A layout makes sending faster, and changes nothing else.
   */
  send(to: NodeId, message: M, layout?: Layout<never>): void
  /**
   * Sends a message without waiting for a pending sync. Use it only for messages that do not depend on durable state.
   */
  sendAtOnce(to: NodeId, message: M): void
  /**
   * Sets the named timer to fire after `delayUs` on this node's clock, replacing any previous deadline of that timer.
   */
  setTimer(name: TimerName<S>, delayUs: number): void
  clearTimer(name: TimerName<S>): void

  /** Sets a field of the disk record. The write is lost in a crash unless it has been synced. */
  write<K extends keyof Disk & string>(key: K, value: Disk[K]): void
  /** Changes one entry of a disk field that is a record, without copying the other entries. */
  put<K extends keyof Disk & string>(key: K, name: string, value: Entry<Disk[K]>): void
  /** Adds one immutable item to a log on disk. */
  append<K extends LogKey<Disk>>(key: K, item: Item<Disk[K]>): void
  truncate(key: LogKey<Disk>, length: number): void
  /** Removes the first `count` items of a log on disk. */
  discard(key: LogKey<Disk>, count: number): void
  /** Starts an fsync of all writes so far. Messages passed to `send` afterwards are held until the sync completes. */
  sync(): void

  /** True if the disk has reported all writes so far as durable. */
  readonly isSynced: boolean

  /**
   * True if notes are being recorded. Use this flag only to skip building expensive notes; no other behavior may depend
   * on the flag.
   */
  readonly isRecorded: boolean
  /**
   * Records the reason for a decision in the trace, as a code with parameters rather than as text. Also use this method
   * to record why the node rejected a request or chose not to act.
   */
  note<Code extends NoteCode<S>>(code: Code, ...params: S['notes'][Code]['params']): void

  /** For clients: records the start of an operation and returns its id in the history. */
  invoke(request: Request): number
  /**
   * For clients: records the end of an operation. The outcome 'unknown' means that the operation may still take effect.
   */
  complete(operation: number, outcome: Outcome, result: Json): void
}

/**
 * The behavior of one kind of node. Handlers may mutate the memory they are given, and must perform all other side
 * effects through `ctx`.
 */
export interface Process<Disk, Memory, M extends Message = Message, S extends SystemTypes = AnySystem> {
  readonly name: string
  /**
   * Time in µs that the node needs to handle the message. Messages with a nonzero service time queue behind each other;
   * a message with 0 is handled without queueing. If omitted, all messages are handled instantly.
   */
  serviceUs?(message: M, settings: SettingsOf<S>): number
  /** Returns an empty disk for the first boot, or to replace a lost disk (`isReplacement` is then true). */
  format(isReplacement?: boolean): Disk
  /** Starts or restarts the node from its disk. Sets the initial timers and returns fresh memory. */
  boot(disk: Readonly<Disk>, ctx: Ctx<Disk, M, S>): Memory
  onMessage(state: NodeState<Disk, Memory>, from: NodeId, message: M, ctx: Ctx<Disk, M, S>): void
  onTimer(state: NodeState<Disk, Memory>, timer: TimerName<S>, ctx: Ctx<Disk, M, S>): void
  onOrder?(state: NodeState<Disk, Memory>, order: Order, ctx: Ctx<Disk, M, S>): void
  onPlan?(state: NodeState<Disk, Memory>, ctx: Ctx<Disk, M, S>): void
  /** Called when a sync completes. All writes made before the sync was requested are now durable. */
  onSynced?(state: NodeState<Disk, Memory>, ctx: Ctx<Disk, M, S>): void
  /** Lets the operating system reset the connections of a process that is about to crash. It may only send at once. */
  onCrash?(state: NodeState<Disk, Memory>, ctx: Ctx<Disk, M, S>): void
  /**
   * Lets the operating system refuse, or a remote disk answer, a message that arrives while the process is down. It may
   * only send at once.
   */
  onRefused?(from: NodeId, message: M, ctx: Ctx<Disk, M, S>, disk: Readonly<Disk>): void
  /** True if the node's disk is a separate storage service, which survives a crash with `loseDisk`. */
  hasRemoteDisk?(plan: Plan): boolean
  /** True if the node only saves its data now and then. Its syncs take no time, and `savedDisk` survives a crash. */
  isInMemory?(plan: Plan): boolean
  savedDisk?(state: NodeState<Disk, Memory>): Disk
}

/** A process with its state types erased, as the engine sees it. */
// biome-ignore lint/suspicious/noExplicitAny: the engine hands each process back its own state, whatever its type
export type AnyProcess = Process<any, any, any>

/**
 * Declares the fields of a frequent message, which the engine otherwise enumerates to measure, hash and record it. It
 * writes every field except `type` and `$meta`, in the message's own order, and returns a small number that tells which
 * of the optional fields the message has. No field may be a list.
 */
export type Layout<M> = (message: M, out: FieldWriter) => number

export interface FieldWriter {
  number(field: number): void
  value(field: unknown): void
}
