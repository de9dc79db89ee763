// A message in a thumbnail: a line that ends in the message's icon, or in an X if the message was lost.

import type { StillMessage } from '../../../catalog/thumbnail.ts'
import { LostMark, MessageMark } from '../glyphs/MessageMark.tsx'
import { angleDeg, pathOf, px } from '../shared/geometry.ts'

export function Message({ message: [x1, y1, x2, y2, mark, hue] }: { readonly message: StillMessage }) {
  const from = { x: x1, y: y1 }
  const to = { x: x2, y: y2 }
  const isUpright = mark === 'vote' || mark === 'granted' || mark === 'lost'
  return (
    <g data-hue={hue ?? undefined}>
      <path d={pathOf(from, to)} className="way" />
      <g transform={`translate(${x2} ${y2}) rotate(${isUpright ? 0 : px(angleDeg(from, to))})`}>
        {mark === 'lost' ? <LostMark radius={5} /> : <MessageMark mark={mark} radius={5} />}
      </g>
    </g>
  )
}
