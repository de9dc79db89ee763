// A row of a cache's hottest entries, or a database's values. A stale entry is followed by the current version.

import type { BoxPicture } from '../../../kit/pictures/flowPicture.ts'
import { dataWidth } from '../shared/textWidth.ts'
import { marksOf } from '../stage/Parts.tsx'
import '../stage/cards.css'

const FONT_PX = 11
/** The combined width of the padding, border and gap of one entry's chip. */
const CHIP_EXTRA_PX = 9
const LARGE_SCALE = 1.32

/**
 * A row of entries for a group of cache servers. It shows the entries of just one server, preferably a server with a
 * stale entry.
 */
export function CacheEntries({
  boxes,
  widthPx,
  isLarge = false,
}: {
  readonly boxes: readonly BoxPicture[]
  readonly widthPx: number
  readonly isLarge?: boolean
}) {
  const all = boxes.flatMap(({ cached }) => (cached?.entries.length ? [cached] : []))
  const {
    entries = boxes[0]?.stored ?? [],
    newer = null,
    note,
  } = all.find((each) => each.newer !== null) ?? all[0] ?? {}
  const measurePx = (text: string) => (dataWidth(text, FONT_PX) + CHIP_EXTRA_PX) * (isLarge ? LARGE_SCALE : 1)
  let usedPx = 0
  const fitting = entries.filter(({ text }, i) => {
    usedPx += measurePx(text)
    return i === 0 || (newer === null && usedPx <= widthPx)
  })
  const isEmpty = entries.length === 0 && boxes.some(({ status, cached }) => cached && status === 'up')
  return (
    <>
      {' '}
      <span className="flow-entries">
        {isEmpty && (
          <span className="flow-line">{['empty', boxes[0]?.cached?.note].filter(Boolean).join(', ')}</span>
        )}
        {fitting.map(({ text, shortText = text, ...marks }) => (
          <span key={text} className="card-value" {...marksOf(marks)}>
            {measurePx(text) > widthPx ? shortText : text}
          </span>
        ))}
        {!isLarge && newer !== null && <span className="flow-line flow-warning">{newer}</span>}
      </span>
      {isLarge && (
        <span className={newer ? 'flow-line flow-warning' : 'flow-line'}>
          {newer ? `stale: ${newer}` : note}
        </span>
      )}
    </>
  )
}
