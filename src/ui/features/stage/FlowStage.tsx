// The main figure for a system under load.

import { ZoomOut } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Board } from '../../../design/canvas.ts'
import type { Design } from '../../../design/design.ts'
import { BoardFigure } from '../../figures/board/BoardFigure.tsx'
import { FlowFigure, type FlowFigureProps } from '../../figures/flow/FlowFigure.tsx'
import { focusOn } from '../../figures/flow/focus.ts'
import { needsSampling } from '../../figures/flow/pace.ts'
import { useMoment, usePlaying } from '../../state/player.ts'
import { hasCanvas } from '../../state/view.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import type { FigureProps } from './figureProps.ts'
import { ScaleLabel } from './ScaleLabel.tsx'

const MAX_ZOOM = 1.35
/** Up to this size, a text design that was never arranged has the same columns here as on its board. */
const MAX_UNARRANGED = 8
/** One element, so that it does not make the memoized figure render again. */
const CAPTION = <ScaleLabel />
const STILL_US_PER_SECOND = 100_000

export function FlowStage(props: FigureProps) {
  const { flow, cluster, atUs } = props.frame
  if (props.handlers !== null) return <LiveFlow {...props} />
  return <FlowFigure flow={flow!} cluster={cluster} atUs={atUs} usPerSecond={STILL_US_PER_SECOND} isSampled />
}

/** Undefined for a run without a board, such as a lesson. */
function useRunningBoard(isCompared: boolean): Board | undefined {
  const { lab } = useWorkspace()
  const canvas = useLabPart(({ board }) => board.canvas)
  const stored = useLabPart(({ board, line }) => (line?.isOwn ? board.design : null))
  const text = useLabPart((state) =>
    state.board.design === null && hasCanvas(state) ? state.line?.text : undefined,
  )
  const [resolved, setResolved] = useState<{ text: string; design: Design } | null>(null)
  useEffect(() => {
    if (text !== undefined)
      void lab.describeDesign().then((model) => setResolved(model && { text, design: model.design }))
  }, [lab, text])
  const own = stored ?? (resolved?.text === text ? resolved?.design : undefined)
  // The sandbox's small design has no arrangement to follow, and the flow layout shows its servers.
  const startsOnBoard = useLabPart(({ scenario }) => !scenario.id.endsWith('/sandbox')) && stored !== null
  const isDrawn = Object.keys(canvas.positions).length + canvas.notes.length + canvas.groups.length > 0
  const design = own && (startsOnBoard || isDrawn || own.components.length > MAX_UNARRANGED) ? own : undefined
  // As text, because every frame brings a new copy, and the layout must not be redone for each.
  const compared = useLabPart(({ compare }) =>
    isCompared && compare?.design ? JSON.stringify(compare.design) : null,
  )
  return useMemo(
    () => design && { design: compared === null ? design : JSON.parse(compared), canvas },
    [design, compared, canvas],
  )
}

function LiveFlow(props: FigureProps) {
  const board = useRunningBoard(props.isCompared === true)
  const [zoomed, setZoomed] = useState<string | null>(null)
  const figure = { ...useLiveFigure(props), caption: CAPTION }
  if (zoomed !== null)
    return <ZoomedComponent {...props} component={zoomed} caption={CAPTION} onClose={() => setZoomed(null)} />
  return board ? <BoardFigure {...figure} board={board} onZoom={setZoomed} /> : <FlowFigure {...figure} />
}

interface ZoomProps extends FigureProps {
  readonly component: string
  readonly onClose: () => void
  readonly caption?: FlowFigureProps['caption']
}

/** One component of a board, with its servers, queues or replicas. */
export function ZoomedComponent({ component, onClose, caption, ...props }: ZoomProps) {
  const figure = useLiveFigure(props)
  const close = useRef<HTMLButtonElement>(null)
  useEffect(() => close.current!.focus(), [])
  const flow = useMemo(() => focusOn(figure.flow, component), [figure.flow, component])
  return (
    <>
      <FlowFigure {...figure} flow={flow} caption={caption} />
      <button type="button" className="btn framed stage-zoom-out" ref={close} onClick={onClose}>
        <ZoomOut size={16} aria-hidden /> Whole design
      </button>
    </>
  )
}

function useLiveFigure({
  frame: { flow, cluster, rowAtUs },
  handlers,
  selected,
}: FigureProps): FlowFigureProps {
  const { player } = useWorkspace()
  const { usPerSecond, isPlaying } = usePlaying(player)
  return {
    flow: flow!,
    ...{ cluster, usPerSecond, isPlaying, selected },
    atUs: Math.max(rowAtUs, useMoment(player)),
    isSampled: needsSampling(flow!.hopUs, usPerSecond),
    maxZoom: MAX_ZOOM,
    ...handlers,
  }
}
