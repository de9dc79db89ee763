// The "What clients see" panel: the current status, a timeline for each client, and the totals so far.

import { memo } from 'react'
import type { OutcomeFigure } from '../../../kit/sandbox/sandbox.ts'
import type { SlotState } from '../../../lab/run/frame.ts'
import { useLabPart } from '../../state/workspace.ts'
import { describeClients } from './describeClients.ts'
import { FlowTable } from './FlowTable.tsx'
import { LiveOutcome } from './LiveOutcome.tsx'

const MAX_TIMELINES = 4
const SLOT_TITLES: Readonly<Record<SlotState, string>> = {
  idle: 'no request',
  ok: 'answered',
  waiting: 'no reply',
  failed: 'failed',
  wrong: 'stale, lost or wrong',
}

export function ClientStatus({ figures }: { readonly figures: readonly OutcomeFigure[] }) {
  const text = useLabPart(({ frame }) => describeClients(frame).text)
  const isHarmed = useLabPart(({ frame }) => describeClients(frame).isHarmed)
  const count = useLabPart(({ frame }) => Math.min(MAX_TIMELINES, frame.clientStatus.length))
  return (
    <section className="client-status" aria-labelledby="client-status">
      <h2 id="client-status">What clients see</h2>
      <p className="client-headline" data-harmed={isHarmed || undefined} translate="no">
        {text.replace(/(\d) (m?s)\b/g, '$1\u00a0$2')}
      </p>
      <div className="client-timelines">
        {Array.from({ length: count }, (_, i) => (
          <Timeline key={i} index={i} />
        ))}
      </div>
      <FlowTable />
      <LiveOutcome figures={figures} />
    </section>
  )
}

const Timeline = memo(function Timeline({ index }: { readonly index: number }) {
  const name = useLabPart(({ frame }) => frame.clientStatus[index]?.name)
  const slots = useLabPart(({ frame }) => frame.clientStatus[index]?.slots.join(' ') ?? '').split(
    ' ',
  ) as SlotState[]
  const mixed = useLabPart(({ frame }) => frame.clientStatus[index]?.mixedSlots?.join(' ') ?? '').split(' ')
  const summary = [...new Set(slots)].map((slot) => SLOT_TITLES[slot]).join(', ')
  return (
    <>
      <span>{name}</span>
      <span role="img" aria-label={`Recent requests of ${name}: ${summary}`}>
        {slots.map((slot, i) => (
          <i
            key={i}
            data-slot={slot}
            data-mixed={mixed.includes(String(i)) || undefined}
            title={SLOT_TITLES[slot]}
          />
        ))}
      </span>
    </>
  )
})
