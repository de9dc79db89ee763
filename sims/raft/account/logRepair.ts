// Describes how a follower's log came to match the leader's.

import {
  type AccountEvent,
  type AccountView,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  type NodeId,
  nodeNamed,
} from '../../../src/kit/index.ts'
import { lastLogIndex, termAt } from '../protocol/log.ts'
import type { RaftSystem } from '../system.ts'

type View = AccountView<RaftSystem>

/** A server has normally caught up this long after it can be reached again. */
const MAX_CATCH_UP_US = 2_000_000

interface Span {
  readonly index: number
  readonly count: number
}

export function describeCatchUp(
  { index, count, leader }: Span & { readonly leader: NodeId },
  node: NodeId,
  view: View,
): AccountEvent | null {
  const { committed } = view.truth
  if (index > committed.length || index + count <= committed.length) return null
  const event = { subject: node, isMinor: true }
  const { disk } = nodeNamed(view, node, 'server')
  // Under a bug, the leader's log can differ from the committed one.
  if (view.truth.hasDiverged || termAt(disk, committed.length) !== committed.at(-1)!.entry.term) {
    const isLevel = count > 1 && lastLogIndex(disk) >= lastLogIndex(nodeNamed(view, leader, 'server').disk)
    return isLevel ? { ...event, topic: 'copied', text: 'copied the rest of the leader’s log' } : null
  }
  if (haltedStatusOf(faultsDuring(view, view.nowUs - 1), node) === 'paused')
    return {
      ...event,
      topic: 'resumed',
      text: 'processed the queued messages and caught up with the committed log',
    }
  // Receiving only the latest entry after its commit is routine, unless a fault had kept it away.
  const wasBehind =
    index < committed.length || !canTalk(faultsDuring(view, committed.at(-1)!.atUs), leader, node)
  // A server that was away must be seen to return, however many other events there are.
  const isMinor = canTalk(faultsDuring(view, view.nowUs - MAX_CATCH_UP_US, view.nowUs), leader, node)
  return wasBehind ? { subject: node, isMinor, text: 'caught up with the committed log' } : null
}

export function describeTruncation(
  { index, ownTerm }: Span & { readonly ownTerm: number },
  node: NodeId,
  { truth }: View,
): AccountEvent {
  return truth.committed[index - 1]?.entry.term === ownTerm
    ? {
        topic: 'truncated committed',
        subject: node,
        text: `discarded committed entry ${index}, because the leader did not have it`,
      }
    : { subject: node, text: 'discarded log entries that the leader did not have' }
}
