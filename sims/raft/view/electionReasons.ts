// Explains why no election is starting, why elections keep failing, and why a failover lost no writes.

import { haltText, isCut, isDisconnected, listNodes } from '../../../src/kit/index.ts'
import { isQuorum, isVoter, majorityOf } from '../protocol/configuration.ts'
import { isRunning } from '../protocol/state.ts'
import type { PictureView, RunningServer, ServerView } from '../system.ts'
import { serversIn } from './members.ts'
import { isResponding } from './status.ts'

/**
 * A heartbeat counts as late after this many heartbeat intervals. Network jitter alone does not cause such a long gap.
 */
const LATE_HEARTBEATS = 3
const FAILOVER_SHOWN_US = 10_000_000

export function hearsMajority(
  { id, memory }: Pick<RunningServer, 'id' | 'memory'>,
  { broken }: PictureView,
): boolean {
  return isQuorum(memory.configuration, (server) => server === id || isResponding(memory, server), broken)
}

type Active = PictureView['nodes'][number] & RunningServer

function activeServers({ nodes }: PictureView): Active[] {
  return nodes.filter((node): node is Active => isRunning(node) && !node.paused)
}

/**
 * Explains why a follower is not starting an election. If several followers are in the same situation, the text is
 * shown only on the first of those followers.
 */
export function explainFollower(node: RunningServer, view: PictureView): string | null {
  const { leader } = node.memory
  if (leader === null) return null
  const isMute = isCut(view, node.id, leader) && !isCut(view, leader, node.id)
  const isLate = ({ memory, clock }: Active) =>
    clock.monotonicUs - memory.leaderHeardUs > LATE_HEARTBEATS * view.settings.heartbeatUs
  const servers = activeServers(view)
  const isOverdue = servers.some((each) => each.id === node.id && isLate(each))
  const peers = servers.filter(
    (each) =>
      each.memory.role === 'follower' &&
      each.memory.leader === leader &&
      isVoter(each.memory.configuration, each.id) &&
      isLate(each) === isOverdue,
  )
  const sender = servers.find(({ id, memory }) => id === leader && memory.role === 'leader')
  if (isMute && !isOverdue && sender !== undefined && hearsMajority(sender, view))
    return `${node.id}’s acks are dropped, but it still receives ${leader}’s heartbeats, so it starts no election`
  if (peers[0]?.id !== node.id) return null
  const names = listNodes(peers.map(({ id }) => id))
  if (isOverdue)
    return `Heartbeats from ${leader} are overdue at ${names}, but an election starts only when a timer runs out`
  if (sender === undefined || hearsMajority(sender, view) || isCut(view, leader, node.id)) return null
  return peers.length > 1
    ? `${leader}’s heartbeats still reach ${names} and reset their timers, so they start no election`
    : `${leader}’s heartbeats still reach ${names} and reset its timer, so it starts no election`
}

/** Explains why a candidate cannot reach a majority. Shown on the first such candidate only. */
export function explainCandidate(node: RunningServer, view: PictureView): string | null {
  const reachedBy = ({ id, memory }: RunningServer) =>
    memory.configuration.voters.filter(
      (voter) => haltText(view, voter) === null && !isDisconnected(view, id, voter),
    )
  const neededBy = ({ memory }: RunningServer) => majorityOf(memory.configuration.voters, view.broken)
  const first = activeServers(view).find(
    (each) => each.memory.role === 'candidate' && reachedBy(each).length < neededBy(each),
  )
  if (first?.id !== node.id) return null
  const others = reachedBy(node).filter((id) => id !== node.id)
  const source =
    others.length === 0
      ? 'can get no vote but its own'
      : `can get votes only from itself and ${listNodes(others)}`
  const isDisruptive =
    !view.settings.checkQuorum &&
    node.memory.configuration.voters.some((id) => isCut(view, id, node.id) && !isCut(view, node.id, id))
  const effect = isDisruptive ? '. Its requests still get out, and a higher term deposes any leader' : ''
  return `${node.id} ${source}, and needs ${neededBy(node)}. Each new attempt raises its term${effect}`
}

/** Explains why a failover lost no acknowledged writes. Shown beside the crashed leader after it has been replaced. */
export function explainSafeFailover({ id }: ServerView, view: PictureView): string | null {
  const { truth, nowUs, broken, nodes } = view
  if (truth.wrong.some(({ word }) => word === 'lost') || Object.values(broken).includes(true)) return null
  const successor = truth.leaders[`t${truth.ledTerm}`]
  const isLeading = serversIn(nodes).some((each) => each.id === successor && each.memory?.role === 'leader')
  if (!isLeading || nowUs - truth.reignUs > FAILOVER_SHOWN_US) return null
  let term = truth.ledTerm - 1
  while (term > 0 && truth.leaders[`t${term}`] === undefined) term--
  return truth.leaders[`t${term}`] === id
    ? `${successor} replaced ${id} with no acked write lost: each was on a majority, and a vote requires an up-to-date log`
    : null
}
