// What was measured over the time of the run: asked for again when the run has become another, or when more of it may be known.

import { useEffect, useState } from 'react'
import type { ChartsPicture } from '../../../lab/run/charts/charts.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

/** Before a question is answered, what lies behind it may not be known, unless somebody has gone there all the same. */
function knownUntil({ run: { predict }, prediction, frame }: LabState): number {
  const isAnswered = prediction === null || prediction.chosen !== null || prediction.skipped
  return isAnswered || predict === null ? Number.POSITIVE_INFINITY : Math.max(predict.atUs, frame.atUs)
}

export function useCharts(): ChartsPicture | null {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const knownUs = useLabPart(knownUntil)
  const beside = useLabPart(
    ({ compare }) => compare && JSON.stringify([compare.against, compare.parting?.atUs]),
  )
  const [picture, setPicture] = useState<ChartsPicture | null>(null)

  // Deliberate extra dependency: another run, or more of it, was measured anew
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
