// A run over simulated time: what its system measures of itself or, where it measures nothing, what its clients saw.

import {
  type Comeback,
  type Levels,
  samplesPerPoint,
  type TimeChart,
  type TimeCharts,
} from '../../../kit/metrics/timeCharts.ts'
import { pictureView } from '../frame/clusterOf.ts'
import type { Recording } from '../recording/recording.ts'
import { EVERY_US } from '../timeline/sampled.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { clientCharts } from './clientCharts.ts'

export interface ChartsPicture {
  readonly here: TimeCharts
  /** Of the run beside it; null without one. */
  readonly there: TimeCharts | null
  /** How long the story lasts. */
  readonly lastsUs: number
  readonly comeback: Comeback | null
}

/** Both runs, as far as they may be known. */
export function chartsPicture(here: Recording, there: Recording | null, us: number): ChartsPicture {
  const { place, timeline } = here
  return {
    here: chartsOf(here, us),
    there: there === null ? null : chartsOf(there, us),
    lastsUs: place.scenario.durationUs,
    comeback: place.sim.comeback?.(timeline.end.settings) ?? null,
  }
}

/** Nothing behind `us` may be known. */
function chartsOf({ place: { sim }, timeline }: Recording, us: number): TimeCharts {
  const { end, samples } = timeline
  if (sim.gauges === undefined || sim.timeCharts === undefined) {
    const clients = clientCharts(end.history, us)
    if (sim.levels === undefined) return clients
    return { ...clients, charts: [...clients.charts, levelChart(timeline, sim.levels, clients.everyUs, us)] }
  }
  const known = { everyUs: EVERY_US, rows: samples.rows.slice(0, Math.floor(us / EVERY_US) + 1) }
  const charts = sim.timeCharts(known, end.nodes, end.settings)
  return { everyUs: EVERY_US * samplesPerPoint(known), charts }
}

/** Read off the run at each point of the axis. */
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
