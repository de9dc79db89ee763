// The sandbox's stage, with an overlay for drawing partitions. Node positions are read from the DOM, so the same
// gesture works on a cluster, a ring and a design.

import { type ReactNode, type RefObject, use, useMemo, useRef, useState } from 'react'
import type { Frame } from '../../../lab/run/frame.ts'
import type { Tool, Tools } from '../../../lab/session/sandbox/tools.ts'
import { ActionMenu } from '../../actions/ActionMenu.tsx'
import { action } from '../../actions/action.ts'
import { inject } from '../../actions/faults.ts'
import { formatNameList } from '../../actions/names.ts'
import { isGroup, type StageItem, stageItemKey } from '../../base/selectable.ts'
import { useDrag } from '../../base/useDrag.ts'
import { type Box, boxAt, type Point, pathOf } from '../../figures/shared/geometry.ts'
import { SubjectContext } from '../../figures/shared/subject.ts'
import { findSide, type StrokeNode } from '../../figures/stage/stroke.ts'
import { useCollision } from '../../state/hooks/useCollision.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import type { StageHandlers } from '../stage/figureProps.ts'
import { StageView } from '../stage/StageView.tsx'
import { SideCaption } from './Caption.tsx'
import { ClientCells } from './ClientCells.tsx'
import { type OpenMenu, type Toolbox, useToolState } from './useTools.ts'

type DrawnNode = StrokeNode & { readonly box: Box }

interface Stroke {
  readonly points: readonly Point[]
  readonly area: readonly Point[]
}

/** The hint for each tool. All request tools share the `request` hint. */
type Hints = Readonly<Partial<Record<Tool, string>> & { request: string }>

const HINTS: Hints = {
  select: 'Pick a node, link or message, or swipe to partition',
  crash: 'Pick a node to crash or restart, or a link to cut',
  partition: 'Swipe across or draw around nodes, or pick them one by one',
  slow: 'Pick a node, link or message to slow down',
  request: 'Pick the client that sends the request',
}

const MOVE_HINTS: Hints = { ...HINTS, request: 'Pick the client that sends it, or the server that gets it' }

/** The database figure has no links or messages, and its lists scroll, so it does not support drawing partitions. */
const DATABASE_HINTS: Hints = {
  select: 'Choose “By hand” to interleave transactions yourself',
  crash: 'Pick the database or a session to crash or restart',
  partition: 'Pick the sessions to cut off from the database',
  slow: 'Pick the database or a session to slow down',
  request: 'Pick the session that runs the statement',
}
const BY_HAND_HINTS: Hints = {
  ...DATABASE_HINTS,
  select: 'Run BEGIN in two sessions, then take turns on one row',
}

function chooseHints({ database, settings, manual }: Frame): Hints {
  if (database === undefined) return manual ? MOVE_HINTS : HINTS
  return settings.workloadEveryUs === 0 ? BY_HAND_HINTS : DATABASE_HINTS
}

const drawFooter = (isOther: boolean) => (
  <>
    <ClientCells isCompared={isOther} />
    <SideCaption isCompared={isOther} />
  </>
)

export function Scene({ toolbox }: { readonly toolbox: Toolbox }) {
  const box = useRef<HTMLDivElement>(null)
  const { tool } = useToolState(toolbox.actor).context
  const handlers = useToolHandlers(toolbox)
  const canDraw = useLabPart(({ frame }) => frame.database === undefined)
  const stroke = useStroke(box, toolbox.actor, canDraw)
  return (
    <>
      <Hint actor={toolbox.actor} />
      <CollisionSubject>
        <StageView ref={box} handlers={handlers} tool={tool} footer={drawFooter}>
          <ToolOverlay toolbox={toolbox} box={box} stroke={stroke} />
        </StageView>
      </CollisionSubject>
    </>
  )
}

export function useToolHandlers({ actor, openMenu }: Toolbox): StageHandlers {
  const workspace = useWorkspace()
  return useMemo(
    () => ({
      onSelect: (target) =>
        target === null ? workspace.view.set({ selection: null }) : actor.send({ type: 'PRESS', target }),
      onMenu: openMenu,
      onHeal: (fault) => inject(workspace, { kind: 'heal', fault }),
    }),
    [workspace, actor, openMenu],
  )
}

interface OverlayProps {
  readonly toolbox: Toolbox
  readonly box: RefObject<HTMLElement | null>
  readonly stroke: Stroke | null
}

/** Draws the partition in the making over the figure in `box`, and opens the menu of a target. */
export function ToolOverlay({ toolbox: { actor, menu }, box, stroke }: OverlayProps) {
  const { lab } = useWorkspace()
  const { side } = useToolState(actor).context
  const nodes = side.length === 0 ? [] : measureNodes(box.current!, lab.getState().frame)
  return (
    <>
      {(stroke !== null || nodes.length > 0) && (
        <Preview stroke={stroke} side={nodes.filter(({ id }) => side.includes(id))} />
      )}
      {menu !== null && <TargetMenu menu={menu} box={box} />}
    </>
  )
}

/** Highlights the node of the collision's current step. */
export function CollisionSubject({ children }: { readonly children: ReactNode }) {
  const harm = useCollision()
  const key = useLabPart(({ frame }) => harm?.steps?.find(({ event }) => event === frame.row + 1)?.node)
  const inherited = use(SubjectContext)
  return <SubjectContext value={key ? [{ key, text: '' }] : inherited}>{children}</SubjectContext>
}

function measureNodes(box: HTMLElement, { cluster }: Frame): DrawnNode[] {
  const origin = box.getBoundingClientRect()
  return cluster.nodes.flatMap(({ id, glyph }) => {
    const element = findElement(box, { kind: 'node', id })
    const rect = (element?.querySelector('.hit') ?? element)?.getBoundingClientRect()
    if (rect === undefined) return []
    const at = { x: rect.x + rect.width / 2 - origin.x, y: rect.y + rect.height / 2 - origin.y }
    return [{ id, at, isClient: glyph === 'client', box: boxAt(at, rect.width + 8, rect.height + 8) }]
  })
}

/** Side by side, a node is drawn twice. This finds it on the side that the pointer or the focus is on. */
function findElement(box: HTMLElement | null, item: StageItem): Element | null {
  const side = box?.querySelector('[data-side][data-is-active]') ?? box
  const find = (attribute: string, value: string) =>
    side?.querySelector(`[${attribute}"${CSS.escape(value)}"]`)
  // On a board, a card stands for its servers, and an arrow has a direction.
  const onBoard = () =>
    item.kind === 'link'
      ? find('data-key=', `call ${item.a} ${item.b}`)
      : find('data-servers~=', isGroup(item) ? item.servers[0]! : `${item.id}`)
  return find('data-key=', stageItemKey(item)) ?? onBoard() ?? null
}

export function useStroke(box: RefObject<HTMLElement | null>, actor: Tools, canDraw: boolean): Stroke | null {
  const { lab } = useWorkspace()
  const [stroke, setStroke] = useState<Stroke | null>(null)
  const drag = useRef({ points: [] as Point[], nodes: [] as DrawnNode[], hasBegun: false })
  const isDrawing = () => actor.getSnapshot().matches('drawing')
  useDrag(box, {
    accepts: () => canDraw,
    start({ x, y }) {
      drag.current = {
        points: [{ x, y }],
        nodes: measureNodes(box.current!, lab.getState().frame),
        hasBegun: false,
      }
    },
    move({ x, y }) {
      const { points, nodes, hasBegun } = drag.current
      // If drawing has stopped in mid-stroke, the user canceled it with Escape.
      if (hasBegun && !isDrawing()) return setStroke(null)
      points.push({ x, y })
      const side = findSide(points, nodes)
      setStroke({ points: [...points], area: side.area })
      if (!hasBegun && side.nodes.length === 0) return
      drag.current.hasBegun = true
      actor.send({ type: 'DRAW', nodes: side.nodes })
    },
    end(isCanceled) {
      setStroke(null)
      if (isDrawing()) actor.send({ type: isCanceled ? 'CANCEL' : 'CONFIRM' })
    },
  })
  return stroke
}

function Preview({ stroke, side }: { readonly stroke: Stroke | null; readonly side: readonly DrawnNode[] }) {
  return (
    <svg className="sandbox-preview" aria-hidden="true">
      {stroke && <path className="sandbox-area" d={pathOf(...stroke.area)} />}
      {side.map(({ id, box }) => (
        <rect key={id} x={box.x} y={box.y} width={box.w} height={box.h} rx={12} />
      ))}
      {stroke && <path className="sandbox-stroke" d={pathOf(...stroke.points)} />}
    </svg>
  )
}

export function Hint({ actor }: { readonly actor: Tools }) {
  const { context, value } = useToolState(actor)
  const { tool, side } = context
  const names = useNodeLabels()(formatNameList(side))
  const hints = useLabPart(({ frame }) => chooseHints(frame))
  return (
    <div className="sandbox-hint" aria-live="polite">
      {side.length === 0 ? (
        <p className="soft">{hints[tool] ?? hints.request}</p>
      ) : value === 'drawing' ? (
        <p className="primary">{`Release to cut off ${names}`}</p>
      ) : (
        <button type="button" className="primary" onClick={() => actor.send({ type: 'CONFIRM' })}>
          {`Cut off ${names}`}
        </button>
      )}
    </div>
  )
}

function TargetMenu({ menu, box }: { readonly menu: OpenMenu; readonly box: RefObject<HTMLElement | null> }) {
  const { view } = useWorkspace()
  const [anchor] = useState(() => ({
    current: findElement(box.current, menu.target) ?? box.current,
  }))
  const actions = menu.choices.map((choice) =>
    action({ id: choice.title, title: choice.title, group: 'Break', run: () => menu.choose(choice) }),
  )
  const showAll = () => {
    const { x, bottom: y } = anchor.current!.getBoundingClientRect()
    view.set({ menu: { target: menu.target, x, y } })
  }
  const more = action({ id: 'more', title: 'All actions…', group: 'Break', run: showAll })
  return (
    <ActionMenu
      anchor={anchor}
      label={menu.title}
      actions={menu.target.kind === 'message' || isGroup(menu.target) ? actions : [...actions, more]}
      onClose={menu.close}
      isTitled
    />
  )
}
