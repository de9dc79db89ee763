// The sandbox, at every screen size: tools over the running system, and beside it what the user's actions caused.

import { ArrowLeft } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { addDrillResult } from '../../../lab/grade/drillAccount.ts'
import type { SandboxPicture } from '../../../lab/sandbox/picture.ts'
import type { Tools } from '../../../lab/sandbox/tools.ts'
import { findDoer } from '../../../lab/words/doer.ts'
import { action } from '../../actions/action.ts'
import { lessonCommands } from '../../actions/inspect.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { useShape } from '../../base/useShape.ts'
import { DrillOutcome } from '../../features/challenge/DrillOutcome.tsx'
import { FindFailure } from '../../features/find/FindFailure.tsx'
import { Tradeoff } from '../../features/lesson/Tradeoff.tsx'
import { LiveOutcome } from '../../features/sandbox/LiveOutcome.tsx'
import { Playback } from '../../features/sandbox/Playback.tsx'
import { RunLimit } from '../../features/sandbox/RunLimit.tsx'
import { SandboxHeader } from '../../features/sandbox/SandboxHeader.tsx'
import { Scene } from '../../features/sandbox/Scene.tsx'
import { Settings } from '../../features/sandbox/Settings.tsx'
import { Toolbar } from '../../features/sandbox/Toolbar.tsx'
import {
  useAccount,
  useBriefFramesWhilePlaying,
  useSandboxPicture,
} from '../../features/sandbox/useSandbox.ts'
import { useToolbox } from '../../features/sandbox/useTools.ts'
import { stepThroughAccount, WhatHappened } from '../../features/sandbox/WhatHappened.tsx'
import { BoardPlace, useBuilding } from '../../features/stage/BoardPlace.tsx'
import { useGradedDrill } from '../../state/hooks/useGradedDrill.ts'
import { addHistoryEntry } from '../../state/hooks/useRoute.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { Trouble } from '../Trouble.tsx'
import { useLayoutAttributes } from '../useLayoutAttributes.ts'
import '../../features/sandbox/sandbox.css'
import '../../features/sandbox/sandboxSmall.css'

export function SandboxLab() {
  const id = useLabPart(({ scenario }) => scenario.id)
  const isBuilding = useBuilding()
  const isPhone = useShape() === 'phone'
  const { player } = useWorkspace()
  useLayoutAttributes('learning', null)
  // A sandbox must not keep running behind another page.
  useEffect(() => player.pause, [player])
  return (
    <div className="lab sandbox">
      <SandboxHeader />
      <Trouble />
      {isBuilding ? (
        <main className="sandbox-board" data-phone={isPhone || undefined}>
          <BoardPlace />
        </main>
      ) : (
        <Body key={id} />
      )}
    </div>
  )
}

function Body() {
  const workspace = useWorkspace()
  const { player, view } = workspace
  const sandbox = useSandboxPicture()
  const isComparing = useViewPart((state) => state.isComparing)
  const compare = async () => {
    player.pause()
    await addHistoryEntry(workspace)
    view.set({ isComparing: true })
  }
  if (sandbox === null) return null
  return isComparing ? (
    <Comparison alternatives={sandbox.alternatives} onBack={() => view.set({ isComparing: false })} />
  ) : (
    <Experiment sandbox={sandbox} onCompare={compare} />
  )
}

function Experiment({ sandbox, onCompare }: { sandbox: SandboxPicture; onCompare: () => void }) {
  const toolbox = useToolbox(sandbox)
  const drill = useGradedDrill()
  const plainAccount = useAccount()
  const account = useMemo(() => addDrillResult(plainAccount, drill), [plainAccount, drill])
  const canCompare = sandbox.alternatives.length > 0 && account.actions.length > 0
  const isMine = account.actions.every(({ id }) => findDoer(id) === 'you')
  const actions = account.actions.every(({ kind }) => kind === 'tell') ? 'requests' : 'faults'
  const hasDatabase = useLabPart(({ frame }) => frame.database !== undefined)
  useSandboxKeys(toolbox.actor)
  useBriefFramesWhilePlaying()
  return (
    <>
      <main className="sandbox-body" data-has-database={hasDatabase}>
        <div className="sandbox-scene">
          <Toolbar actor={toolbox.actor} sandbox={sandbox} />
          <Scene toolbox={toolbox} />
          <RunLimit />
        </div>
        <div className="sandbox-panel">
          <Boundary what="this panel">
            {drill ? (
              <DrillOutcome requirement={drill.requirement} />
            ) : (
              <LiveOutcome figures={sandbox.figures} />
            )}
            <Settings controls={sandbox.controls} />
            <WhatHappened account={account} triggers={sandbox.triggers} isDrill={drill !== null} />
            <div className="sandbox-next">
              {canCompare && (
                <button type="button" className="primary" onClick={onCompare}>
                  {`Replay ${drill ? 'the drill' : `${isMine ? 'my' : 'these'} ${actions}`} with ${sandbox.alternatives[0]}`}
                </button>
              )}
              <FindFailure className={canCompare ? 'btn' : 'primary'} />
            </div>
          </Boundary>
        </div>
      </main>
      <Playback account={account} />
    </>
  )
}

function Comparison({ alternatives, onBack }: { alternatives: readonly string[]; onBack: () => void }) {
  const [chosen, setChosen] = useState(0)
  return (
    <>
      <main className="sandbox-comparison">
        <Boundary what="the trade-off">
          <Tradeoff alternative={chosen} />
        </Boundary>
      </main>
      <footer className="sandbox-playback">
        {/* biome-ignore lint/a11y/noAutofocus: the button that had the focus is gone */}
        <button type="button" className="btn" autoFocus onClick={onBack}>
          <ArrowLeft size={18} aria-hidden /> Back to the sandbox
        </button>
        {alternatives.length > 1 && (
          <fieldset className="sandbox-alternatives" aria-label="Compare with">
            <span aria-hidden>Compare with</span>
            {alternatives.map((name, i) => (
              <button
                key={name}
                type="button"
                className="btn"
                aria-pressed={i === chosen}
                onClick={() => setChosen(i)}
              >
                {name}
              </button>
            ))}
          </fieldset>
        )}
      </footer>
    </>
  )
}

function useSandboxKeys(tools: Tools): void {
  const workspace = useWorkspace()
  useEffect(() => {
    const make = (id: string, title: string, key: string, run: () => void) =>
      action({ id, title, keys: [key], run, group: 'Playback' })
    lessonCommands.set(workspace, [
      make('move.nextBeat', 'Next step', 'PageDown', () => stepThroughAccount(workspace, 1)),
      make('move.previousBeat', 'Previous step', 'PageUp', () => stepThroughAccount(workspace, -1)),
      make('select.none', 'Put the tool down', 'Escape', () => {
        tools.send({ type: 'CANCEL' })
        workspace.view.set({ selection: null })
      }),
    ])
    return () => void lessonCommands.delete(workspace)
  }, [workspace, tools])
}
