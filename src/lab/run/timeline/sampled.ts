// What a system measures of itself, read at fixed moments of the run. Runs that begin alike share their first samples.

import type { Samples } from '../../../kit/metrics/timeCharts.ts'

export const EVERY_US = 100_000

export class Sampled implements Samples {
  readonly everyUs = EVERY_US
  rows: (readonly number[])[] = []

  /** When the next one is due. */
  get nextUs(): number {
    return this.rows.length * EVERY_US
  }

  add(row: readonly number[]): void {
    this.rows.push(row)
  }

  /** Those of another run that is the same until then. */
  fork(us: number): Sampled {
    const fork = new Sampled()
    fork.rows = this.rows.slice()
    fork.truncate(us)
    return fork
  }

  truncate(us: number): void {
    this.rows.length = Math.min(this.rows.length, Math.ceil(us / EVERY_US))
  }

  /** The sample that is about a second old at that time, and how old it is; null at the very start. */
  before(us: number): { readonly values: readonly number[]; readonly overUs: number } | null {
    const at = Math.max(0, Math.min(Math.floor((us - WINDOW_US) / EVERY_US), this.rows.length - 1))
    const values = this.rows[at]
    return values === undefined || us === 0 ? null : { values, overUs: us - at * EVERY_US }
  }
}

const WINDOW_US = 1_000_000
