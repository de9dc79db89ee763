// Samples of a system's gauges, taken at fixed intervals. Forked runs share the samples of their common prefix.

import type { Samples } from '../../../kit/metrics/timeCharts.ts'

export const SAMPLE_INTERVAL_US = 100_000

export class GaugeSamples implements Samples {
  readonly everyUs = SAMPLE_INTERVAL_US
  rows: (readonly number[])[] = []

  get nextUs(): number {
    return this.rows.length * SAMPLE_INTERVAL_US
  }

  add(row: readonly number[]): void {
    this.rows.push(row)
  }

  /** Returns the samples for another run that is identical up to `us`. */
  fork(us: number): GaugeSamples {
    const fork = new GaugeSamples()
    fork.rows = this.rows.slice()
    fork.truncate(us)
    return fork
  }

  truncate(us: number): void {
    this.rows.length = Math.min(this.rows.length, Math.ceil(us / SAMPLE_INTERVAL_US))
  }

  /**
   * Returns the sample taken about one second before `us`, and the time from that sample to `us`. Null at the start of
   * the run.
   */
  before(us: number): { readonly values: readonly number[]; readonly overUs: number } | null {
    const at = Math.max(
      0,
      Math.min(Math.floor((us - RATE_WINDOW_US) / SAMPLE_INTERVAL_US), this.rows.length - 1),
    )
    const values = this.rows[at]
    return values === undefined || us === 0 ? null : { values, overUs: us - at * SAMPLE_INTERVAL_US }
  }
}

/**
 * The rates on the stage and in the client status are computed over this one time window, so that the two displays
 * agree.
 */
export const RATE_WINDOW_US = 1_000_000
