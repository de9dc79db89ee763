// Fits a line to its action's time and to the playhead.

import type { Playhead } from '../../run/timeline/seek.ts'
import type { Blame } from './blame.ts'
import { type FindingLog, TICK_US, type Tick } from './findings.ts'
import { chooseTense } from './pastTense.ts'
import type { Consequence } from './picture.ts'
import { lowerFirst } from './replyText.ts'

/**
 * Moves a consequence to `row` if the consequence would otherwise come earlier. An action is listed at the row of its
 * last intervention, but its first intervention may already have had consequences by then.
 */
export function notBefore(given: Consequence, { row, atUs }: Pick<Consequence, 'row' | 'atUs'>): Consequence {
  const line = { ...given }
  if ((line.dueUs ?? atUs) < atUs) line.dueUs = atUs
  if ((line.dueUs ?? line.atUs) <= atUs) delete line.isPolled
  if (line.row >= row) return line
  const { until, ...rest } = line
  return { ...rest, row, ...(until !== undefined && until.row > row && { until }) }
}

/** The present tense is used while the condition that the line describes still holds. `now` is the latest check. */
export function setTense(
  { log, spec }: Blame,
  given: Consequence,
  playhead: Playhead,
  now: Tick | undefined,
): Consequence {
  // A mechanism can quote other events, which are over.
  const line = given.mechanism ? { ...given, mechanism: chooseTense(given.mechanism, false) } : given
  const text = chooseTense(
    line.text,
    line.row > playhead.row || (now !== undefined && hasLasted(log, line, now)),
  )
  if (text === line.text) return line
  const isOldTrouble = line.topic === 'verdict' && line.tone === 'stuck' && wasStuckSinceAction(log, line)
  return { ...line, text: isOldTrouble ? `Still unresolved: ${lowerFirst(text, spec.nodes)}` : text }
}

function wasStuckSinceAction({ ticks, occurrences }: FindingLog, { row, atUs }: Consequence): boolean {
  const actionsUs = [...occurrences.values()].flatMap((each) => (each.row <= row ? each.atUs : []))
  return ticks.between(Math.max(...actionsUs), atUs).every(({ stuck }) => stuck.length > 0)
}

/** True if the condition that a line ends with holds `now`. A reason why the system works must have held throughout. */
function hasLasted({ ticks }: FindingLog, line: Consequence, now: Tick): boolean {
  const holdsAt = ({ stuck, safe }: Tick) =>
    [...stuck, safe].some((text) => text && line.text.toLowerCase().endsWith(text.toLowerCase()))
  return (
    holdsAt(now) && (line.tone !== 'safe' || ticks.between(line.atUs + TICK_US, now.seenUs).every(holdsAt))
  )
}
