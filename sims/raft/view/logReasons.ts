// Explains where a server's log conflicts with the leader's, and which entries the repair replaced.

import { findFirstConflict, listNodes } from '../../../src/kit/index.ts'
import { isSameEntry, type ReplacedEntries } from '../observer/truth.ts'
import { compactedIndex, entryAt, type Log, lastLogIndex, termAt } from '../protocol/log.ts'
import type { PictureView, ServerView } from '../system.ts'
import { entryText } from './entryText.ts'
import { serversIn } from './members.ts'

export const REPLACED_SHOWN_US = 10_000_000

/** Explains where this log diverges from the leader's. Shown only on the first server that diverges at that index. */
export function explainDivergence(node: ServerView, view: PictureView): string | null {
  const servers = serversIn(view.nodes)
  const leader = servers.find(({ id }) => id === view.truth.leaders[`t${view.truth.ledTerm}`])
  const index = leader ? findDivergence(node.disk, leader.disk) : null
  if (leader === undefined || index === null) return null
  if (servers.find(({ disk }) => findDivergence(disk, leader.disk) === index)?.id !== node.id) return null
  const [own, theirs] = [node, leader].map(({ disk }) => entryAt(disk, index))
  return `The logs diverge at #${index}: ${node.id} has ${entryText(own!)} from term ${own!.term}, ${leader.id} has ${entryText(theirs!)} from term ${theirs!.term}`
}

export function findDivergence(a: Log, b: Log): number | null {
  return findFirstConflict(
    Math.max(compactedIndex(a), compactedIndex(b)) + 1,
    Math.min(lastLogIndex(a), lastLogIndex(b)),
    (index) => termAt(a, index) === termAt(b, index),
  )
}

/** Explains recently overwritten entries. Shown only on the first server that overwrote entries from that index. */
export function explainReplaced(node: ServerView, { truth, nodes, nowUs }: PictureView): string | null {
  const recent = truth.servers.map((memo) =>
    memo?.replaced && nowUs - memo.replaced.atUs <= REPLACED_SHOWN_US ? memo.replaced : null,
  )
  const own = recent[nodes.findIndex(({ id }) => id === node.id)]
  if (!own || recent.find((each) => each?.firstIndex === own.firstIndex) !== own) return null
  const wasCommitted = own.entries.some((entry, i) => {
    const committed = truth.committed[own.firstIndex + i - 1]
    return committed !== undefined && isSameEntry(committed.entry, entry)
  })
  return wasCommitted || truth.hasDiverged
    ? `${node.id} discarded ${nameEntries(own)}: in a conflict, the leader’s log always wins`
    : `${node.id} discarded the uncommitted ${nameEntries(own)} to match the leader’s log`
}

function nameEntries({ firstIndex, entries }: ReplacedEntries): string {
  const range =
    entries.length > 1 ? `#${firstIndex} to #${firstIndex + entries.length - 1}` : `#${firstIndex}`
  const texts = [...new Set(entries.map(entryText))]
  return `${listNodes(texts)} (${range}${texts.length < entries.length ? ', with retries' : ''})`
}
