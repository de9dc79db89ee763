// Explains persistent abnormal states of a storage node, the directory or a client.

import {
  canTalk,
  formatSeconds,
  hasFault,
  isCut,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { copiesIn, fencingQuorumOf, isMember, type View } from '../protocol/layout.ts'
import { canFinishWithout } from '../protocol/transfer.ts'
import { listEntryNodes } from '../reach.ts'
import type { NodeView, PictureView } from '../system.ts'
import { quorumOf } from './availability.ts'
import { type CopyState, latestMap, listCopies, type Verdicts } from './copies.ts'
import { listSilentSources } from './status.ts'

/** How long the explanation is shown after a node leaves or rejoins. */
const CHANGE_SHOWN_US = 10_000_000
const DELAYS: readonly string[] = ['latency', 'slow', 'slowDisk', 'reorder', 'hold', 'loss']

export function explain(view: PictureView, verdicts: Verdicts): Map<NodeId, string> {
  const reasons = new Map<NodeId, string>()
  const map = latestMap(view.nodes)
  if (map === null) return reasons
  const faults = explainFaults(view, map)
  for (const node of view.nodes) {
    const reason =
      explainNode(node, view, map, verdicts) ??
      faults.get(node.id) ??
      (node.process === 'store' ? explainSlowness(node, view) : undefined)
    if (reason !== undefined) reasons.set(node.id, reason)
  }
  return reasons
}

function explainNode(node: NodeView, view: PictureView, map: View, verdicts: Verdicts): string | undefined {
  if (node.process === 'directory') return explainDirectory(node, view)
  if (node.process === 'client') return explainClientCut(node, view, map) ?? explainTimeout(node, view)
  if (node.process !== 'store') return undefined
  return explainMembership(node, view, map) ?? explainTransfer(node) ?? explainMissingCopies(node, verdicts)
}

function explainClientCut(
  { id, memory }: NodeView<'client'>,
  view: PictureView,
  { now }: View,
): string | undefined {
  if (
    memory === null ||
    !now.members.every((member) => isCut(view, member.id, id) || isCut(view, id, member.id))
  )
    return undefined
  return now.members.some((member) => !isCut(view, id, member.id))
    ? `${id}’s requests get through but the replies are lost, so it times out even on writes that were applied`
    : `${id}’s requests reach no node, so each one times out. The keys themselves are unaffected`
}

/** Explains a failure as a client timeout, if the active faults only delay replies or drop some of them. */
function explainTimeout({ id, memory }: NodeView<'client'>, view: PictureView): string | undefined {
  if (memory === null || !view.faults.some(({ command }) => DELAYS.includes(command.kind))) return undefined
  const lastOutcome = view.history[memory.finished?.operation ?? -1]?.outcome ?? 'ok'
  if (lastOutcome === 'ok' && !memory.task?.attempts) return undefined
  const { clientTimeoutUs, clientRetries } = view.settings
  return `${id} waits ${milliseconds(clientTimeoutUs)} ms for each reply, and gives up after ${pluralize(clientRetries + 1, 'timeout')}`
}

function explainDirectory(
  { id, disk: { view }, memory }: NodeView<'directory'>,
  all: PictureView,
): string | undefined {
  const isCutOff = all.faults.length > 0 && !view?.now.members.some((member) => canTalk(all, id, member.id))
  if (memory === null || (view !== null && isCutOff))
    return view?.now.scheme === 'directory'
      ? `Only ${id} knows who owns each partition, so clients reach only the ones that they have looked up`
      : `Clients and nodes route by their own copies of the map. Only changing the map needs ${id}`
  const rule =
    view?.was &&
    `${id} ends the move only when every member has reported that it has its keys. Until then, old owners keep theirs`
  return [view && describeDeparture(view, all), rule].filter(Boolean).join('. ') || undefined
}

/** Describes the latest departure of a node, as long as the departure is recent or the node's keys are still moving. */
function describeDeparture({ now, was }: View, view: PictureView): string | undefined {
  const latest = Object.entries(view.truth.departures).findLast(
    ([id, { atUs }]) =>
      !isMember(now, id) && ((was !== null && isMember(was, id)) || view.nowUs - atUs < CHANGE_SHOWN_US),
  )
  if (latest === undefined) return undefined
  const [id, { atUs, hasAsked }] = latest
  const time = formatSeconds(atUs)
  if (hasAsked) return `${id} asked to leave, and was taken off the map at ${time}`
  return view.settings.removeAfterUs === 0
    ? `${id} was removed by hand at ${time}`
    : `${id} was removed at ${time} without asking to leave`
}

function explainMembership(
  { id, disk, memory }: NodeView<'store'>,
  { truth, nowUs, faults }: PictureView,
  map: View,
): string | undefined {
  if (disk.view === null) return undefined
  const { epoch, now } = disk.view
  // Point out an outdated cluster map only while a fault is active. Without a fault, the new map is about to arrive.
  if (epoch < map.epoch && isMember(now, id) && faults.length > 0) {
    if (!isMember(map.now, id))
      return `Map ${map.epoch} removes ${id}, but ${id} has not received it and still has map ${epoch}`
    if (memory !== null) return `${id} has not received map ${map.epoch}, so it still routes by map ${epoch}`
  }
  const sinceUs = truth.rejoinUs[id]
  return memory !== null && !disk.hasLeft && sinceUs !== undefined && nowUs - sinceUs < CHANGE_SHOWN_US
    ? `${id} was removed but never told to leave, so it asked to rejoin as soon as it saw a map without itself`
    : undefined
}

function explainTransfer({ id, disk: { view }, memory }: NodeView<'store'>): string | undefined {
  const pull = memory?.pull
  if (!pull || pull.isReady || pull.silences === 0 || !view?.was) return undefined
  const silent = listSilentSources(pull)
  const { length } = view.was.members
  const needed = length - copiesIn(view.was) + fencingQuorumOf(view.was)
  if (silent.length <= length - needed && !canFinishWithout(silent, pull, view))
    return `${id} waits for the key list of ${listNodes(silent)}, because that of a wiped node may be incomplete`
  const need =
    silent.length <= length - needed
      ? `${id} asked for keys that have not arrived`
      : `${id} cannot finish without the key list of ${needed === length ? 'every old member' : `${needed} of ${length} old members`}`
  return `${need}. It retries only on a timer, with exponential backoff`
}

function explainMissingCopies(
  { id, disk, memory }: NodeView<'store'>,
  verdicts: Verdicts,
): string | undefined {
  if (memory === null || disk.view?.was !== null || verdicts.mapForWiped === null) return undefined
  const copies = listCopies(id, disk, verdicts)
  const keysIn = (state: CopyState) => copies.filter((copy) => copy.state === state).map(({ key }) => key)
  const [missing, lost] = [keysIn('missing'), keysIn('lost')]
  const sentences = [
    missing.length > 0 &&
      `There is no background repair: ${id} gets ${nameKeys(missing)} back only on a read (read repair) or a write`,
    lost.length > 0 && `No node has ${nameKeys(lost)}: only a new write recreates a lost key`,
  ]
  return sentences.filter(Boolean).join('. ') || undefined
}

function nameKeys(keys: readonly string[]): string {
  return keys.length <= 2 ? keys.join(' and ') : `${keys[0]} and ${keys.length - 1} more`
}

function explainSlowness({ id, memory }: NodeView<'store'>, view: PictureView): string | undefined {
  const has = (kind: 'slow' | 'slowDisk') => memory !== null && hasFault(view, kind, id)
  if (has('slow')) return `${id} handles one message at a time, so requests for its keys queue there`
  return has('slowDisk')
    ? `${id} acknowledges a write only after fsync, so its slow disk delays writes to its keys`
    : undefined
}

/** Explains how the faults affect requests. Members that no client can reach are covered by a single explanation. */
function explainFaults(view: PictureView, map: View): Map<NodeId, string> {
  if (view.faults.length === 0) return new Map()
  const members = map.now.members.map(({ id }) => id)
  const clients = nodesRunning(view.nodes, 'client').map(({ id }) => id)
  const entries = listEntryNodes(view, clients, members)
  if (entries.length === 0) return new Map()
  const absent = members.filter((id) => !entries.includes(id))
  return absent.length > 0
    ? new Map([[absent[0]!, explainAbsence(absent, entries, view, map)]])
    : explainCutBetween(members, view, map)
}

function explainAbsence(absent: NodeId[], entries: NodeId[], view: PictureView, { now, was }: View): string {
  const [copies, quorum, names] = [copiesIn(now), quorumOf(now), listNodes(absent)]
  const removal = view.settings.removeAfterUs === 0 ? 'it is removed by hand' : 'its pings time out'
  const isStore = nodesRunning(view.nodes, 'store').length > 0
  if (copies === 1 && was === null && isStore)
    return `Keys have no replicas, so only ${absent[0]} can serve its keys. Even removing it would have to copy them from ${absent[0]}`
  if (copies === 1)
    return was === null
      ? `Keys have no replicas, and ${absent[0]}’s keys stay assigned to it until ${removal}`
      : `Keys have no replicas, so a request fails if the key’s old or new owner is ${absent.join(' or ')}`
  const silent = absent.filter((id) => !entries.some((entry) => canTalk(view, entry, id)))
  if (silent.length === 0)
    return `Clients cannot reach ${names}, but other nodes can. Any replica of a key can coordinate a retry`
  const need = `Each request needs ${quorum} of ${copies} replicas`
  const fatal = copies - quorum + 1
  return silent.length < fatal
    ? `${need}, so it can succeed without ${listNodes(silent)}. No node takes over for ${silent[0]} until ${removal}`
    : `${need}, so it fails for a key that has ${fatal === 1 ? 'one' : fatal} of them on ${silent.join(fatal === 1 ? ' or ' : ', ')}`
}

/** Explains the case in which clients reach every member, but some members cannot reach each other. */
function explainCutBetween(members: NodeId[], view: PictureView, { now, was }: View): Map<NodeId, string> {
  const cutFrom = (id: NodeId) => members.filter((other) => !canTalk(view, id, other))
  const id = members.reduce((worst, each) => (cutFrom(each).length > cutFrom(worst).length ? each : worst))
  const [names, copies] = [listNodes(cutFrom(id)), copiesIn(now)]
  if (cutFrom(id).length === 0 || was !== null) return new Map()
  const reason =
    copies === 1
      ? `Clients go straight to a key’s owner, so ${id} needs ${names} only when keys move`
      : `${id} cannot reach ${names}. It answers only if it reaches ${quorumOf(now)} of a key’s ${copies} replicas, itself included`
  return new Map([[id, reason]])
}
