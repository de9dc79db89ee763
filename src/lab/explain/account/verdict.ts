// Builds the closing line for an action that caused no harm. The line either explains why the system kept working, or
// says that the system was already stuck.

import { type Action, isDegradation, isEndedBy, isOfKind, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import { type Horizon, placeOfCheck } from './consequences.ts'
import { findEffect } from './directEffect.ts'
import { countFailures, type FindingLog, isSafetyHarm, isViolation, type Tick } from './findings.ts'
import type { Consequence } from './picture.ts'
import { explainLatestFailures } from './remainingFailures.ts'
import { SECOND_US } from './replay.ts'
import { lowerFirst } from './replyText.ts'

/**
 * How long to wait before concluding that an action caused no harm. While a request is pending, the wait is extended up
 * to `MAX_SETTLE_US`.
 */
export const SETTLE_US = 1_500_000
const MAX_SETTLE_US = 8 * SECOND_US

const NO_FAILURE = 'No request failed'
const UNHARMED = `${NO_FAILURE} because of this`

export interface Verdict {
  readonly line: Consequence
  /** True if the next action came before this action's effects had time to settle (`SETTLE_US` or longer). */
  readonly isEarly: boolean
  /** The verdict is based on the events up to this time. */
  readonly knownUs: number
}

/**
 * Returns the verdict on an action, or null if there is no verdict yet. `next` is the next action that is not a
 * request.
 */
export function findVerdict(
  blame: Blame,
  action: Action,
  next: Action | undefined,
  lastUs: number,
): Verdict | null {
  if (isRepair(action) && action.ends.length === 0) return null
  const { occurrences, ticks } = blame.log
  const startRow = occurrences.get(action.interventions.at(-1)!.id)?.row ?? Number.POSITIVE_INFINITY
  const nextRow = (next && occurrences.get(next.id)?.row) ?? Number.POSITIVE_INFINITY
  const own = ticks
    .between(action.atUs, Math.min(lastUs, action.atUs + MAX_SETTLE_US + SECOND_US))
    .filter(({ row }) => row >= startRow && row < nextRow)
  const isUnsettled = (tick: Tick) =>
    tick.stuck.length === 0 && (tick.isWaiting || (isRepair(action) && isFailing(blame.log, tick)))
  const settled = own.find(
    (tick) => tick.seenUs - action.atUs >= (isUnsettled(tick) ? MAX_SETTLE_US : SETTLE_US),
  )
  const tick = settled ?? (next !== undefined && next.atUs <= lastUs ? own.at(-1) : undefined)
  if (tick === undefined) return null
  const isTooSoon = tick.seenUs - action.atUs < SECOND_US
  const knownUs = settled?.seenUs ?? next!.atUs
  const trouble = describeTrouble(blame, action, tick)
  const text = () => (isTooSoon ? findReason(blame.log, action, tick) : describeSafety(blame, action, tick))
  const state = trouble ?? { tone: 'safe' as const, text: text() }
  // Trouble that began after the action is reported as an event, under its own cause.
  const isNew = tick.stuck.length > 0 && !isRepair(action) && !blame.log.tickAt(action.atUs - 1)?.stuck.length
  if (state.text === null || isNew) return null
  const line = { ...state, text: state.text, topic: 'verdict', ...placeOfCheck(tick) }
  return { line, isEarly: settled === undefined, knownUs }
}

/**
 * True if it would be misleading to report the action as harmless: a guarantee has been violated, or a data anomaly
 * such as a lost write occurred before the next action, whatever the cause.
 */
export function isContradicted(
  log: FindingLog,
  action: Action,
  next: Action | undefined,
  { playheadRow, lastRow, lastUs }: Horizon,
): boolean {
  const untilUs = Math.min(lastUs, next?.atUs ?? lastUs)
  return [...log.topics.values()].some((series) => {
    const [first] = series.items
    if (first === undefined || !isSafetyHarm(first)) return false
    const found = isViolation(first) ? first : series.items[series.lengthAt(action.atUs - 1)]
    if (found === undefined || found.seenUs > (isViolation(first) ? lastUs : untilUs)) return false
    return found.row <= Math.min(playheadRow, lastRow)
  })
}

/** True if requests failed between a verdict and the next action. The verdict would seem to cover them too. */
export function isOutdated(
  log: FindingLog,
  { knownUs }: Verdict,
  next: Action | undefined,
  { playheadUs }: Horizon,
): boolean {
  const untilUs = Math.min(playheadUs, next?.atUs ?? playheadUs, knownUs + MAX_SETTLE_US)
  return knownUs < untilUs && countFailures(log, knownUs, untilUs) > 0
}

/** An action that had a part in some harm is called harmless only if that harm needed an action after the verdict. */
export function qualifyVerdict(
  line: Consequence,
  harmUs: number,
  actions: readonly Action[],
): Consequence | null {
  if (line.topic !== 'verdict' || line.tone !== 'safe') return line
  const needsLater = actions.some(({ atUs, isRequest }) => !isRequest && line.atUs <= atUs && atUs <= harmUs)
  return needsLater ? { ...line, text: line.text.replace(NO_FAILURE, 'So far, no request had failed') } : null
}

export function isFailing(log: FindingLog, { seenUs }: Tick): boolean {
  return countFailures(log, seenUs - SECOND_US, seenUs) > 0
}

/** Describes an ongoing problem that the action neither caused nor fixed; null if there is none. */
function describeTrouble(
  { log }: Blame,
  action: Action,
  tick: Tick,
): Pick<Consequence, 'text' | 'tone' | 'mechanism'> | null {
  if (tick.stuck.length > 0) return { tone: 'stuck', text: tick.stuck[0]! }
  if (!isRepair(action) || tick.seenUs - action.atUs < MAX_SETTLE_US) return null
  if (isFailing(log, tick))
    return {
      tone: 'stuck',
      text: 'Requests were still failing',
      ...explainLatestFailures(log, action.atUs, tick),
    }
  return tick.isWaiting ? { tone: 'stuck', text: 'A request was still waiting for a reply' } : null
}

function describeSafety(blame: Blame, action: Action, tick: Tick): string | null {
  const { log } = blame
  const { atUs } = action
  const hasTraffic = log.successes.countBetween(atUs, tick.seenUs) > 0
  // A reason why the system works would mislead while it fails requests.
  if (countFailures(log, atUs, tick.seenUs) > 0) return null
  if (tick.isWaiting) return UNHARMED
  // Who can reach whom says nothing about the repair of a clock.
  const ended = blame.suspects.filter((each) => isEndedBy(each, action))
  const isOfClock = ended.length > 0 && ended.every((each) => isOfKind(each, 'clock'))
  const reason = isOfClock ? null : findReason(log, action, tick)
  // After a repair, the system's state is news, but no reason.
  const because =
    reason === null ? '' : `${isRepair(action) ? ', and' : ':'} ${lowerFirst(reason, blame.spec.nodes)}`
  if (log.countAll(({ tone }) => tone === 'harm', atUs, tick.seenUs) > 0) return `${UNHARMED}${because}`
  const since = countFailures(log, 0, atUs) > 0 && isRepair(action) ? ' since this action' : ''
  return hasTraffic ? `${NO_FAILURE}${since}${because}` : (reason ?? 'No client was affected')
}

/**
 * Returns the explanation of why the system can still make progress, or null if the same explanation applied before the
 * action.
 */
function findReason(log: FindingLog, action: Action, { safe }: Tick): string | null {
  const { atUs, untilUs } = action
  const before = log.tickAt(atUs - 1)
  // A new fault does not explain why the system got over an earlier one.
  const isOfEarlierFault = untilUs > atUs && Boolean(before?.stuck.length)
  // A slowdown does not change who can reach whom, so under another fault a new reason is about that one.
  if (isDegradation(action) && before?.effects) return null
  const isSetting = isOfKind(action, 'set')
  // A setting explains nothing if the system was already working without it.
  if (isSetting && before?.safe && before.stuck.length === 0) return null
  return isOfEarlierFault || safe === before?.safe ? null : safe
}

/** Adds what a harmless fault did to the line that calls it harmless. */
export function addEffect(
  log: FindingLog,
  action: Action,
  line: Consequence,
  { playheadRow, playheadUs }: Horizon,
): Consequence {
  if (line.topic !== 'verdict') return line
  const latest = findEffect(log, action, Math.max(line.row, playheadRow), Math.max(line.atUs, playheadUs))
  // Roles and open transactions change later, but the line is about its own moment. Only a link's counts go on.
  const isOnNode = 'node' in action.interventions[0]!.do
  const effect =
    latest &&
    ((isOnNode && findEffect(log, action, line.row, line.atUs)) ||
      (!(isOnNode && line.tone === 'stuck') && latest))
  const isOldTrouble = line.tone === 'stuck' && !isRepair(action)
  const explanation = isOldTrouble
    ? `The problem began before this action.${effect ? ` As for this action: ${effect}` : ''}`
    : effect
  return explanation ? { ...line, explanation } : line
}
