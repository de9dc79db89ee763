// Result messages for run-until searches.

import { fill, milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type NarrationContext, narrate, renderNote } from '../../run/words/narrate.ts'
import { isLeaderNote, type UntilContext } from './conditions.ts'
import { pathText } from './path.ts'
import { type Until, untilText, valueText } from './until.ts'

/** Describes a match, e.g. "n3 leads term 4, at 812 ms, 1,204 events on". */
export function foundText(
  narrated: NarrationContext,
  sought: UntilContext,
  until: Until,
  from: number,
  row: number,
): string {
  const events = Math.abs(row - from)
  const far = `${formatThousands(events)} ${events === 1 ? 'event' : 'events'} ${row > from ? 'on' : 'back'}`
  return `${matchText(narrated, sought, until, row)}, at ${milliseconds(narrated.trace.atUs(row))} ms, ${far}`
}

function matchText(
  narrated: NarrationContext,
  { sim, timeline }: UntilContext,
  until: Until,
  row: number,
): string {
  const line = narrate(narrated, row)
  if (until.kind === 'field') return fieldText(until)
  if (until.kind === 'divergence') return `The runs part: ${line.text}`
  if (until.kind === 'violation') {
    const violation = timeline.end.violations.find((each) => each.row === row)
    const promise = sim.invariants.find(({ id }) => id === violation?.invariant)
    return promise === undefined
      ? line.text
      : `Broken: ${promise.title}. ${fill(promise.broken, violation?.params ?? [], '', sim.words.reasons)}`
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

/** Describes a search without a match, e.g. "“commit” did not come within 12,345 events, up to 60,812 ms". */
export function notFoundText(until: Until, rows: number, us: number): string {
  const wish = `“${untilText(until)}”`
  return `${wish} did not come within ${formatThousands(rows)} events, up to ${milliseconds(us)} ms`
}

export function notFoundBeforeText(until: Until, us: number): string {
  return `“${untilText(until)}” did not come before ${milliseconds(us)} ms`
}
