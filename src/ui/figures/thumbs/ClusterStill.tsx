// A cluster thumbnail, at half the stage's size.

import { NODE_RADIUS, type ClusterStill as Still, THUMB } from '../../../catalog/thumbnail.ts'
import { NodeGlyph } from '../glyphs/NodeGlyph.tsx'
import { Wall } from '../glyphs/Wall.tsx'
import { Message } from './Message.tsx'
import { Note } from './Note.tsx'

export function ClusterStill({ still }: { readonly still: Still }) {
  return (
    <>
      {still.wall !== undefined && (
        <g transform={`translate(${still.wall} 4) rotate(90)`}>
          <Wall length={THUMB.height - 8} thickness={8} />
        </g>
      )}
      {still.messages.map((message, i) => (
        <Message key={i} message={message} />
      ))}
      {still.nodes.map(([x, y, glyph, letter, hue, status = 'up'], i) => (
        <g key={i} transform={`translate(${x} ${y})`}>
          <NodeGlyph
            glyph={glyph}
            letter={letter}
            hue={hue}
            status={status}
            radius={glyph === 'client' ? 21 : NODE_RADIUS}
            letterPx={glyph === 'client' ? 17 : 13}
          />
        </g>
      ))}
      {still.notes.map((note, i) => (
        <Note key={i} {...note} />
      ))}
    </>
  )
}
