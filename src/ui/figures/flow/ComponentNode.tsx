// A component as a React Flow node: one server, a group of servers, or a replicated database.

import { Handle, type Node, type NodeProps, Position } from '@xyflow/react'
import { CircleX, TriangleAlert } from 'lucide-react'
import { CacheEntries } from './CacheEntries.tsx'
import { findRegion } from './graph.ts'
import { KindIcon } from './KindIcon.tsx'
import { listGroupLines, listServerLines } from './labels.ts'
import type { PlacedComponent } from './layout.ts'
import { Replicas } from './Replicas.tsx'
import { Badges, Lines, Meter, placeAt, Queue, Server, Workers } from './Server.tsx'
import { editorKey, useScene } from './scene.ts'
import { findPort } from './shapes.ts'

export type ComponentNodeType = Node<Record<string, never>, 'component'>

interface Props {
  readonly component: PlacedComponent
}

const FORMS = {
  users: Glyph,
  bar: Glyph,
  plate: Plate,
  stack: Stack,
  slots: Slots,
  ring: Group,
  shards: Group,
}
const NOUNS = { users: 'users', balancer: 'load balancer', store: 'database', scaler: 'autoscaler' }

export function ComponentNode({ id }: NodeProps<ComponentNodeType>) {
  const { components, editing, isVertical, press } = useScene()
  // React Flow applies a new layout one render after the scene does, so read the component from the scene instead of
  // the node's data.
  const component = components.find(({ name }) => name === id)
  if (component === undefined) return null
  const { name, title, shape, form, body } = component
  const key = editorKey({ kind: 'node', id: name })
  const problem = editing?.problems.get(name)
  const Form = FORMS[form]
  const describe = () =>
    [title, NOUNS[shape as keyof typeof NOUNS] ?? shape, problem].filter(Boolean).join(', ')
  const port = findPort(component, isVertical, 1)
  return (
    <>
      <div
        className="flow-component"
        data-form={form}
        data-shape={shape}
        data-drop={(editing?.dropTarget && editorKey(editing.dropTarget) === key) || undefined}
        {...press(key, describe)}
      >
        <Form component={component} />
        {problem && (
          <span
            className="flow-problem"
            data-severity={problem}
            style={{ left: body.x + body.w, top: body.y }}
          >
            {problem === 'error' ? (
              <CircleX size={18} aria-hidden />
            ) : (
              <TriangleAlert size={18} aria-hidden />
            )}
          </span>
        )}
      </div>
      <Handle
        type="target"
        position={isVertical ? Position.Top : Position.Left}
        isConnectable={editing !== null}
        isConnectableStart={false}
      />
      <Handle
        type="source"
        position={isVertical ? Position.Bottom : Position.Right}
        style={{ left: port.x, top: port.y }}
        isConnectable={editing !== null && shape !== 'scaler'}
        isConnectableEnd={false}
        title={editing ? `Connect ${name} to another component` : undefined}
      />
    </>
  )
}

function Title({ component: { shape, title } }: Props) {
  return (
    <b className="flow-title">
      {(shape === 'store' || shape === 'queue') && <KindIcon kind={shape} size={16} />}
      {title}
    </b>
  )
}

function Glyph({ component }: Props) {
  const { servers, isVertical } = useScene()
  const { form, body } = component
  const { id } = component.servers[0]!
  const view = servers.get(id)
  const retries = Math.round(view?.retriesPerS ?? 0)
  return (
    <>
      <Server id={id} place={body} className={`flow-${form}`}>
        {form === 'users' && (
          <svg viewBox="0 0 48 42" aria-hidden="true">
            <path d="M24 2 46.5 40.5h-45z" />
          </svg>
        )}
      </Server>
      <div className="flow-caption" style={isVertical ? { left: body.w + 10 } : { top: body.h + 4 }}>
        <Title component={component} />
        {view && (
          <Lines lines={[...view.badges, ...listServerLines(view)].slice(0, view.badges.length + 1)} />
        )}
        {view?.box.failing && <b className="flow-line flow-warning">{view.box.failing}</b>}
        {retries > 0 && <span className="flow-line" data-hue="2">{`${retries} retries/s`}</span>}
      </div>
    </>
  )
}

function Plate({ component }: Props) {
  const { id } = component.servers[0]!
  return (
    <Server id={id} place={component.body} className="flow-box">
      <Title component={component} />
      <Figures id={id} lines={useScene().isExpanded ? 2 : 1} widthPx={component.w} />
    </Server>
  )
}

interface FiguresProps {
  readonly id: string
  readonly lines: number
  readonly widthPx: number
}

function Figures({ id, lines, widthPx }: FiguresProps) {
  const view = useScene().servers.get(id)
  if (view === undefined) return null
  return (
    <>
      <Lines lines={listServerLines(view).slice(0, lines)} />
      {view.box.cached && <CacheEntries boxes={[view.box]} widthPx={widthPx} />}
      <span className="flow-work">
        <Queue box={view.box} max={20} />
        <Workers box={view.box} />
      </span>
      <Badges badges={view.badges} />
    </>
  )
}

function Stack({ component }: Props) {
  const isSpread = findRegion(component) === null
  return (
    <>
      <Title component={component} />
      <div className="flow-frame" style={placeAt(component.body)} />
      {component.servers.map(({ id, region }) => (
        <Server key={id} id={id} place={component.places.get(id)!} className="flow-box">
          <small>{isSpread && region !== null ? `${id} in ${region}` : id}</small>
          <Figures id={id} lines={1} widthPx={component.places.get(id)!.w} />
        </Server>
      ))}
    </>
  )
}

function Slots({ component }: Props) {
  const { servers, isExpanded } = useScene()
  const views = component.servers.flatMap(({ id }) => servers.get(id) ?? [])
  const lines = listGroupLines(component, views)
  return (
    <>
      <div className="flow-box flow-group" style={placeAt(component.body)}>
        <Title component={component} />
        <Lines lines={isExpanded ? lines : [lines.filter(Boolean).join(', ')]} />
        {component.shape === 'cache' && (
          <CacheEntries boxes={views.map(({ box }) => box)} widthPx={component.w} />
        )}
        <Badges badges={views.flatMap(({ box, badges }) => badges.map((badge) => `${box.node} ${badge}`))} />
      </div>
      {[...component.places].map(([id, place]) => {
        const box = servers.get(id)?.box
        return (
          <Server key={id} id={id} place={place} className="flow-slot">
            {box && <Queue box={box} max={Math.floor((place.h - 14) / 2)} />}
            <Meter share={box?.load ?? 0} />
          </Server>
        )
      })}
    </>
  )
}

function Group({ component }: Props) {
  return (
    <Replicas component={component}>
      <Title component={component} />
    </Replicas>
  )
}
