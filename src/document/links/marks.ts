// A mark is a short prefix of a run's fingerprint, taken after 8, 12, 16, 24, 32 … events. Two runs have the same marks
// until they diverge. If a link from another version of Netsplit replays differently, its marks show where the
// difference begins.

import { formatThousands } from '../../kit/util/result.ts'

/** Base64 digits per mark. The chance that two different runs share a mark is about 1 in 260,000. */
const LENGTH = 3
const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

/** Enough marks (intermediate fingerprints) for the longest run that can be opened. */
export const MAX_MARKS = 48

/** The event count at which the nth mark (intermediate fingerprint) is taken, counting from n = 0. */
export function markedAt(n: number): number {
  return (n % 2 === 0 ? 8 : 12) * 2 ** Math.floor(n / 2)
}

/** Shortens a fingerprint of 16 hex digits to a mark of three base64 digits. */
export function markOf(fingerprint: string): string {
  const bits = Number.parseInt(fingerprint.slice(0, 5), 16) >>> 2
  return [bits >>> 12, bits >>> 6, bits].map((six) => DIGITS.charAt(six & 63)).join('')
}

/** Splits a link's `w` parameter into marks (intermediate fingerprints). Returns null if the parameter is malformed. */
export function readMarks(text: string): readonly string[] | null {
  const isWhole = text.length % LENGTH === 0 && text.length <= LENGTH * MAX_MARKS
  return isWhole && /^[\w-]*$/.test(text) ? (text.match(/.{3}/g) ?? []) : null
}

/**
 * Describes where this run diverges from the recorded run. `given` holds the recorded marks (intermediate
 * fingerprints), and `own` holds this run's marks. `by` is an event number at which the runs are already known to
 * differ, or null. Returns null if the marks match and `by` is null.
 */
export function divergenceText(
  given: readonly string[],
  own: readonly string[],
  by: number | null,
): string | null {
  const both = Math.min(given.length, own.length)
  const first = given.findIndex((mark, n) => n < both && mark !== own[n])
  const differsBy = first < 0 ? by : markedAt(first)
  if (differsBy === null) return null
  const same = (first < 0 ? both : first) - 1
  const until = same < 0 ? '' : `the same up to event ${formatThousands(markedAt(same))}, `
  return `${until}different by event ${formatThousands(differsBy)}`
}
