// The time that the built `break` command takes to print its first result and to finish, as ratios to an earlier commit.

import type { Figure } from './measure.ts'
import { compareBuilds, listRatioFigures } from './pairedBuilds.ts'

const DEFAULT_COMMIT = '506bdada'
const FAILURE_FOUND = 1

const COMMANDS: Readonly<Record<string, string>> = {
  'async replication': 'break replication --set acks=none',
  '2PC': 'break transactions',
  'R = W = 1': 'break quorum --set r=1 --set w=1',
}

/**
 * The highest acceptable ratios to `DEFAULT_COMMIT`. That commit prints nothing until it ends, so both ratios are
 * relative to its whole run.
 */
const LIMITS = { firstResult: 0.2, whole: 0.5 }

export async function measure([commit = DEFAULT_COMMIT, pairs]: readonly string[]): Promise<Figure[]> {
  const comparisons = await compareBuilds(commit, pairs, Object.values(COMMANDS), FAILURE_FOUND)
  const limits = commit.startsWith(DEFAULT_COMMIT) ? LIMITS : { firstResult: null, whole: null }
  return Object.keys(COMMANDS).flatMap((name, i) => [
    ...listRatioFigures(`break, ${name}: first result`, comparisons[i]!, 'firstOutputMs', limits.firstResult),
    ...listRatioFigures(`break, ${name}: whole command`, comparisons[i]!, 'wallMs', limits.whole),
    ...listRatioFigures(`break, ${name}: CPU time`, comparisons[i]!, 'cpuMs', null),
  ])
}
