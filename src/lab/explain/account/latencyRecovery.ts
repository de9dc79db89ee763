// Says when latency recovered from a fault that had raised it.

import { percentile } from '../../../kit/metrics/metric.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, isDegradation, isEndedBy, isRepair, isSameTarget } from './actions.ts'
import type { Blame } from './blame.ts'
import { placeOfCheck } from './consequences.ts'
import type { FindingLog } from './findings.ts'
import {
  countLatencies,
  floorToSecond,
  formatTimes,
  isNoSlower,
  type LatencyChange,
  PERCENTILES,
} from './latency.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'
import { isFailing } from './verdict.ts'

/** The rerun covers the whole fault, so a longer one costs too much. */
const MAX_FAULT_US = 20 * SECOND_US
const MAX_WAIT_US = 6 * SECOND_US
/** Without load, it takes this long for a few requests to finish. */
const SPARSE_WINDOW_US = 3 * SECOND_US
const MIN_SAMPLES = 3
const MIN_DEGRADED_CALM_WINDOWS = 4
const MIN_RELAPSE_SECONDS = 2

/** Each of `PERCENTILES` over a short period, in the actual run and in a rerun without the fault. */
interface Window {
  readonly fromUs: number
  readonly untilUs: number
  readonly actualUs: readonly number[]
  readonly otherUs: readonly number[]
  readonly isNormal: boolean
  readonly hasFailures: boolean
}

/** What is known of each action's effect on latency, by action id. */
interface Changes {
  readonly latencies: ReadonlyMap<string, LatencyChange>
  readonly slowdownsUs: ReadonlyMap<string, number>
}

/** Actions are listed in time order, so the latency change of an ended fault is already known. */
export function listLatencyRecovery(
  blame: Blame,
  { latencies, slowdownsUs }: Changes,
  action: Action,
  own: readonly Consequence[],
  lastUs: number,
): readonly Consequence[] {
  const findEarly = (fault: Action) =>
    slowdownsUs.has(fault.id) && findRecoveryDuring(blame, fault, slowdownsUs.get(fault.id)!, lastUs)
  if (slowdownsUs.has(action.id)) return [findEarly(action) || []].flat()
  const slowdowns = blame.suspects.filter(({ id, atUs }) => atUs < action.atUs && slowdownsUs.has(id))
  const undone = slowdowns.findLast((each) => isSameTarget(each, action))
  if (undone) return [findRecoveryAfterUndo(blame, undone, action, lastUs) ?? []].flat()
  if (!isRepair(action)) return []
  // A slowdown that is still in force may have needed the ended fault, as a slow replica matters only once another is down.
  const hasSlowed = (each: Action) =>
    slowdowns.includes(each) ||
    (latencies.get(each.id)?.line && slowdowns.some(({ untilUs }) => untilUs > action.atUs))
  const fault = blame.suspects.findLast(
    (each) => each.untilUs === action.atUs && isEndedBy(each, action) && hasSlowed(each) && !findEarly(each),
  )
  const line = fault && findRecoveryAfter(blame, fault, lastUs)
  return line && !own.some(({ topic, row }) => topic === 'latency' && row <= line.row) ? [line] : []
}

/** Finds the first window after the fault's end that is no slower than in a rerun without the fault. */
function findRecoveryAfter(blame: Blame, fault: Action, lastUs: number): Consequence | null {
  if (fault.untilUs - fault.atUs > MAX_FAULT_US) return null
  // A rerun that is still recovering from an overlapping fault is no standard for normal latency.
  const faults = blame.suspects.filter(
    ({ atUs, untilUs }) =>
      atUs < untilUs &&
      fault.atUs < untilUs &&
      untilUs <= fault.untilUs &&
      fault.untilUs - atUs <= MAX_FAULT_US,
  )
  return findNormalWindow(blame, faults, fault.untilUs, lastUs)
}

/** A change of traffic is undone by another change, not by a repair. */
function findRecoveryAfterUndo(
  blame: Blame,
  undone: Action,
  action: Action,
  lastUs: number,
): Consequence | null {
  return action.atUs - undone.atUs > MAX_FAULT_US
    ? null
    : findNormalWindow(blame, [undone, action], action.atUs, lastUs)
}

function findNormalWindow(
  blame: Blame,
  removed: readonly Action[],
  fromUs: number,
  lastUs: number,
): Consequence | null {
  // The first normal window can still contain the fault's last failures, and then the next one is the recovery.
  let first: Window | undefined
  for (const window of compareWindows(blame, removed, fromUs, lastUs)) {
    const isClean = window.isNormal && !(window.hasFailures && blame.system.isSampled)
    if (isClean) return describeWindow(blame, removed, window)
    if (first) break
    if (window.isNormal) first = window
  }
  return first ? describeWindow(blame, removed, first) : null
}

/**
 * A failover can restore the latency while its fault lasts. That takes two normal windows after a slow one, and is
 * reported after the slowdown, which is at `toldUs`.
 */
function findRecoveryDuring(blame: Blame, fault: Action, toldUs: number, lastUs: number): Consequence | null {
  if (!blame.system.isSampled) return null
  // A slow or faulty server can come and go, so the calm must last for longer.
  const minCalm = isDegradation(fault) ? MIN_DEGRADED_CALM_WINDOWS : 2
  const startUs = floorToSecond(fault.atUs)
  let calm: Window[] | null = null
  for (const window of compareWindows(blame, [fault], startUs, Math.min(lastUs, fault.untilUs))) {
    if (!window.isNormal || window.hasFailures) calm = []
    else if (window.fromUs >= toldUs) calm?.push(window)
    if (calm !== null && calm.length >= minCalm)
      return hasRelapse(blame, fault, window, lastUs) ? null : describeWindow(blame, [fault], calm[0]!)
  }
  return null
}

/** True if several later seconds, before the next action, are slower than the rerun was during `calm`. */
function hasRelapse(blame: Blame, fault: Action, calm: Window, lastUs: number): boolean {
  const nextUs = blame.suspects.find(({ atUs }) => atUs >= calm.untilUs)?.atUs ?? lastUs
  const endUs = Math.min(lastUs, nextUs, fault.atUs + MAX_FAULT_US)
  let slowSeconds = 0
  for (let fromUs = calm.untilUs; fromUs + SECOND_US <= endUs; fromUs += SECOND_US) {
    const actualUs = measure(blame, blame.log, fromUs, fromUs + SECOND_US)
    if (actualUs && !isNoSlower(actualUs, calm.otherUs)) slowSeconds++
  }
  return slowSeconds >= MIN_RELAPSE_SECONDS
}

/** Under load, the end of the failures would pass for a full recovery. Null unless latency is still high by `lastUs`. */
export function describeResidualLatency(blame: Blame, recoveredUs: number, lastUs: number): string | null {
  const nextUs = blame.suspects.find(({ atUs }) => atUs > recoveredUs)?.atUs ?? lastUs
  const untilUs = floorToSecond(Math.min(lastUs, nextUs, recoveredUs + MAX_WAIT_US))
  const healthyUs = blame.system.isSampled && measureHealthy(blame)
  if (!healthyUs) return null
  const startUs = Math.ceil(recoveredUs / SECOND_US) * SECOND_US
  const seconds = Array.from({ length: Math.max(0, (untilUs - startUs) / SECOND_US) }, (_, i) => {
    const fromUs = startUs + i * SECOND_US
    return { fromUs, actualUs: measure(blame, blame.log, fromUs, fromUs + SECOND_US) }
  })
  const slow = seconds.filter(({ actualUs }) => actualUs && !isNoSlower(actualUs, healthyUs))
  const last = slow.at(-1)
  // A lone spike, such as a circuit breaker's probes, is no leftover of the outage. Neither is a queue that has drained.
  const isRecurring = last !== undefined && last.fromUs - slow[0]!.fromUs >= slow.length * SECOND_US
  if (last === undefined || (slow.length < seconds.length && !(isRecurring && slow.length > 2))) return null
  return `Requests were still slower than before the first fault${isRecurring ? ' at times' : ''}: from ${milliseconds(last.fromUs)} to ${milliseconds(last.fromUs + SECOND_US)} ms, ${formatPercentiles(last.actualUs!.slice(0, 2), healthyUs)}.`
}

function measureHealthy(blame: Blame): readonly number[] | null {
  return measure(blame, blame.log, 0, floorToSecond(blame.suspects[0]!.atUs))
}

function formatPercentiles(actualUs: readonly number[], otherUs: readonly number[]): string {
  const actual = actualUs.map((us, i) => `${PERCENTILES[i]!.name} was ${milliseconds(us)} ms`)
  const other = actualUs.map((_, i) => `${milliseconds(otherUs[i]!)} ms`)
  return `${actual.join(' and ')}, against ${other.join(' and ')}`
}

function* compareWindows(
  blame: Blame,
  removed: readonly Action[],
  startUs: number,
  lastUs: number,
): Generator<Window> {
  const { log, oracle, system } = blame
  const windowUs = system.isSampled ? SECOND_US : SPARSE_WINDOW_US
  const endUs = Math.min(lastUs, startUs + MAX_WAIT_US)
  for (
    let fromUs = Math.ceil(startUs / SECOND_US) * SECOND_US;
    fromUs + windowUs <= endUs;
    fromUs += SECOND_US
  ) {
    const untilUs = fromUs + windowUs
    const rerun = oracle.reruns.runEdited({ removed }, untilUs)
    const [actualUs, otherUs] = [log, rerun].map((each) => measure(blame, each, fromUs, untilUs))
    if (!actualUs || !otherUs) continue
    const isNormal = isNoSlower(actualUs, otherUs)
    yield { fromUs, untilUs, actualUs, otherUs, isNormal, hasFailures: isFailing(log, log.tickAt(untilUs)!) }
  }
}

function describeWindow(
  blame: Blame,
  faults: readonly Action[],
  { fromUs, untilUs, actualUs, otherUs, hasFailures }: Window,
): Consequence {
  const { log, system } = blame
  // The p99 of a few requests says little.
  const figures = formatPercentiles(actualUs.slice(0, system.isSampled ? 2 : 1), otherUs)
  // The rerun may be just as overloaded, for a reason of its own.
  const healthyUs = system.isSampled && measureHealthy(blame)
  const recovered =
    healthyUs && !isNoSlower(otherUs, healthyUs) && !isNoSlower(actualUs, healthyUs)
      ? 'Latency was still raised, but for another reason'
      : 'Latency had recovered'
  const verdict =
    hasFailures && system.isSampled ? 'Requests were still failing. For those that succeeded' : recovered
  const text = `${verdict}: from ${milliseconds(fromUs)} to ${milliseconds(untilUs)} ms, ${figures} without the ${faults.length > 1 ? 'actions' : 'fault'} at ${formatTimes(faults)}`
  const tick = log.ticks.between(untilUs, untilUs)[0] ?? log.tickAt(untilUs)!
  return { text, tone: 'event', topic: 'aftermath', ...placeOfCheck(tick) }
}

/** Returns each of `PERCENTILES`, or null if too few requests were answered. */
function measure(
  { system: { words } }: Blame,
  log: FindingLog,
  fromUs: number,
  untilUs: number,
): readonly number[] | null {
  if (words.histogram === undefined) {
    const latenciesUs = log.successes
      .between(fromUs, untilUs)
      .flatMap(({ atUs, latencyUs }) => (atUs - latencyUs >= fromUs ? latencyUs : []))
    return latenciesUs.length < MIN_SAMPLES
      ? null
      : PERCENTILES.map(({ fraction }) => percentile(latenciesUs, fraction)!)
  }
  const counts = countLatencies(log.tickAt(fromUs), log, untilUs)
  return counts && PERCENTILES.map(({ fraction }) => words.histogram!.percentileUs(counts, fraction)!)
}
