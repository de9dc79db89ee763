// The sandbox's side panel: what the system guarantees, what clients see, the settings, and what each action caused.

import { useState } from 'react'
import type { Account } from '../../../lab/explain/account/picture.ts'
import { findActor } from '../../../lab/run/words/actor.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { DrillResult } from '../../../lab/tools/grade/drillAccount.ts'
import { DrillOutcome } from '../../features/challenge/DrillOutcome.tsx'
import { FindFailure } from '../../features/find/FindFailure.tsx'
import { ClientStatus } from '../../features/sandbox/ClientStatus.tsx'
import { BrokenInvariants } from '../../features/sandbox/LiveOutcome.tsx'
import { Settings } from '../../features/sandbox/Settings.tsx'
import { WhatHappened } from '../../features/sandbox/WhatHappened.tsx'

interface Props {
  readonly sandbox: SandboxPicture
  readonly account: Account
  readonly drill: DrillResult | null
  readonly onCompare: () => void
}

export function SandboxPanel({ sandbox, account, drill, onCompare }: Props) {
  const [isExpanded, setExpanded] = useState(false)
  // The alternative is chosen from the faults alone, so it would pose as the fix for an unrelated race.
  const hasBrokenInvariant = drill?.requirement.steps !== undefined
  const canCompare = !hasBrokenInvariant && sandbox.alternatives.length > 0 && account.actions.length > 0
  const isMine = account.actions.every(({ id }) => findActor(id) === 'you')
  const actions = account.actions.every(({ kind }) => kind === 'tell') ? 'actions' : 'faults'
  return (
    <>
      {!isExpanded && (
        <>
          {drill ? (
            <DrillOutcome requirement={drill.requirement} />
          ) : (
            <ClientStatus figures={sandbox.figures} />
          )}
          {drill && <BrokenInvariants />}
          <Settings controls={sandbox.controls} guarantee={sandbox.guarantee} />
        </>
      )}
      <WhatHappened
        account={account}
        triggers={sandbox.triggers}
        isDrill={drill !== null}
        isExpanded={isExpanded}
        setExpanded={setExpanded}
      />
      <div className="sandbox-next">
        {canCompare && (
          <button type="button" className="primary" onClick={onCompare}>
            {`Replay ${drill ? 'the drill' : `${isMine ? 'my' : 'these'} ${actions}`} with ${sandbox.alternatives[0]}`}
          </button>
        )}
        <FindFailure className={canCompare ? 'btn' : 'primary'} />
      </div>
    </>
  )
}
