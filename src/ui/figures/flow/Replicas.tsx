// Draws a replicated database: its replicas with their roles and lag, the replication links, and the data at risk.

import { sum } from 'd3-array'
import { CircleX } from 'lucide-react'
import type { ReactNode } from 'react'
import type { BoxPicture, ReplicaPicture } from '../../../kit/pictures/flowPicture.ts'
import { weightOf } from '../../../kit/pictures/flowPicture.ts'
import { describeRegion } from '../../base/format.ts'
import { stageItemKey } from '../../base/selectable.ts'
import { angleDeg, centre, direction, lerpPoint, pathOf, translatePoint } from '../shared/geometry.ts'
import { formatCount } from '../shared/time.ts'
import { Label } from './CallEdge.tsx'
import { findRegion, listRegions } from './graph.ts'
import { findHarm, listGroupLines } from './labels.ts'
import type { PlacedComponent } from './layout.ts'
import { Badges, Lines, placeAt, Server } from './Server.tsx'
import { useScene } from './scene.ts'
import { listReplicationLinks } from './stops.ts'
import { findLinkFault } from './views.ts'
import { Tray } from './Work.tsx'

interface Props {
  readonly component: PlacedComponent
}

export function Replicas({ component, children }: Props & { readonly children: ReactNode }) {
  const { databases, servers } = useScene()
  const { name, form, body, w, h } = component
  const database = databases.find(({ box }) => box === name)
  if (database === undefined) return null
  const { mode, shards } = database
  const replicas = shards.flat()
  const links = listReplicationLinks(component, databases)
  const isModeOnLinks = links.length === 1 || links.length === 2
  const views = component.servers.flatMap(({ id }) => servers.get(id) ?? [])
  const harm = database.warning === null || database.isRoutine ? findHarm(views) : undefined
  const [warning, isRoutine] = harm ? [harm, false] : [database.warning, database.isRoutine]
  const regions = listRegions(component)
  // A stopped replica falls behind too, but that would read as the lag of those that still replicate.
  const stopped = replicas.filter(({ node }) => (servers.get(node)?.box.status ?? 'up') !== 'up')
  const lag = replicas.find((replica) => replica.lag !== null)?.lag
  const stoppedCount = sum(stopped, ({ node }) => weightOf(servers.get(node)!.box))
  const outage =
    stoppedCount > 1
      ? `${formatCount(stoppedCount)} nodes stopped`
      : stopped.map(({ node }) => `${node} ${servers.get(node)!.box.status}`)[0]
  const load = database.summary ?? listGroupLines(component, views)[0]
  const statement = views.map(({ box }) => box.table?.statement).find(Boolean)
  const lines =
    form === 'shards'
      ? [[mode, regions.length > 1 && regions.join(' + '), outage ?? lag], [statement ?? load]]
      : warning === null
        ? [isModeOnLinks ? [] : [mode, load]]
        : []
  return (
    <>
      <div className="flow-box flow-group" style={placeAt(body)}>
        {children}
        <Lines lines={lines.map((parts) => parts.filter(Boolean).join(', '))} />
        {warning !== null && (
          <span className={isRoutine ? 'flow-line' : 'flow-line flow-warning'} title={warning}>
            {!isRoutine && <CircleX size={15} aria-hidden />}
            {warning}
          </span>
        )}
        <Badges badges={views.flatMap(({ box, badges }) => badges.map((badge) => `${box.node} ${badge}`))} />
      </div>
      <svg className="fig flow-replication" width={w} height={h} data-hue="3" role="presentation">
        {links.map(([from, to]) => (
          <Link
            key={`${from} ${to}`}
            component={component}
            from={from}
            to={to}
            mode={isModeOnLinks ? mode : ''}
            state={replicas.find(({ node }) => node === to)!.link}
          />
        ))}
      </svg>
      {component.servers.map(({ id, region }) => (
        <Replica
          key={id}
          component={component}
          replica={
            replicas.find(({ node }) => node === id) ?? {
              node: id,
              role: 'manager',
              kind: 'manager',
              lag: null,
            }
          }
          region={region}
        />
      ))}
    </>
  )
}

/**
 * Checks the queue length as well as the overload flag, because a burst can fill the queue before the average load
 * rises.
 */
function hasBacklog({ isOverloaded, waiting }: BoxPicture): boolean {
  return isOverloaded === true || (!!waiting?.of && waiting.count >= waiting.of / 2)
}

function Replica({ component, replica, region }: Props & { replica: ReplicaPicture; region: string | null }) {
  const { node, role, shortRole = role, kind, lag, isStale } = replica
  const { components, servers } = useScene()
  const box = servers.get(node)?.box
  const duty = isStale ? 'stale' : role
  const state = box === undefined || box.status === 'up' ? duty : box.status
  const queue = box !== undefined && hasBacklog(box) && `${box.waiting!.count} waiting`
  // A row count takes the lag's usual place.
  const note = box?.table?.statement || queue || (box?.table && lag)
  const load =
    typeof box?.load === 'number' && box.status === 'up' ? `${Math.round(box.load * 100)}% busy` : ''
  const hasRegions = components.some((each) => each.servers.some((server) => server.region !== null))
  const where = hasRegions ? describeRegion(region) : null
  const spread = findRegion(component) === null && region
  return (
    <Server
      id={node}
      place={component.places.get(node)!}
      className={`flow-replica ${kind}`}
      duty={[role, isStale && 'stale', where, lag, replica.duty].filter(Boolean).join(', ')}
      title={[node, where].filter(Boolean).join(' ')}
    >
      <b>{shortRole[0]!.toUpperCase()}</b>
      {component.form === 'ring' && !!box?.queued?.count && <Tray line={box.queued} width={56} height={11} />}
      {component.form === 'ring' && kind !== 'manager' && (
        <span className="flow-caption" data-stale={isStale} data-offline={box?.table?.warning ?? undefined}>
          <Lines
            lines={[
              `${node} ${state}`,
              [spread, box?.table?.rows ?? lag ?? replica.duty ?? load].filter(Boolean).join(', '),
              ...(note ? [note] : []),
            ]}
          />
        </span>
      )}
      {component.form === 'ring' && kind === 'manager' && (
        <span className="flow-caption flow-line">{`${shortRole} ${where ?? ''}`}</span>
      )}
    </Server>
  )
}

interface LinkProps extends Props {
  readonly from: string
  readonly to: string
  readonly mode: string
  readonly state: ReplicaPicture['link']
}

function Link({ component, from, to, mode, state }: LinkProps) {
  const { links, press } = useScene()
  const [a, b] = [centre(component.places.get(from)!), centre(component.places.get(to)!)]
  const [start, end] = [translatePoint(a, direction(a, b), 27), translatePoint(b, direction(b, a), 27)]
  const { cut, disturbed } = findLinkFault([from], [to], links)
  const describe = () =>
    [`${from} replicates to ${to}`, state, cut !== 'none' && 'cut', disturbed].filter(Boolean).join(', ')
  const middle = lerpPoint(start, end, 0.5)
  return (
    <g
      className="flow-wire"
      data-state={state}
      {...press(stageItemKey({ kind: 'link', a: from, b: to }), describe)}
    >
      <path d={pathOf(start, end)} className="flow-hit" />
      <path d={pathOf(start, end)} className="way" />
      <path
        d="M0 0l-9-5v10z"
        className="disc"
        transform={`translate(${end.x} ${end.y}) rotate(${angleDeg(a, b)})`}
      />
      {cut === 'none' && disturbed === null && Math.abs(a.x - b.x) > 1 && (
        <Label at={middle} text={mode && (state ?? mode)} />
      )}
    </g>
  )
}
