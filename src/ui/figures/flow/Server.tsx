// One server of a component, and the indicators shared by all component forms.

import type { CSSProperties, ReactNode } from 'react'
import { describeWeight } from '../../../kit/pictures/flowPicture.ts'
import type { Box } from '../shared/geometry.ts'
import { describeServer } from './labels.ts'
import { useScene } from './scene.ts'

export function placeAt({ x, y, w, h }: Box): CSSProperties {
  return { left: x, top: y, width: w, height: h }
}

interface ServerProps {
  readonly id: string
  readonly place: Box
  readonly className: string
  /** The server's role in a replicated database, e.g. "replica, 70 ms behind". */
  readonly duty?: string
  /** The tooltip. Defaults to `id`. */
  readonly title?: string
  readonly children?: ReactNode
}

export function Server({ id, place, className, duty, title = id, children }: ServerProps) {
  const { servers, press, mark } = useScene()
  const view = servers.get(id)
  const weight = view && describeWeight(view.box)
  const describe = () => (view === undefined ? id : describeServer(view, duty))
  return (
    <div
      className={`flow-server ${className}`}
      style={placeAt(place)}
      title={weight ? `${title} stands for ${weight}` : title}
      data-status={view?.box.status}
      data-out={Boolean(view?.out) || undefined}
      data-overloaded={view?.box.isOverloaded}
      data-faulty={Boolean(view?.badges.length) || undefined}
      {...mark(id)}
      {...press(`node ${id}`, describe)}
    >
      <i className="hit" />
      {children}
    </div>
  )
}

export function Lines({ lines }: { readonly lines: readonly string[] }) {
  return lines.map((line, i) => (
    <span key={i} className="flow-line">
      {line}
    </span>
  ))
}

/** Shows `harm` in place of the first line, so that the card keeps its height. */
export function Status({
  harm,
  lines,
}: {
  readonly harm: string | undefined
  readonly lines: readonly string[]
}) {
  return (
    <>
      {harm && <span className="flow-line flow-warning">{harm}</span>}
      <Lines lines={lines.slice(harm ? 1 : 0)} />
    </>
  )
}

export function Badges({ badges }: { readonly badges: readonly string[] }) {
  if (badges.length === 0) return null
  return (
    <span className="flow-badge">
      <i className="swatch" />
      {badges.length > 2 ? `${badges[0]} and ${badges.length - 1} more` : badges.join(', ')}
    </span>
  )
}

export function Meter({ share }: { readonly share: number }) {
  return (
    <span className="flow-meter">
      <i style={{ transform: `scaleX(${Math.min(1, share || 0)})` }} />
    </span>
  )
}
