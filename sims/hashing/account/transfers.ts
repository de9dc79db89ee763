// Explains a rebalancing that is stalled between members, although the directory can reach all of them.

import {
  type AccountEvent,
  type AccountView,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  hasLatencyBetween,
  listNodes,
  type NodeId,
  nodeNamed,
  nodesRunning,
  stuck,
} from '../../../src/kit/index.ts'
import type { View as ClusterMap } from '../protocol/layout.ts'
import type { Digest } from '../protocol/messages.ts'
import { canFinishWithout, listMissing } from '../protocol/transfer.ts'
import type { HashingSystem } from '../system.ts'

const MIN_NOTABLE_RETRIES = 2
const MIN_NOTABLE_WAIT_US = 250_000

export function checkTransfers(view: AccountView<HashingSystem>, map: ClusterMap): readonly Condition[] {
  const { epoch, was } = map
  const waits = nodesRunning(view.nodes, 'store').flatMap(({ id, memory, disk }) => {
    const pull = memory?.pull
    if (!was || pull?.epoch !== epoch || pull.isReady || haltedStatusOf(view, id) !== null) return []
    const absent = Object.keys(pull.sources).filter((source) => !canTalk(view, id, source))
    const silent = absent.filter((source) => pull.sources[source]!.items === null)
    if (!canFinishWithout(silent, pull, map))
      return `${id} [needs|needed] a list of keys from ${describeAbsent(view, silent)}`
    const others = Object.keys(pull.sources).filter((source) => !absent.includes(source))
    const isElsewhere = (key: string) =>
      others.some((other) => pull.sources[other]!.items?.some((item) => item.key === key) ?? true)
    const holders = absent.filter(
      (source) =>
        !hasDataInFlight(view, source, id) &&
        listMissing({ disk }, pull.sources[source]!).some(({ key }) => !isElsewhere(key)),
    )
    return holders.length > 0 ? `${id} [has|had] yet to copy keys from ${describeAbsent(view, holders)}` : []
  })
  return waits.length === 0
    ? checkBackoff(view, map)
    : [stuck('transfer', `Rebalancing [cannot|could not] finish: ${waits[0]}`)]
}

function hasDataInFlight(view: AccountView<HashingSystem>, source: NodeId, id: NodeId): boolean {
  return (view.inFlight?.() ?? []).some(
    ({ from, to, message, doom }) => from === source && to === id && message.type === 'Data' && doom === null,
  )
}

/** A transfer can finish from other replicas while a source is absent, but only once its retry timer has fired. */
export function describeStalledTransfer(view: AccountView<HashingSystem>, node: NodeId): AccountEvent | null {
  const sources = Object.entries(nodeNamed(view, node, 'store').memory?.pull?.sources ?? {})
  const absent = sources.filter(([id]) => !canTalk(view, node, id)).map(([id]) => id)
  const others = sources
    .filter(([id, { asked }]) => !absent.includes(id) && asked.length > 0)
    .map(([id]) => id)
  if (absent.length === 0 || others.length === 0) return null
  const isPartial = sources.some(([id, { asked }]) => absent.includes(id) && asked.length > 0)
  return {
    topic: `${isPartial ? 'partly ' : ''}stalled transfer ${node}`,
    text: `The transfer to ${node} had stalled without ${describeAbsent(view, absent)}, so ${node} asked ${listNodes(others)} for ${isPartial ? 'some of ' : ''}the missing keys`,
  }
}

/** Says what the new owners still need from `sources`. A list of keys that was sent before the fault still arrives. */
export function describeNeeds(
  view: AccountView<HashingSystem>,
  sources: readonly NodeId[],
  { epoch }: ClusterMap,
): string | null {
  const digests = (view.inFlight?.() ?? []).filter(
    ({ message, doom }) => message.type === 'Digest' && doom === null,
  )
  const counts = nodesRunning(view.nodes, 'store').flatMap(({ id, memory }) => {
    const pull = memory?.pull
    if (pull?.epoch !== epoch || pull.isReady) return []
    return sources
      .filter((source) => source in pull.sources)
      .map((source) => {
        const digest = digests.find(({ from, to }) => from === source && to === id)?.message as
          | Digest
          | undefined
        const { items, asked } = pull.sources[source]!
        return { id, count: items === null ? digest?.count : asked.length }
      })
  })
  const [askers, fetchers] = [
    counts.filter(({ count }) => count === undefined),
    counts.filter(({ count }) => count),
  ].map((each) => listNodes([...new Set(each.map(({ id }) => id))]))
  if (fetchers) return `${fetchers} still had to fetch keys from there`
  return askers ? `${askers} still needed the list of keys to take over from there` : null
}

/** After an outage, nodes do not ask for their keys or confirm them again until their retry timers fire. */
export function checkBackoff(view: AccountView<HashingSystem>, { epoch }: ClusterMap): readonly Condition[] {
  if (view.nowUs - view.disturbedUs < MIN_NOTABLE_WAIT_US) return []
  const waiting = nodesRunning(view.nodes, 'store').flatMap(({ id, memory }) => {
    const pull = memory?.pull
    if (pull?.epoch !== epoch || pull.isReady || pull.silences < MIN_NOTABLE_RETRIES) return []
    return Object.keys(pull.sources).every((source) => canTalk(view, id, source)) ? id : []
  })
  return waiting.length === 0
    ? checkConfirmations(view, epoch)
    : describeRetries(view, waiting, 'ask for keys again, with exponential backoff after unanswered requests')
}

/** Over a slow link, a node retries although its first message is still on the way, so the retries delay nothing. */
function describeRetries(
  view: AccountView<HashingSystem>,
  ids: readonly NodeId[],
  retry: string,
): readonly Condition[] {
  if (ids.length === 0) return []
  // A node also retries if the replies are waiting in its own queue.
  const backlogged = ids.filter((id) =>
    view.inFlight?.().some(({ to, arrivesUs }) => to === id && arrivesUs < view.nowUs - MIN_NOTABLE_WAIT_US),
  )
  if (backlogged.length > 0) {
    const text = `Rebalancing waited for ${listNodes(backlogged)} to work through a backlog of queued messages`
    return [{ topic: 'backlog of messages', tone: 'event', text }]
  }
  const isDelayed = ids.every((id) =>
    view.nodes.some(
      (other) => other.id !== id && other.process !== 'client' && hasLatencyBetween(view, id, other.id),
    ),
  )
  const text = isDelayed
    ? `Rebalancing waited for messages to and from ${listNodes(ids)} over a slow link`
    : `Rebalancing waited for ${listNodes(ids)} to ${retry}`
  return [{ topic: isDelayed ? 'slowTransfer' : 'backoff', tone: 'event', text }]
}

function checkConfirmations(view: AccountView<HashingSystem>, epoch: number): readonly Condition[] {
  const directory = nodesRunning(view.nodes, 'directory')[0]!
  const unheard = nodesRunning(view.nodes, 'store').flatMap(({ id, memory }) => {
    const pull = memory?.pull
    const isUnheard = pull?.epoch === epoch && pull.isReady && directory.memory?.ready[id] !== epoch
    return isUnheard && canTalk(view, id, directory.id) ? { id, retries: pull.silences } : []
  })
  // The node with the fewest retries so far can still be the last to confirm.
  const isBackingOff = unheard.some(({ retries }) => retries >= MIN_NOTABLE_RETRIES)
  return describeRetries(
    view,
    isBackingOff ? unheard.map(({ id }) => id) : [],
    'confirm the keys again, with exponential backoff after unanswered confirmations',
  )
}
