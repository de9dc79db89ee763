// Back-of-the-envelope capacity estimation: from daily users to requests per second, storage and bandwidth.

import { formatThousands } from '../util/result.ts'

export interface EstimateInput {
  readonly usersADay: number
  /** Requests per user per day. */
  readonly requests: number
  /** Average size of a request or its reply, in bytes. */
  readonly bytes: number
  /** The share of requests that are writes. */
  readonly writes: number
  /** Ratio of peak-hour traffic to average traffic. */
  readonly peak: number
  /** Retention period of written data, in years. */
  readonly years: number
}

export interface LoadEstimate {
  readonly perS: number
  readonly peakPerS: number
  readonly readsPerS: number
  readonly writesPerS: number
  readonly storageBytes: number
  readonly peakBitsPerS: number
}

const SECONDS_A_DAY = 86_400
const DAYS_A_YEAR = 365

export function estimateLoad({
  usersADay,
  requests,
  bytes,
  writes,
  peak,
  years,
}: EstimateInput): LoadEstimate {
  const aDay = usersADay * requests
  const perS = aDay / SECONDS_A_DAY
  const peakPerS = perS * peak
  return {
    perS,
    peakPerS,
    readsPerS: peakPerS * (1 - writes),
    writesPerS: peakPerS * writes,
    storageBytes: aDay * writes * bytes * DAYS_A_YEAR * years,
    peakBitsPerS: peakPerS * bytes * 8,
  }
}

/** Stored text is read with these assumptions, so they cannot change. */
const REQUESTS_PER_DAY = 10
const PEAK_FACTOR = 2

/** The rate of a design that states only its daily users, and a remark that names the assumptions. */
export function assumePeakRate(
  dailyUsers: number,
  peak = PEAK_FACTOR,
): { readonly perS: number; readonly remark: string } {
  const input = { usersADay: dailyUsers, requests: REQUESTS_PER_DAY, peak, bytes: 0, writes: 0, years: 0 }
  const perS = Math.max(1, Math.round(estimateLoad(input).peakPerS))
  const assumptions = `${REQUESTS_PER_DAY} requests per user per day and a peak of ${peak}× the average`
  const remark = `${formatThousands(dailyUsers)} daily users are read as ${formatThousands(perS)} req/s, assuming ${assumptions}.`
  return { perS, remark }
}

const SI_PREFIXES = ['', 'K', 'M', 'G', 'T', 'P', 'E'] as const

/** Formats a value with an SI prefix, such as "1.7 T". The caller appends the unit. */
export function formatSiPrefix(value: number): string {
  let [amount, step] = [value, 0]
  while (amount >= 999.5 && step < SI_PREFIXES.length - 1) {
    amount /= 1000
    step++
  }
  const digits = amount >= 99.5 || Number.isInteger(amount) ? 0 : amount >= 9.95 ? 1 : 2
  return `${Number(amount.toFixed(digits))} ${SI_PREFIXES[step]}`
}
