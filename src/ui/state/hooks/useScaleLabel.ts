// Provides the label of a run that simulates only a part of its design: a sample, or a stored slice. Every picture of
// such a run must show it.

import { sum } from 'd3-array'
import { useEffect, useState } from 'react'
import { describeSampleFactor } from '../../../kit/util/estimate.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { Frame } from '../../../lab/run/frame.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

/** Read from the frame, because a change of load can change the factor during a run. */
function describeSample({ flow }: Frame): string | null {
  if (flow?.sample === undefined) return null
  if (flow.sample > 1) return describeSampleFactor(flow.sample)
  const servers = flow.boxes.filter(({ shape }) => shape !== 'users')
  const all = Math.round(sum(servers, ({ standsFor = 1 }) => standsFor))
  return all > servers.length ? `Simulating ${servers.length} of ${formatThousands(all)} servers` : null
}

/** "1:100 slice: simulating 1,000 of 100,000 req/s". */
async function fetchSliceLabel(lab: Lab): Promise<string | null> {
  const { line, board } = lab.getState()
  if (line === null || board.design?.slice === 1) return null
  return (await lab.describeDesign())?.slice?.label ?? null
}

export async function fetchScaleLabel(lab: Lab): Promise<string | null> {
  return describeSample(lab.getState().frame) ?? fetchSliceLabel(lab)
}

export function useScaleLabel(): { readonly text: string; readonly isSample: boolean } | null {
  const { lab } = useWorkspace()
  const sample = useLabPart(({ frame, draft }) => (draft === null ? describeSample(frame) : null))
  const line = useLabPart(({ line }) => line?.text)
  const [slice, setSlice] = useState<string | null>(null)
  // `line` is a deliberate extra dependency: the label changes when the design's text does.
  useEffect(() => void fetchSliceLabel(lab).then(setSlice), [lab, line])
  const text = sample ?? slice
  return text === null ? null : { text, isSample: sample !== null }
}
