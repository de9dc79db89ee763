// What is broken now, each with what it did so far and its way back; and the menu to break more.

import { ChevronDown, X } from 'lucide-react'
import { inject, tellActions, worldActions } from '../actions/faults.ts'
import { openImpact } from '../actions/impact.ts'
import { ActionsButton } from '../actions/Menus.tsx'
import { printed } from '../base/keys.ts'
import { BoardButton } from '../features/stage/BoardPlace.tsx'
import { useLab, useLabPart, useOffers, useWorkspace } from '../state/workspace.ts'
import { SeenBar } from './SeenBar.tsx'

export function Faults() {
  const workspace = useWorkspace()
  const { onAnything } = useOffers()
  const isSeen = useLabPart(({ seen }) => seen !== null)
  const isWhole = useLabPart(({ frame }) => frame.faults.length === 0)
  const isMine = useLabPart(({ frame }) => frame.faults.every(({ isPlanned }) => !isPlanned))
  if (isSeen) return <SeenBar />
  return (
    <section className="faults" aria-label="Faults">
      {isWhole ? (
        <p className="quiet">No faults. Select a node and press X, or choose a fault.</p>
      ) : (
        <>
          <h2>{isMine ? 'Your faults' : 'Active faults'}</h2>
          <Chips />
          <button type="button" className="btn" onClick={() => inject(workspace, { kind: 'heal' })}>
            Heal all <kbd>H</kbd>
          </button>
        </>
      )}
      <span className="bar-space" />
      <Undo />
      <ActionsButton
        label="Choose a fault"
        actions={() => [...worldActions(workspace), ...tellActions(workspace, onAnything, null)]}
      >
        Choose a fault <ChevronDown size={14} />
      </ActionsButton>
      <BoardButton id="board.open" />
    </section>
  )
}

export function Chips() {
  const workspace = useWorkspace()
  const { frame } = useLab()
  const isRoomy = frame.faults.reduce((sum, { title, effect }) => sum + title.length + effect.length, 0) < 60
  return (
    <ul className="chips">
      {frame.faults.map((fault) => (
        <li key={fault.id} className="chip" title={fault.effect}>
          <i className="swatch" aria-hidden />
          <button
            type="button"
            className="chip-title"
            aria-haspopup="dialog"
            onClick={() => openImpact(workspace, fault.id)}
          >
            <span>{fault.title}</span>{' '}
            <span className={isRoomy ? 'quiet chip-effect' : 'vh'}>{fault.effect}</span>
          </button>
          <button
            type="button"
            className="icon"
            aria-label={`Heal: ${fault.title}`}
            onClick={() => inject(workspace, { kind: 'heal', fault: fault.id })}
          >
            <X size={14} />
          </button>
        </li>
      ))}
    </ul>
  )
}

function Undo() {
  const { lab, player } = useWorkspace()
  const { canUndo, canRedo, lastAction } = useLab()
  const stopAnd = (verb: () => Promise<unknown>) => () => {
    player.pause()
    void verb()
  }
  return (
    <>
      {canUndo && (
        <button
          type="button"
          className="btn"
          title={lastAction === null ? undefined : `Undo: ${lastAction}`}
          onClick={stopAnd(() => lab.undo())}
        >
          Undo <kbd>{printed('Mod+z')}</kbd>
        </button>
      )}
      {canRedo && (
        <button type="button" className="btn" onClick={stopAnd(() => lab.redo())}>
          Redo
        </button>
      )}
    </>
  )
}
