// Explains a request that passed its deadline before it reached the server that dropped it.

import {
  type AccountEvent,
  type AccountView,
  hasLatencyBetween,
  listNodes,
  MS,
  type NodeId,
} from '../../../src/kit/index.ts'

/** A shorter wait in the server's own queue cannot be what used up a deadline. */
const MIN_QUEUED_US = 10 * MS

export function explainExpiry(
  view: Pick<AccountView, 'faults' | 'nodes'>,
  server: NodeId,
  queuedUs: number,
): Pick<AccountEvent, 'mechanism'> {
  if (queuedUs >= MIN_QUEUED_US) return {}
  const slow = view.nodes.flatMap(({ id }) =>
    id !== server && hasLatencyBetween(view, id, server) ? id : [],
  )
  const link = slow.length === 1 ? ` The link between ${listNodes([...slow, server])} was slow.` : ''
  return { mechanism: `The first had used up its time before it reached ${server}’s queue.${link}` }
}
