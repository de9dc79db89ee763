// Exports the trace as JSON Lines: one object per event, with machine-readable codes and a human-readable sentence.

import type { Trace } from '../../../engine/trace.ts'
import { factorAt } from '../../../kit/outcome/findings.ts'
import type { ExportSource } from '../../run/recording/exportSource.ts'
import { type NarrationContext, narrate } from '../../run/words/narrate.ts'

export function* eventLines({ narrated, samplePeriods }: ExportSource): Generator<string> {
  for (const event of eventsOf(narrated))
    yield JSON.stringify({ ...event, sample: samplePeriods && factorAt(samplePeriods, event.atUs) })
}

export function eventsOf(narrated: NarrationContext) {
  return Array.from({ length: narrated.trace.rows }, (_, row) => eventOf(narrated, row))
}

function eventOf(narrated: NarrationContext, row: number) {
  const { trace } = narrated
  const { atUs, kind, node, cause, text, also } = narrate(narrated, row)
  return {
    row,
    atUs,
    kind,
    /** Null if the event does not belong to a single node. */
    node: node === '' ? null : node,
    /** The row of the event that caused this one; null for a boot or an intervention. */
    cause,
    /** The message type, timer name, intervention id or loss reason. */
    label: trace.label(row) || null,
    message: messageOf(narrated, trace.message(row)),
    notes: notesOf(trace, row),
    sentence: text,
    also,
  }
}

function messageOf({ sim, trace }: NarrationContext, id: number) {
  if (id < 0) return null
  const { from, to, message, sentRow, sentUs, fate, reason, fault } = trace.messageAt(id)
  return { id, from, to, line: sim.describe(message), sentRow, sentUs, fate, reason, fault }
}

/** Returns a row's notes. The observer's notes have a null `node`. */
function notesOf(trace: Trace, row: number) {
  return trace.notes(row).map(({ node, code, params }) => ({ node: node === '' ? null : node, code, params }))
}
