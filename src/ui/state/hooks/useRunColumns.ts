// The run in columns, kept up with what the lab has: each part is drawn as it comes, and only what is new is asked for
// when the run grows or is edited.

import { useEffect, useReducer, useState } from 'react'
import { flushSync } from 'react-dom'
import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { fillColumns, keptColumns } from '../runColumns.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

export interface ShownColumns {
  readonly columns: RunColumns
  /** Another number whenever they have changed. */
  readonly version: number
}

export function useRunColumns(): ShownColumns {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const columns = keptColumns(useLabPart((state) => state.scenario))
  const [, rerender] = useReducer((count: number) => count + 1, 0)
  const [problem, setProblem] = useState<unknown>(null)
  // An answer lifts the horizon without changing the run.
  const isAnswered = useLabPart(
    ({ prediction }) => prediction !== null && (prediction.chosen !== null || prediction.skipped),
  )

  // Deliberate extra dependency: another run, or more of it, has other columns
  useEffect(() => {
    let isStale = false
    let shown = columns.version
    fillColumns(lab, columns, ({ version }) => {
      // The columns change in place. A canvas that is drawn before the next render would index them with a stale model.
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
