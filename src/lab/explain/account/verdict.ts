// Builds the closing line for an action that caused no harm. The line either explains why the system kept working, or
// says that the system was already stuck.

import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { percentile } from '../../../kit/metrics/metric.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Horizon } from './consequences.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  isViolation,
  requestHarmOf,
  type Success,
  type Tick,
} from './findings.ts'
import type { Consequence } from './picture.ts'
import { describeRecovery } from './recovery.ts'
import { SECOND_US } from './replay.ts'

/**
 * How long to wait before concluding that an action caused no harm. While a request is pending, the wait is extended up
 * to `MAX_SETTLE_US`.
 */
const SETTLE_US = 1_500_000
const MAX_SETTLE_US = 8 * SECOND_US
/** A latency change is reported only if it reaches both this factor and `MIN_LATENCY_CHANGE_US`. */
const LATENCY_FACTOR = 2
const MIN_LATENCY_CHANGE_US = 10_000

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
  const restored = trouble === null && !isTooSoon ? findRestoredService(blame, action, tick) : null
  if (restored !== null) return { line: describeRecovery(restored), isEarly: settled === undefined, knownUs }
  const text = () => (isTooSoon ? findReason(blame.log, action, tick) : describeSafety(blame, action, tick))
  const state = trouble ?? { tone: 'safe' as const, text: text() }
  if (state.text === null) return null
  const line = {
    tone: state.tone,
    text: state.text,
    topic: 'verdict',
    isState: true,
    row: tick.row,
    atUs: tick.atUs,
  }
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

function isRequestHarm(finding: Finding): boolean {
  return requestHarmOf(finding) !== null
}

function isFailing(log: FindingLog, { seenUs }: Tick): boolean {
  return log.countAll(({ topic }) => requestHarmOf({ topic }) === 'errors', seenUs - SECOND_US, seenUs) > 0
}

/** Describes an ongoing problem that the action neither caused nor fixed; null if there is none. */
function describeTrouble(
  { log }: Blame,
  action: Action,
  tick: Tick,
): Pick<Consequence, 'text' | 'tone'> | null {
  if (tick.stuck.length > 0) return { tone: 'stuck', text: tick.stuck[0]! }
  if (!isRepair(action) || tick.seenUs - action.atUs < MAX_SETTLE_US) return null
  if (isFailing(log, tick)) return { tone: 'stuck', text: 'Requests were still failing' }
  return tick.isWaiting ? { tone: 'stuck', text: 'A request was still waiting for a reply' } : null
}

function describeSafety(blame: Blame, action: Action, tick: Tick): string {
  const { log } = blame
  const { atUs } = action
  const hasTraffic = log.successes.countBetween(atUs, tick.seenUs) > 0
  if (tick.isWaiting) return 'No additional harm to clients'
  const reason = findReason(log, action, tick)
  const because = reason === null ? '' : `: ${lowerFirst(reason, blame.spec)}`
  if (log.countAll(({ tone }) => tone === 'harm', atUs, tick.seenUs) > 0)
    return `No additional harm to clients${because}`
  const latency = describeLatency(blame, action, tick)
  if (latency !== null) return latency
  return hasTraffic ? `No request failed${because}` : (reason ?? 'No client was affected')
}

/**
 * Returns the explanation of why the system can still make progress, or null if the same explanation applied before the
 * action.
 */
function findReason(log: FindingLog, { atUs }: Action, { safe }: Tick): string | null {
  return safe === log.tickAt(atUs - 1)?.safe ? null : safe
}

/**
 * Checks whether the action restored service: requests succeed now, but would not without it. Returns the first
 * successful request that shows the recovery, or null.
 */
function findRestoredService({ log, oracle }: Blame, action: Action, tick: Tick): Success | null {
  const { seenUs } = tick
  const isHealthy = (each: FindingLog) => {
    const { stuck = [], isWaiting = false } = each.tickAt(seenUs) ?? {}
    return stuck.length === 0 && !isWaiting && each.countAll(isRequestHarm, seenUs - SECOND_US, seenUs) === 0
  }
  if (tick.isWaiting || isFailing(log, tick)) return null
  const harms = [...log.topics.values()]
    .flatMap((series) => series.between(action.atUs - MAX_SETTLE_US, seenUs))
    .filter(isRequestHarm)
  const lastErrorUs = harms.reduce(
    (us, each) => (requestHarmOf(each) === 'errors' ? Math.max(us, each.seenUs) : us),
    action.atUs,
  )
  const successes = log.successes.between(lastErrorUs, seenUs)
  const unserved = listUnserved(log, harms, action)
  const wasStuck = Boolean(log.tickAt(action.atUs - 1)?.stuck.length)
  const first =
    successes.find(({ client }) => unserved.has(client) || unserved.has(undefined)) ??
    (wasStuck ? successes[0] : undefined)
  return first === undefined || isHealthy(oracle.logWithout(action, seenUs)) ? null : first
}

/**
 * Returns the clients that were already affected before the action: those with a very recent error, or with no success
 * since an earlier problem. The set contains `undefined` if an earlier problem names no client.
 */
function listUnserved(log: FindingLog, harms: readonly Finding[], { atUs }: Action): Set<string | undefined> {
  const isOngoing = (harm: Finding) =>
    harm.node === undefined ||
    (requestHarmOf(harm) === 'errors' && atUs - harm.seenUs < SECOND_US) ||
    log.successes.between(harm.seenUs, atUs).every(({ client }) => client !== harm.node)
  return new Set(harms.filter((harm) => harm.seenUs <= atUs && isOngoing(harm)).map(({ node }) => node))
}

/**
 * Describes the change in p50 latency since the action, compared with a rerun without the action. Returns null if the
 * change is small.
 */
function describeLatency({ log, oracle }: Blame, action: Action, { seenUs }: Tick): string | null {
  const medianUs = ({ successes }: FindingLog) => {
    const started = successes
      .between(action.atUs, seenUs)
      .filter((each) => each.seenUs - each.latencyUs >= action.atUs)
    return started.length < 2
      ? null
      : percentile(
          started.map(({ latencyUs }) => latencyUs),
          0.5,
        )
  }
  const actualUs = medianUs(log)
  const otherUs = actualUs === null ? null : medianUs(oracle.logWithout(action, seenUs))
  if (actualUs === null || otherUs === null) return null
  const [lowUs, highUs] = [Math.min(actualUs, otherUs), Math.max(actualUs, otherUs)]
  if (highUs < LATENCY_FACTOR * lowUs || highUs - lowUs < MIN_LATENCY_CHANGE_US) return null
  const change = `from ${milliseconds(otherUs)} ms to ${milliseconds(actualUs)} ms`
  return actualUs > otherUs
    ? `No request failed, but p50 latency rose ${change}`
    : `p50 latency fell ${change}`
}

/** Lowercases the first word, unless it is a node name or an acronym. */
export function lowerFirst(text: string, { nodes }: WorldSpec): string {
  return text.replace(/^[A-Z][a-z]*\b/, (word) =>
    nodes.some(({ id }) => id === word) ? word : word.toLowerCase(),
  )
}
