// The run in columnar form, kept in sync with the lab. Each chunk is rendered as it arrives, and only new data is
// fetched when the run grows or is edited.

import { useEffect, useReducer, useState } from 'react'
import { flushSync } from 'react-dom'
import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { fillColumns, getCachedColumns } from '../runColumns.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

export interface ShownColumns {
  readonly columns: RunColumns
  /** Changes whenever the columns change. */
  readonly version: number
}

export function useRunColumns(): ShownColumns {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const columns = getCachedColumns(useLabPart((state) => state.scenario))
  const [, rerender] = useReducer((count: number) => count + 1, 0)
  const [problem, setProblem] = useState<unknown>(null)
  // Answering the prediction question reveals more of the run, although the run itself does not change.
  const isAnswered = useLabPart(
    ({ prediction }) => prediction !== null && (prediction.chosen !== null || prediction.skipped),
  )

  // Deliberate extra dependency: refetch when the run changes or more of it is revealed
  useEffect(() => {
    let isStale = false
    let shown = columns.version
    fillColumns(lab, columns, ({ version }) => {
      // Re-render synchronously, because the columns are mutated in place. A canvas drawn before the next render would
      // otherwise read the new columns using indexes from a stale model.
      if (version !== shown) flushSync(rerender)
      shown = version
      return !isStale
    }).catch(setProblem)
    return () => {
      isStale = true
    }
  }, [lab, columns, run, isAnswered])
  if (problem !== null) throw problem
  return { columns, version: columns.version }
}
