// The whiteboard's arrows, with their policies, their request dots and the selected flow's step numbers.

import { memo, use } from 'react'
import { isSameJson } from '../../../../kit/util/sameJson.ts'
import { type Arrow, numberHops } from '../../../figures/board/arrows.ts'
import { describeArrow, LiveArrow } from '../../../figures/board/LiveArrow.tsx'
import type { ArrowStatus } from '../../../figures/board/live.ts'
import { HopBadge } from '../../../figures/board/Shapes.tsx'
import { useEditorPart } from '../useEditor.ts'
import { LiveContext, RequestDots, useSelectedFlow } from './live.tsx'
import { usePressable } from './Nodes.tsx'
import { useBoard } from './useBoard.ts'

export const Arrows = memo(function Arrows({ arrows }: { readonly arrows: readonly Arrow[] }) {
  const selected = useSelectedFlow()
  return (
    <>
      <svg className="flow-layer" role="presentation">
        {arrows.map((arrow) => (
          <ArrowWithStatus key={arrow.key} arrow={arrow} />
        ))}
      </svg>
      <svg className="flow-layer" aria-hidden="true">
        <RequestDots arrows={arrows} />
        {selected &&
          arrows.map((arrow) => {
            const hops = numberHops(selected.flow, arrow)
            return hops && <HopBadge key={arrow.key} at={arrow.middle} hops={hops} color={selected.color} />
          })}
      </svg>
    </>
  )
})

const ArrowWithStatus = memo(function ArrowWithStatus({ arrow }: { readonly arrow: Arrow }) {
  return <ArrowButton arrow={arrow} status={use(LiveContext).readArrow(arrow.from, arrow.to)} />
})

interface ButtonProps {
  readonly arrow: Arrow
  readonly status: ArrowStatus | undefined
}

/** Every sample of the run has new statuses, but an arrow's rarely differs from the last. */
const isUnchanged = (a: ButtonProps, b: ButtonProps) => a.arrow === b.arrow && isSameJson(a.status, b.status)

const ArrowButton = memo(function ArrowButton({ arrow, status }: ButtonProps) {
  const { key, from, to } = arrow
  const board = useBoard()
  const selected = useSelectedFlow()
  const isRecording = useEditorPart((state) => state.isRecording)
  const hops = selected ? numberHops(selected.flow, arrow) : ''
  const pressable = usePressable(key, [...describeArrow(arrow, status), hops && `step ${hops}`])
  const isDimmed = selected !== null && hops === '' && !isRecording
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: `pressable` makes it a button
    <g
      className="board-arrow"
      data-dimmed={isDimmed || undefined}
      {...pressable}
      onClick={({ detail: clicks }) =>
        board.pressWithTool(key) || (clicks < 2 && board.editor.pressConnection(from, to))
      }
    >
      <LiveArrow
        arrow={arrow}
        status={status}
        color={hops ? selected?.color : undefined}
        isDimmed={isDimmed}
      />
    </g>
  )
}, isUnchanged)
