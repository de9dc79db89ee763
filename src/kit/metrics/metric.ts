// Metrics shared by all systems: their type, constructors, formatting and differences.

import { milliseconds } from '../system/words.ts'
import { formatEstimate, withEstimate } from '../util/estimate.ts'

export interface Metric {
  /** Display name, such as "stale reads". */
  readonly title: string
  /**
   * The value, or null while there is nothing to measure. Depending on `unit`, it is a duration in microseconds, a
   * total in row-microseconds, a count, or a fraction from 0 to 1.
   */
  readonly amount: number | null
  readonly unit: 'us' | 'rowUs' | 'count' | 'share'
  /** Set on the metrics that can serve as a run's key figures. `lostData` is any loss other than that of a write. */
  readonly kind?: 'p99' | 'errors' | 'lostWrites' | 'lostData' | 'hitRate'
  /** If the amount is a count out of a total, this is the total: the 5 in "3 of 5". */
  readonly of?: number
  /** Set if the amount is a count in a sample: the estimate for all requests. */
  readonly estimate?: number
  /** True if the amount has been extrapolated from a sample. */
  readonly isEstimate?: true
  /** True if the amount is still growing, because the measured request is still pending. */
  readonly isSoFar?: true
  /** Text shown when `amount` is null, such as "failed". Default: "none yet". */
  readonly none?: string
  /** True if the metric indicates a problem, such as lost writes. */
  readonly isBroken: boolean
  /** The title of the general metric that this system-specific metric replaces. Default: the value of `title`. */
  readonly insteadOf?: string
}

export function duration(title: string, amount: number | null): Metric {
  return { title, amount, unit: 'us', isBroken: false }
}

/** A metric for the time that rows were locked, summed over all rows. */
export function rowTime(title: string, amount: number): Metric {
  return { title, amount, unit: 'rowUs', isBroken: false }
}

export function count(title: string, amount: number | null, of?: number): Metric {
  return { title, amount, unit: 'count', ...(of === undefined ? {} : { of }), isBroken: false }
}

export function share(title: string, amount: number | null): Metric {
  return { title, amount, unit: 'share', isBroken: false }
}

/** A count that should be zero. Any other amount is flagged as a problem. */
export function harm(title: string, amount: number, of?: number): Metric {
  return { ...count(title, amount, of), isBroken: amount > 0 }
}

/** Returns the nearest-rank percentile, with `at` from 0 to 1; null if there are no values. */
export function percentile(values: readonly number[], at: number): number | null {
  const sorted = new Float64Array(values).sort()
  return sorted[Math.max(0, Math.ceil(sorted.length * at) - 1)] ?? null
}

/** Formats a metric's amount: "1,412 ms", "3 of 5", "97.4 %", "none yet". */
export function metricText(metric: Metric): string {
  const { amount, of, estimate, isSoFar, none = 'none yet' } = metric
  if (amount === null) return none
  const text = amountText(amount, metric)
  if (estimate !== undefined) return amount === 0 ? 'none in the sample' : withEstimate(text, estimate)
  if (of !== undefined) return `${text} of ${amountText(of, metric)}`
  return isSoFar === true ? `${text} so far` : text
}

/** Formats `here` minus `there`: "+170 ms", "−1". Returns an empty string if they are equal or either is missing. */
export function metricDifference(here: Metric, there: Metric | undefined): string {
  if (there === undefined || here.amount === null || there.amount === null) return ''
  const difference = here.amount - there.amount
  if (difference === 0) return ''
  return `${difference > 0 ? '+' : '\u2212'}${amountText(Math.abs(difference), here)}`
}

function amountText(amount: number, { unit, isEstimate }: Metric): string {
  if (unit === 'us') return `${milliseconds(amount)} ms`
  if (unit === 'rowUs') return `${milliseconds(amount)} row-ms`
  if (unit === 'share') return `${formatDecimal(amount * 100, 1)} %`
  return isEstimate && amount >= 1 ? formatEstimate(amount) : formatDecimal(amount, 2)
}

function formatDecimal(value: number, decimals: number): string {
  const [whole = '0', rest] = String(Number(value.toFixed(decimals))).split('.')
  return whole.replace(/\B(?=(\d{3})+$)/g, ',') + (rest === undefined ? '' : `.${rest}`)
}
