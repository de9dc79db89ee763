// Drives the reruns behind the table, one slice per call, so that playback and clicks come in between.

import { useEffect, useState } from 'react'
import type { Account, RerunTable } from '../../../lab/explain/account/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { labelProse } from '../../state/nodeLabels.ts'
import { usePlaying } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

/** During playback, the table is updated once the run is this far ahead of it. */
const PLAYBACK_STEP_US = 1_000_000

export interface Reruns {
  readonly table: RerunTable | null
  /** True if the table is that of the run before the latest edit. */
  readonly isStale: boolean
  readonly isRunning: boolean
  /** Set if the reruns wait for a request, as they do under load. */
  readonly start: (() => void) | null
}

interface Job {
  readonly tree: LabState['tree']
  readonly untilUs: number
}

/** `account` is null while it is still that of the run before the latest edit. */
export function useReruns(account: Account | null): Reruns {
  const { lab, player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const tree = useLabPart((state) => state.tree)
  const isUnderLoad = useLabPart(({ frame }) => frame.flow !== null)
  const hasChange = useLabPart(({ frame }) => frame.brokenRules.length > 0) || account?.actions.length !== 0
  const [job, setJob] = useState<Job | null>(null)
  const [done, setDone] = useState<(Job & { readonly table: RerunTable }) | null>(null)
  const isRunning = job?.tree === tree && (done?.tree !== tree || done.untilUs !== job.untilUs)
  const isStale = done?.tree !== tree
  const behindUs =
    account === null ? 0 : account.untilUs - (isStale ? Number.NEGATIVE_INFINITY : done.untilUs)
  const isDue = hasChange && behindUs > (isPlaying && !isUnderLoad ? PLAYBACK_STEP_US : 0)
  const start = () => isRunning || setJob({ tree, untilUs: account!.untilUs })
  if (isDue && !isUnderLoad && !isRunning) start()
  useEffect(() => {
    if (job?.tree !== tree) return
    let isCurrent = true
    const runSlice = async (): Promise<void> => {
      const table = await lab.rerun(job.untilUs)
      if (isCurrent)
        return table === null ? runSlice() : setDone({ ...job, table: labelProse(lab.getState(), table) })
    }
    // The lab reports its own errors.
    runSlice().catch(() => {})
    return () => {
      isCurrent = false
    }
  }, [lab, job, tree])
  return {
    table: hasChange ? (done?.table ?? null) : null,
    isStale,
    isRunning,
    start: isUnderLoad && isDue ? start : null,
  }
}
