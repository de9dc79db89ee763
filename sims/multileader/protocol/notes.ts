// Emits a note that explains how a write was resolved against a region's existing versions: the write either replaced
// them, was discarded, or became a sibling.

import type { RegionCtx, RegionMemory } from '../system.ts'
import { type Cell, cellOf, isLastWriteWins, mergesOperations } from './resolution.ts'
import { formatStamps, formatUpdate, formatValue } from './text.ts'
import { CART, type Write } from './writes.ts'

export function noteResolution(
  before: Cell,
  write: Write,
  { data, resolution }: RegionMemory,
  ctx: RegionCtx,
): void {
  const { versions, value } = cellOf(data, write.key)
  const change = formatUpdate(write, resolution)
  const result = formatValue(write.key, value)
  if (mergesOperations(resolution, write.key)) return ctx.note('merges', change, result)
  const rival = versions.find((version) => version !== write) ?? before.versions[0]
  if (rival === undefined) return
  const other = formatUpdate(rival, resolution)
  const [stamp, otherStamp] = formatStamps(write, rival, resolution)
  const hasWon = versions.includes(write)
  if (versions.length > 1 && write.key === CART) ctx.note('unites', result)
  else if (versions.length > 1) ctx.note('conflict', result, stamp, otherStamp)
  else if (isLastWriteWins(resolution) && stamp === otherStamp) {
    const why = hasWon ? explainTie(write, rival, ctx) : explainTie(rival, write, ctx)
    ctx.note('breaksTie', hasWon ? change : other, hasWon ? other : change, stamp, why)
  } else ctx.note(hasWon ? 'overwrites' : 'discards', change, stamp, other, otherStamp)
}

function explainTie(winner: Write, loser: Write, { broken }: RegionCtx): string {
  if (broken.noTieBreak === true) return 'it arrived first and there is no tie-break'
  if (winner.actor === loser.actor) return `${winner.actor} accepted it later`
  return `the region name breaks the tie: ${winner.actor} sorts after ${loser.actor}`
}
