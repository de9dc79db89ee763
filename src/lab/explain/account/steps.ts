// Keeps the steps of one incident together. Reruns judge each step alone, so with two faults they can list a candidacy
// under one and its win under the other.

import type { Action } from './actions.ts'
import type { Finding, FindingLog } from './findings.ts'

const MAX_GAP_US = 3_000_000

/** Returns the latest event that began what `step` continues, if no action came in between. */
export function findFirstStep(
  log: FindingLog,
  actions: readonly Action[],
  step: Finding,
): Finding | undefined {
  const { continues, row, seenUs } = step
  if (continues === undefined) return undefined
  const latest = actions.findLast(({ atUs }) => atUs <= seenUs)
  const fromRow = (latest && log.occurrences.get(latest.id)?.row) ?? 0
  return [...log.topics.values()]
    .filter(({ items }) => items[0]?.begins !== undefined)
    .flatMap((series) => series.between(seenUs - MAX_GAP_US, seenUs))
    .filter((each) => each.begins === continues && fromRow <= each.row && each.row < row)
    .sort((a, b) => b.row - a.row)[0]
}
