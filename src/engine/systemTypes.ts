// The names and types that a system declares once, so that the compiler checks every use of them.

import type { Scalar } from './json.ts'
import type { Settings } from './process.ts'

export interface SystemTypes {
  readonly message: { readonly type: string }
  /** The signature of each note, by note code. */
  readonly notes: Readonly<Record<string, Signature>>
  /** The parameter and field types of each guarantee's violation report, by guarantee id. */
  readonly guarantees: Readonly<Record<string, Signature>>
  readonly rule: string
  readonly timer: string
  readonly settings: Settings
  /** The disk and memory types of each process, by process name. */
  readonly nodes: Readonly<Record<string, { readonly disk: unknown; readonly memory: unknown }>>
  /** The observer's state. */
  readonly truth: unknown
}

/**
 * The parameters of a note or violation. `params` lists them by position, in the order in which they are recorded, and
 * `fields` lists them by name.
 */
interface Signature {
  readonly params: readonly (Scalar | undefined)[]
  readonly fields: object
}

/** The system type used by the engine and the lab, which run every system without knowing its types. */
// biome-ignore lint/suspicious/noExplicitAny: only `any` is compatible with every system in both directions
export type AnySystem = any

/** Resolves to `Typed` for a specific system, and to `Untyped` for `AnySystem`. */
export type IfTyped<S, Typed, Untyped> = unknown extends S ? Untyped : Typed

export type NoteCode<S extends SystemTypes> = keyof S['notes'] & string
export type GuaranteeId<S extends SystemTypes> = keyof S['guarantees'] & string
export type ProcessName<S extends SystemTypes> = keyof S['nodes'] & string
export type RuleId<S extends SystemTypes> = IfTyped<S, S['rule'], string>
export type TimerName<S extends SystemTypes> = IfTyped<S, S['timer'], string>
export type SettingsOf<S extends SystemTypes> = IfTyped<S, S['settings'], Settings>
/** Overrides for some of a system's settings. */
export type SomeSettings<S extends SystemTypes> = IfTyped<S, Partial<S['settings']>, Settings>

/** A record with some of the keys `K`. */
export type KeyedBy<K extends string, Value> = string extends K
  ? Readonly<Record<string, Value>>
  : { readonly [Key in K]?: Value }
