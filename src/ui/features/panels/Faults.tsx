// Lists the active faults, each with its effect and a heal button, plus a menu for injecting more.

import { ChevronDown, X } from 'lucide-react'
import { canHeal, inject, systemActions, worldActions } from '../../actions/faults.ts'
import { openImpact } from '../../actions/impact.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { useLab, useLabPart, useOffers, useWorkspace } from '../../state/workspace.ts'
import { Interventions } from './Interventions.tsx'

export function Faults() {
  const workspace = useWorkspace()
  const { onAnything } = useOffers()
  const hasFaults = useLabPart(canHeal)
  const hasChips = useLabPart((state) => canHeal({ ...state, compare: null }))
  return (
    <>
      <section className="faults" aria-label="Faults">
        <div className="faults-head">
          <h3>Active faults</h3>
          <ActionsButton
            label="Choose a fault"
            className="btn framed"
            actions={() => [...worldActions(workspace), ...systemActions(workspace, onAnything, null)]}
          >
            Choose a fault <ChevronDown size={14} />
          </ActionsButton>
          {hasFaults && (
            <button type="button" className="btn framed" onClick={() => inject(workspace, { kind: 'heal' })}>
              Heal all <kbd>H</kbd>
            </button>
          )}
        </div>
        {hasChips ? <Chips /> : <p className="muted">None. Select a node and press X, or choose a fault.</p>}
      </section>
      <Interventions />
    </>
  )
}

function Chips() {
  const workspace = useWorkspace()
  const { frame } = useLab()
  return (
    <ul className="chips">
      {frame.faults
        .filter(({ id }) => id !== frame.manual?.fault)
        .map((fault) => (
          <li key={fault.id} className="chip">
            <i className="swatch" aria-hidden />
            <button
              type="button"
              className="chip-title"
              aria-haspopup="dialog"
              onClick={() => openImpact(workspace, fault.id)}
            >
              <span>{fault.title}</span> <span className="muted">{fault.effect}</span>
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
