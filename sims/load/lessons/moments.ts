// Locates lesson steps by the state of a server, for things that leave no note, such as a request joining a queue.

import { percent, type Row, withFields } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import { lengthOf } from '../model/structures/fifo.ts'
import type { Story } from '../system.ts'
import { requestStatsOf, serverAt } from './measure.ts'

/** Each row costs a snapshot, so a search covers only a few seconds of traffic. */
const MAX_SEARCH_ROWS = 800

/** The first row from `fromRow` on at which the server's state matches. */
export function findRow(
  story: Story,
  server: string,
  fromRow: Row | null,
  matches: (memory: ServiceMemory, row: Row) => boolean,
): Row | null {
  if (fromRow === null) return null
  const lastRow = Math.min(fromRow + MAX_SEARCH_ROWS, story.at(story.endUs))
  for (let row = fromRow; row <= lastRow; row++) {
    const memory = serverAt(story, server, row)
    if (memory !== null && matches(memory, row)) return row
  }
  return null
}

/** Fills `{waiting}` with the server's queue length. Null if the queue is shorter than `minWaiting`. */
export function queueMoment(story: Story, node: string, atS: number, minWaiting = 0) {
  const row = story.at(atS * S)
  const memory = story.endUs < atS * S ? null : serverAt(story, node, row)
  const waiting = memory === null ? -1 : lengthOf(memory.queue)
  return waiting < minWaiting ? null : withFields({ row, node }, { waiting })
}

/** The stage shows rates over one second. This finds the second whose success rate is closest to the interval's. */
export function typicalSecond(story: Story, fromS: number, toS: number): Row {
  const shareOf = (from: number, to: number) => requestStatsOf(story, from, to)?.share ?? 0
  const distance = (endS: number) => Math.abs(shareOf(endS - 1, endS) - shareOf(fromS, toS))
  const ends = Array.from({ length: toS - fromS }, (_, i) => toS - i)
  return story.at(ends.reduce((best, next) => (distance(next) < distance(best) ? next : best)) * S)
}

/** The end of an interval. Fills `{success}` with its success rate in percent, and `{meanUs}` with its mean latency. */
export function resultMoment(story: Story, fromS: number, toS: number) {
  const stats = requestStatsOf(story, fromS, toS)
  return (
    stats &&
    withFields(
      { row: story.at(toS * S) },
      { success: percent(stats.share), meanUs: Math.round(stats.meanUs) },
    )
  )
}
