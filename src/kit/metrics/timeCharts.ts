// Charts over simulated time. What they show was measured at fixed moments of the run, so that it never depends on having
// been played.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { PictureView } from '../system/sim.ts'

/** Running totals and levels of a system, taken every so often from the start on. */
export interface Samples {
  readonly everyUs: number
  /** The first one is of time 0. */
  readonly rows: readonly (readonly number[])[]
}

/** Where the running totals of a group of users are in a sample, as indices. A crash of its node resets them. */
export interface RequestGauges {
  readonly node: string
  readonly sent: number
  readonly succeeded: number
  readonly failed: number
}

export interface TimeLine {
  readonly id: string
  /** "p99" */
  readonly title: string
  /** The same for who does not know the word, where there is room: "p99: 1 in 100 waits longer". */
  readonly says?: string
  /** One for each point of the axis; null where there is nothing to be told. */
  readonly values: readonly (number | null)[]
  /** `strong` is what the chart is about; `again` is a second try; `down` is drawn from the base line downwards. */
  readonly style: 'strong' | 'plain' | 'again' | 'down'
}

export interface TimeChart {
  readonly id: string
  /** "in time" */
  readonly title: string
  readonly unit: 'perS' | 'us' | 'count' | 'share'
  readonly lines: readonly TimeLine[]
  /** A line to stay under, or to reach: "99 of 100 within 300 ms". */
  readonly goal: { readonly value: number; readonly says: string } | null
}

export interface TimeCharts {
  /** Time between two points; the first is one such step after the start. */
  readonly everyUs: number
  readonly charts: readonly TimeChart[]
}

/** "lag", with a line for each of those that have one. */
export interface Levels<S extends SystemTypes = AnySystem> extends Pick<TimeChart, 'id' | 'title' | 'unit'> {
  readonly at: (view: PictureView<S>) => readonly { readonly id: string; readonly value: number }[]
}

/** When all faults are healed, service must be back within so long; otherwise this guarantee is broken. */
export interface Comeback {
  readonly invariant: string
  readonly withinUs: number
}

/** More points than this no screen can show. */
const MAX_POINTS = 400

/** Every so many samples make a point. */
export function samplesPerPoint({ rows }: Samples): number {
  return Math.max(1, Math.ceil((rows.length - 1) / MAX_POINTS))
}
