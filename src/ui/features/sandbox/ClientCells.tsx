// Each client's recent requests, as a row of cells. Selecting a cell traces its worst request.

import { type MouseEvent, memo } from 'react'
import { SLOT_STATES, SLOT_US, type SlotState } from '../../../lab/run/frame.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { frameOfSide } from '../../state/sides.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

const MAX_CLIENTS = 4
const SLOT_TITLES: Readonly<Record<SlotState, string>> = {
  idle: 'no request',
  ok: 'answered',
  waiting: 'no reply',
  failed: 'failed',
  wrong: 'stale, lost or wrong',
}

export function ClientCells({ isCompared = false }: { readonly isCompared?: boolean }) {
  const count = useLabPart(({ frame }) => Math.min(MAX_CLIENTS, frame.clientStatus.length))
  return (
    <div className="client-timelines">
      {Array.from({ length: count }, (_, i) => (
        <Row key={i} index={i} isCompared={isCompared} />
      ))}
    </div>
  )
}

const Row = memo(function Row({
  index,
  isCompared,
}: {
  readonly index: number
  readonly isCompared: boolean
}) {
  const { lab, view } = useWorkspace()
  const clientOf = (state: LabState) => frameOfSide(state, isCompared).clientStatus[index]
  const name = useLabPart((state) => clientOf(state)?.name)
  const slots = useLabPart((state) => clientOf(state)?.slots.join(' ') ?? '').split(' ') as SlotState[]
  const mixed = useLabPart((state) => clientOf(state)?.mixedSlots?.join(' ') ?? '').split(' ')
  const summary = [...new Set(slots)].map((slot) => SLOT_TITLES[slot]).join(', ')
  const trace = ({ target, currentTarget }: MouseEvent) => {
    const { atUs, clientStatus } = frameOfSide(lab.getState(), isCompared)
    const pressed = [...currentTarget.children].indexOf(target as Element)
    const slot = (slots[pressed] ?? 'idle') === 'idle' ? findWorstSlot(slots) : pressed
    const fromUs = (Math.floor(atUs / SLOT_US) - (slots.length - 1 - slot)) * SLOT_US
    view.set({ traced: { client: clientStatus[index]!.id, fromUs, untilUs: fromUs + SLOT_US, isCompared } })
  }
  return (
    <>
      <span>{name}</span>
      <button type="button" aria-label={`Trace a recent request of ${name}: ${summary}`} onClick={trace}>
        {slots.map((slot, i) => (
          <i
            key={i}
            data-slot={slot}
            data-mixed={mixed.includes(String(i)) || undefined}
            title={SLOT_TITLES[slot]}
          />
        ))}
      </button>
    </>
  )
})

function findWorstSlot(slots: readonly SlotState[]): number {
  return slots.lastIndexOf(SLOT_STATES.findLast((state) => slots.includes(state))!)
}
