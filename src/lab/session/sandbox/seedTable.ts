// Builds the rows of a sandbox comparison. The displayed values come from the user's own seed. The other seeds
// determine whether a side is marked as better or worse.

import { pluralize } from '../../../kit/system/words.ts'
import { compareFigures, MAX_DEFAULT_ROWS, type TradeoffPicture } from '../../explain/tradeoff.ts'
import { isHarmToData, type WindowResult } from './window.ts'

export const SEED_COUNT = 5
/**
 * A side of the comparison is marked as better if it wins on at least this many seeds, including the user's seed, and
 * loses on none.
 */
const MIN_WINS = 4
/** A harm that one side never has is marked from this many seeds, because a rare harm leaves most seeds tied. */
const MIN_ONE_SIDED_WINS = 2
/** A side that fails this much more of its requests earns no mark for the latency of the others. */
const MIN_SURVIVOR_BIAS = 0.1
const MIN_LATENCY_SAMPLES = 3
/** Counts and shares that differ by less than this fraction count as equal. */
const MIN_RELATIVE_DIFFERENCE = 0.05
const DEFINITIONS: Readonly<Record<string, string>> = { longestOutageMs: 'Time with no request succeeding' }
const NONE = 'These faults caused none'

/** The results of both sides of a comparison for one seed. */
export type Trial = readonly [WindowResult, WindowResult]

type Row = TradeoffPicture['rows'][number]
type Figure = WindowResult['figures'][number]
type Cells = Row['cells']

/**
 * Builds the rows that compare two runs across seeds. `trials[0]` uses the user's seed. The metrics in `keyIds` are
 * shown even if both runs have the same value. Those in `ordinaryIds` are harms that need no fault.
 */
export function buildRows(
  trials: readonly Trial[],
  keyIds: readonly string[],
  names: readonly string[],
  ordinaryIds: readonly string[] = [],
): Row[] {
  const [left, right] = trials[0]!
  // Show only each run's first violated guarantee, because later violations usually have the same cause.
  const guarantees = [...new Set([...left.broken.slice(0, 1), ...right.broken.slice(0, 1)])].map((title) =>
    judgeRow(
      title,
      trials.map((trial) => compareGuarantee(trial, title)),
      names,
    ),
  )
  const figures = left.figures.flatMap((figure) => {
    const { id, title, amount, isHarm } = figure
    const bySeed = trials.map((trial) => compareFigure(trial, id))
    const isKey = keyIds.includes(id)
    // Harm that both sides suffer would otherwise not show at all.
    const isSuffered = isHarm === true && Boolean(amount)
    const isImplied = findFigures(trials[0]!, id).every((each) => each?.isImplied)
    const isShown =
      bySeed[0] !== null &&
      !isImplied &&
      (isKey || isSuffered || (!figure.isKeyOnly && findWinner(bySeed[0]!) !== null))
    if (!isShown) return []
    const judged = judgeRow(title, bySeed, names, isHarmToData(figure))
    const fair = removeUnfairMark(judged, trials[0]!, figure)
    const remark = ordinaryIds.includes(id)
      ? 'Also occurs without faults'
      : (DEFINITIONS[id] ?? describeEqualCases(trials[0]!, id))
    const row = remark ? { ...fair, note: [fair.note ?? [], remark].flat().join('. ') } : fair
    const rank = isKey ? 0 : findWinner(row.cells) !== null ? 1 : isSuffered ? 2 : 3
    // The other figures hide that requests failed, or what one client suffered.
    return [{ row, rank, isEssential: id === 'clientOutageMs' || (id === 'errorRate' && isSuffered) }]
  })
  const ranked = [...figures].sort((a, b) => a.rank - b.rank)
  const rows = figures.flatMap((each) =>
    ranked.indexOf(each) < MAX_DEFAULT_ROWS || each.isEssential ? each.row : [],
  )
  return [...guarantees, ...rows.sort((a, b) => Number(a.note === NONE) - Number(b.note === NONE))]
}

/** True if one side wins a key figure on the user's seed or on several, and loses it on none. Rare data loss is no tie. */
export function favorsOneSide(trials: readonly Trial[], keyIds: readonly string[]): boolean {
  return keyIds.some((id) => {
    const bySeed = trials.map((trial) => findWinner(compareFigure(trial, id)))
    const winners = bySeed.filter((side) => side !== null)
    return (bySeed[0] !== null || winners.length > 1) && new Set(winners).size === 1
  })
}

function removeUnfairMark(row: Row, trial: Trial, { id, isReaction, isOfSurvivors }: Figure): Row {
  if (id === 'staleReads') return unmarkLosingSide(row, trial)
  const successes = findFigures(trial, 'errorRate').map((each) => each?.successes ?? Number.POSITIVE_INFINITY)
  const winner = findWinner(row.cells)
  if (winner === null) return row
  // Clients that wait instead of failing send fewer requests.
  if (id === 'errorRate' && successes[winner]! < successes[1 - winner]!)
    return unmark(row, `The lower rate comes with fewer successes (${successes.join(' vs ')})`)
  if (isOfSurvivors && successes[1 - winner]! < MIN_LATENCY_SAMPLES)
    return unmark(row, `The slower side had only ${pluralize(successes[1 - winner]!, 'successful request')}`)
  return isReaction || isOfSurvivors ? unmarkFailingSide(row, trial, !isReaction) : row
}

/** Holding no election, or answering only the quick requests, is no advantage for a side that fails more requests. */
function unmarkFailingSide(row: Row, trial: Trial, isLatency: boolean): Row {
  if (!isWinnerWorse(row, trial, 'errorRate')) return row
  const [a, b] = findFigures(trial, 'errorRate').map((each) => each?.amount ?? 0)
  if (isLatency && Math.abs(a! - b!) < MIN_SURVIVOR_BIAS) return row
  return unmark(row, `The ${isLatency ? 'faster side' : 'side with fewer'} has more errors`)
}

/** A read does not count as stale for missing a write that was lost. */
function unmarkLosingSide(row: Row, trial: Trial): Row {
  return isWinnerWorse(row, trial, 'lostWrites') ? unmark(row, 'The side with fewer lost more writes') : row
}

/** True if the side that wins `row` loses the figure `id`. */
function isWinnerWorse(row: Row, trial: Trial, id: string): boolean {
  const [winner, other] = [row.cells, compareFigure(trial, id)].map(findWinner)
  return winner !== null && other !== null && winner !== other
}

function unmark(row: Row, note: string): Row {
  return { ...row, cells: row.cells.map((cell) => ({ ...cell, verdict: null })), note }
}

/** Two different rates would otherwise seem to contradict a note that finds no difference. */
function describeEqualCases(trial: Trial, id: string): string | null {
  const [a, b] = findFigures(trial, id)
  return a?.cases && a.cases === b?.cases && a.amount !== b.amount
    ? `${pluralize(a.cases, 'failure')} on each side`
    : null
}

function findFigures(trial: Trial, id: string): (Figure | undefined)[] {
  return trial.map(({ figures }) => figures.find((figure) => figure.id === id))
}

function compareGuarantee(trial: Trial, title: string): Cells {
  const isTie = trial[0].broken.includes(title) === trial[1].broken.includes(title)
  return trial.map(({ broken }) =>
    broken.includes(title)
      ? { text: 'violated', verdict: isTie ? null : 'worse', bar: null }
      : { text: 'not violated', verdict: isTie ? null : 'better', bar: null },
  )
}

/**
 * Compares one metric between the two configurations. Returns null if either lacks the metric, or if neither value has
 * changed since before the first fault, unless both are 0.
 */
function compareFigure(trial: Trial, id: string): Cells | null {
  const [a, b] = findFigures(trial, id)
  if (a === undefined || b === undefined) return null
  const [x, y] = [a.amount ?? 0, b.amount ?? 0]
  if (a.isUnchanged && b.isUnchanged && x + y > 0) return null
  // Clients that wait longer send fewer requests, which raises the rate of the very same failures.
  const isSameCount = a.cases !== undefined && a.cases === b.cases
  const better =
    isSameCount || Math.abs(x - y) < MIN_RELATIVE_DIFFERENCE * Math.max(x, y) ? 'neither' : 'lower'
  return [compareFigures(a, b, better), compareFigures(b, a, better)]
}

function findWinner(cells: Cells | null): number | null {
  const side = cells?.findIndex(({ verdict }) => verdict === 'better') ?? -1
  return side < 0 ? null : side
}

function judgeRow(
  title: string,
  bySeed: readonly (Cells | null)[],
  names: readonly string[],
  isHarm = false,
): Row {
  const cells = bySeed[0]!
  const unmarked = cells.map((cell) => ({ ...cell, verdict: null }))
  if (bySeed.length < SEED_COUNT) return { title, cells: unmarked }
  const winners = bySeed.map(findWinner).filter((side) => side !== null)
  // A harm that these faults did not provoke says nothing about whether a setting prevents it.
  const isAbsent = bySeed.every((each) => each?.every(({ text }) => text === '0' || text === '0 ms'))
  const isEqual = bySeed.every((each) => each?.[0]?.text === each?.[1]?.text)
  if (winners.length === 0)
    return { title, cells, note: isAbsent ? NONE : `No ${isEqual ? '' : 'clear '}difference on any seed` }
  if (winners.some((side) => side !== winners[0]))
    return { title, cells: unmarked, note: 'Depends on the seed' }
  if (findWinner(cells) === null) {
    const subject = winners.length > 1 ? `${names[winners[0]!]} wins` : 'Differs'
    return { title, cells, note: `${subject} on ${winners.length} of ${SEED_COUNT - 1} other seeds` }
  }
  const isMarked = winners.length >= MIN_WINS
  const isOneSided = isHarm && bySeed.every((each) => each?.[winners[0]!]?.text === '0')
  if (!isMarked && isOneSided && winners.length >= MIN_ONE_SIDED_WINS)
    return { title, cells, note: `On ${winners.length} of ${SEED_COUNT} seeds, and only on one side` }
  const note = `${isMarked ? 'Holds on' : 'Differs on only'} ${winners.length} of ${SEED_COUNT} seeds`
  return { title, cells: isMarked ? cells : unmarked, note }
}

/**
 * Returns the note for the comparison table: a progress message while seeds are still being measured, and then the rule
 * for marking one configuration as better.
 */
export function describeMarks(trialCount: number): string {
  return trialCount < SEED_COUNT
    ? `Checking seed ${trialCount + 1} of ${SEED_COUNT}…`
    : `A side is marked only if it wins on at least ${MIN_WINS} of ${SEED_COUNT} seeds (${MIN_ONE_SIDED_WINS} for a harm that it never has), including this one, and loses on none.`
}
