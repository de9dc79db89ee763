// A running board that cannot be edited, for a story, a graded run, a comparison or an audience.

import { useMemo, useRef } from 'react'
import type { Board } from '../../../design/canvas.ts'
import { type StageItem, stageItemKey } from '../../base/selectable.ts'
import type { FlowFigureProps } from '../flow/FlowFigure.tsx'
import { buildGraph } from '../flow/graph.ts'
import { chooseSample, thinSample } from '../flow/pace.ts'
import { placeAt } from '../flow/Server.tsx'
import { SampleNote } from '../flow/Traffic.tsx'
import { centre, type Point } from '../shared/geometry.ts'
import { useBox } from '../shared/useBox.ts'
import { useStageGestures } from '../stage/useStageGestures.ts'
import { arrange, MAX_FIT_ZOOM, NARROW_PX } from './arrange.ts'
import { measureBounds, routeArrows } from './arrows.ts'
import { listItems, listLinks } from './items.ts'
import { ArrowDots, describeArrow, LiveArrow } from './LiveArrow.tsx'
import { LiveCard, ZoomInButton } from './LiveCard.tsx'
import { readBoard, toTarget } from './live.ts'
import { Backdrop } from './Shapes.tsx'
import '../flow/flow.css'

const MARGIN_PX = 20

interface Props extends FlowFigureProps {
  readonly board: Board
  readonly onZoom: (component: string) => void
}

export function BoardFigure(props: Props) {
  const { flow, cluster, atUs, usPerSecond, caption, onZoom, onSelect } = props
  const box = useRef<HTMLDivElement>(null)
  const room = useBox(box)
  const { cards, notes, frames, arrows, bounds } = useGeometry(props, room.width < NARROW_PX)
  const live = useMemo(() => readBoard(flow, cluster), [flow, cluster])
  const stop = (item: StageItem, at: Point) => {
    const thing = toTarget(live, item)
    return { key: stageItemKey(thing), thing, at }
  }
  const cardStops = cards.map((card) => stop({ kind: 'node', id: card.name }, centre(card)))
  const arrowStops = arrows.map(({ from, to, middle }) => stop({ kind: 'link', a: from, b: to }, middle))
  const handsOf = useStageGestures(box, [...cardStops, ...arrowStops], props)
  const press = (key: string, words: readonly (string | null | undefined)[]) =>
    onSelect && { role: 'button', 'aria-label': words.filter(Boolean).join(', '), ...handsOf(key) }
  const chosen = chooseSample(flow.traffic ?? [], usPerSecond)
  const sample = chosen && thinSample(chosen)
  const zoom = Math.min(MAX_FIT_ZOOM, room.width / bounds.w, room.height / bounds.h)
  const { x, y } = centre(bounds)
  return (
    <div ref={box} className="figure-box stage flow">
      <section
        className="flow-surface board"
        aria-label={`System: ${cards.map(({ title }) => title).join(', ')}`}
      >
        <div className="board-fixed" style={{ transform: `scale(${zoom}) translate(${-x}px, ${-y}px)` }}>
          <svg className="flow-layer" role="presentation">
            <Backdrop frames={frames} notes={notes} />
            {arrows.map((arrow, i) => {
              const status = live.readArrow(arrow.from, arrow.to)
              return (
                <g
                  key={arrow.key}
                  className="board-arrow"
                  {...press(arrowStops[i]!.key, describeArrow(arrow, status))}
                >
                  <LiveArrow arrow={arrow} status={status} />
                </g>
              )
            })}
            {sample && <ArrowDots arrows={arrows} cards={live.cards} sample={sample} atUs={atUs} />}
          </svg>
          {cards.map((card, i) => {
            const status = live.cards.get(card.name)
            const words = [card.title, card.noun, status?.load, status?.alarm, ...(status?.badges ?? [])]
            return (
              <div key={card.key} style={placeAt(card)}>
                <LiveCard card={card} status={status} {...press(cardStops[i]!.key, words)} />
                <ZoomInButton card={card} onPress={() => onZoom(card.name)} isTabStop />
              </div>
            )
          })}
        </div>
      </section>
      <div className="flow-foot">
        {caption}
        {sample && <SampleNote sample={sample} />}
      </div>
    </div>
  )
}

function useGeometry({ board, flow }: Props, isNarrow: boolean) {
  const calls = useMemo(() => JSON.stringify(buildGraph(flow).calls), [flow])
  return useMemo(() => {
    const arranged = arrange(board, isNarrow)
    const arrows = routeArrows(listLinks(board.design, JSON.parse(calls)), arranged.cards, arranged.notes)
    return { ...arranged, arrows, bounds: measureBounds(listItems(arranged), arrows, MARGIN_PX) }
  }, [board, calls, isNarrow])
}
