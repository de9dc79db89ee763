// Summarizes the findings that an action caused in a few lines of text.

import { firstWhere } from '../../../engine/firstWhere.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Finding, type FindingLog, Series, TICK_US, type Tick } from './findings.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'
import { findFirstStep } from './steps.ts'

/**
 * The maximum number of consequences listed for an action. The limit can be exceeded to list failures that affected
 * clients.
 */
const MAX_CONSEQUENCES = 8
/** The number of lines in an action's summary that are reserved for how the system responded. */
const MIN_RESPONSES = 4
/** Major events may take this many lines, because the last of them often tells how the story ended. */
const MAX_RESPONSES = 12
/** One fault can block several things, such as a partition's producers, its consumers and its followers. */
const MIN_BLOCKAGES = 3
const MAJOR_RANK = 3
/** The maximum number of findings that are scanned for the node names to list in one line. */
const MAX_SUBJECTS = 200
/** An event counts as recurring if it happens again after at least this long. */
const RECURRENCE_US = 700_000
const MAX_MERGED_GAP_US = 1_200_000
const MAX_MERGED_PER_SUBJECT = 8
const MAX_LISTED_TIMES = 3
const MIN_RATE_RISE = 2
/** Something that was seen this often in the past second is going on. */
const MIN_ONGOING = 3
const MORE_EVENTS = 'The run has more such events, which were not traced to this action.'
/** A message that was sent before a fault has normally arrived this long after it. */
const IN_FLIGHT_US = 100_000

/**
 * How much of the run the "What happened" panel covers. Lines are listed up to `lastRow`, but their counts include only
 * events up to `playheadRow`.
 */
export interface Horizon {
  readonly playheadRow: number
  readonly playheadUs: number
  readonly lastRow: number
  readonly lastUs: number
}

export interface Ranked {
  readonly line: Consequence
  /** The line's priority, where lower is more important. A line of rank 0 is never dropped. */
  readonly rank: number
}

/** Lists an action's harmless consequences. `nextUs` is the time of the next action that is not a request. */
export function listEvents(
  log: FindingLog,
  effects: ReadonlyMap<string, Series>,
  horizon: Horizon,
  nextUs: number,
): readonly Ranked[] {
  const visible = [...effects.values()]
    .map((series) => dropFleeting(log, dropBriefQueue(log, series)))
    .filter(({ items: [first] }) => first && isVisible(first, horizon))
  const events = visible.filter(({ items }) => items[0]!.tone !== 'harm')
  const indexOf = ({ items }: Series) => items[0]!.noteIndex ?? 0
  return [...mergeGroups(events, horizon)]
    .sort((a, b) => indexOf(a) - indexOf(b))
    .flatMap((series) => describeTopic(log, series, horizon, nextUs))
}

/**
 * Right after a fault, a node can seem to wait for a reply that is already in flight. So a wait that is seen then counts
 * only if a later check confirms it, or another action comes first.
 */
function dropFleeting(log: FindingLog, series: Series): Series {
  const [first, ...rest] = series.items
  const actions = [...log.occurrences.values()]
  if (first?.tone !== 'stuck' || actions.every(({ atUs }) => atUs !== first.seenUs)) return series
  const untilUs = first.seenUs + IN_FLIGHT_US + TICK_US
  const isActedOn = actions.some(({ row, atUs }) => first.row < row && atUs <= untilUs)
  const isConfirmed = log.countBetween(first.topic, first.seenUs + IN_FLIGHT_US, untilUs) > 0
  if (isActedOn || isConfirmed || log.tickAt(untilUs)!.stuck.includes(first.text)) return series
  const lasting = new Series()
  for (const each of rest) if (each.seenUs > first.seenUs) lasting.add(each)
  return lasting
}

/** Ordinary bursts make a queue long for a moment, so one without a reason of its own must be seen twice in a row. */
function dropBriefQueue(log: FindingLog, series: Series): Series {
  const isBrief = ({ isCondition, node, mechanism, topic, seenUs }: Finding) =>
    isCondition &&
    node !== undefined &&
    !mechanism &&
    log.countBetween(topic, seenUs + 1, seenUs + TICK_US) === 0
  const start = series.items.findIndex((each) => !isBrief(each))
  if (start === 0) return series
  const lasting = new Series()
  for (const each of start < 0 ? [] : series.items.slice(start)) lasting.add(each)
  return lasting
}

/** Replaces the series of a group with one that holds a sample of each. */
function mergeGroups(all: readonly Series[], { playheadRow }: Horizon): readonly Series[] {
  const groups = new Map<string, Series>()
  const samples = all.flatMap((series) => (series.items[0]!.group ? sample(series, playheadRow) : []))
  for (const each of samples.sort((a, b) => a.row - b.row)) {
    const topic = each.group!
    if (!groups.has(topic)) groups.set(topic, new Series())
    groups.get(topic)!.add({ ...each, topic })
  }
  return [...all.filter(({ items }) => items[0]!.group === undefined), ...groups.values()]
}

/** Keeps the earliest findings, and the latest one up to `row`, whose count includes those in between. */
function sample(series: Series, row: number): readonly Finding[] {
  const { items } = series
  if (items[0]!.isCondition) return items.slice(0, 1)
  const length = lengthAtRow(series, row)
  const count = length - MAX_MERGED_PER_SUBJECT
  return [...items.slice(0, MAX_MERGED_PER_SUBJECT), ...(count > 0 ? [{ ...items[length - 1]!, count }] : [])]
}

/** Selects the consequences to show, in time order: all harmful ones, plus the most important of the rest. */
export function selectLines(
  harms: readonly Consequence[],
  ranked: readonly Ranked[],
): readonly Consequence[] {
  const kept = [...ranked.filter(({ rank }) => rank === 0).map(({ line }) => line), ...harms]
  const sorted = ranked
    .filter(({ rank }) => rank > 0)
    .sort((a, b) => a.rank - b.rank || a.line.row - b.line.row)
    .map(({ line }) => line)
  const stuck = sorted.filter(({ tone }) => tone === 'stuck')
  const others = sorted.filter(({ tone }) => tone !== 'stuck')
  const responses = Math.max(
    MIN_RESPONSES,
    Math.min(
      MAX_RESPONSES,
      ranked.filter(({ rank, line }) => rank > 0 && rank <= MAJOR_RANK && line.tone !== 'stuck').length,
    ),
  )
  const early = Math.max(MIN_BLOCKAGES, MAX_CONSEQUENCES - responses - kept.length)
  const chosen = [
    ...stuck.slice(0, early),
    ...others.slice(0, responses),
    ...stuck.slice(early),
    ...others.slice(responses),
  ].slice(0, Math.max(responses + Math.min(MIN_BLOCKAGES, stuck.length), MAX_CONSEQUENCES - kept.length))
  // Otherwise the system would seem to have stayed blocked for the reasons that it had at first.
  chosen.push(...stuck.slice(-1).filter((line) => !chosen.includes(line)))
  // Within one event: what happened, the harm that it did, the harm's aftermath, and then the resulting state.
  const order = ({ isState, tone, topic, dueUs }: Consequence) =>
    isState ? 3 : dueUs ? -1 : topic === 'fate' ? 2 : Number(tone === 'harm')
  return [...kept, ...chosen, ...describeOmitted(ranked, chosen)].sort(
    (a, b) => a.row - b.row || order(a) - order(b),
  )
}

/** Without this, the last event that fits would pass for the final state. */
function describeOmitted(ranked: readonly Ranked[], chosen: readonly Consequence[]): readonly Consequence[] {
  const [first] = ranked
    .filter(({ rank, line }) => rank === MAJOR_RANK && !chosen.includes(line))
    .sort((a, b) => a.line.row - b.line.row)
  const text = 'This action kept causing further events, too many to list here'
  return first ? [{ text, tone: 'event', topic: 'omitted', isState: true, ...placeOf(first.line) }] : []
}

export function isVisible({ row, seenUs }: Finding, { lastRow, lastUs }: Horizon): boolean {
  return row <= lastRow && seenUs <= lastUs
}

function lengthAtRow({ items }: Series, row: number): number {
  return firstWhere(items.length, (i) => items[i]!.row > row)
}

function describeTopic(log: FindingLog, series: Series, horizon: Horizon, nextUs: number): readonly Ranked[] {
  const first = series.items[0]!
  const { topic, tone, text, tally } = first
  const length = lengthAtRow(series, Math.max(first.row, horizon.playheadRow))
  const latest = series.items[length - 1]!
  const alike = [...series.items.slice(0, Math.min(length - 1, MAX_SUBJECTS)), latest].filter(
    (each) => each.text === text,
  )
  const rank = tone === 'stuck' ? 1 : first.isMinor ? 4 : MAJOR_RANK
  const lineOf = (
    start: Finding,
    words: Pick<Consequence, 'text' | 'until'>,
    remark: string | null,
    example: string | null = null,
  ): Ranked => {
    // The remark's "this" refers to the line, and so does the mechanism. An example of a later event must follow both.
    const mechanism = [
      tally ? null : describeEarlierStart(log, start),
      remark,
      start.mechanism,
      remark ? null : example,
    ]
      .filter(Boolean)
      .join(' ')
    const state = first.isCondition && { isState: true, isPolled: true }
    return {
      rank,
      line: { tone, topic, ...(mechanism && { mechanism }), ...state, ...placeOf(start), ...words },
    }
  }
  if (tally) {
    const count = series.total(length)
    // After the next action, such events can have a line of their own.
    const endUs = Math.max(latest.seenUs, Math.min(nextUs, horizon.playheadUs))
    const isPart = log.countAll(({ group }) => group === topic, first.seenUs, endUs) > count
    const words = { text: `${listSubjects(alike)} ${tally(count)}`, ...until(first, latest) }
    const fromUs = Math.max(0, first.seenUs - Math.max(RECURRENCE_US, latest.seenUs - first.seenUs))
    const earlier = log.countAll(({ group }) => group === topic, fromUs, first.seenUs - 1)
    // A stretch of a series that goes on at about its earlier rate is no news.
    if (count < MIN_RATE_RISE * earlier) return []
    const start = `This counts from ${milliseconds(first.atUs)} ms, although there had been such events before.`
    return [lineOf(first, words, [earlier > 0 && start, isPart && MORE_EVENTS].filter(Boolean).join(' '))]
  }
  // After another action, the cause of a later event is too uncertain to report it here.
  const similar = latest.atUs < nextUs ? describeSimilar(first, latest) : null
  if (first.subject === undefined)
    return [
      lineOf(
        first,
        { text },
        describeRecurrence(takeUninterrupted(log, alike, nextUs)) ?? describeEnd(log, first, horizon),
        similar,
      ),
      ...describeRepeats(log, series, horizon),
    ]
  return splitSubjects(log, alike).map((named, i) => {
    const own = alike.filter(({ subject }) => named.some((each) => each.subject === subject))
    const recurrence = describeRecurrence(own)
    const last = named.at(-1)!
    // An end time would contradict the remark that the event went on.
    const period = named.length > 1 && !recurrence && until(named[0]!, last.isCondition ? last : own.at(-1)!)
    return lineOf(
      named[0]!,
      { text: `${listSubjects(named)} ${text}`, ...period },
      recurrence && describeOnset(named) + recurrence,
      i === 0 ? similar : null,
    )
  })
}

/**
 * Returns each subject's first finding, in one list or two: a single line for "n1 and n3 stepped down" would hide that
 * n3 was elected in between.
 */
function splitSubjects(log: FindingLog, alike: readonly Finding[]): readonly (readonly Finding[])[] {
  const seen = new Set<string | undefined>()
  const named = alike.filter((each) => !seen.has(each.subject) && seen.add(each.subject))
  const beganLater = (each: Finding) => (findFirstStep(log, [], each)?.row ?? 0) > named[0]!.row
  const gap = named.findIndex(
    (each, i) => i > 0 && (each.atUs - named[i - 1]!.atUs >= MAX_MERGED_GAP_US || beganLater(each)),
  )
  return gap < 0 ? [named] : [named.slice(0, gap), named.slice(gap)]
}

/** A line starts when its action becomes the cause, which must not pass for the start of something that was going on. */
function describeEarlierStart(log: FindingLog, first: Finding): string | null {
  const { topic, text, subject, seenUs, repeats } = first
  const isSame = (each: Finding) => (each.group ?? each.topic) === topic && each.subject === subject
  const earlier = [...log.topics.values()]
    .flatMap((series) =>
      series.items[0] && isSame(series.items[0]) ? series.between(seenUs - SECOND_US, seenUs - 1) : [],
    )
    // Events that are counted together need not have the same words.
    .filter((each) => isSame(each) && (each.text === text || repeats !== undefined))
  return earlier.length < MIN_ONGOING ? null : 'This had begun earlier.'
}

/** Once another action has taken over a recurring event, a later one that is traced back here must not extend its period. */
function takeUninterrupted(log: FindingLog, own: readonly Finding[], nextUs: number): readonly Finding[] {
  const rows = new Set(own.map(({ row }) => row))
  const { topic, text, seenUs } = own[0]!
  const foreign = log.topics
    .get(topic)
    ?.between(Math.max(seenUs, nextUs), own.at(-1)!.seenUs)
    .find((each) => each.text === text && !rows.has(each.row))
  return foreign && own.length < MAX_SUBJECTS ? own.filter(({ row }) => row < foreign.row) : own
}

/** Dates the subjects that did not act at the line's time. May be empty. */
function describeOnset([first, ...others]: readonly Finding[]): string {
  const later = others.filter(({ atUs }) => atUs - first!.atUs > IN_FLIGHT_US)
  if (later.length > MAX_LISTED_TIMES)
    return `${first!.subject} was first, and the others did so by ${milliseconds(later.at(-1)!.atUs)} ms. `
  const times = later.map(
    ({ subject, atUs }, i) => `${subject} ${i === 0 ? 'did so ' : ''}at ${milliseconds(atUs)} ms`,
  )
  return later.length === 0 ? '' : `${listNodes(times)}. `
}

/** Without this, a cycle such as "left the ISR, rejoined it" would seem to happen once. */
function describeRecurrence(alike: readonly Finding[]): string | null {
  const { isCondition, repeats, subject } = alike[0]!
  if (isCondition || (repeats !== undefined && subject === undefined)) return null
  const later = alike.filter(
    (each) => each.atUs - alike.find((first) => first.subject === each.subject)!.atUs >= RECURRENCE_US,
  )
  if (later.length === 0) return null
  const times = [...new Set(later.map(({ atUs }) => milliseconds(atUs)))]
  const whom = alike.every((each) => each.subject === subject) ? '' : ` for ${listSubjects(later)}`
  const isComplete = later.length + new Set(alike.map((each) => each.subject)).size === alike.length
  if (times.length > MAX_LISTED_TIMES || !isComplete) {
    const last = later.every((each) => each.subject === later[0]!.subject)
      ? ''
      : ` (for ${later.at(-1)!.subject})`
    return `This kept happening${whom}, at least until ${times.at(-1)} ms${last}.`
  }
  if (later.every((each) => each.subject === later[0]!.subject))
    return `This happened again${whom} at ${listNodes(times.map((time) => `${time} ms`))}.`
  const subjectsAt = (time: string) => listSubjects(later.filter(({ atUs }) => milliseconds(atUs) === time))
  return `This happened again ${listNodes(times.map((time) => `for ${subjectsAt(time)} at ${time} ms`))}.`
}

/** Says when a state ended, whichever action kept it going. */
function describeEnd(log: FindingLog, first: Finding, { playheadUs }: Horizon): string | null {
  if (!first.reportsEnd) return null
  const timesUs = log.topics
    .get(first.topic)!
    .between(first.seenUs, playheadUs)
    .map(({ seenUs }) => seenUs)
  const [end, ...later] = timesUs
    .filter((us, i) => (timesUs[i + 1] ?? playheadUs + 1) - us > TICK_US)
    .map((us) => `${milliseconds(us + TICK_US)} ms`)
  if (end === undefined) return null
  const isBack = playheadUs - timesUs.at(-1)! < TICK_US
  const sequel = isBack
    ? ', but later returned'
    : later.length > 0
      ? `, returned, and last ended by ${later.at(-1)}`
      : ''
  return `This had ended by ${end}${sequel}.`
}

/** Later events of a topic can have other wording, such as another term number. They get no line of their own. */
function describeSimilar(first: Finding, latest: Finding): string | null {
  const isTold = first.isCondition || first.repeats !== undefined || latest.text === first.text
  return isTold || latest.atUs - first.atUs < RECURRENCE_US
    ? null
    : `Similar events followed, for example at ${milliseconds(latest.atUs)} ms: ${lowerArticle(latest)}.`
}

function lowerArticle({ subject, text }: Finding): string {
  return [subject, text]
    .filter(Boolean)
    .join(' ')
    .replace(/^(The|Another|More)\b/, (word) => word.toLowerCase())
}

function listSubjects(findings: readonly Finding[]): string {
  return listNodes([...new Set(findings.map(({ subject }) => subject!))].sort(byName))
}

function describeRepeats(log: FindingLog, series: Series, horizon: Horizon): readonly Ranked[] {
  const [first, second] = series.items
  if (second?.repeats === undefined || !isVisible(second, horizon)) return []
  // One event can note the same thing twice.
  if (series.items.every(({ row, text }) => row === first!.row && text === first!.text)) return []
  const { topic, tone, row, atUs } = second
  const length = lengthAtRow(series, Math.max(row, horizon.playheadRow))
  const last = series.items[length - 1]!
  const text = (last.repeats ?? second.repeats)(length - 1)
  const untilUs = Math.max(last.seenUs, horizon.playheadUs)
  // Both the count and the end time would pass for those of the whole run.
  const isPart = /\b\d+ more/.test(text)
    ? log.countBetween(topic, first!.seenUs, untilUs) > length
    : last !== second && log.countBetween(topic, last.seenUs + 1, untilUs) > 0
  const mechanism = isPart && { mechanism: MORE_EVENTS }
  return [
    {
      rank: second.isMinor ? 6 : second.isRepeatImportant || row === first!.row ? MAJOR_RANK : 5,
      line: { text, tone, topic, row, atUs, ...until(second, last), ...mechanism },
    },
  ]
}

export function placeOf({
  row,
  atUs,
  dueUs,
}: Finding | Consequence): Pick<Consequence, 'row' | 'atUs' | 'dueUs'> {
  return { row, atUs, ...(dueUs && { dueUs }) }
}

/** The place of a line that a periodic check found. The check can come long after the latest event. */
export function placeOfCheck({ row, atUs, seenUs }: Tick): Omit<Consequence, 'text' | 'tone'> {
  return { row, atUs, ...(seenUs > atUs && { dueUs: seenUs }), isState: true, isPolled: true }
}

export function until(first: Finding, last: Finding): Pick<Consequence, 'until'> {
  return last.row === first.row ? {} : { until: placeOf(last) }
}

/** Orders node names naturally: n2 before n10. */
function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1)
}
