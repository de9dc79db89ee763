// A thumbnail of time lanes: a few nodes' roles and the messages between them.

import { LANES, type LanesStill as Still } from '../../../catalog/thumbnail.ts'
import { Hold } from '../timePane/Holds.tsx'
import { LaneLine, StretchStart } from '../timePane/Lanes.tsx'
import { Message } from './Message.tsx'
import { Note } from './Note.tsx'

export function LanesStill({ still }: { readonly still: Still }) {
  const lanes = still.lanes.map(([x1, x2, y, style, hue], i) => ({
    ...{ x1, x2, y, style, hue },
    key: String(i),
    begins: x1 > LANES.left,
  }))
  return (
    <>
      {still.names.map(([y, name]) => (
        <text key={y} x={LANES.left - 7} y={y} dy=".35em" className="f2 strong end">
          {name}
        </text>
      ))}
      {lanes.map((lane) => (
        <LaneLine key={lane.key} view={lane} />
      ))}
      {still.holds.map(([x1, x2, y, style, hue], i) => (
        <Hold key={i} view={{ key: '', style, hue, x1, x2, y, h: 13, hasLock: false, text: null }} />
      ))}
      {still.messages.map((message, i) => (
        <Message key={i} message={message} />
      ))}
      {lanes
        .filter((lane) => lane.begins && lane.style === 'down')
        .map((lane) => (
          <StretchStart key={lane.key} view={lane} />
        ))}
      {still.notes?.map((note) => (
        <Note key={note.y} {...note} />
      ))}
    </>
  )
}
