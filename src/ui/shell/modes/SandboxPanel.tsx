// The sandbox's side panel: the summary, the timeline, the reruns and the settings.

import { useMemo } from 'react'
import { selectLines } from '../../../lab/explain/account/picture.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { lazyView } from '../../base/lazy.ts'
import { DrillOutcome } from '../../features/challenge/DrillOutcome.tsx'
import { FindFailure } from '../../features/find/FindFailure.tsx'
import { BrokenInvariants } from '../../features/sandbox/LiveOutcome.tsx'
import { RerunLabel } from '../../features/sandbox/RerunLabel.tsx'
import { RerunTable } from '../../features/sandbox/RerunTable.tsx'
import { Settings } from '../../features/sandbox/Settings.tsx'
import { Summary } from '../../features/sandbox/Summary.tsx'
import type { Experiment } from '../../features/sandbox/useExperiment.ts'
import { WhatHappened } from '../../features/sandbox/WhatHappened.tsx'
import { addHistoryEntry } from '../../state/history/visit.ts'
import { useGradedDrill } from '../../state/hooks/useGradedDrill.ts'
import { writeAddress } from '../../state/openLink.ts'
import { useWorkspace } from '../../state/workspace.ts'

const Collision = lazyView(async () => (await import('../../features/sandbox/Collision.tsx')).Collision)

interface Props {
  readonly sandbox: SandboxPicture
  readonly experiment: Experiment
}

export function SandboxPanel({ sandbox, experiment: { accounts, reruns, collision } }: Props) {
  const workspace = useWorkspace()
  const { atPlayhead, furthest } = accounts
  const drill = useGradedDrill()
  const table = reruns.isStale ? null : reruns.table
  const lines = useMemo(
    () => selectLines({ ...furthest, ...(table && { reruns: table }) }),
    [furthest, table],
  )
  const alternative = table?.rows.find(({ option }) => option)?.option ?? sandbox.alternatives[0]
  // Until the reruns are in, the alternative is chosen from the faults alone, so it would pose as the fix for an unrelated race.
  const hasBrokenInvariant = drill?.requirement.steps !== undefined
  const canCompare = !hasBrokenInvariant && alternative !== undefined && furthest.actions.length > 0
  const compare = async () => {
    await writeAddress(workspace)
    addHistoryEntry(workspace)
    await workspace.lab.compare(alternative!)
  }
  if (collision) return <Collision {...collision} />
  return (
    <>
      <RerunLabel />
      {drill ? (
        <DrillOutcome {...drill} />
      ) : (
        <Summary summary={atPlayhead.summary} figures={sandbox.figures} />
      )}
      {drill && <BrokenInvariants />}
      <WhatHappened lines={lines} sandbox={drill ? null : sandbox} />
      <RerunTable {...reruns} />
      <Settings controls={sandbox.controls} />
      <div className="sandbox-next">
        {canCompare && (
          <button type="button" className="primary" onClick={compare}>
            {`Side by side with ${alternative.name}`}
          </button>
        )}
        <FindFailure className={canCompare ? 'btn' : 'primary'} />
      </div>
    </>
  )
}
