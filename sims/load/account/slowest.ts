// Says where the oldest open request is held up, which explains a slowdown that fails no request.

import type { SlowestRequest } from '../../../src/kit/account/words.ts'
import { canTalk, haltedStatusOf, isSlow, meanRoundTripUs, milliseconds } from '../../../src/kit/index.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import { explainSlowPeer } from './databasePeers.ts'
import { followRequest, type Hop, listHops } from './openCalls.ts'
import { countQueued, isDegraded, LONG_QUEUE, OVERDUE_US, type View } from './waits.ts'

export function findSlowestRequest(view: View): SlowestRequest | null {
  const [first] = view.nodes
    .flatMap((node) => (node.process === 'users' ? listHops(view, node).slice(0, 1) : []))
    .sort((a, b) => a.sentUs - b.sentUs)
  if (first === undefined || view.nowUs - first.sentUs < OVERDUE_US) return null
  const path = [first, ...followRequest(view, first.server, first.request, NO_FLOW)]
  const timesUs = path.map(({ sentUs }, i) => (path[i + 1]?.sentUs ?? view.nowUs) - sentUs)
  const longest = path[timesUs.indexOf(Math.max(...timesUs))]!
  return { waitUs: view.nowUs - first.sentUs, awaited: describeAwaited(view, longest) }
}

function describeAwaited(view: View, { caller, server, sentUs, isParked }: Hop): string | null {
  const { id } = server
  if (isParked) return null
  if (!canTalk(view, caller, id)) {
    const status = haltedStatusOf(view, id)
    return status && `${id}, which was ${status}`
  }
  if (isDegraded(view, id, 'hangs')) return `${id}, which was unresponsive`
  const roundTripUs = meanRoundTripUs(view, caller, id)
  if (2 * roundTripUs >= view.nowUs - sentUs)
    return `${id}, over a slow link (${milliseconds(roundTripUs)} ms round trip)`
  if (isSlow(view, id) || isDegraded(view, id, 'slower')) return `${id}, which was running slowly`
  const slowPeer = explainSlowPeer(view, view, server, (view.nowUs - sentUs) / 2)
  if (slowPeer) return `${id}. ${slowPeer}`
  return countQueued(server) >= LONG_QUEUE ? `${id}, which had a long queue` : null
}
