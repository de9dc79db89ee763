// What goes over the wire between the page and the worker that holds the run. Of a state only the parts that changed
// are sent: a seek costs a frame, not the whole run.

import type { LabState } from '../session/state.ts'
import type { Answer, Call } from './host.ts'

export interface WireRequest {
  readonly number: number
  readonly call: Call
}

export type Reply =
  | (Pick<Answer, 'value' | 'problem'> & { readonly number: number; readonly changed: Partial<LabState> })
  /** There is nothing to answer with, now or later. */
  | { readonly number: number; readonly error: string }

/** The typed arrays in an answer: they were made for it and are given away with it. */
export function buffersOf(value: unknown): ArrayBuffer[] {
  if (ArrayBuffer.isView(value)) return [value.buffer as ArrayBuffer]
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return []
  return Object.values(value).flatMap(buffersOf)
}
