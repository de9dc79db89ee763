// Explains lost and stale data, and what became of a write whose client gave up.

import {
  type AccountView,
  type AccountWords,
  type Condition,
  faultsDuring,
  haltedStatusOf,
  isCut,
  joinWithAnd,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import { latestLosses } from '../observer/lostKeys.ts'
import type { KeyLoss } from '../observer/truth.ts'
import { copiesIn, isMember, keysOf, ownersOf } from '../protocol/layout.ts'
import type { HashingSystem } from '../system.ts'
import { quorumOf } from '../view/availability.ts'

type View = AccountView<HashingSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const { wrong, keyLosses } = view.truth
  if (topic === 'keysLost') {
    const keys = keyLosses.filter((loss) => loss.row === row).map(({ key }) => key)
    return keys.length === 0 ? null : explainLoss(view, row, `last copy of ${listNodes(keys)}`)
  }
  const answer = wrong.find(({ incident }) => incident.row === row)
  if (answer === undefined) return explainPlacement(topic, view)
  if (topic === 'lostWrites' || topic === 'noLostWrite')
    return view.history[answer.operation]!.completedRow === row
      ? 'Every copy was lost while the acknowledgment was on its way to the client.'
      : explainLoss(view, row)
  if (topic !== 'staleReads' && topic !== 'freshReads') return null
  return explainStaleRead(view, view.history[answer.operation]!, answer.truth)
}

/** A lost key exists again once a client writes it, or if a copy was still in flight or in a hint. */
export const describeRewrites: NonNullable<AccountWords<HashingSystem>['undoing']> = (topic, view) => {
  if (topic !== 'keysLost') return null
  if ([...latestLosses(view.truth).values()].some((loss) => isRestored(view, loss))) return null
  return (count, total) => {
    const keys = total === 1 ? 'it' : `${count === total ? 'all' : count} of them`
    return `${count === 1 ? 'a new value was' : 'new values were'} later written to ${keys}`
  }
}

/** True if a node has a value of the key from before its loss. */
function isRestored({ nodes, history }: View, { key, row }: KeyLoss): boolean {
  const writes = history.filter(
    (each) => each.f === 'write' && each.key === key && (each.outcome !== 'ok' || each.completedRow! > row),
  )
  return nodesRunning(nodes, 'store').some(
    ({ disk }) => key in disk.data && !writes.some(({ value }) => value === disk.data[key]!.value),
  )
}

function explainLoss(view: View, row: number, copy = 'last copy'): string | null {
  const erasure = view.truth.erasures.find((each) => each.row === row)
  if (erasure === undefined) return null
  const { node, cause } = erasure
  if (cause === 'wipe') return `The ${copy} was on ${node}’s disk, which was wiped.`
  if (cause === 'lyingDisk')
    return `${node} held the ${copy}, but its disk had ignored fsync, so the crash erased it.`
  if (cause === 'crash')
    return `${node} ${view.broken?.answersBeforeSync ? 'did not wait for fsync before it acknowledged. It ' : ''}held the ${copy} and crashed before it was durable.`
  return `${node} deleted the ${copy} when it got a new cluster map, ${explainEarlyDeletion(view)}.`
}

function explainEarlyDeletion({ broken }: View): string {
  if (broken?.dropsEarly) return 'without waiting for the new owner to copy it'
  if (broken?.settlesEarly) return 'because the directory had ended the move before the new owner copied it'
  if (broken?.forgetsDuringMove) return 'although writes during the move had gone only to the old owner'
  return 'although the new owner did not have it'
}

/** Explains the guarantees that only a disabled rule violates. */
function explainPlacement(topic: string, { broken }: View): string | null {
  if (topic === 'leastMoved' && broken?.byModulo)
    return 'A key’s owner is its hash modulo the number of nodes, so changing that number remaps most keys.'
  if (topic === 'fairShares' && broken?.oneToken)
    return 'With one position per node, the gaps on the ring differ widely in size.'
  return null
}

function explainStaleRead(view: View, read: Operation, latest: string): string {
  const { client, key, result } = read
  const { keyLosses, wrong } = view.truth
  if (read.completedUs === read.invokedUs)
    return `${client} served ${key}=${result} from its own cache, which writes do not invalidate.`
  if (result === null && keyLosses.some((loss) => loss.key === key && loss.row < read.completedRow!))
    return `${client} found no ${key}, because every copy had been lost.`
  const got = result === null ? `found no ${key}` : `read ${key}=${result}`
  if (wrong.some(({ word, truth }) => word === 'lost' && truth === latest))
    return `${client} ${got}, because the acknowledged write ${latest} had been lost.`
  const write = view.history.findLast((each) => each.f === 'write' && `${each.key}=${each.value}` === latest)
  const misroute = describeMisroute(view, read) ?? (write && describeMisroute(view, write))
  if (misroute)
    return `${client} ${got}${write ? `, although ${latest} had been acknowledged` : ''}. ${misroute}`
  const missing = latest.includes('=') ? `the acknowledged write ${latest}` : 'the key'
  const nodes = view.broken?.oneIsEnough
    ? 'one replica answered without a quorum, and'
    : 'the nodes that answered'
  return `${client} ${got}, because ${nodes} did not have ${missing}.${write ? describeAbsentReplicas(view, write) : ''}${describeWipedReplicas(view, read, write?.invokedUs ?? 0)}`
}

function describeMisroute({ truth }: View, { id, client, f, key }: Operation): string | null {
  const route = truth.misrouted[id]
  if (route === undefined) return null
  return `${client} routed the ${f} by the outdated cluster map ${route.epoch} to ${route.node}, which no longer owned ${key} but served it instead of forwarding it.`
}

function listWiped({ faults }: Pick<View, 'faults'>): readonly NodeId[] {
  return faults.flatMap(({ command }) => (command.kind === 'crash' && command.loseDisk ? command.node : []))
}

function describeAbsentReplicas(view: View, { key, invokedUs, completedUs }: Operation): string {
  const then = faultsDuring(view, completedUs ?? invokedUs)
  const { layout, epochUs } = view.truth
  const owners = layout === null || epochUs > invokedUs ? [] : ownersOf(layout, key)
  const others = (id: NodeId) => nodesRunning(view.nodes, 'store').filter((each) => each.id !== id)
  const states = owners.flatMap((id) => {
    const isIsolated = others(id).every((other) => isCut(then, other.id, id))
    const state = haltedStatusOf(then, id) ?? (isIsolated ? 'cut off' : null)
    return state === null ? [] : `${id} was ${state}`
  })
  return states.length === 0 ? '' : ` When that write was acknowledged, ${joinWithAnd(states)}.`
}

function describeWipedReplicas(view: View, { key, invokedUs }: Operation, sinceUs: number): string {
  const wiped = listWiped(faultsDuring(view, sinceUs, invokedUs))
  const { layout } = view.truth
  const ids = layout === null ? [] : ownersOf(layout, key).filter((id) => wiped.includes(id))
  return ids.length === 0 ? '' : ` Of its replicas, ${listNodes(ids)} had been wiped.`
}

export function describeSurvivedWipes(view: View): readonly Condition[] {
  const { firstKeyLoss, wrong, everMember } = view.truth
  const stores = nodesRunning(view.nodes, 'store').map(({ id }) => id)
  const wiped = listWiped(view).filter((id) => everMember[id] && stores.includes(id))
  if (wiped.length === 0 || firstKeyLoss !== null || wrong.some(({ word }) => word === 'lost')) return []
  return wiped.map((id) => ({
    topic: `survived ${id}`,
    tone: 'event',
    text: `Wiping ${id} lost no data: other nodes had every key and acknowledged write`,
  }))
}

/** Reports the keys that, after a wipe, exist only on one crashed node. */
export function describeLastCopies(view: View): readonly Condition[] {
  const { layout, wipes } = view.truth
  if (wipes === 0 || layout === null || copiesIn(layout) === 1) return []
  const stores = nodesRunning(view.nodes, 'store')
  return stores
    .filter(({ up }) => !up)
    .flatMap(({ id, disk }): readonly Condition[] => {
      const others = stores.filter((other) => other.id !== id)
      const keys = keysOf(layout).filter(
        (key) => key in disk.data && !others.some((other) => key in other.disk.data),
      )
      if (keys.length === 0) return []
      return [
        {
          topic: `last copy ${id}`,
          tone: 'event',
          text: `The only remaining copy of ${listNodes(keys)} was on ${id}, which was down`,
        },
      ]
    })
}

/** Reports the keys that a finished rebalancing could not copy, because only a removed node had them, or none did. */
export function describeMissingKeys({
  nodes,
  truth: { before, layout },
}: View): { readonly mechanism: string } | null {
  if (layout === null) return null
  const stores = nodesRunning(nodes, 'store')
  const holdersOf = (key: string) => stores.flatMap(({ id, disk }) => (key in disk.data ? id : []))
  const keys = keysOf(layout).filter(
    (key) => holdersOf(key).length > 0 && !holdersOf(key).some((id) => isMember(layout, id)),
  )
  if (keys.length === 0) {
    const gone = keysOf(layout).filter(
      (key) => before && ownersOf(before, key)[0] !== ownersOf(layout, key)[0] && holdersOf(key).length === 0,
    )
    return gone.length === 0
      ? null
      : { mechanism: `For ${listNodes(gone)}, only the ownership changed: no node had a copy to move.` }
  }
  const holders = listNodes([...new Set(keys.flatMap(holdersOf))])
  return {
    mechanism: `But no remaining member had a copy of ${listNodes(keys)}. That data was left behind on ${holders}, so reads no longer find it.`,
  }
}

export function resolveWrite(operation: Operation, view: View): string | null {
  const { f, key, value, id, client } = operation
  const { layout } = view.truth
  const stores = nodesRunning(view.nodes, 'store')
  if (f !== 'write' || layout === null || stores.length === 0 || view.settings.salts > 1) return null
  const holders: NodeId[] = stores
    .filter(({ disk }) => disk.data[key]?.value === value && disk.data[key].tag.startsWith(`${client}.`))
    .map((node) => node.id)
  if (holders.length > 0)
    return ownersOf(layout, key).filter((owner) => holders.includes(owner)).length >= quorumOf(layout)
      ? `took effect: ${listNodes(holders)} ${holders.length > 1 ? 'had stored it by then, which made a quorum' : 'stored it'}`
      : null
  // A later write may have replaced the value, and a paused node may still process the request.
  const isReplaced = view.history
    .slice(id + 1)
    .some(
      (each) =>
        each.f !== 'read' &&
        each.key === key &&
        (each.outcome === 'ok' || stores.some(({ disk }) => disk.data[key]?.value === each.value)),
    )
  if (stores.some(({ paused }) => paused)) return null
  const waiting = [
    ...(view.inFlight?.() ?? []).map(({ message }) => message),
    ...stores.flatMap(({ disk, memory }) => [
      ...disk.hints,
      ...(memory?.ops ?? []).map(({ request }) => request),
      ...[...(memory?.waiting ?? []), ...(memory?.parked ?? [])].map(({ message }) => message),
    ]),
  ]
  if (waiting.some((each) => 'key' in each && each.key === key)) return null
  return isReplaced ? 'left no copy: no node has the value' : 'did not take effect: no node has the value'
}
