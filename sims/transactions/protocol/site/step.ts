// Helpers that get a saga step's name and row operations, whether the request came from an orchestrator or as an event.

import type { Event, Op, ReadValue, Step, Undo } from '../messages.ts'

export type StepRequest = Step | Undo | Event

export function stepName(tx: string, step: number): string {
  return `${tx}/${step + 1}`
}

export function undoName(name: string): string {
  return `${name} undo`
}

export function isUndo(m: StepRequest): boolean {
  return m.type === 'Undo' || (m.type === 'Event' && m.kind === 'undo')
}

export function opsOf(m: StepRequest): readonly Op[] {
  return m.type === 'Event' ? withReadValues(m.parts[m.step]!.ops, m.values) : m.ops
}

/** Fills in the `base` of each 'set' operation from the value that an earlier step read. */
export function withReadValues(ops: readonly Op[], values: readonly ReadValue[]): readonly Op[] {
  return ops.map((op) => {
    const read = op.kind === 'set' ? values.findLast(({ key }) => key === op.key) : undefined
    return read === undefined ? op : { ...op, base: read.value }
  })
}
