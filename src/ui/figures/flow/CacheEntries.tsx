// A row of a cache's hottest entries. A stale entry is followed by the database's current version.

import type { BoxPicture } from '../../../kit/pictures/flowPicture.ts'
import { dataWidth } from '../shared/textWidth.ts'
import { marksOf } from '../stage/Parts.tsx'
import '../stage/cards.css'

const FONT_PX = 11
/** The combined width of the padding, border and gap of one entry's chip. */
const CHIP_EXTRA_PX = 9
const PADDING_PX = 14

/**
 * A row of entries for a group of cache servers. It shows the entries of just one server, preferably a server with a
 * stale entry.
 */
export function CacheEntries({
  boxes,
  widthPx,
}: {
  readonly boxes: readonly BoxPicture[]
  readonly widthPx: number
}) {
  const all = boxes.flatMap(({ cached }) => (cached?.entries.length ? [cached] : []))
  const { entries = [], newer = null } = all.find((each) => each.newer !== null) ?? all[0] ?? {}
  let usedPx = PADDING_PX
  const fitting = entries.filter(({ text }, i) => {
    usedPx += dataWidth(text, FONT_PX) + CHIP_EXTRA_PX
    return i === 0 || (newer === null && usedPx <= widthPx)
  })
  const isEmpty = entries.length === 0 && boxes.some(({ status }) => status === 'up')
  return (
    <span className="flow-entries">
      {isEmpty && <span className="flow-line">empty</span>}
      {fitting.map(({ text, ...marks }) => (
        <span key={text} className="card-value" {...marksOf(marks)}>
          {text}
        </span>
      ))}
      {newer !== null && <span className="flow-line flow-warning">{newer}</span>}
    </span>
  )
}
