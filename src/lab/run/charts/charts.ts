// Time charts of a run. They show the system's own gauges or, if the system has no gauges, the results that clients
// observed.

import {
  type Levels,
  type RecoveryGoal,
  samplesPerPoint,
  type TimeChart,
  type TimeCharts,
} from '../../../kit/metrics/timeCharts.ts'
import { pictureView } from '../frame/clusterOf.ts'
import type { Recording } from '../recording/recording.ts'
import { SAMPLE_INTERVAL_US } from '../timeline/gaugeSamples.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { clientCharts } from './clientCharts.ts'

export interface ChartsPicture {
  readonly here: TimeCharts
  readonly there: TimeCharts | null
  readonly lastsUs: number
  readonly comeback: RecoveryGoal | null
}

/** Builds the charts of the current run and the comparison run, up to time `us`. */
export function chartsPicture(here: Recording, there: Recording | null, us: number): ChartsPicture {
  const { place, timeline } = here
  return {
    here: chartsOf(here, us),
    there: there === null ? null : chartsOf(there, us),
    lastsUs: place.scenario.durationUs,
    comeback: place.sim.comeback?.(timeline.end.settings) ?? null,
  }
}

/** Builds one run's charts without revealing anything after `us`. */
function chartsOf({ place: { sim }, timeline }: Recording, us: number): TimeCharts {
  const { end, samples } = timeline
  if (sim.gauges === undefined || sim.timeCharts === undefined) {
    const clients = clientCharts(end.history, us)
    if (sim.levels === undefined) return clients
    return { ...clients, charts: [...clients.charts, levelChart(timeline, sim.levels, clients.everyUs, us)] }
  }
  const known = {
    everyUs: SAMPLE_INTERVAL_US,
    rows: samples.rows.slice(0, Math.floor(us / SAMPLE_INTERVAL_US) + 1),
  }
  const charts = sim.timeCharts(known, end.nodes, end.settings)
  return { everyUs: SAMPLE_INTERVAL_US * samplesPerPoint(known), charts }
}

/**
 * Builds a chart of an instantaneous value, such as replication lag, by seeking the timeline to each point of the time
 * axis.
 */
function levelChart(
  timeline: Timeline,
  { at, ...chart }: Levels,
  everyUs: number,
  untilUs: number,
): TimeChart {
  const values = new Map<string, number[]>()
  for (let us = everyUs; us <= untilUs; us += everyUs)
    for (const { id, value } of at(pictureView(timeline.at(timeline.trace.rowAt(us), us), null)))
      values.set(id, [...(values.get(id) ?? []), value])
  const lines = [...values].map(([id, all], i) => ({
    id,
    title: id,
    style: i === 0 ? ('strong' as const) : ('plain' as const),
    values: all,
  }))
  return { ...chart, lines, goal: null }
}
