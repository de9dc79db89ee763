// Explanations shown beside the card of a node that stays in an unusual state.

import * as kit from '../../../src/kit/index.ts'
import { quorumSize } from '../protocol/proposer.ts'
import { ALL_KEYS, type Attempt, type PictureView, type System } from '../system.ts'

export function explainAcceptor(
  { id, up }: kit.NodeOf<System, 'acceptor'>,
  view: PictureView,
): string | null {
  const forgotten = view.truth.forgotten[id] ?? []
  if (up && forgotten.length > 0 && view.truth.hasLostState)
    return `${id} lost records from its disk, so it can break a promise or hide a chosen value`
  const acceptors = kit.nodesRunning(view.nodes, 'acceptor')
  const stopped = acceptors.filter((each) => !each.up || each.paused)
  if (stopped[0]?.id !== id) return up ? explainOwnFault(id, view) : null
  const running = acceptors.length - stopped.length
  const quorum = quorumSize(acceptors.length, view.broken)
  const rule = `Choosing a value takes ${quorum} of ${acceptors.length} acceptors`
  return running >= quorum
    ? `${rule}, and ${running} ${running > 1 ? 'are' : 'is'} running without ${kit.listNodes(stopped.map((each) => each.id))}`
    : `${rule}, and ${running === 0 ? 'none' : `only ${running}`} can reply`
}

export function explainProposer(
  { id, memory, paused }: kit.NodeOf<System, 'proposer'>,
  view: PictureView,
): string | null {
  if (memory === null || paused)
    return `Accepted values live on the acceptors, so another proposer’s next ballot for the same register can finish what ${id} began`
  const attempts = Object.values(memory.attempts)
  const adopted = attempts.findLast(
    ({ phase, value, preferred }) => phase === 'accept' && value !== preferred,
  )
  if (adopted !== undefined && memory.term === null)
    return `${id} wanted ${adopted.preferred}, but a promise in phase 1 reported that an acceptor already has ${adopted.key}=${adopted.value}`
  if (view.settings.backoffUs === 0 && attempts.some(({ rejections }) => rejections > 1))
    return `Without backoff, ${id} retries at once with a higher ballot, which preempts its rival in turn`
  return (
    explainConflict(memory.lastChosenKey, view) ??
    explainUnreachable(id, view) ??
    explainParallel(id, attempts, view) ??
    explainOwnFault(id, view)
  )
}

function explainOwnFault(id: kit.NodeId, view: PictureView): string | null {
  const isAcceptor = kit.nodesRunning(view.nodes, 'acceptor').some((each) => each.id === id)
  for (const { command } of view.faults) {
    if (!('node' in command) || command.node !== id) continue
    if (command.kind === 'clock')
      return 'Paxos orders proposals by ballot number, so a wrong clock cannot change what is chosen'
    if (!isAcceptor) continue
    if (command.kind === 'lyingDisk')
      return `${id} replies without storing its promises and accepted values, so a crash would lose them`
    if (command.kind === 'slow' || command.kind === 'slowDisk')
      return `${id} replies late, but each phase waits only for the fastest quorum of acceptors`
  }
  return null
}

/**
 * Lists the proposer's other attempts, because the proposer's card shows only one attempt while the message arrows show
 * all attempts.
 */
function explainParallel(
  id: kit.NodeId,
  attempts: readonly Attempt[],
  { faults }: PictureView,
): string | null {
  const keys = attempts.map(({ key }) => key)
  if (keys.length < 2 || keys.includes(ALL_KEYS) || faults.length === 0) return null
  return `Each register is a separate Paxos instance: ${id} is working on ${kit.listNodes(keys)} at the same time`
}

function explainConflict(key: string | null, { truth }: PictureView): string | null {
  const chosen = truth.registers[key ?? ALL_KEYS]?.chosen ?? []
  if (chosen.length < 2) return null
  return `${key} was chosen twice, as ${kit.joinWithAnd(chosen.map(String))}: the later ballot did not adopt the earlier value`
}

function explainUnreachable(id: kit.NodeId, view: PictureView): string | null {
  const acceptors = kit.nodesRunning(view.nodes, 'acceptor')
  if (!acceptors.some((each) => kit.isDisconnected(view, id, each.id))) return null
  const reachable = acceptors.filter(
    (each) => each.up && !each.paused && !kit.isDisconnected(view, id, each.id),
  )
  const quorum = quorumSize(acceptors.length, view.broken)
  const reach = `${id} can reach ${reachable.length} of ${acceptors.length} acceptors`
  return reachable.length >= quorum
    ? `${reach}, and needs only ${quorum}`
    : `${reach}, but each phase needs replies from ${quorum}`
}
