// Says what became of the harmed writes that a fault interrupted, or whose clients never learned the outcome.

import { listNodes } from '../../../kit/account/reachability.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Horizon, Ranked } from './consequences.ts'
import { type Finding, type FindingLog, requestHarmOf, type Wait } from './findings.ts'
import type { AccountLine, Consequence } from './picture.ts'
import { identifyRequest } from './requestStory.ts'

/** How an interrupted request ended ranks just below the system's main events. An unknown outcome is always resolved. */
const ANSWERED_RANK = 3.5
const MAX_FATES = 4

interface Fate extends Ranked {
  readonly endRow: number
  readonly isAnswered: boolean
  /** Set if the write never took effect. A repair only makes that certain. */
  readonly hadNoEffect?: boolean
}

export function describeFates(
  log: FindingLog,
  findings: readonly Finding[],
  horizon: Horizon,
): readonly Fate[] {
  const waits = [
    ...new Set(findings.flatMap((each) => (requestHarmOf(each) === 'stalls' ? [] : (each.wait ?? [])))),
  ]
  if (waits.length === 0) return []
  const isKnown = (event: Omit<AccountLine, 'text'> | undefined) =>
    event !== undefined && event.row <= horizon.lastRow && event.atUs <= horizon.lastUs
  const answered = waits
    .filter(({ fate }) => isKnown(fate))
    .map(({ fate, endRow }): Fate => {
      const line = { ...fate!, tone: 'event', topic: 'fate' } as const
      return { line, rank: ANSWERED_RANK, isAnswered: true, endRow: endRow! }
    })
  const resolved = waits
    .filter(({ resolution }) => isKnown(resolution))
    .sort((a, b) => a.resolution!.row - b.resolution!.row)
  const byClause = groupBy(resolved, ({ resolution }) => resolution!.clause)
  // If there are too many clauses, only their verdict counts, such as "took effect".
  const groups = byClause.length > MAX_FATES ? groupBy(resolved, verdictOf) : byClause
  // A request of the workload must not be mistaken for the user's own.
  const named = [...new Set([...waits, ...[...log.ordered.keys()].flatMap((id) => log.waits.get(id) ?? [])])]
  return [
    ...groups.map((alike) => describeResolved(alike, named, horizon)),
    ...answered.sort((a, b) => a.line.row - b.line.row).slice(0, Math.max(0, MAX_FATES - groups.length)),
  ].sort((a, b) => a.line.row - b.line.row)
}

function groupBy(waits: readonly Wait[], keyOf: (wait: Wait) => string): readonly (readonly Wait[])[] {
  return [...new Set(waits.map(keyOf))].map((key) => waits.filter((wait) => keyOf(wait) === key))
}

function verdictOf({ resolution }: Wait): string {
  return resolution!.clause.split(/[:,]/)[0]!
}

/** Writes that ended in the same way share the line of the first. */
function describeResolved(
  [first, ...others]: readonly Wait[],
  all: readonly Wait[],
  { playheadRow }: Horizon,
): Fate {
  const nameOf = (wait: Wait) =>
    identifyRequest(
      wait,
      all.some(
        (each) => each !== wait && each.request.client === wait.request.client && each.name === wait.name,
      ),
    )
  const { row, atUs } = first!.resolution!
  const isShared = others.every(({ resolution }) => resolution!.clause === first!.resolution!.clause)
  const clause = isShared ? first!.resolution!.clause : verdictOf(first!)
  const alike = others.filter(({ resolution }) => resolution!.row <= playheadRow)
  const last = alike.at(-1)?.resolution
  const line = {
    text: `${nameOf(first!)} ${clause}`,
    ...(last && {
      mechanism: `The same goes for ${listNodes(alike.map(nameOf))}${last.row > row ? ` (certain by ${milliseconds(last.atUs)} ms)` : ''}.`,
    }),
    tone: 'event',
    topic: 'fate',
    row,
    atUs,
  } as const
  return {
    line,
    rank: 0,
    isAnswered: false,
    hadNoEffect: clause.startsWith('never'),
    endRow: first!.endRow ?? row,
  }
}

/** True if the lines under the user's own request already give this fate. */
export function isFateToldBy(
  replies: readonly Consequence[],
  { topic, row, text, mechanism }: Consequence,
): boolean {
  const isSame = (each: Consequence) =>
    each.topic === 'resolution' && each.row === row && text.endsWith(each.text.slice('It'.length))
  return topic === 'fate' && mechanism === undefined && replies.some(isSame)
}
