// Summarizes why the incidents of one kind of harm were possible.

import { formatThousands } from '../util/result.ts'

const MAX_CAUSES = 3

/**
 * Lists the distinct causes, most frequent first. `causes` has one entry for each incident whose cause is known, so it
 * gives their shares only if it covers the `total`. Returns an empty string if no cause is known.
 */
export function summarizeCauses(causes: readonly string[], total: number): string {
  const counts = new Map<string, number>()
  for (const cause of causes) counts.set(cause, (counts.get(cause) ?? 0) + 1)
  const ranked = [...counts].sort((a, b) => b[1] - a[1]).slice(0, MAX_CAUSES)
  return ranked.length > 1 && causes.length === total
    ? ranked
        .map(([cause, count], i) => `For ${formatThousands(count)} ${i === 0 ? 'of them' : 'more'}: ${cause}`)
        .join(' ')
    : ranked.map(([cause]) => cause).join(' Another cause: ')
}
