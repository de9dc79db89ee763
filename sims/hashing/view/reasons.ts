// The rule behind a lasting unusual state of a store, the directory or a client.

import { counted, milliseconds, type NodeId, nodesRunning } from '../../../src/kit/index.ts'
import { copiesIn, fence, isMember, type View } from '../layout.ts'
import { listEntryNodes } from '../reach.ts'
import { settingsOf } from '../state.ts'
import type { NodeView, PictureView } from '../system.ts'
import { quorumOf } from './availability.ts'
import { latestMap, listCopies, type Verdicts } from './copies.ts'
import { listSilentSources } from './status.ts'

/** A rejoin takes one round trip, and is explained for this long. */
const REJOIN_SHOWN_US = 8_000_000
const DELAYS: readonly string[] = ['latency', 'slow', 'slowDisk', 'reorder', 'hold']

export function explain(view: PictureView, verdicts: Verdicts): Map<NodeId, string> {
  const reasons = new Map<NodeId, string>()
  const map = latestMap(view.nodes)
  if (map === null) return reasons
  const absent = findAbsentMember(view, map)
  for (const node of view.nodes) {
    const reason = explainNode(node, view, map, verdicts)
    const shown = reason ?? (node.id === absent ? explainAbsence(node.id, view, map) : undefined)
    if (shown !== undefined) reasons.set(node.id, shown)
  }
  return reasons
}

function explainNode(node: NodeView, view: PictureView, map: View, verdicts: Verdicts): string | undefined {
  if (node.process === 'directory') return explainDirectory(node)
  if (node.process === 'client') return explainTimeout(node, view)
  if (node.process !== 'store') return undefined
  return explainMembership(node, view, map) ?? explainTransfer(node) ?? explainMissingCopies(node, verdicts)
}

/** Where replies are only slow, the length of the timeout is the cause of a failure. */
function explainTimeout({ id, memory }: NodeView<'client'>, view: PictureView): string | undefined {
  if (memory === null || !view.faults.some(({ command }) => DELAYS.includes(command.kind))) return undefined
  const lastOutcome = view.history[memory.finished?.operation ?? -1]?.outcome ?? 'ok'
  if (lastOutcome === 'ok' && !memory.task?.attempts) return undefined
  const { clientTimeoutUs, clientRetries } = settingsOf(view)
  return `${id} waits ${milliseconds(clientTimeoutUs)} ms for each reply, and gives up after ${counted(clientRetries + 1, 'timeout')}`
}

function explainDirectory({ id, disk: { view }, memory }: NodeView<'directory'>): string | undefined {
  if (memory === null)
    return view?.now.scheme === 'directory'
      ? `Only ${id} knows who owns each partition, so clients reach only the ones that they have looked up`
      : `Clients and nodes route by their own copies of the map. Only changing the map needs ${id}`
  return view?.was
    ? `${id} ends the move only when every member has reported that it has its keys. Until then, old owners keep theirs`
    : undefined
}

function explainMembership(
  { id, disk, memory }: NodeView<'store'>,
  { truth, nowUs, faults }: PictureView,
  map: View,
): string | undefined {
  if (disk.view === null) return undefined
  const { epoch, now } = disk.view
  // Without a fault, the new map is only a moment away.
  if (epoch < map.epoch && isMember(now, id) && faults.length > 0) {
    if (!isMember(map.now, id))
      return `Map ${map.epoch} removes ${id}, but ${id} has not received it and still ${memory ? 'serves its keys by' : 'has'} map ${epoch}`
    if (memory !== null) return `${id} has not received map ${map.epoch}, so it still works by map ${epoch}`
  }
  const sinceUs = truth.rejoinUs[id]
  return memory !== null && !disk.hasLeft && sinceUs !== undefined && nowUs - sinceUs < REJOIN_SHOWN_US
    ? `${id} was removed but never told to leave, so it asked to rejoin as soon as it saw a map without itself`
    : undefined
}

function explainTransfer({ id, disk: { view }, memory }: NodeView<'store'>): string | undefined {
  const pull = memory?.pull
  if (!pull || pull.isReady || pull.silences === 0 || !view?.was) return undefined
  const silent = listSilentSources(pull)
  const { length } = view.was.members
  const needed = length - copiesIn(view.was) + fence(view.was)
  const need =
    silent.length <= length - needed
      ? `${id} asked for keys that have not arrived`
      : `${id} cannot finish without the key list of ${needed === length ? 'every old member' : `${needed} of ${length} old members`}`
  return `${need}. It asks again only on a timer, with exponential backoff`
}

function explainMissingCopies(
  { id, disk, memory }: NodeView<'store'>,
  verdicts: Verdicts,
): string | undefined {
  if (memory === null || disk.view?.was !== null || verdicts.mapForWiped === null) return undefined
  return listCopies(id, disk, verdicts).some(({ state }) => state === 'missing')
    ? `${id} does not refill a wiped disk. A copy returns only when its key is read (read repair) or written`
    : undefined
}

/** The first member that no client can reach. One explanation is enough for all of them. */
function findAbsentMember(view: PictureView, { now }: View): NodeId | undefined {
  if (view.faults.length === 0) return undefined
  const members = now.members.map(({ id }) => id)
  const clients = nodesRunning(view.nodes, 'client').map(({ id }) => id)
  const entries = listEntryNodes(view, clients, members)
  return entries.length === 0 ? undefined : members.find((id) => !entries.includes(id))
}

function explainAbsence(id: NodeId, view: PictureView, { now }: View): string {
  const [copies, quorum] = [copiesIn(now), quorumOf(now)]
  const removal = settingsOf(view).removeAfterUs === 0 ? 'it is removed by hand' : 'its pings time out'
  if (copies === 1) return `Keys have no replicas, and ${id}’s keys stay assigned to it until ${removal}`
  return quorum === copies
    ? `A request needs ${quorum} of ${copies} replicas, so it fails if it cannot reach the one on ${id}`
    : `A request needs ${quorum} of ${copies} replicas, so it can succeed without the one on ${id}`
}
