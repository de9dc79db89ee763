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
  const fromUs = Math.max(seenUs - MAX_GAP_US, actions.findLast(({ atUs }) => atUs <= seenUs)?.atUs ?? 0)
  return [...log.topics.values()]
    .filter(({ items }) => items[0]?.begins !== undefined)
    .flatMap((series) => series.between(fromUs + 1, seenUs))
    .filter((each) => each.begins === continues && each.row < row)
    .sort((a, b) => b.row - a.row)[0]
}
