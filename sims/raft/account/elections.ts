// Describes why an election began, and why an election had no winner.

import {
  type AccountEvent,
  type AccountView,
  type Condition,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  isCut,
  listNodes,
  type NodeId,
  pluralize,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import { containsEntry } from '../observer/truth.ts'
import { toScalar } from '../protocol/apply.ts'
import { isMember, isQuorum, isVoter, majorityOf } from '../protocol/configuration.ts'
import { lastLogIndex, lastLogTerm } from '../protocol/log.ts'
import type { RaftSystem, ServerView } from '../system.ts'
import { configurationOf, latestConfiguration, serversIn } from '../view/members.ts'
import {
  describeOwnDisk,
  describeSlowQuorum,
  explainLateRequests,
  explainMissedHeartbeats,
} from './slowness.ts'

type View = AccountView<RaftSystem>

export function describeCandidacy(
  fields: RaftSystem['notes']['candidate']['fields'],
  node: NodeId,
  view: View,
): AccountEvent {
  const continues = fields.why === 'handedOver' ? `transfer ${node}` : 'vacancy'
  return { ...explainCandidacy(fields, node, view), begins: `election ${node}`, continues }
}

function explainCandidacy(
  { why, term }: RaftSystem['notes']['candidate']['fields'],
  node: NodeId,
  view: View,
): AccountEvent {
  const isTransfer = why === 'handedOver'
  const transfer = view.truth.fullDiskTransfer
  if (isTransfer && transfer?.to === node && transfer.term === term - 1)
    return {
      topic: 'fullLeader',
      text: `${node} started an election at the request of ${transfer.from}, which had rejected a write for lack of disk space`,
    }
  if (isTransfer && isTransferAbandoned(node, view))
    return {
      topic: 'lateTransfer',
      text: `${node} started an election on a late TimeoutNow, from a transfer that the leader had abandoned`,
      mechanism: explainLateTransfer(node, term, view),
    }
  const special =
    isTransfer || why === 'told'
      ? null
      : (describeRemoved(node, view) ??
        describeHopeless(node, why, view) ??
        describeRivalry(node, term, view))
  const lack = reachesQuorum(node, view) ? '' : ', but could not reach a majority'
  const mechanism = why === 'silence' || why === 'preVotes' ? explainMissedHeartbeats(node, view) : null
  const outdated = describeOutdated(node, view)
  return (
    special ??
    (outdated && { ...outdated, ...(mechanism && { mechanism }) }) ?? {
      text: `${node} started an election${isTransfer ? ' at the leader’s request' : ''}${lack}`,
      // The line gives no number, because `count` counts candidacies and several of them can share a term.
      repeats: (count) => (count === 1 ? 'Another election followed' : 'More elections followed'),
      ...(mechanism ? { mechanism } : { isMinor: true }),
    }
  )
}

function explainLateTransfer(node: NodeId, term: number, { nodes }: View): string {
  const latest = Math.max(
    ...serversIn(nodes).flatMap(({ id, disk }) => (id === node ? [] : disk.currentTerm)),
  )
  return latest < term
    ? 'A transfer skips PreVote, and its higher term forces a leader that hears of it to step down.'
    : `It ran for term ${term}, but the cluster was already in term ${latest}.`
}

function isTransferAbandoned(node: NodeId, { nodes }: View): boolean {
  const leaders = serversIn(nodes).filter(({ id, memory }) => id !== node && memory?.role === 'leader')
  return leaders.length > 0 && leaders.every(({ memory }) => memory!.transfer === null)
}

/** Describes a candidate that needs the vote of a server with a more up-to-date log (§5.4.1). */
function describeOutdated(node: NodeId, view: View): AccountEvent | null {
  if (view.broken?.ignoresUpToDate || !reachesQuorum(node, view)) return null
  const servers = serversIn(view.nodes)
  const own = servers.find(({ id }) => id === node)!
  const willing = servers
    .filter(
      ({ disk }) =>
        (lastLogTerm(disk) - lastLogTerm(own.disk) || lastLogIndex(disk) - lastLogIndex(own.disk)) <= 0,
    )
    .map(({ id }) => id)
  const mayVote = (id: NodeId) => willing.includes(id) && canTalk(view, node, id)
  if (isQuorum(configurationOf(own, servers), mayVote, view.broken ?? {})) return null
  return {
    topic: 'outdated',
    subject: node,
    isPerSubject: true,
    text: 'ran for leader with a log that was too far behind to win',
  }
}

/** A candidate can fall behind after it has timed out, if an entry that it missed was already on its way to the others. */
export function describeRefusedVote(
  { candidate, why }: RaftSystem['notes']['voteRefused']['fields'],
  node: NodeId,
  view: View,
): AccountEvent | null {
  if (why !== 'logShorter' || describeOutdated(candidate, view) === null) return null
  return {
    topic: `refused ${candidate}`,
    subject: node,
    text: `refused to vote for ${candidate}, whose log was shorter`,
    isMinor: true,
  }
}

/** Reports votes or pre-votes that are withheld in favor of a leader that the voter can still reach. */
export function describeWithheldVote(
  refusal: string,
  why: string,
  node: NodeId,
  view: View,
): AccountEvent | null {
  const leader = serversIn(view.nodes).find(({ id }) => id === view.truth.leaders[`t${view.truth.ledTerm}`])
  if (why !== 'heardLeader' || leader?.memory?.role !== 'leader' || !canTalk(view, node, leader.id))
    return null
  return {
    topic: refusal,
    subject: node,
    text: `still heard from the leader, and so ${refusal}`,
  }
}

export function describePreCandidacy(
  { why }: RaftSystem['notes']['preCandidate']['fields'],
  node: NodeId,
  view: View,
): AccountEvent | null {
  if (why === 'told')
    return { text: `${node} asked for pre-votes: it starts an election only if a majority grants them` }
  const removed = describeRemoved(node, view)
  if (removed !== null) return removed
  const servers = serversIn(view.nodes)
  const candidate = servers.find(({ id }) => id === node)!
  // If no server reaches a quorum, the outage is reported instead.
  if (!reachesQuorum(node, view) && servers.some(({ id }) => reachesQuorum(id, view)))
    return {
      topic: 'minorityPreCandidate',
      subject: node,
      isPerSubject: true,
      text: 'timed out, but could not collect the pre-votes needed to start an election',
      isMinor: true,
    }
  if (candidate.disk.currentTerm <= view.truth.ledTerm) return null
  const ids = listSupporters(candidate, view).map(({ id }) => id)
  const hadVotes = isQuorum(configurationOf(candidate, servers), (id) => ids.includes(id), view.broken ?? {})
  const isUnopposed = servers.every(
    ({ id, disk }) => disk.currentTerm < candidate.disk.currentTerm || ids.includes(id),
  )
  return hadVotes || isUnopposed ? describeLateVotes(node, view) : null
}

/** The servers that have voted for the candidate in its current term, whether or not their replies have arrived. */
function listSupporters({ id, disk: { currentTerm } }: ServerView, { nodes }: View): readonly ServerView[] {
  return serversIn(nodes).filter(({ disk }) => disk.currentTerm === currentTerm && disk.votedFor === id)
}

/** Names the wiped voters behind a winner that lacks committed entries, or the failed elections before the win. */
function explainWin(winner: ServerView, view: View): string | null {
  const { leaders, committed } = view.truth
  const wiped = listSupporters(winner, view).filter(
    ({ disk }) => disk.isReplacement && lastLogIndex(disk) === 0,
  )
  if (wiped.length > 0 && committed.some(({ entry }, i) => !containsEntry(winner.disk, i + 1, entry)))
    return `${winner.id} lacked committed entries, but ${listNodes(wiped.map(({ id }) => id))} had an empty log and voted for it.`
  const last = winner.disk.currentTerm - 1
  let first = last + 1
  while (first > 1 && leaders[`t${first - 1}`] === undefined) first--
  if (first === last)
    return [
      `That was a new election: term ${last} had no winner.`,
      describeCrashedCandidate(last, view),
      describeHaltedVoters(last, winner, view),
      describeSurvivor(winner, view),
    ]
      .filter(Boolean)
      .join(' ')
  return first < last
    ? `The elections of terms ${first} ${first + 1 === last ? 'and' : 'to'} ${last} had no winner.`
    : describeSurvivor(winner, view)
}

function describeCrashedCandidate(term: number, { nodes }: View): string | undefined {
  const crashed = serversIn(nodes).find(
    ({ id, up, disk }) => !up && disk.currentTerm === term && disk.votedFor === id,
  )
  return crashed && `${crashed.id} had run in it, and then crashed.`
}

/** With fewer voters, a second candidate is more likely to split the vote. */
function describeHaltedVoters(term: number, winner: ServerView, view: View): string | undefined {
  const servers = serversIn(view.nodes)
  const names = servers.flatMap(({ id, disk }) => {
    const status = haltedStatusOf(view, id)
    const hasMissed = disk.currentTerm < term && isVoter(configurationOf(winner, servers), id)
    return status && hasMissed && view.truth.leaders[`t${disk.currentTerm}`] !== id ? `${id} (${status})` : []
  })
  return names.length > 0 ? `${listNodes(names)} did not vote in it.` : undefined
}

/** Names a write that the old leader committed just before it crashed. */
function describeSurvivor({ id, disk }: ServerView, view: View): string | null {
  const { committed, leaders, hasDiverged } = view.truth
  const last = committed.at(-1)
  if (last?.entry.op !== 'write' || hasDiverged) return null
  const { entry, term, atUs } = last
  const old = leaders[`t${term}`]!
  const hasCrashed = hasFault(faultsDuring(view, atUs, atUs + view.settings.heartbeatUs), 'crash', old)
  return hasCrashed && containsEntry(disk, committed.length, entry)
    ? `${id}’s log already held ${entry.key}=${toScalar(entry.value)}, the last write that ${old} had committed.`
    : null
}

export function describeWin(
  { votes }: RaftSystem['notes']['elected']['fields'],
  node: NodeId,
  view: View,
): AccountEvent {
  const servers = serversIn(view.nodes)
  const winner = servers.find(({ id }) => id === node)!
  const term = winner.disk.currentTerm
  const tally = `${votes} of ${pluralize(configurationOf(winner, servers).voters.length, 'vote')}`
  if (
    servers.some(
      ({ id, disk, memory }) => id !== node && memory?.role === 'leader' && disk.currentTerm === term,
    )
  )
    return { topic: 'secondWinner', text: `${node} also won term ${term}, with ${tally}` }
  const mechanism = explainWin(winner, view)
  return {
    text: `${node} won with ${tally}`,
    continues: `election ${node}`,
    ...(mechanism && { mechanism }),
    repeats: (count) =>
      count === 1 ? `${node} won a later election` : `${count} more elections were won, the last by ${node}`,
    isRepeatImportant: true,
  }
}

function reachesQuorum(node: NodeId, view: View): boolean {
  const servers = serversIn(view.nodes)
  const members = configurationOf(servers.find(({ id }) => id === node)!, servers)
  return isQuorum(members, (id) => canTalk(view, node, id), view.broken ?? {})
}

/** Describes a candidacy that lacks a reachable majority, or that follows one whose votes came too late. */
function describeHopeless(node: NodeId, why: string, view: View): AccountEvent | null {
  if (!reachesQuorum(node, view))
    return {
      topic: 'minorityCandidate',
      subject: node,
      isPerSubject: true,
      text: `ran for leader, but could not ${isDeaf(node, view) ? 'hear the replies' : 'reach a majority'}`,
      isMinor: true,
    }
  // Faster replies would not help a candidate whose log is too far behind.
  return why === 'noMajority' && describeOutdated(node, view) === null ? describeLateVotes(node, view) : null
}

function isDeaf(node: NodeId, view: View): boolean {
  return serversIn(view.nodes).every(
    ({ id }) => id === node || (isCut(view, id, node) && !isCut(view, node, id)),
  )
}

function describeLateVotes(node: NodeId, view: View): AccountEvent | null {
  const slowness = describeRecentSlowness(node, view) ?? describeOwnDisk(node, view, 'vote requests')
  return slowness
    ? {
        topic: 'slowVotes',
        text: `${node}’s election timed out: ${slowness}`,
        repeats: () => 'Elections kept timing out',
      }
    : null
}

export function describeRecentSlowness(node: NodeId, view: View): string | null {
  const { electionMinUs } = view.settings
  // A server that has come back since could have completed a majority, whereas a slow reply stays late after a heal.
  const faults = faultsDuring(view, view.nowUs - electionMinUs).faults.filter(
    ({ id, command }) =>
      !['crash', 'pause', 'cut'].includes(command.kind) || view.faults.some((each) => each.id === id),
  )
  return describeSlowQuorum(view, { faults }, node, electionMinUs)
}

/** Describes a vote that only a disabled rule allows. */
export function describeUnsafeVote(
  { why, candidate, term }: RaftSystem['notes']['voteGranted']['fields'],
  node: NodeId,
): AccountEvent | null {
  if (why === 'free') return null
  const flaw =
    why === 'again' ? `as a second vote in term ${term}` : `although ${candidate}’s log was out of date`
  return { topic: `vote ${why}`, subject: node, text: `voted for ${candidate} ${flaw}` }
}

function describeRemoved(node: NodeId, { nodes, truth, broken, settings }: View): AccountEvent | null {
  const servers = serversIn(nodes)
  const own = configurationOf(servers.find(({ id }) => id === node)!, servers)
  const latest = latestConfiguration(servers)
  if (isMember(latest, node) || latest.index > truth.committed.length) return null
  const effect = broken?.removedDisturbs ? '' : '. Voters that hear from a leader do not vote for it'
  return {
    topic: `removedCandidate ${node}`,
    text: `${node} had not learned ${isVoter(own, node) ? 'of its removal' : 'that its removal was committed,'} and still ${settings.preVote ? 'asked for pre-votes' : 'started elections'}${effect}`,
  }
}

/** A second candidate in a term joins an election rather than starting another one. */
function describeRivalry(node: NodeId, term: number, view: View): AccountEvent | null {
  const rival = serversIn(view.nodes).find(
    ({ id, disk }) =>
      id !== node && disk.currentTerm === term && disk.votedFor === id && canTalk(view, node, id),
  )
  if (rival === undefined) return null
  return {
    topic: 'rivals',
    text: `${node} ran against ${rival.id} in term ${term}`,
    isMinor: true,
    ...explainLateRequests([rival.id], view),
  }
}

/** Reports a term in which the votes are divided so that no candidate can still win. */
export function findSplitVote(view: View): readonly Condition[] {
  const servers = serversIn(view.nodes)
  const { voters, outgoing } = latestConfiguration(servers)
  // An isolated or crashed server can have a higher term, which the others have not heard of.
  const term = Math.max(
    0,
    ...servers.flatMap(({ id, disk }) => (reachesQuorum(id, view) ? disk.currentTerm : [])),
  )
  if (outgoing.length > 0 || view.truth.ledTerm >= term || view.broken?.votesTwice) return []
  const votes = servers
    .filter(({ id }) => voters.includes(id))
    .map(({ id, disk }) => ({ id, votedFor: disk.currentTerm === term ? disk.votedFor : null }))
  if (votes.filter(({ votedFor }) => votedFor !== null).length < majorityOf(voters, view.broken ?? {}))
    return []
  const candidates = votes.filter(({ id, votedFor }) => votedFor === id).map(({ id }) => id)
  const canWin = (candidate: NodeId) =>
    votes.filter(
      ({ id, votedFor }) => votedFor === candidate || (votedFor === null && canTalk(view, candidate, id)),
    ).length >= majorityOf(voters, view.broken ?? {})
  const areRivals = candidates.length > 1 && candidates.every((id) => canTalk(view, candidates[0]!, id))
  if (!areRivals || !candidates.some((id) => reachesQuorum(id, view)) || candidates.some(canWin)) return []
  const text = `Split vote: ${listNodes(candidates)} were candidates in term ${term}, and none had a majority`
  const absent = votes.flatMap(({ id, votedFor }) =>
    votedFor === null && !canTalk(view, candidates[0]!, id) ? id : [],
  )
  const mechanism = [
    explainLateRequests(candidates, view).mechanism,
    absent.length > 0 &&
      `A winner needed ${majorityOf(voters, view.broken ?? {})} votes, and could get none from ${listNodes(absent.map((id) => `${id} (${unavailabilityReason(view, id).replace(/ \(.*/, '')})`))}.`,
  ]
    .filter(Boolean)
    .join(' ')
  return [{ topic: 'splitVote', tone: 'event', text, ...(mechanism && { mechanism }) }]
}
