// Draws a message's icon (its mark), centered on the origin and pointing along the x axis. The icon's shape indicates
// the kind of message.

import type { Mark } from '../../../kit/pictures/picture.ts'
import { arrowHead, CORNERS, cross, diamond } from './paths.ts'

export function MessageMark({ mark, radius }: { readonly mark: Mark; readonly radius: number }) {
  const r = radius
  switch (mark) {
    case 'request':
      return <path d={arrowHead(r)} className="m-solid" />
    case 'reply':
      return <path d={arrowHead(r)} className="m-hollow" />
    case 'vote':
      return <path d={diamond(r)} className="m-solid" />
    case 'granted':
      return <path d={diamond(r)} className="m-hollow" />
    case 'refusal':
      return <path d={`M${-r} 0H${r * 0.5}M${r * 0.6} ${-r}V${r}`} className="m-bar" />
    case 'snapshot':
    case 'handover':
      return (
        <polygon points={CORNERS[mark].map(([x, y]) => `${x * r},${y * r}`).join(' ')} className="m-solid" />
      )
    case 'heartbeat':
      return <circle r={r * 0.48} className="disc" />
  }
}

/** The X that marks a lost message. The X uses the neutral color, because a loss is not a guarantee violation. */
export function LostMark({ radius }: { readonly radius: number }) {
  const x = cross(radius * 0.72)
  return (
    <>
      <path d={x} className="x-halo" />
      <path d={x} className="x" />
    </>
  )
}
