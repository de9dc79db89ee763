// A callout beside a node's card that explains the node's state and recent decisions. Screen readers get the same text
// from the card's label.

import { type CSSProperties, use } from 'react'
import { type Box, direction, normal, pathOf, translatePoint } from '../shared/geometry.ts'
import { type Callout as CalloutView, inThePast, splitWords, TITLE_OVERHANG_PX } from './callouts.ts'
import type { LossList } from './lossList.ts'
import { MomentContext } from './moment.ts'

/** Decisions at least this old are drawn paler, so that they are not mistaken for the current state. */
const FADE_US = 1_000_000

export function Callout({ node, title, lines, box }: CalloutView) {
  const nowUs = use(MomentContext)
  return (
    <div className="stage-callout" data-callout={node} style={styleOf(box)} aria-hidden>
      <b>{title}</b>
      {lines.map(({ text, atUs }) => (
        <p key={text} data-old={(atUs !== null && nowUs - atUs >= FADE_US) || undefined}>
          {atUs !== null && <small>{describeAge(nowUs - atUs)}</small>}
          {keepWordsWhole(atUs === null ? text : ` ${inThePast(text)}`)}
        </p>
      ))}
    </div>
  )
}

/** The list of lost messages. It is hidden from screen readers, which get the same text from the stage's label. */
export function LostMessages({ lines, omitted, box }: LossList) {
  return (
    <div className="stage-callout stage-losses" style={styleOf(box)} aria-hidden>
      <b>{omitted === 0 ? 'Lost messages' : `Lost messages (+${omitted} more)`}</b>
      {lines.map((line, i) => (
        <p key={i}>{keepWordsWhole(line)}</p>
      ))}
    </div>
  )
}

function styleOf({ x, y, w, h }: Box): CSSProperties {
  return { left: x, top: y + TITLE_OVERHANG_PX, width: w, minHeight: h - TITLE_OVERHANG_PX }
}

const TAIL_HALF_WIDTH_PX = 8

/** The tail of a speech bubble, drawn behind the box and the card. */
export function CalloutTail({ stem: [tip, base] }: Pick<CalloutView, 'stem'>) {
  if (tip === undefined || base === undefined) return null
  const across = normal(direction(tip, base))
  const d = pathOf(
    translatePoint(base, across, TAIL_HALF_WIDTH_PX),
    tip,
    translatePoint(base, across, -TAIL_HALF_WIDTH_PX),
  )
  return <path d={d} className="callout-tail" />
}

function describeAge(ageUs: number): string {
  return ageUs < 50_000 ? 'Just now:' : `${(ageUs / 1e6).toFixed(1)} s ago:`
}

/**
 * A word joiner prevents a line break inside "db-2" or "−$500", and a no-break space prevents a line break inside "3.5
 * s".
 */
function keepWordsWhole(text: string): string {
  const words = splitWords(text).map((word) => word.replaceAll(' ', '\u00a0'))
  return words.join(' ').replace(/[-−+](?=[\d$])/g, '$&\u2060')
}
