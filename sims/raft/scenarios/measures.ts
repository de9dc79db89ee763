// Rows for the trade-off tables that end Raft's lessons.

import {
  answeredMetric,
  count,
  duration,
  harm,
  latencyPercentile,
  type Metric,
  responseTimesOf,
} from '../../../src/kit/index.ts'
import type { Measure, Story } from '../system.ts'

export const lostWrites: Measure = (_, outcome) => harm('Acknowledged writes lost', outcome.lostWrites ?? 0)

export const duplicateWrites: Measure = (_, outcome) =>
  harm('Writes applied twice', outcome.duplicateWrites ?? 0)

export const staleReads: Measure = (_, outcome) => harm('Stale reads', outcome.staleReads ?? 0)

export const acknowledgedWrites: Measure = (story) =>
  answeredMetric('Writes acknowledged', responses(story, 'write'))

export const slowestWrite = latency('Slowest write', 'write', 1)
export const readLatency = latency('Read latency (p50)', 'read', 0.5)

export const leadersDeposed = tally('Leaders deposed', (story) => story.count('steppedDown'))

export const snapshotsTaken = tally('Snapshots taken', (story) => story.count('compacted'))

export function tally(title: string, amount: (story: Story) => number): Measure {
  return (story) => count(title, amount(story))
}

/**
 * A table row with the time from `fromUs` to an event. If the event never happens, the row shows the time to the end of
 * the run, marked as still growing.
 */
export function timeUntil(
  title: string,
  fromUs: number,
  event: (story: Story) => { readonly atUs: number } | null,
): Measure {
  return (story): Metric => {
    const atUs = event(story)?.atUs
    return {
      ...duration(title, (atUs ?? story.endUs) - fromUs),
      ...(atUs === undefined && { isSoFar: true }),
    }
  }
}

export function timeWithoutLeader(fromUs: number): Measure {
  return timeUntil('Time without a leader', fromUs, (story) => story.first('elected', undefined, fromUs))
}

function latency(title: string, kind: string, quantile: number): Measure {
  return (story) => latencyPercentile(title, quantile, responses(story, kind))
}

function responses({ history, endUs }: Story, kind: string) {
  return responseTimesOf(
    history.filter(({ f }) => f === kind),
    endUs,
  )
}
