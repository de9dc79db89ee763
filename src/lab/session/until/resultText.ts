// Result messages for run-until searches.

import { fill, milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type NarrationContext, narrate, renderNote } from '../../run/words/narrate.ts'
import { isLeaderNote, type UntilContext } from './conditions.ts'
import { pathText } from './path.ts'
import { type Until, untilText, valueText } from './until.ts'

/** Describes a search match, such as "n3 leads term 4, at 812 ms, 1,204 events later". */
export function foundText(
  narrated: NarrationContext,
  sought: UntilContext,
  until: Until,
  from: number,
  row: number,
): string {
  const events = Math.abs(row - from)
  const distance = `${formatThousands(events)} ${events === 1 ? 'event' : 'events'} ${row > from ? 'later' : 'earlier'}`
  return `${matchText(narrated, sought, until, row)}, at ${milliseconds(narrated.trace.atUs(row))} ms, ${distance}`
}

function matchText(
  narrated: NarrationContext,
  { sim, timeline }: UntilContext,
  until: Until,
  row: number,
): string {
  const line = narrate(narrated, row)
  if (until.kind === 'field') return fieldText(until)
  if (until.kind === 'divergence') return `The runs diverge: ${line.text}`
  if (until.kind === 'violation') {
    const violation = timeline.end.violations.find((each) => each.row === row)
    const promise = sim.invariants.find(({ id }) => id === violation?.invariant)
    return promise === undefined
      ? line.text
      : `Violated: ${promise.title}. ${fill(promise.broken, violation?.params ?? [], '', sim.words.reasons)}`
  }
  const note = narrated.trace
    .notes(row)
    .find(({ code, params }) =>
      until.kind === 'leader change' ? isLeaderNote(sim, code, params) : sim.landmarks[code] === until.kind,
    )
  return note === undefined ? line.text : renderNote(sim, note)
}

function fieldText({ node, path, sign, value }: Extract<Until, { kind: 'field' }>): string {
  const field = `${node} ${pathText(path)}`
  if (sign === 'changes') return `${field} changes`
  return sign === '=' ? `${field} is ${valueText(value)}` : `${field} is ${sign} ${valueText(value)}`
}

/**
 * Formats the message for an unsuccessful search, such as "“commit” did not occur within 12,345 events, up to 60,812
 * ms".
 */
export function notFoundText(until: Until, rows: number, us: number): string {
  const condition = `“${untilText(until)}”`
  return `${condition} did not occur within ${formatThousands(rows)} events, up to ${milliseconds(us)} ms`
}

export function notFoundBeforeText(until: Until, us: number): string {
  return `“${untilText(until)}” did not occur before ${milliseconds(us)} ms`
}
