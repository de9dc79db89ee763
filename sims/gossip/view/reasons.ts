// Explains why a member is listed as suspect, dead or still alive, and why a client uses an instance that cannot reply.

import * as kit from '../../../src/kit/index.ts'
import { formatSeconds } from '../../../src/kit/index.ts'
import type { Source } from '../observer/claims.ts'
import type { Entry, MemberMemory, PictureView } from '../system.ts'

type Node<P> = PictureView['nodes'][number] & { readonly process: P }
type Running = Node<'member'> & { readonly memory: MemberMemory }

export function explainMember(node: Node<'member'>, view: PictureView): string | null {
  const { id, up, paused } = node
  const peers = kit
    .nodesRunning(view.nodes, 'member')
    .filter((peer): peer is Running => peer.id !== id && peer.memory !== null && !peer.paused)
  if (peers.length === 0) return null
  if (!up || paused) return explainStopped(id, peers, view)
  const connected = peers.filter((peer) => !kit.isDisconnected(view, id, peer.id))
  if (connected.length === 0) return explainIsolated(node as Running, peers, view)
  return explainRumor(node as Running, connected, view) ?? explainCut(node as Running, peers, view)
}

interface Rumor {
  readonly claim: Source['claim']
  readonly holders: readonly (Source & { readonly id: kit.NodeId; readonly entry: Entry })[]
}

/** Finds the newest accusation against `member` in these peers' lists. */
function findRumor(member: kit.NodeId, peers: readonly Running[], { truth }: PictureView): Rumor | null {
  const all = peers.flatMap(({ id, memory }) => {
    const [entry, source] = [memory.members[member]!, truth.members[id]?.sources[member]]
    return entry.status === 'alive' || source === undefined ? [] : [{ ...source, id, entry }]
  })
  const newest = Math.max(...all.map(({ entry }) => entry.incarnation))
  const holders = all.filter(({ entry }) => entry.incarnation === newest)
  return holders.length === 0 ? null : { claim: holders[0]!.claim, holders }
}

function describeRumor({ claim: { by, member, status, atUs }, holders }: Rumor): string {
  const heard = holders
    .filter(({ id, isHeard, claim }) => isHeard && id !== by && claim.by === by)
    .map(({ id }) => id)
  const verdict = status === 'dead' ? `declared ${member} dead` : `suspected ${member}`
  const spread = heard.length === 0 ? '' : `, and gossip told ${kit.listNodes(heard)}`
  const isFirst = holders.every(({ claim }) => claim.atUs >= atUs)
  return `${by} ${isFirst ? 'first ' : ''}${verdict} at ${formatSeconds(atUs)}, after a failed probe${spread}`
}

function explainStopped(id: kit.NodeId, peers: readonly Running[], view: PictureView): string {
  const rumor = findRumor(id, peers, view)
  if (rumor === null)
    return `Nobody is told that ${id} has stopped: it stays alive in every list until a probe of it fails`
  const rule =
    rumor.claim.status === 'dead'
      ? 'With suspicion off, one probe is enough'
      : rumor.holders.some(({ entry }) => entry.status === 'dead')
        ? `${id} did not refute in time, so it was declared dead`
        : `${id} has ${kit.milliseconds(view.settings.suspicionUs)} ms to refute before it is declared dead`
  return `${describeRumor(rumor)}. ${rule}`
}

function explainRumor({ id, memory }: Running, peers: readonly Running[], view: PictureView): string | null {
  const rumor = findRumor(id, peers, view)
  if (rumor === null) return null
  const isRefuted = memory.members[id]!.incarnation > rumor.claim.incarnation
  const isShunned = peers.every((peer) => peer.memory.members[id]!.status === 'dead')
  const state = isRefuted
    ? `${id}’s refutation is still spreading`
    : isShunned
      ? `Dead members are not probed, so ${id} finds out only by its own ping or a full sync`
      : `${id} can refute only once it hears this`
  return `${describeRumor(rumor)}. ${state}`
}

function explainIsolated(node: Running, peers: readonly Running[], view: PictureView): string | null {
  const { id } = node
  const isDeaf = peers.every((peer) => kit.isCut(view, peer.id, id))
  const isMute = peers.every((peer) => kit.isCut(view, id, peer.id))
  if (isDeaf && !isMute) return explainDeaf(node, peers)
  if (isMute && !isDeaf)
    return `${id}’s pings, acks and refutations never arrive, so probes fail both ways. If that lasts, each side declares the other dead`
  return 'Probes fail both ways, and a partition looks like a crash. If it lasts, each side declares the other dead'
}

function explainDeaf({ id, memory: { members } }: Running, peers: readonly Running[]): string {
  const isIgnored = peers.every(
    (peer) =>
      members[peer.id]!.status === 'dead' &&
      peer.memory.members[peer.id]!.incarnation > members[peer.id]!.incarnation,
  )
  return isIgnored
    ? `${id} receives no messages, so it cannot refute. It does not probe peers that it lists as dead, and their higher incarnations override its claims`
    : `${id} can send but hears no acks, so it accuses healthy peers. It never hears that it is accused, so it cannot refute`
}

/** Explains a cut link or a partition. Only one member per link, or per side, shows the explanation. */
function explainCut({ id, memory }: Running, peers: readonly Running[], view: PictureView): string | null {
  const isApart = (a: kit.NodeId, b: kit.NodeId): boolean => kit.isDisconnected(view, a, b)
  const ids = peers.map((peer) => peer.id)
  const near = ids.filter((peer) => !isApart(id, peer))
  const far = ids.filter((peer) => isApart(id, peer))
  const bridged = far.filter((peer) => near.some((helper) => !isApart(helper, peer)))
  const link = bridged.find((peer) => peer > id)
  if (link !== undefined)
    return view.settings.indirectProbes > 0
      ? `Direct pings between ${id} and ${link} fail, but a probe still succeeds if a helper relays the ack`
      : `Indirect probes are off, so every probe between ${id} and ${link} fails. Refutations travel through other members`
  // Skip members that are cut off from all others, because they get a separate explanation.
  const behind = far.filter(
    (peer) => !bridged.includes(peer) && ids.some((other) => other !== peer && !isApart(peer, other)),
  )
  if (behind.length === 0 || near.some((peer) => peer < id)) return null
  const isDead = behind.every((peer) => memory.members[peer]!.status === 'dead')
  const verdict = isDead
    ? 'lists them as dead, and needs no majority for that'
    : 'cannot tell that from a crash'
  return `Probes of ${kit.listNodes(behind)} cannot get across the cut and back. ${id}’s side ${verdict}`
}

export function explainClient({ id, memory, paused }: Node<'client'>, view: PictureView): string | null {
  if (memory === null || paused) return null
  const { registry, instances } = memory
  const absent = instances.find((instance) => !kit.canTalk(view, id, instance))
  if (absent === undefined) return null
  if (!kit.canTalk(view, id, registry))
    return `${id}’s registry ${registry} is ${kit.unavailabilityReason(view, registry)}. After a lookup times out, ${id} asks the next member`
  const source = kit.nodesRunning(view.nodes, 'member').find((node) => node.id === registry)!
  if (source.memory!.members[absent]!.status === 'dead')
    return view.settings.cacheTtlUs === 0
      ? null
      : `${id} keeps ${absent} in its round robin until the cache TTL expires and a lookup succeeds`
  return kit.canTalk(view, registry, absent)
    ? `${id} cannot reach ${absent}, but ${registry} can, so ${absent} stays on the list that ${id} gets`
    : `${id} gets its list from ${registry}, which includes ${absent} until it is declared dead`
}
