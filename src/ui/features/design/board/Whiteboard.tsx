// The editable board. React Flow provides dragging, selection, resizing, the connection gesture and the viewport.

import { ReactFlow, type ReactFlowProps, ViewportPortal } from '@xyflow/react'
import { type MouseEvent, type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { isTyping } from '../../../base/keys.ts'
import { NEW_FRAME } from '../../../figures/board/arrange.ts'
import { type Arrow, routeArrows } from '../../../figures/board/arrows.ts'
import { listItems, listLinks } from '../../../figures/board/items.ts'
import { withBoxes } from '../../../figures/board/moves.ts'
import { centerOn } from '../../../figures/board/space.ts'
import { MAX_ZOOM } from '../../../figures/flow/useViewport.ts'
import { ZoomButtons } from '../../../figures/flow/ZoomButtons.tsx'
import { boxAt, enclose, type Point, type Size } from '../../../figures/shared/geometry.ts'
import { labelOperations } from '../flows/describeOperation.ts'
import { useEditorPart } from '../useEditor.ts'
import { Arrows } from './Arrows.tsx'
import { addFrame, addNote } from './commands.ts'
import { type BoardController, parseKey } from './controller.ts'
import { applyChanges, toNode } from './flowNodes.ts'
import { type ItemNode, MIN_FRAME, NODE_TYPES } from './Nodes.tsx'
import { SelectionTools } from './SelectionTools.tsx'
import { useBoard, useBoardPart } from './useBoard.ts'
import { focusItem, listStops, useBoardKeys } from './useBoardKeys.ts'
import { useBoardViewport } from './useBoardViewport.ts'

/** The middle and right mouse buttons. A finger also pans. */
const PAN_BUTTONS = [1, 2]
const SETTINGS = {
  nodeTypes: NODE_TYPES,
  maxZoom: MAX_ZOOM,
  panOnScroll: true,
  zoomOnDoubleClick: false,
  // Selecting opens the properties, which on a phone would resize the canvas in the middle of a drag.
  selectNodesOnDrag: false,
  elevateNodesOnSelect: false,
  paneDragThreshold: 4,
  nodeDragThreshold: 2,
  connectionDragThreshold: 6,
  nodesFocusable: false,
  disableKeyboardA11y: true,
  deleteKeyCode: null,
  selectionKeyCode: null,
  // Space plays and pauses the run.
  panActivationKeyCode: null,
  multiSelectionKeyCode: 'Shift',
  attributionPosition: 'bottom-left',
  'aria-roledescription':
    'whiteboard; arrow keys move between items, with Shift also to connections; Enter selects; arrow keys then move the selection',
} satisfies ReactFlowProps<ItemNode>

const toPoint = ({ clientX, clientY }: MouseEvent): Point => ({ x: clientX, y: clientY })

export function Whiteboard({
  surface,
  room,
  minFitZoom,
}: {
  readonly surface: RefObject<HTMLElement | null>
  readonly room: Size
  /** A board that does not fit at this zoom is shown in part. */
  readonly minFitZoom: number
}) {
  const board = useBoard()
  const selected = useBoardPart((state) => state.selected)
  const tool = useBoardPart((state) => state.tool)
  const isBreaking = useBoardPart((state) => state.isBreaking)
  const { shown, arrows, settled } = useGeometry()
  const nodes = useMemo(
    () => listItems(shown).map((item) => toNode(item, selected.includes(item.key))),
    [shown, selected],
  )
  const port = useBoardViewport(surface, room, settled, minFitZoom)
  const pointer = useRef<Point | null>(null)
  const handlers = useMemo(() => createHandlers(board, pointer), [board])
  useBoardKeys(settled, pointer)
  useTabStop(settled)
  useEffect(
    () => void requestAnimationFrame(() => setTimeout(() => board.store.set({ isDrawn: true }))),
    [board],
  )
  return (
    <>
      <div
        className="flow-surface board"
        data-tool={tool ?? undefined}
        data-breaking={isBreaking || undefined}
        data-several={selected.length > 1 || undefined}
      >
        <ReactFlow
          {...SETTINGS}
          {...handlers}
          nodes={nodes}
          viewport={port.viewport}
          onViewportChange={(viewport) => {
            const card = surface.current?.querySelector<HTMLElement>('.board-card:hover')
            const item =
              viewport.zoom >= MAX_ZOOM && port.viewport.zoom < MAX_ZOOM && parseKey(card?.dataset.key ?? '')
            if (item && item.kind === 'node') board.zoomInto(item.id)
            port.move(viewport)
          }}
          nodesDraggable={!isBreaking}
          nodesConnectable={!isBreaking}
          elementsSelectable={!isBreaking}
          selectionOnDrag={!isBreaking}
          minZoom={port.minZoom}
          panOnDrag={tool === null && !isBreaking && PAN_BUTTONS}
          aria-label={`System: ${shown.cards.map(({ title }) => title).join(', ')}`}
          onFocus={({ target }) => {
            const stop = listStops(board, settled).find(({ key }) => key === target.dataset.key)
            if (stop) board.store.set({ focused: stop.key })
            if (stop && target.matches(':focus-visible')) port.reveal(stop.at)
          }}
        >
          <ViewportPortal>
            <Arrows arrows={arrows} />
          </ViewportPortal>
        </ReactFlow>
      </div>
      <SelectionTools />
      <ZoomButtons port={port} />
    </>
  )
}

/** Returns what is drawn now. `settled` holds the arrows without the gesture in progress. */
function useGeometry() {
  const model = useEditorPart((state) => state.model)
  const arrangement = useBoardPart((state) => state.arrangement)
  const preview = useBoardPart((state) => state.preview)
  const selectedFlow = useEditorPart((state) => state.selectedFlow)
  const calls = useBoardPart((state) => state.calls)
  const links = useMemo(() => {
    if (!model) return []
    const all = listLinks(model.design, calls)
    const index = model.flows.findIndex(({ name }) => name === selectedFlow)
    const flow = model.design.flows?.[index]
    return flow ? all.map((link) => labelOperations(link, flow, model.flows[index]!.steps)) : all
  }, [model, calls, selectedFlow])
  const settled = useMemo(
    () => routeArrows(links, arrangement.cards, arrangement.notes),
    [links, arrangement],
  )
  return useMemo(() => {
    const shown = preview ? withBoxes(arrangement, preview) : arrangement
    return {
      shown,
      settled,
      arrows: preview ? routeArrows(links, shown.cards, shown.notes, settled) : settled,
    }
  }, [links, arrangement, settled, preview])
}

/** Keeps one item in the tab order. If the focused item is deleted or renamed, another one takes the focus. */
function useTabStop(arrows: readonly Arrow[]): void {
  const board = useBoard()
  // Read while rendering, because the focused element is gone afterward.
  const hadFocus = Boolean(document.activeElement?.closest('.board'))
  useLayoutEffect(() => {
    const { focused, selected, arrangement } = board.store.get()
    const keys = listStops(board, arrows).map(({ key }) => key)
    const next = [focused, selected[0], arrangement.cards[0]?.key, keys[0]].find(
      (key) => key && keys.includes(key),
    )
    if (!next || next === focused) return
    board.store.set({ focused: next })
    // React Flow updates its nodes one render later.
    if (hadFocus) requestAnimationFrame(() => document.activeElement === document.body && focusItem(next))
  }, [board, arrows])
}

function createHandlers(board: BoardController, pointer: RefObject<Point | null>) {
  let pressedAt = { x: 0, y: 0 }
  let slip = { x: 0, y: 0 }
  const endTool = (event: MouseEvent) => {
    const { tool, selected } = board.store.get()
    board.store.set({ tool: null })
    if (tool === 'select') board.select(selected)
    if (tool !== 'zone') return
    const box = enclose(
      [pressedAt, board.locate(toPoint(event))].map((at) => boxAt(at, 0, 0)),
      0,
    )
    const drawn = { ...box, w: Math.max(box.w, MIN_FRAME.w), h: Math.max(box.h, MIN_FRAME.h) }
    void addFrame(board, box.w + box.h < MIN_FRAME.h ? centerOn(NEW_FRAME, pressedAt) : drawn)
  }
  return {
    onNodesChange: (changes) => applyChanges(board, changes, slip),
    onNodeDragStart() {
      const { x, y } = pointer.current ? board.locate(pointer.current) : pressedAt
      slip = { x: x - pressedAt.x, y: y - pressedAt.y }
    },
    onConnect: ({ source, target }) =>
      void board.editor.connect(source.split(' ')[1]!, target.split(' ')[1]!),
    onNodeDoubleClick: (_, { id }) => board.store.get().isBreaking || board.store.set({ editing: id }),
    onNodeClick(event, { id }) {
      if (!board.pressWithTool(id) && !event.shiftKey) board.select([id])
    },
    onSelectionEnd: endTool,
    onPaneClick(event) {
      board.select([])
      endTool(event)
    },
    onDoubleClick(event) {
      if ((event.target as Element).matches('.react-flow__pane') && !board.store.get().isBreaking)
        void addNote(board, board.locate(toPoint(event)))
    },
    onPointerDownCapture(event) {
      pressedAt = board.locate(toPoint(event))
      // Text that is still selected elsewhere would be copied instead of the board's selection.
      if (!isTyping(event.target)) getSelection()?.removeAllRanges()
    },
    onPointerMove(event) {
      pointer.current = toPoint(event)
    },
    onPointerLeave() {
      pointer.current = null
    },
  } satisfies ReactFlowProps<ItemNode>
}
