// Summarizes why the incidents of one kind of harm were possible.

import { formatThousands } from '../util/result.ts'

const MAX_CAUSES = 3
/** Every checkpoint copies the counts, so further causes are counted as unknown. */
const MAX_COUNTED = 16
const UNKNOWN = ''

export type CauseCounts = Readonly<Record<string, number>>

export function countCause(counts: CauseCounts, cause: string | null): CauseCounts {
  const key =
    cause !== null && (cause in counts || Object.keys(counts).length < MAX_COUNTED) ? cause : UNKNOWN
  return { ...counts, [key]: (counts[key] ?? 0) + 1 }
}

/**
 * Lists the distinct causes, most frequent first. It gives their shares only if the counts cover the `total`.
 * Returns an empty string if no cause is known.
 */
export function summarizeCauses(counts: CauseCounts, total: number): string {
  const ranked = Object.entries(counts)
    .filter(([cause]) => cause !== UNKNOWN)
    .sort((a, b) => b[1] - a[1])
    .slice(0, MAX_CAUSES)
  if (ranked.length < 2 || sumCauses(counts) !== total)
    return ranked.map(([cause]) => cause).join(' Another cause: ')
  const shares = ranked.map(
    ([cause, count], i) => `For ${formatThousands(count)} ${i === 0 ? 'of them' : 'more'}: ${cause}`,
  )
  const rest = total - sumCauses(Object.fromEntries(ranked))
  const causes = counts[UNKNOWN] ? 'other or unknown causes' : 'other causes'
  return shares.join(' ') + (rest > 0 ? ` The remaining ${formatThousands(rest)} had ${causes}.` : '')
}

export function sumCauses(counts: CauseCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0)
}
