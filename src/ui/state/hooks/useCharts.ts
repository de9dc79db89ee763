// Chart data for the run. Refetched when the run changes, or when more of the run may be shown to the user.

import { useEffect, useState } from 'react'
import type { ChartsPicture } from '../../../lab/run/charts/charts.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

/**
 * The time up to which results may be shown. An unanswered prediction question hides everything after the question, or
 * after the playhead if the playhead is further ahead.
 */
function revealedUntilUs({ run: { predict }, prediction, frame }: LabState): number {
  const isAnswered = prediction === null || prediction.chosen !== null || prediction.skipped
  return isAnswered || predict === null ? Number.POSITIVE_INFINITY : Math.max(predict.atUs, frame.atUs)
}

export function useCharts(): ChartsPicture | null {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const knownUs = useLabPart(revealedUntilUs)
  const beside = useLabPart(
    ({ compare }) => compare && JSON.stringify([compare.against, compare.parting?.atUs]),
  )
  const [picture, setPicture] = useState<ChartsPicture | null>(null)

  // Deliberate extra dependency: refetch when the run or its revealed range changes
  useEffect(() => {
    let isStale = false
    void lab.charts().then((found) => {
      if (!isStale) setPicture(found)
    })
    return () => {
      isStale = true
    }
  }, [lab, run, knownUs, beside])
  return picture
}
