// Says when latency recovered after the repair of a fault that had raised it.

import { percentile } from '../../../kit/metrics/metric.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Action } from './actions.ts'
import type { Blame } from './blame.ts'
import type { FindingLog } from './findings.ts'
import { compareLatencies, countLatencies, PERCENTILES } from './latency.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'

/** The rerun covers the whole fault, so a longer one costs too much. */
const MAX_FAULT_US = 20 * SECOND_US
const MAX_WAIT_US = 6 * SECOND_US
/** Without load, it takes this long for a few requests to finish. */
const SPARSE_WINDOW_US = 3 * SECOND_US
const MIN_SAMPLES = 3

/** Finds the first window after the fault's end that is no slower than in a rerun without the fault. */
export function describeLatencyRecovery(blame: Blame, fault: Action, lastUs: number): Consequence | null {
  if (fault.untilUs - fault.atUs > MAX_FAULT_US) return null
  const { log, oracle, system } = blame
  const windowUs = system.isSampled ? SECOND_US : SPARSE_WINDOW_US
  const endUs = Math.min(lastUs, fault.untilUs + MAX_WAIT_US)
  for (
    let fromUs = Math.ceil(fault.untilUs / SECOND_US) * SECOND_US;
    fromUs + windowUs <= endUs;
    fromUs += SECOND_US
  ) {
    const untilUs = fromUs + windowUs
    const rerun = oracle.reruns.runEdited({ removed: [fault] }, 'events', untilUs)
    const [actual, other] = [log, rerun].map((each) => measure(blame, each, fromUs, untilUs))
    if (!actual || !other) continue
    if (PERCENTILES.some(({ threshold }, i) => compareLatencies(actual[i]!, other[i]!, threshold)?.isWorse))
      continue
    const { row, atUs } = log.tickAt(untilUs)!
    const text = `Latency had recovered: from ${milliseconds(fromUs)} to ${milliseconds(untilUs)} ms, p50 was ${milliseconds(actual[0]!)} ms, against ${milliseconds(other[0]!)} ms without the fault`
    return { text, tone: 'event', topic: 'aftermath', isState: true, row, atUs }
  }
  return null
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
