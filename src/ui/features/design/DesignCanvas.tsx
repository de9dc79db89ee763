// The Design page's canvas: the whiteboard or one component's servers, under the fault tools.

import { use, useEffect, useLayoutEffect, useRef } from 'react'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { lazyView } from '../../base/lazy.ts'
import { toTarget } from '../../figures/board/live.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useLabPart, useViewPart } from '../../state/workspace.ts'
import { CollisionSubject, Hint, ToolOverlay, useStroke, useToolHandlers } from '../sandbox/Scene.tsx'
import { type Toolbox, useToolState } from '../sandbox/useTools.ts'
import { DotLegend, LiveContext, useIsRunning } from './board/live.tsx'
import { useBoard, useBoardPart } from './board/useBoard.ts'
import { focusItem } from './board/useBoardKeys.ts'
import { Whiteboard } from './board/Whiteboard.tsx'
import '@xyflow/react/base.css'
import '../../figures/flow/flow.css'
import '../../figures/flow/wires.css'
import './board/board.css'

const ZoomedComponent = lazyView(async () => (await import('../stage/FlowStage.tsx')).ZoomedComponent)

/** The smallest zoom at which a card's title is 12 px high. The text lists the whole design, so the canvas need not. */
const READABLE_ZOOM = 0.8

interface Props {
  readonly toolbox: Toolbox
  readonly isBesideText: boolean
}

export function DesignCanvas({ toolbox, isBesideText }: Props) {
  const board = useBoard()
  const surface = useRef<HTMLDivElement>(null)
  const room = useBox(surface)
  const isRunning = useIsRunning()
  const zoomed = useBoardPart((state) => (isRunning ? state.zoomed : null))
  const { tool } = useToolState(toolbox.actor).context
  const stroke = useStroke(surface, toolbox.actor, tool === 'partition' || zoomed !== null)
  useLayoutEffect(() => {
    if (room.width > 0) board.setRoom(room, isBesideText)
  }, [board, room, isBesideText])
  useLayoutEffect(() => board.store.set({ isBreaking: tool !== 'select' }), [board, tool])
  useEffect(() => {
    if (!isRunning) toolbox.actor.send({ type: 'TAKE', tool: 'select' })
  }, [toolbox.actor, isRunning])
  return (
    <section className="design-canvas" aria-label="Canvas">
      {(tool !== 'select' || stroke !== null) && <Hint actor={toolbox.actor} />}
      <div ref={surface} className="flow" data-tool={tool} data-zoomed={zoomed ?? undefined}>
        <CollisionSubject>
          {' '}
          {zoomed !== null ? (
            <Zoomed component={zoomed} toolbox={toolbox} />
          ) : (
            room.width > 0 &&
            room.height > 0 && (
              <Whiteboard surface={surface} room={room} minFitZoom={isBesideText ? READABLE_ZOOM : 0} />
            )
          )}
        </CollisionSubject>
        <ToolOverlay toolbox={toolbox} box={surface} stroke={stroke} />
        <FollowRun toolbox={toolbox} />
      </div>
      {zoomed === null && <DotLegend figure={surface} />}
    </section>
  )
}

/** Tells the board which servers and calls exist now. It is a component, so that only it renders as the run plays. */
function FollowRun({ toolbox }: Pick<Props, 'toolbox'>) {
  const [board, live] = [useBoard(), use(LiveContext)]
  useLayoutEffect(() => {
    if (!isSameJson(live.calls, board.store.get().calls)) board.store.set({ calls: live.calls })
    board.strike = (item) =>
      live.cards.size > 0 && toolbox.actor.send({ type: 'PRESS', target: toTarget(live, item) })
  })
  return null
}

function Zoomed({ component, toolbox }: Pick<Props, 'toolbox'> & { readonly component: string }) {
  const board = useBoard()
  // React Flow draws the cards one render after the board returns.
  useEffect(() => () => void setTimeout(() => focusItem(`component ${component}`)), [component])
  return (
    <ZoomedComponent
      component={component}
      frame={useLabPart(({ frame }) => frame)}
      handlers={useToolHandlers(toolbox)}
      selected={useViewPart((view) => view.selection)}
      onClose={() => board.zoomInto(null)}
    />
  )
}
