// What a system contributes to "What happened": which notes are news, and a sentence about its present state.

import type { Located } from '../../engine/distance.ts'
import type { Violation, WorldView } from '../../engine/observer.ts'
import type { NodeId, Order } from '../../engine/process.ts'
import type { AnySystem, NoteCode, SystemTypes } from '../../engine/systemTypes.ts'
import type { RecordedReason } from '../outcome/findings.ts'

export type AccountView<S extends SystemTypes = AnySystem> = WorldView<S> & {
  readonly truth: S['truth']
  readonly violations: readonly Violation[]
  readonly spec: { readonly nodes: readonly (Located & { readonly id: NodeId })[] }
}

export interface AccountHooks<S extends SystemTypes = AnySystem> {
  /**
   * The notes that are key events, by code. A healthy run should have few. Repeats of a code share a line, unless a
   * function returns different strings for them. It returns false for a note that is no news.
   */
  readonly events: {
    readonly [Code in NoteCode<S>]?:
      | true
      | ((fields: S['notes'][Code]['fields'], node: NodeId) => boolean | string)
  }
  /** Describes the present state, if a fault or its aftermath makes that worth saying. */
  status?(view: AccountView<S>): Status | null
  /** The node's role, such as "the leader". */
  role?(node: NodeId, view: AccountView<S>): string | null
  /** True if this order to a client changes the system, as a fault does. Any other order to a client is a request. */
  isCommand?(order: Order): boolean
  /** Timers that model user arrivals. "Why?" stops tracing causes at these timers. Default: `workload`. */
  readonly arrivalTimers?: readonly string[]
  /**
   * The names of the note field and the message field that hold the request id. "Why?" uses them to follow one request
   * through timers that are shared by many requests.
   */
  readonly requestFields?: { readonly note: string; readonly message: string }
}

export interface Status {
  /** `stuck` if the state holds up requests, `safe` if it says why nothing does, and otherwise `event`. */
  readonly tone: 'stuck' | 'safe' | 'event'
  /** One present-tense sentence of at most 20 words, without a full stop. */
  readonly text: string
  /** The clients that it holds up. Default: any. */
  readonly clients?: readonly NodeId[]
  readonly exhausted?: RecordedReason['exhausted']
}

export function stuck(text: string): Status {
  return { tone: 'stuck', text }
}

export function safe(text: string): Status {
  return { tone: 'safe', text }
}
