// Parses timestamps into nanoseconds: either relative to the start of the test, as in Jepsen, or wall-clock times, as
// in other logs.

import type { Value } from '../values.ts'

const STAMP =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d{1,9})\d*)?)?\s*(?:Z|([+-])(\d\d):?(\d\d))?$/i

/** A timestamp in nanoseconds. It is a `bigint` if the value is too large for a JavaScript `number`. */
export type Nanoseconds = number | bigint

/** Parses a number or an ISO 8601 timestamp. Returns null for anything else. */
export function nanosecondsOf(value: Value): Nanoseconds | null {
  if (typeof value === 'number' || typeof value === 'bigint') return value
  if (typeof value !== 'string') return null
  if (/^\d{1,30}$/.test(value)) return Number.isSafeInteger(Number(value)) ? Number(value) : BigInt(value)
  const found = STAMP.exec(value)
  if (found === null) return null
  const [, year, month, day, hour, minute, second = '0', fraction = '', sign, aheadHours, aheadMinutes] =
    found
  const ahead = sign === undefined ? 0 : Number(`${sign}1`) * (Number(aheadHours) * 60 + Number(aheadMinutes))
  const minutes = (daysSince1970(Number(year), Number(month), Number(day)) * 24 + Number(hour)) * 60
  const seconds = (minutes + Number(minute) - ahead) * 60 + Number(second)
  return BigInt(seconds) * 1_000_000_000n + BigInt(fraction.padEnd(9, '0'))
}

/**
 * Returns a function that converts the history's timestamps to microseconds. Wall-clock times are made relative to the
 * earliest timestamp, so that they fit in a JavaScript `number` without losing precision.
 */
export function microsecondsIn(
  times: Iterable<Nanoseconds | null>,
): (time: Nanoseconds | null) => number | null {
  let earliest: Nanoseconds | null = null
  let isOfDay = false
  for (const time of times) {
    if (time === null) continue
    isOfDay ||= typeof time === 'bigint'
    if (earliest === null || time < earliest) earliest = time
  }
  const origin = isOfDay ? toBigInt(earliest!) : 0n
  return (time) => {
    if (time === null) return null
    return (isOfDay ? Number(toBigInt(time) - origin) : Number(time)) / 1000
  }
}

function toBigInt(time: Nanoseconds): bigint {
  return typeof time === 'bigint' ? time : BigInt(Math.trunc(time))
}

/** Days since 1970-01-01. The calculation starts the year in March, so that the leap day comes last. */
function daysSince1970(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400)
  const daysBefore = Math.floor((153 * ((month + 9) % 12) + 2) / 5)
  return years * 365 + leapDays + daysBefore + day - 719_469
}
