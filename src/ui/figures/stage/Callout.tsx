// A node's reasons, beside its card. Screen readers get them from the card's label.

import { use } from 'react'
import { type Callout as CalloutView, TITLE_OVERHANG_PX } from './callouts.ts'
import { MomentContext } from './moment.ts'

export function Callout({ node, title, lines, box }: CalloutView) {
  const nowUs = use(MomentContext)
  return (
    <div
      className="stage-callout"
      data-callout={node}
      style={{
        left: box.x,
        top: box.y + TITLE_OVERHANG_PX,
        width: box.w,
        minHeight: box.h - TITLE_OVERHANG_PX,
      }}
      aria-hidden
    >
      <b>{title}</b>
      {lines.map(({ text, atUs }) => (
        <p key={text}>
          {text} {atUs !== null && <small>{describeAge(nowUs - atUs)}</small>}
        </p>
      ))}
    </div>
  )
}

function describeAge(ageUs: number): string {
  return ageUs < 50_000 ? '(just now)' : `(${(ageUs / 1e6).toFixed(1)} s ago)`
}
