// Describes the failures that go on after a repair, under load.

import { milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { countFailures, type FindingLog, requestHarmOf, sumCounts, type Tick } from './findings.ts'
import { floorToSecond } from './latency.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'

/** Without the current reason and rate, the repair would seem to have changed nothing. */
export function explainLatestFailures(
  log: FindingLog,
  repairUs: number,
  { seenUs }: Tick,
): Pick<Consequence, 'mechanism'> {
  const [commonest] = [...log.topics]
    .filter(([topic]) => requestHarmOf({ topic }) === 'errors')
    .map(([, series]) => series.between(seenUs - SECOND_US, seenUs))
    .sort((a, b) => sumCounts(b) - sumCounts(a))
  const reason = commonest?.at(-1)?.mechanism
  const mechanism = [
    compareRates(log, floorToSecond(repairUs), floorToSecond(seenUs)),
    reason && `${reason} That was the most common reason in the second up to ${milliseconds(seenUs)} ms.`,
  ].filter(Boolean)
  return mechanism.length === 0 ? {} : { mechanism: mechanism.join(' ') }
}

/** Null unless the system counts its successes by the second. */
function compareRates(log: FindingLog, beforeUs: number, afterUs: number): string | null {
  const [before, after] = [beforeUs, afterUs].map((us) => {
    const [start, end] = [us - SECOND_US, us].map((atUs) =>
      log.ticks.between(atUs, atUs)[0]?.latencies?.reduce((a, b) => a + b, 0),
    )
    if (start === undefined || end === undefined) return null
    return [end - start, countFailures(log, us - SECOND_US + 1, us)].map(formatThousands)
  })
  return before && after
    ? `Goodput was ${after[0]} req/s with ${after[1]} failures/s at ${milliseconds(afterUs)} ms, against ${before[0]} and ${before[1]} before this action.`
    : null
}
