// A component as a React Flow node: one server, a group of servers, or a replicated database.

import { Handle, type Node, type NodeProps, Position } from '@xyflow/react'
import { weightOf } from '../../../kit/pictures/flowPicture.ts'
import { formatCount } from '../shared/time.ts'
import { CacheEntries } from './CacheEntries.tsx'
import { findRegion } from './graph.ts'
import { KindIcon } from './KindIcon.tsx'
import { describeRow, describeStatus, findHarm, listGroupLines, listServerLines } from './labels.ts'
import type { PlacedComponent } from './layout.ts'
import { Replicas } from './Replicas.tsx'
import { Sections } from './Sections.tsx'
import { Badges, Lines, Meter, placeAt, Server, Status } from './Server.tsx'
import { useScene } from './scene.ts'
import { findPort } from './shapes.ts'
import { Tray, Work } from './Work.tsx'

export type ComponentNodeType = Node<Record<string, never>, 'component'>

interface Props {
  readonly component: PlacedComponent
}

const FORMS = {
  users: Glyph,
  bar: Glyph,
  plate: Plate,
  stack: Stack,
  rows: Stack,
  slots: Slots,
  ring: Group,
  shards: Group,
}

export function ComponentNode({ id }: NodeProps<ComponentNodeType>) {
  const { components, isVertical, mark } = useScene()
  // React Flow applies a new layout one render after the scene does, so read the component from the scene instead of
  // the node's data.
  const component = components.find(({ name }) => name === id)
  if (component === undefined) return null
  const { name, shape, form } = component
  const Form = FORMS[form]
  const port = findPort(component, isVertical, 1)
  return (
    <>
      <div
        className="flow-component"
        data-form={form}
        data-shape={shape}
        {...(!component.places.has(name) && mark(name))}
      >
        <Form component={component} />
      </div>
      <Handle type="target" position={isVertical ? Position.Top : Position.Left} isConnectable={false} />
      <Handle
        type="source"
        position={isVertical ? Position.Bottom : Position.Right}
        style={{ left: port.x, top: port.y }}
        isConnectable={false}
      />
    </>
  )
}

/** The algorithm with which a load balancer spreads requests over this component. */
function useAlgorithm({ name }: PlacedComponent): string | undefined {
  return [...useScene().servers.values()].map(({ box }) => box.algorithms?.[name]).find(Boolean)
}

function Title({ component: { shape, title }, note }: Props & { readonly note?: string | undefined }) {
  return (
    <b className="flow-title">
      {(shape === 'store' || shape === 'queue') && <KindIcon kind={shape} size={16} />}
      {note ? `${title}, ${note}` : title}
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
        {retries > 0 && (
          <span
            className="flow-line"
            data-hue="4"
          >{`${formatCount(retries)} ${retries === 1 ? 'retry' : 'retries'}/s`}</span>
        )}
      </div>
    </>
  )
}

function Plate({ component }: Props) {
  const { servers, isExpanded } = useScene()
  const { detail = 'small', sections, body } = component
  const { id } = component.servers[0]!
  const view = servers.get(id)
  const isSmall = detail === 'small'
  return (
    <Server id={id} place={body} className={`flow-box flow-${detail}`}>
      <div className="flow-head">
        <Title component={component} />
        {view && (
          <Status
            harm={findHarm([view])}
            lines={isSmall ? listServerLines(view).slice(0, isExpanded ? 2 : 1) : [describeStatus(view)]}
          />
        )}
      </div>
      {view && <Sections box={view.box} width={body.w - (isSmall ? 14 : 24)} {...{ sections, detail }} />}
      <Badges badges={view?.badges ?? []} />
    </Server>
  )
}

function Stack({ component }: Props) {
  const { servers } = useScene()
  const isSpread = findRegion(component) === null
  const isRow = component.form === 'rows'
  const algorithm = useAlgorithm(component)
  return (
    <>
      <Title component={component} note={isRow ? algorithm : undefined} />
      <div className="flow-frame" style={placeAt(component.body)} />
      {component.servers.map(({ id, label = id, region }) => {
        const [view, place] = [servers.get(id), component.places.get(id)!]
        const hasRegion = isSpread && region !== null
        const weight = view ? Math.round(weightOf(view.box)) : 1
        const name = weight > 1 ? `${label} ×${formatCount(weight)}` : label
        return (
          <Server key={id} id={id} place={place} className={isRow ? 'flow-box flow-row' : 'flow-box'}>
            <small>{hasRegion ? `${name} in ${region}` : name}</small>
            {view && isRow && <Work box={view.box} width={hasRegion ? 100 : 150} height={22} />}
            {view && (
              <Status
                harm={findHarm([view])}
                lines={isRow ? [describeRow(view)] : listServerLines(view).slice(0, 1)}
              />
            )}
            {view && !isRow && (
              <Sections box={view.box} sections={component.sections} detail="small" width={place.w - 14} />
            )}
            <Badges badges={view?.badges ?? []} />
          </Server>
        )
      })}
    </>
  )
}

function Slots({ component }: Props) {
  const { servers, isExpanded, mark } = useScene()
  const views = component.servers.flatMap(({ id }) => servers.get(id) ?? [])
  const lines = listGroupLines(component, views)
  const algorithm = useAlgorithm(component) ?? ''
  return (
    <>
      <div className="flow-box flow-group" style={placeAt(component.body)}>
        <Title component={component} />
        <Status
          harm={findHarm(views)}
          lines={isExpanded ? [lines[0]!, lines[1] || algorithm] : [lines.filter(Boolean).join(', ')]}
        />
        {component.shape === 'cache' && (
          <CacheEntries boxes={views.map(({ box }) => box)} widthPx={component.w - 14} />
        )}
        <Badges badges={views.flatMap(({ box, badges }) => badges.map((badge) => `${box.node} ${badge}`))} />
      </div>
      {[...component.places].map(([id, place]) => {
        const box = servers.get(id)?.box
        return (
          <Server key={id} id={id} place={place} className="flow-slot">
            <div {...mark(`${id}/queue`)}>
              <Tray line={box?.queued} width={place.w - 4} height={place.h - 14} isUpright />
            </div>
            <div {...mark(`${id}/workers`)}>
              <Meter share={box?.load ?? 0} />
            </div>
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
