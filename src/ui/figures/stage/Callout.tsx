// A node's reasons, beside its card. Screen readers get them from the card's label.

import { use } from 'react'
import { direction, moved, normal, pathOf } from '../shared/geometry.ts'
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
          {keepWordsWhole(text)} {atUs !== null && <small>{describeAge(nowUs - atUs)}</small>}
        </p>
      ))}
    </div>
  )
}

const TAIL_HALF_WIDTH_PX = 8

/** The tail of a speech bubble, drawn behind the box and the card. */
export function CalloutTail({ stem: [tip, base] }: Pick<CalloutView, 'stem'>) {
  if (tip === undefined || base === undefined) return null
  const across = normal(direction(tip, base))
  const d = pathOf(moved(base, across, TAIL_HALF_WIDTH_PX), tip, moved(base, across, -TAIL_HALF_WIDTH_PX))
  return <path d={d} className="callout-tail" />
}

function describeAge(ageUs: number): string {
  return ageUs < 50_000 ? '(just now)' : `(${(ageUs / 1e6).toFixed(1)} s ago)`
}

/** A word joiner stops a line from breaking inside "db-2" or "−$500". */
function keepWordsWhole(text: string): string {
  return text.replace(/[-−+](?=[\d$])/g, '$&\u2060')
}
