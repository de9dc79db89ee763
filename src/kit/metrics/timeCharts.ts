// Charts over simulated time. Their data is sampled at fixed times during the run, so the data does not depend on
// playback.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { PictureView } from '../system/sim.ts'

/** A system's cumulative counters and instantaneous values, sampled every `everyUs` from the start of the run. */
export interface Samples {
  readonly everyUs: number
  /** One row per sample. The first sample is taken at time 0. */
  readonly rows: readonly (readonly number[])[]
}

/** The indices of a user group's running totals within a sample. A crash of the group's node resets the totals. */
export interface RequestGauges {
  readonly node: string
  readonly sent: number
  readonly succeeded: number
  readonly failed: number
}

export interface TimeLine {
  readonly id: string
  /** Short label, such as "p99". */
  readonly title: string
  /** A longer, explanatory label, shown if there is room: "p99: 1 in 100 waits longer". */
  readonly says?: string
  /** One value per point of the time axis; null where there is no data. */
  readonly values: readonly (number | null)[]
  /**
   * The line style. `strong` is for the chart's main line, `again` is for retries, and a `down` line is drawn downwards
   * from the baseline.
   */
  readonly style: 'strong' | 'plain' | 'again' | 'down'
}

export interface TimeChart {
  readonly id: string
  readonly title: string
  readonly unit: 'perS' | 'us' | 'count' | 'share'
  readonly lines: readonly TimeLine[]
  /**
   * A horizontal line that marks a target value, with its label: "p99 target: 300 ms". The target may be an upper or a
   * lower bound.
   */
  readonly goal: { readonly value: number; readonly says: string } | null
}

export interface TimeCharts {
  /** Time between two points. The first point is at `everyUs`, not at 0. */
  readonly everyUs: number
  readonly charts: readonly TimeChart[]
}

/** A chart of an instantaneous value, such as replication lag. It has one line for each id that `at` returns. */
export interface Levels<S extends SystemTypes = AnySystem> extends Pick<TimeChart, 'id' | 'title' | 'unit'> {
  readonly at: (view: PictureView<S>) => readonly { readonly id: string; readonly value: number }[]
}

/**
 * A recovery deadline: service must resume within `withinUs` after all faults are healed, or the guarantee `invariant`
 * is violated.
 */
export interface RecoveryGoal {
  readonly invariant: string
  readonly withinUs: number
}

/** A screen cannot usefully show more points than this. */
const MAX_POINTS = 400

/** Returns the number of samples per chart point, so that a chart has at most `MAX_POINTS` points. */
export function samplesPerPoint({ rows }: Samples): number {
  return Math.max(1, Math.ceil((rows.length - 1) / MAX_POINTS))
}
