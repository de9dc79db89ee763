// The protocol between the main thread and the worker that holds the run. Replies carry only the changed parts of the
// state, so a seek transfers one frame rather than the whole run.

import type { LabState } from '../session/state.ts'
import type { Answer, Call } from './host.ts'

export interface WireRequest {
  readonly number: number
  readonly call: Call
}

export type Reply =
  | (Pick<Answer, 'value' | 'problem'> & { readonly number: number; readonly changed: Partial<LabState> })
  /** A fatal error: the worker cannot serve this or any later call. */
  | { readonly number: number; readonly error: string }

/**
 * Collects the buffers of the typed arrays in a reply. The buffers are allocated per reply, so it is safe to transfer
 * them.
 */
export function buffersOf(value: unknown): ArrayBuffer[] {
  if (ArrayBuffer.isView(value)) return [value.buffer as ArrayBuffer]
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return []
  return Object.values(value).flatMap(buffersOf)
}
