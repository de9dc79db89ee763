// Bars that compare nodes by ring share, keys owned and recent requests. Used when there are too many keys to name.

import type { CSSProperties, ReactNode } from 'react'
import type { RingFeaturedPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import type { RingModel } from './model.ts'
import { hasReplicas } from './namedKeys.ts'
import { colorOf } from './nodeColor.ts'
import { type OnPress, pressable } from './pressable.ts'
import { useIsAbout } from './subjects.ts'
import './nodeBars.css'

/** The share bars span at least this many average shares, so that their scale stays put as the ring evens out. */
const MIN_SCALE_SHARES = 2.5

interface Column {
  readonly id: string
  readonly title: string
  readonly draw: (node: number) => ReactNode
}

interface Props {
  readonly model: RingModel
  readonly featured: RingFeaturedPicture | undefined
  /** Without cards, the bars show each node's share of the ring, and other columns only as a step's subject. */
  readonly isAlone: boolean
  readonly onPress?: OnPress
}

export function NodeBars({ model: { picture, shares }, featured, isAlone, onPress }: Props) {
  const [mark, isAbout] = [useSubjectMarker(), useIsAbout()]
  const members = picture.nodes.flatMap(({ id, isMember }, index) => (isMember ? [{ id, index }] : []))
  const counts = [
    keysColumn(picture),
    loadColumn(picture),
    ...(featured ? [featuredColumn(picture, featured)] : []),
  ]
  const columns =
    isAlone && shares !== null
      ? [shareColumn(picture, shares), ...counts.filter(({ id }) => isAbout(`ring/${id}`))]
      : counts
  return (
    <div className="node-bars" style={{ '--rows': members.length + 1 } as CSSProperties}>
      <div aria-hidden="true">
        <span />
        {members.map(({ id, index }) => (
          <b key={id} {...colorOf(picture, index)} {...pressable(id, onPress)}>
            {id}
          </b>
        ))}
      </div>
      {columns.map((column) => (
        <ul key={column.id} {...mark(`ring/${column.id}`)}>
          <li className="node-bars-head">{column.title}</li>
          {members.map(({ id, index }) => (
            <li
              key={id}
              className="node-bar"
              title={id}
              {...colorOf(picture, index)}
              {...mark(`ring/${column.id}/${id}`)}
            >
              {column.draw(index)}
            </li>
          ))}
        </ul>
      ))}
    </div>
  )
}

function shareColumn({ nodes }: RingPicture, shares: readonly number[]): Column {
  const totalWeight = nodes.reduce((sum, { weight }) => sum + weight, 0)
  const max = Math.max(...shares, MIN_SCALE_SHARES / nodes.length)
  return {
    id: 'share',
    title: 'Ring share (dashed: fair)',
    draw: (node) => (
      <>
        <Bar length={shares[node]! / max} />
        <span
          className="node-bar-fair"
          style={{ left: toWidth(Math.min(1, nodes[node]!.weight / totalWeight / max)) }}
        />
        <span className="node-bar-share">{Math.round(100 * shares[node]!)}%</span>
      </>
    ),
  }
}

function keysColumn(picture: RingPicture): Column {
  const { nodes, keys, keyBytes } = picture
  const max = Math.max(1, ...nodes.map((node) => node.keys))
  return {
    id: 'keys',
    title: keyBytes === null ? 'Keys cached' : hasReplicas(picture) ? 'Primary keys' : 'Keys',
    draw(node) {
      const owned = nodes[node]!.keys
      const stored = keys.filter(({ owners, held }) => owners[0] === node && held.includes(node)).length
      return (
        <>
          <Bar length={owned / max} filled={stored / (owned || 1)} />
          {stored < owned ? `${stored}/${owned}` : owned}
        </>
      )
    },
  }
}

function loadColumn({ nodes }: RingPicture): Column {
  // Half of all requests at least, so that a hot node's bar shrinks when its load is spread.
  const loads = nodes.map(({ load }) => load)
  const max = Math.max(1, ...loads, loads.reduce((sum, load) => sum + load, 0) / 2)
  return {
    id: 'load',
    title: 'Recent requests',
    draw: (node) => (
      <>
        <Bar length={loads[node]! / max} />
        {loads[node]}
      </>
    ),
  }
}

function featuredColumn(picture: RingPicture, { title, keys }: RingFeaturedPicture): Column {
  return {
    id: 'featured',
    title,
    draw: (node) =>
      keys
        .filter(({ key }) => picture.keys[key]!.owners.includes(node))
        .map(({ label }) => (
          <span key={label} className="node-bar-key">
            {label}
          </span>
        )),
  }
}

/** Leaves room for the number after the bar. */
function toWidth(length: number): string {
  return `calc((100% - 6ch) * ${length})`
}

/** Both are fractions. The hollow remainder stands for keys that are assigned to the node but not stored there. */
function Bar({ length, filled = 1 }: { readonly length: number; readonly filled?: number }) {
  return <i style={{ width: toWidth(length), backgroundSize: `${100 * filled}%` }} />
}
