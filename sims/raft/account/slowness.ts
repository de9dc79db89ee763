// Explains requests and elections by the slow disks, nodes and links behind them.

import * as kit from '../../../src/kit/index.ts'
import { isQuorum } from '../protocol/configuration.ts'
import { lastIndexThatFits, lastLogIndex } from '../protocol/log.ts'
import type { RaftSystem } from '../system.ts'
import { latestConfiguration, serversIn } from '../view/members.ts'

type View = kit.AccountView<RaftSystem>
type Past = Pick<View, 'faults'>

/** True if a slow node falls behind. In each heartbeat interval, the leader handles a reply from every follower. */
function isOverloaded(view: View, past: Past, id: kit.NodeId, leader: kit.NodeId): boolean {
  return (
    kit.slowServiceUs(past, id) * (id === leader ? serversIn(view.nodes).length : 2) >=
    view.settings.heartbeatUs
  )
}

/** How long the fastest quorum that `hub` reaches takes to reply. Infinite if it reaches none. */
function quorumUs(view: View, past: Past, hub: kit.NodeId, delayOf: (id: kit.NodeId) => number): number {
  const servers = serversIn(view.nodes)
  const members = latestConfiguration(servers)
  const suffices = (us: number) =>
    isQuorum(members, (id) => kit.canTalk(past, hub, id) && delayOf(id) <= us, view.broken ?? {})
  return Math.min(...servers.map(({ id }) => delayOf(id)).filter(suffices))
}

/** Describes the slow disks, links or nodes that keep every quorum from answering `hub` within `limitUs`, as a clause. */
export function describeSlowQuorum(
  view: View,
  past: Past,
  hub: kit.NodeId,
  limitUs: number,
  fullDisks: readonly kit.NodeId[] = [],
): string | null {
  const diskUs = quorumUs(view, past, hub, (id) =>
    fullDisks.includes(id) ? Infinity : kit.slowFsyncUs(past, id),
  )
  if (diskUs === Infinity) return null
  const linkUs = quorumUs(view, past, hub, (id) => kit.meanRoundTripUs(past, hub, id))
  if (diskUs >= Math.max(limitUs, linkUs) && !view.broken?.answersBeforeSync) {
    const slow = serversIn(view.nodes)
      .map(({ id }) => id)
      .filter((id) => kit.canTalk(past, hub, id) && kit.slowFsyncUs(past, id) >= diskUs)
    return `every majority needed ${slow.join(' or ')}, whose slow disk held up its messages for ${kit.milliseconds(diskUs)} ms per fsync`
  }
  return linkUs < limitUs
    ? describeMixedQuorum(view, past, hub, limitUs)
    : `a round trip from ${hub} to a majority took about ${kit.milliseconds(linkUs)} ms over slow links`
}

/** A majority may be able to avoid the slow disks, or the slow links, but not every kind of slowness at once. */
function describeMixedQuorum(view: View, past: Past, hub: kit.NodeId, limitUs: number): string | null {
  const causeOf = (id: kit.NodeId): string | null => {
    if (kit.meanRoundTripUs(past, hub, id) >= limitUs) return 'had a slow link'
    if (kit.slowFsyncUs(past, id) >= limitUs && !view.broken?.answersBeforeSync) return 'had a slow disk'
    return kit.slowServiceUs(past, id) >= limitUs ? 'was slow' : null
  }
  if (quorumUs(view, past, hub, (id) => Number(causeOf(id) !== null)) === 0) return null
  const slow = latestConfiguration(serversIn(view.nodes)).voters.filter(
    (id) => kit.canTalk(past, hub, id) && causeOf(id),
  )
  return `every majority needed a delayed server (${slow.map((id) => `${id} ${causeOf(id)}`).join('; ')})`
}

/** Describes a server's disk if one fsync outlasts the election timeout, whichever others are running. */
export function describeOwnDisk(server: kit.NodeId, view: View, messages = 'heartbeats'): string | null {
  const { electionMinUs } = view.settings
  const diskUs = kit.slowFsyncUs(kit.faultsDuring(view, view.nowUs - electionMinUs), server)
  const isConnected =
    quorumUs(view, kit.faultsDuring(view, view.nowUs - electionMinUs, view.nowUs), server, () => 0) === 0
  return diskUs >= electionMinUs && isConnected && !view.broken?.answersBeforeSync
    ? `${server}’s ${messages} waited behind its own ${kit.milliseconds(diskUs)} ms fsync`
    : null
}

/** A candidate saves its own vote before it asks for others, so a slow disk lets further servers time out. */
export function explainLateRequests(
  candidates: readonly kit.NodeId[],
  view: View,
): Pick<kit.Condition, 'mechanism'> {
  const { electionMinUs } = view.settings
  const slow = candidates.find(
    (id) => kit.slowFsyncUs(kit.faultsDuring(view, view.nowUs - electionMinUs / 2), id) >= electionMinUs / 2,
  )
  return slow === undefined || view.broken?.answersBeforeSync
    ? {}
    : { mechanism: `${slow}’s vote requests could not leave until its slow disk had saved its own vote.` }
}

/** Describes a leader that held up a request by itself, if nothing else was slow. */
function describeSlowLeader(
  view: View,
  past: Past,
  leader: kit.NodeId,
  { f, invokedUs }: kit.Operation,
): string | null {
  const [fault, other] = past.faults.filter(({ command }) =>
    ['slow', 'slowDisk', 'latency'].includes(command.kind),
  )
  const isLeader = serversIn(view.nodes).some(({ id, memory }) => id === leader && memory?.role === 'leader')
  if (!isLeader || !fault || other || Math.max(fault.sinceUs, view.truth.reignUs) > invokedUs) return null
  if (isOverloaded(view, past, leader, leader))
    return `the leader, ${leader}, was slow, so requests and acknowledgements waited in its queue`
  const isOnlyDisk =
    past.faults.length === 1 && kit.slowFsyncUs(past, leader) > 0 && !view.broken?.answersBeforeSync
  return f === 'read' && isOnlyDisk
    ? `the leader, ${leader}, had a slow disk, and its messages waited behind the fsync of a write`
    : null
}

/** Explains a late or failed request, if the leader was reachable throughout and slowness alone accounts for it. */
export function explainSlowRequest(operation: kit.Operation, view: View): string | null {
  const { f, client, invokedUs, outcome } = operation
  const { truth, settings, nowUs } = view
  const leader = truth.leaders[`t${truth.ledTerm}`]
  const isLocal = f === 'read' && ['local', 'lease', 'follower'].includes(settings.reads)
  if (leader === undefined || isLocal) return null
  const all = kit.faultsDuring(view, invokedUs, nowUs)
  if (!kit.canTalk(all, client, leader) || quorumUs(view, all, leader, () => 0) > 0) return null
  if (all.faults.some(({ command }) => ['degrade', 'loss'].includes(command.kind))) return null
  if (view.nodes.some(({ id }) => isOverloaded(view, all, id, leader)))
    return describeSlowLeader(view, all, leader, operation)
  const past = kit.faultsDuring(view, (invokedUs + nowUs) / 2)
  const limitUs = settings.clientTimeoutUs / 2
  const reasons = [
    describeSlowQuorum(view, past, leader, limitUs),
    kit.meanRoundTripUs(past, client, leader) >= limitUs && describeSlowClient(view, past, operation, leader),
  ].filter(Boolean)
  if (reasons.length === 0) return describeSlowLeader(view, all, leader, operation)
  const reason = reasons.join(', and ')
  if (truth.electedUs > invokedUs) return `it spanned an election, and ${reason}`
  // A leader can step down while its reply is in flight.
  return outcome === 'ok' || truth.servers.some((each) => each?.leads)
    ? reason
    : `no new leader had been elected yet, and ${reason}`
}

/** If the fault began or ended during the wait, it may have delayed only one direction, so no total is known. */
function describeSlowClient(
  view: View,
  past: Pick<View, 'faults'>,
  { client, invokedUs }: kit.Operation,
  leader: kit.NodeId,
): string {
  const link = `between ${client} and ${leader}`
  const roundTripUs = kit.meanRoundTripUs(past, client, leader)
  if (kit.meanRoundTripUs(view, client, leader) === 0) return `the link ${link} was slow until the repair`
  const sentUs = Math.max(invokedUs, view.nowUs - roundTripUs)
  if (kit.meanRoundTripUs(kit.faultsDuring(view, sentUs), client, leader) === 0)
    return `the link ${link} became slow during the wait`
  const excess =
    roundTripUs > view.settings.clientTimeoutUs
      ? ', so an attempt timed out before any reply could arrive'
      : ''
  return `the slow link ${link} added ${kit.milliseconds(roundTripUs)} ms to each round trip${excess}`
}

/** Names an election during the wait. Even a short one sends the client on to other servers. */
export function takeover({ invokedUs }: kit.Operation, server: kit.NodeId, view: View): string | null {
  const { truth, nowUs, settings } = view
  const isLong = (us: number) => us > (nowUs - invokedUs) / 3
  if (truth.leaders[`t${truth.ledTerm}`] !== server || truth.electedUs <= invokedUs) return null
  if (!isLong(truth.electedUs - invokedUs))
    return `The request had been sent ${kit.milliseconds(truth.electedUs - invokedUs)} ms before ${server} became the leader.`
  const delay =
    isLong(nowUs - truth.electedUs) &&
    describeSlowQuorum(
      view,
      kit.faultsDuring(view, truth.electedUs),
      server,
      settings.clientTimeoutUs / 2,
      listFullDisks(view),
    )
  return `The wait spanned an election, which ${server} won at ${kit.milliseconds(truth.electedUs)} ms.${delay ? ` After that, ${delay}.` : ''}`
}

/** A server with a full disk can vote, but acknowledges no new entry. */
function listFullDisks({ nodes }: View): readonly kit.NodeId[] {
  return serversIn(nodes)
    .filter((node) => lastLogIndex(node.disk) >= lastIndexThatFits(node.disk, node))
    .map(({ id }) => id)
}

/** Explains why a follower heard nothing from a leader that was running and connected to it. */
export function explainMissedHeartbeats(node: kit.NodeId, view: View): string | null {
  const { truth, settings, nowUs } = view
  const leader = serversIn(view.nodes).find(({ id }) => id === truth.leaders[`t${truth.ledTerm}`])
  if (leader?.memory?.role !== 'leader') return null
  const { id } = leader
  const past = { settings, ...kit.faultsDuring(view, nowUs - settings.electionMinUs, nowUs) }
  const then = kit.faultsDuring(view, nowUs - settings.electionMinUs / 2)
  const isHeld = then.faults.some(
    ({ command }) => command.kind === 'hold' && kit.hasLinkBetween(command.links, id, node),
  )
  const wasCut = isHeld || kit.isCut(then, id, node)
  if (wasCut && quorumUs(view, past, id, () => 0) === 0)
    return `${node}’s election timeout expired because ${id}’s heartbeats ${isHeld ? 'were held on the link' : 'could not reach it'}.`
  if (!kit.canTalk(past, node, id)) return null
  const causes = [
    settings.heartbeatUs >= settings.electionMinUs &&
      `${id} sent a heartbeat only every ${kit.milliseconds(settings.heartbeatUs)} ms`,
    isOverloaded(view, past, id, id) && `${id} was slow and sent its heartbeats late`,
    kit.slowFsyncUs(past, id) >= settings.electionMinUs / 2 &&
      `${id}’s heartbeats waited behind its slow fsync`,
    isOverloaded(view, past, node, id) && `it was too slow to process ${id}’s heartbeats`,
    kit.isLossy(past, node, id) && `the network was dropping ${id}’s heartbeats`,
    kit.meanRoundTripUs(past, node, id) >= settings.electionMinUs &&
      `the slow link delayed ${id}’s heartbeats`,
  ].filter(Boolean)
  if (causes.length === 0) return null
  // With several candidate faults, there is no telling which one acted.
  const cause = causes.length === 1 ? causes[0] : `${id}’s heartbeats did not get through in time`
  return `${node}’s election timeout expired because ${cause}.`
}

/** Explains why a slow follower, a slow link between servers, or a clock offset does not hold up the leader. */
export function explainTolerance({ command, sinceUs }: Past['faults'][number], view: View): string | null {
  const { truth, settings } = view
  if (
    command.kind === 'clock' &&
    !command.driftPpm &&
    settings.reads !== 'lease' &&
    settings.sessionTtlUs === 0
  )
    return 'Raft orders writes by term and log index, not by the wall clock.'
  const leader = truth.leaders[`t${truth.ledTerm}`]
  if (leader === undefined || truth.reignUs > sinceUs) return null
  const isSlowed = (past: Past, id: kit.NodeId): boolean =>
    kit.isSlow(past, id) || kit.slowFsyncUs(past, id) + kit.meanRoundTripUs(past, leader, id) > 0
  const own = { faults: view.faults.filter((each) => each.command === command) }
  const slowed = latestConfiguration(serversIn(view.nodes)).voters.filter((id) => isSlowed(own, id))
  const all = kit.faultsDuring(view, sinceUs, view.nowUs)
  if (
    slowed.length === 0 ||
    isSlowed(all, leader) ||
    quorumUs(view, all, leader, (id) => Number(isSlowed(all, id))) > 0
  )
    return null
  return `The leader, ${leader}, could reach a majority without waiting for ${kit.listNodes(slowed)}.`
}
