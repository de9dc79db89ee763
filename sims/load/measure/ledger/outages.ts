// Tracks the longest time without an answer, using the same definition as the kit's outcome. The duration is computed incrementally
// rather than from the history of requests.

import { firstWhere } from '../../../../src/kit/index.ts'

/** The time between two consecutive successful replies. */
interface Gap {
  readonly fromUs: number
  readonly untilUs: number
  /**
   * The start time of the first request that failed or was late between these two successful replies, or null if there
   * is none.
   */
  readonly failingUs: number | null
}

export interface Outages {
  longestUs: number
  longestFromUs: number
  answeredUs: number
  failingUs: number | null
  /** Earlier gaps, oldest first, that would turn into an outage if a still-pending request fails. */
  gaps: Gap[]
  /** When the latest request failed or was late, or null if service has recovered since. */
  badUs: number | null
  recoveriesUs: readonly number[]
}

/** Failures can be intermittent, so service has recovered only once there has been none for this long. */
const QUIET_US = 1_000_000

export function noOutages(): Outages {
  return {
    longestUs: 0,
    longestFromUs: 0,
    answeredUs: 0,
    failingUs: null,
    gaps: [],
    badUs: null,
    recoveriesUs: [],
  }
}

export function recordAnswer(outages: Outages, nowUs: number): void {
  const { answeredUs, failingUs, longestUs } = outages
  if (nowUs - answeredUs > longestUs) outages.gaps.push({ fromUs: answeredUs, untilUs: nowUs, failingUs })
  outages.answeredUs = nowUs
  outages.failingUs = null
  if (outages.badUs === null || nowUs - outages.badUs < QUIET_US) return
  outages.badUs = null
  outages.recoveriesUs = [...outages.recoveriesUs, nowUs]
}

/** Records that a request which started at `startUs` has failed or is late. */
export function recordBadWait(outages: Outages, startUs: number, nowUs: number): void {
  const { gaps, answeredUs } = outages
  outages.badUs = nowUs
  for (let gap = gaps.at(-1); gap !== undefined && gap.untilUs > startUs; gap = gaps.at(-1)) {
    const fromUs = Math.max(gap.fromUs, Math.min(startUs, gap.failingUs ?? startUs))
    keepLongest(outages, fromUs, gap.untilUs)
    if (gap.fromUs < startUs) break
    gaps.pop()
  }
  if (nowUs === answeredUs && startUs < nowUs) return
  outages.failingUs = Math.max(answeredUs, Math.min(startUs, outages.failingUs ?? startUs))
  keepLongest(outages, outages.failingUs, nowUs)
}

function keepLongest(outages: Outages, fromUs: number, untilUs: number): void {
  if (untilUs - fromUs <= outages.longestUs) return
  outages.longestUs = untilUs - fromUs
  outages.longestFromUs = fromUs
}

export function dropGapsBefore(outages: Outages, oldestPendingUs: number): void {
  const { gaps } = outages
  gaps.splice(
    0,
    firstWhere(gaps.length, (i) => gaps[i]!.untilUs > oldestPendingUs),
  )
}
