// The CPU time of the built command line, as a ratio to that of an earlier commit.

import type { Figure } from './measure.ts'
import { compareBuilds, listRatioFigures } from './pairedBuilds.ts'

const DEFAULT_COMMIT = 'f204fe9'

/** Each command with its highest acceptable ratio to `DEFAULT_COMMIT`. */
const COMMANDS: Readonly<Record<string, number>> = {
  'run raft/leader-dies': 1,
  'sweep replication --seeds 1..20 --chaos': 1.2,
  'sweep load --seeds 1..20 --chaos': 1.2,
}

export async function measure([commit = DEFAULT_COMMIT, pairs]: readonly string[]): Promise<Figure[]> {
  const comparisons = await compareBuilds(commit, pairs, Object.keys(COMMANDS), 0)
  const hasGoals = commit.startsWith(DEFAULT_COMMIT)
  return Object.entries(COMMANDS).flatMap(([command, limit], i) =>
    listRatioFigures(command, comparisons[i]!, 'cpuMs', hasGoals ? limit : null),
  )
}
