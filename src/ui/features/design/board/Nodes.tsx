// The whiteboard's React Flow nodes: cards, notes and frames. Each subscribes only to its own state.

import { Handle, type Node, type NodeProps, NodeResizer, Position } from '@xyflow/react'
import { CircleX, TriangleAlert } from 'lucide-react'
import { type MouseEvent, type ReactNode, use } from 'react'
import type { DesignModel } from '../../../../design/model.ts'
import { isOnFlow } from '../../../figures/board/arrows.ts'
import type { Card, Frame, Item, NoteBox } from '../../../figures/board/items.ts'
import { LiveCard, ZoomInButton } from '../../../figures/board/LiveCard.tsx'
import { FrameShape, FrameTitle } from '../../../figures/board/Shapes.tsx'
import { useEditorPart } from '../useEditor.ts'
import { parseKey, toKey } from './controller.ts'
import { InlineEditor } from './InlineEditor.tsx'
import { LiveContext, useSelectedFlow, VitalsContext } from './live.tsx'
import { useBoard, useBoardPart } from './useBoard.ts'

export type ItemNode<T extends Item = Item> = Node<{ item: T }>

export const NODE_TYPES = { component: CardNode, note: NoteNode, frame: FrameNode }
export const MIN_FRAME = { w: 110, h: 60 }

export function usePressable(key: string, description: readonly (string | null | undefined)[]) {
  const board = useBoard()
  const onContextMenu = (event: MouseEvent) => {
    const item = parseKey(key)
    if (item === null) return
    event.preventDefault()
    board.strike(item)
  }
  return {
    onContextMenu,
    role: 'button',
    'data-key': key,
    'aria-label': description.filter(Boolean).join(', '),
    'aria-pressed': useBoardPart(({ selected }) => selected.includes(key)),
    'data-drop': useEditorPart(({ dropTarget }) => (dropTarget && toKey(dropTarget) === key) || undefined),
    tabIndex: useBoardPart(({ focused }) => (focused === key ? 0 : -1)),
  }
}

function findSeverity(model: DesignModel | null, name: string): 'error' | 'warning' | null {
  if (model?.problem?.component === name) return 'error'
  return model?.notices.some(({ severity, component }) => severity === 'warning' && component === name)
    ? 'warning'
    : null
}

function CardNode({ data: { item } }: NodeProps<ItemNode<Card>>) {
  const board = useBoard()
  return (
    <>
      <CardFace item={item}>
        <ZoomInButton card={item} isTabStop={false} onPress={() => board.zoomInto(item.name)} />
      </CardFace>
      <InlineEditor item={item} />
      <Handle type="target" position={Position.Left} isConnectableStart={false} />
      <Handle
        type="source"
        position={Position.Right}
        isConnectableEnd={false}
        title={`Connect ${item.name} to another component`}
      />
    </>
  )
}

/** The only part of a card that renders as the run plays. Its children are shown while the design runs. */
function CardFace({ item, children }: { readonly item: Card; readonly children: ReactNode }) {
  const { key, name, noun, title, product } = item
  const status = use(LiveContext).cards.get(name)
  const p99Us = use(VitalsContext)?.componentP99Us[name]
  const severity = useEditorPart(({ model }) => findSeverity(model, name))
  const selected = useSelectedFlow()
  const isUsed = selected !== null && isOnFlow(selected.flow, name)
  const Icon = severity === 'error' ? CircleX : TriangleAlert
  return (
    <>
      <LiveCard
        card={item}
        status={status}
        p99Us={p99Us}
        data-flow={selected ? isUsed : undefined}
        style={isUsed ? { borderColor: selected.color } : undefined}
        {...usePressable(key, [
          title,
          product,
          noun,
          severity,
          status?.isOverloaded ? 'overloaded' : null,
          status?.alarm,
          ...(status?.badges ?? []),
        ])}
      >
        {severity && <Icon className="board-problem" data-severity={severity} size={20} aria-hidden />}
      </LiveCard>
      {status && children}
    </>
  )
}

function NoteNode({ data: { item } }: NodeProps<ItemNode<NoteBox>>) {
  return (
    <>
      <div className="board-note" {...usePressable(item.key, [`Note: ${item.text}`])}>
        {item.lines.join('\n')}
      </div>
      <InlineEditor item={item} />
    </>
  )
}

/** Only the title bar and the border take the pointer, so that a selection can start inside a frame. */
function FrameNode({ data: { item } }: NodeProps<ItemNode<Frame>>) {
  const { key, label, kind, status, w, h } = item
  const board = useBoard()
  const isAlone = useBoardPart(({ selected }) => selected.join() === key)
  const frame = { ...item, x: 0, y: 0 }
  return (
    <>
      <svg className="board-frame" width={w} height={h} aria-hidden="true">
        <FrameShape frame={frame} />
        <FrameTitle frame={frame} />
        <rect className="board-frame-border" width={w} height={h} />
      </svg>
      <div className="board-frame-title" {...usePressable(key, [label, kind, status])} />
      <InlineEditor item={item} />
      <NodeResizer
        isVisible={isAlone}
        minWidth={MIN_FRAME.w}
        minHeight={MIN_FRAME.h}
        onResizeEnd={board.endGesture}
      />
    </>
  )
}
