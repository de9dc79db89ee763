// Why a member is suspected or listed as dead, and why a client uses a crashed instance, for as long as that lasts.

import { isApart, isCut, milliseconds, type NodeId, nodesRunning } from '../../../src/kit/index.ts'
import { settingsOf } from '../settings.ts'
import type { PictureView } from '../system.ts'

type Node<P> = PictureView['nodes'][number] & { readonly process: P }

export function explainMember(node: Node<'member'>, view: PictureView): string | null {
  const { id, up, paused } = node
  const peers = nodesRunning(view.nodes, 'member').filter((peer) => peer.id !== id && peer.up && !peer.paused)
  if (peers.length === 0) return null
  const statuses = peers.map(({ memory }) => memory!.members[id]!.status)
  const isDead = statuses.includes('dead')
  if (!up || paused) {
    if (isDead) return describeVerdict(id, view)
    return statuses.includes('suspect')
      ? `${id} missed a probe. It is only a suspect until the ${milliseconds(settingsOf(view).suspicionUs)} ms suspicion timeout ends`
      : `Nobody is told that ${id} has stopped: it stays alive in every list until a probe of it fails`
  }
  const ids = peers.map((peer) => peer.id)
  if (ids.some((peer) => isApart(view, id, peer))) return explainCut(id, ids, isDead, view)
  return isDead ? describeComeback(id, view) : null
}

function describeVerdict(id: NodeId, view: PictureView): string {
  const { suspicionUs } = settingsOf(view)
  return suspicionUs === 0
    ? `Suspicion is off, so one missed probe was enough to declare ${id} dead`
    : `${id} missed a probe and did not refute the suspicion in time, so it was declared dead`
}

function explainCut(id: NodeId, peers: readonly NodeId[], isDead: boolean, view: PictureView): string | null {
  const unheard = peers.filter((peer) => isCut(view, peer, id))
  const unreached = peers.filter((peer) => isCut(view, id, peer))
  const [isDeaf, isMute] = [unheard.length === peers.length, unreached.length === peers.length]
  if (isDeaf && isMute)
    return `Probes fail both ways, and a partition looks like a crash: each side gives up on the other`
  if (isDeaf)
    return `${id} receives nothing, so it gossips that healthy peers are suspect, and never learns that it must refute`
  if (isMute)
    return `${id}’s acks and refutations never arrive, and neither do its pings: each side gives up on the other`
  // One member speaks for its side.
  const isFirst = peers.every((peer) => peer > id || unheard.includes(peer) || unreached.includes(peer))
  if (!isDead || !isFirst) return null
  return `Probes and refutations cannot cross the cut, so members behind it look crashed and are declared dead`
}

function describeComeback(id: NodeId, view: PictureView): string {
  const seconds = settingsOf(view).syncEveryUs / 1e6
  return `Dead members are not probed. ${id} stays dead until gossip or a full sync (every ${seconds} s) carries its refutation`
}

export function explainClient({ id, memory }: Node<'client'>, view: PictureView): string | null {
  const crashed = view.nodes.find((node) => !node.up && memory?.instances.includes(node.id))?.id
  if (memory === null || crashed === undefined) return null
  const { registry } = memory
  const source = nodesRunning(view.nodes, 'member').find((node) => node.id === registry)!
  const status = source.memory?.members[crashed]?.status
  if (status === 'alive' || status === 'suspect')
    return `${id} gets its list from ${registry}, which includes ${crashed} until it is declared dead`
  return `${id} keeps ${crashed} in its round robin until the cache TTL expires and a lookup succeeds`
}
