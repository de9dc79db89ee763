// Raft-specific text for "What happened".

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  haltedStatusOf,
  hasFault,
  hasLatencyBetween,
  isCut,
  isSlow,
  listNodes,
  majoritySize,
  type NodeId,
  nodesRunning,
  type Operation,
  pluralize,
  safe,
  strandedClients,
  stuck,
} from '../../src/kit/index.ts'
import {
  describeCandidacy,
  describePreCandidacy,
  describeRefusedVote,
  describeUnsafeVote,
  describeWin,
  describeWithheldVote,
  findSplitVote,
} from './account/elections.ts'
import { explainHarm, listRepeats } from './account/harms.ts'
import { describeCatchUp, describeTruncation } from './account/logRepair.ts'
import { OPERATOR_EVENTS, OPERATOR_ORDERS } from './account/operator.ts'
import { explainSlowRequest, explainTolerance, takeover } from './account/slowness.ts'
import { describeStepDown } from './account/stepDowns.ts'
import { TRANSFER_EVENTS } from './account/transfers.ts'
import { describeEarlyCommit, findFirstCopy, isEntryOf, resolution } from './account/writes.ts'
import { toScalar } from './protocol/apply.ts'
import { isBarred, isQuorum, majorityOf } from './protocol/configuration.ts'
import { compactedIndex, entryAt, lastLogIndex } from './protocol/log.ts'
import type { RaftSystem, ServerView } from './system.ts'
import {
  configurationOf,
  isDiskFull,
  latestConfiguration,
  latestLog,
  leadersIn,
  serversIn,
} from './view/members.ts'

type View = AccountView<RaftSystem>

export const account: AccountWords<RaftSystem> = {
  events: {
    candidate: describeCandidacy,
    preCandidate: describePreCandidacy,
    preVoteRefused: ({ candidate, why }, node, view) =>
      latestConfiguration(serversIn(view.nodes)).voters.includes(candidate)
        ? describeWithheldVote(`refused ${candidate} a pre-vote`, why, node, view)
        : null,
    voteIgnored: ({ candidate, why }, node, view) =>
      latestConfiguration(serversIn(view.nodes)).voters.includes(candidate) &&
      leadersIn(view)[0]?.id !== candidate
        ? describeWithheldVote(`ignored ${candidate}’s vote request`, why, node, view)
        : null,
    standsLater: (_, node) => ({
      text: `${node} started no election, because the leader’s read lease might still depend on it`,
    }),
    timeoutIgnored: (_, node) => ({ text: `${node} ignored it: a leader has no election timeout` }),
    voteRefused: describeRefusedVote,
    elected: describeWin,
    steppedDown: describeStepDown,
    appended: describeCatchUp,
    sessionLost: (_, node) => ({ text: `${node}’s session had expired, so the leader rejected its write` }),
    gaveUp: ({ attempts }, node) => ({
      subject: node,
      text: `ran out of retries after ${attempts} attempts`,
      isMinor: true,
    }),
    truncated: describeTruncation,
    conflictKept: (_, node) => ({
      subject: node,
      text: 'kept log entries that conflicted with the leader’s',
    }),
    tidied: (_, node) => ({
      subject: node,
      text: 'deleted all entries past the known commit index on becoming the leader',
    }),
    voteGranted: describeUnsafeVote,
    restarted: describeRestart,
    newTerm: ({ ownTerm }, node, { nodes }) =>
      ownTerm === 0 && serversIn(nodes).find(({ id }) => id === node)!.disk.isReplacement
        ? { topic: 'wiped', subject: node, text: 'rejoined with an empty log and no record of past votes' }
        : null,
    ...TRANSFER_EVENTS,
    barred: (_, node) => ({ text: `${node} could not rejoin: it lost its votes and log with its disk` }),
    snapshotInstalled: (_, node) => ({
      subject: node,
      text: 'installed a snapshot from the leader',
      isPerSubject: true,
    }),
    compacted: ({ index }, node, { nodes }) => ({
      text: `${node} compacted its log up to entry ${index}${serversIn(nodes).some(({ id, plan }) => id === node && 'logLimit' in plan) ? ', which freed disk space for as many entries as it removed' : ''}`,
      isMinor: true,
    }),
    diskFull: (_, node, { settings }) => ({
      topic: `diskFull ${node}`,
      text: `${node} could not store new entries`,
      ...(settings.snapshotAfter > 0 && {
        mechanism: 'A snapshot can free only the space of the entries that it replaces.',
      }),
    }),
    ...OPERATOR_EVENTS,
  },
  conditions,
  degradation: ({ plan }, nodes, isEnded) =>
    'logLimit' in plan ? `${isEnded ? 'freed space on' : 'filled'} the disk of ${nodes}` : null,
  role: (node, view) => (leadersIn(view)[0]?.id === node ? 'the leader' : null),
  order(order, node) {
    if (order.name === 'timeout') return `triggered an election timeout on ${node}`
    if (order.name === 'compact') return `told ${node} to take a snapshot`
    return OPERATOR_ORDERS[order.name]?.(order) ?? null
  },
  isCommand: ({ name }) => name in OPERATOR_ORDERS,
  reply,
  fate,
  delay: explainSlowRequest,
  failure: explainSlowRequest,
  takeover,
  tolerance: explainTolerance,
  resolution,
  explainHarm,
  undoing: (topic) => (topic === 'lostWrites' ? describeReturn : null),
  redirectOf: (message) => ('leaderHint' in message ? message.leaderHint : null),
  contactOf: ({ client }, { nodes }) =>
    nodesRunning(nodes, 'client').find(({ id }) => id === client)?.memory?.server,
}

/** A write counts as lost while a leader that a majority could follow lacks it, even if other servers have it. */
function describeReturn(count: number, total: number): string {
  const pronoun = count === 1 ? 'it' : 'them'
  return `this was temporary${count < total ? ` for ${count}` : ''}: one leader lacked ${pronoun}, but a later leader did not`
}

function describeRestart(_: unknown, node: NodeId, { nodes, truth, broken }: View): AccountEvent {
  const { disk } = serversIn(nodes).find(({ id }) => id === node)!
  const crash = truth.servers[nodes.findIndex(({ id }) => id === node)]?.crash
  if (broken?.forgetsLog) return { topic: 'lostLog', subject: node, text: 'restarted with an empty log' }
  if (broken?.voteNotPersisted)
    return { topic: 'lostVote', subject: node, text: 'restarted with no record of any vote' }
  return crash && crash.lastIndex > lastLogIndex(disk)
    ? {
        topic: 'lostTail',
        subject: node,
        text: 'restarted without the log entries that were not yet durable',
      }
    : { subject: node, text: 'recovered from disk', isMinor: true }
}

function conditions(view: View): readonly Condition[] {
  const servers = serversIn(view.nodes)
  const members = latestConfiguration(servers)
  const { voters, outgoing } = members
  const broken = view.broken ?? {}
  const able = servers.filter(({ disk, plan }) => !isBarred(disk, { plan, broken })).map(({ id }) => id)
  const reaches = (from: NodeId) => (id: NodeId) => able.includes(id) && canTalk(view, from, id)
  const hubs = able.filter((id) => isQuorum(members, reaches(id), broken))
  if (hubs.length === 0) {
    const running = voters.filter((id) => able.includes(id) && haltedStatusOf(view, id) === null).length
    const needed = majorityOf(voters, broken)
    const reason =
      running < needed
        ? `${running === 0 ? 'None' : `Only ${running}`} of ${pluralize(voters.length, outgoing.length > 0 ? 'new voter' : 'voter')} ${running > 1 ? '[are|were]' : '[is|was]'} available`
        : `No node [can|could] reach a majority${outgoing.length > 0 ? ' of both the old and the new voters' : ''}`
    return [explainPendingChange(stuck('noMajority', `${reason}, so nothing new [can|could] commit`), view)]
  }
  const full = servers.filter((each) => voters.includes(each.id) && isDiskFull(each)).map(({ id }) => id)
  const canStore = (hub: NodeId) => isQuorum(members, (id) => reaches(hub)(id) && !full.includes(id), broken)
  if (!hubs.some(canStore))
    return [
      explainPendingChange(
        describeFullDisks(
          full,
          voters.filter((id) => !reaches(hubs[0]!)(id)),
        ),
        view,
      ),
    ]
  const [leader, ...deposed] = leadersIn(view)
  if (leader !== undefined && !hubs.includes(leader.id) && blocksElections(view, leader, hubs))
    return [stuck('deafLeader', describeDeafLeader(leader.id))]
  const hub = leader !== undefined && hubs.includes(leader.id) ? leader.id : hubs[0]!
  const reached = voters.filter(reaches(hub)).length
  const isWhole = reached === voters.length && hub === leader?.id
  const old = deposed.find(
    ({ id, paused, disk }) =>
      !paused && disk.currentTerm < leader!.disk.currentTerm && !canTalk(view, id, leader!.id),
  )
  return [
    ...strandedClients(view, hubs, 'the majority'),
    ...(old === undefined
      ? []
      : [{ topic: 'oldLeader', tone: 'event' as const, text: `${old.id} still believed it was the leader` }]),
    ...findSplitVote(view),
    ...findSlowQuorum(view, (slow) =>
      isQuorum(members, (id) => reaches(hub)(id) && !slow.includes(id), broken),
    ),
    safe(
      hub === leader?.id && full.includes(hub)
        ? `The leader, ${hub}, [needs|needed] no disk space until the next write`
        : isWhole && full.length === 0
          ? `The leader, ${hub}, [reaches|reached] every voter`
          : describeQuorum(
              voters,
              voters.filter((id) => !reaches(hub)(id) || full.includes(id)),
              full.length > 0,
            ),
    ),
  ]
}

/** A change that is not committed yet already decides who forms a majority (Raft paper, §6). */
function explainPendingChange(outage: Condition, { nodes, broken, truth }: View): Condition {
  const { index, voters, outgoing } = latestConfiguration(serversIn(nodes))
  if (broken?.adoptsAtCommit || index <= truth.committed.length) return outage
  const old = outgoing.length === 0 ? '' : `, and also of ${listNodes(outgoing)}`
  const mechanism = `A membership change was pending. A server uses a new configuration as soon as it is in its log, so commits needed a majority of ${listNodes(voters)}${old}.`
  return { ...outage, mechanism }
}

/** Reports slow disks that delay every write, because the other reachable voters do not form a quorum. */
function findSlowQuorum(
  { faults, broken }: View,
  hasQuorumWithout: (slow: readonly NodeId[]) => boolean,
): readonly Condition[] {
  const skipsSync =
    broken?.answersBeforeSync ||
    broken?.countsUnsynced ||
    faults.some(({ command }) => command.kind === 'lyingDisk')
  const slow = faults.flatMap(({ command }) => (command.kind === 'slowDisk' ? [command.node] : []))
  if (skipsSync || slow.length === 0 || hasQuorumWithout(slow)) return []
  const text = `Any commit or election [has|had] to wait for a slow fsync, because there [is|was] no quorum without ${listNodes([...new Set(slow)])}`
  return [{ topic: 'slowQuorum', tone: 'event', text }]
}

/** With the majority rule disabled, a quorum can be smaller than a majority. */
function describeQuorum(voters: readonly NodeId[], absent: readonly NodeId[], namesAbsent: boolean): string {
  const total = voters.length
  const count = total - absent.length
  const verb = count === 1 ? '[forms|formed]' : '[form|formed]'
  const quorum = count < majoritySize(total) ? 'a quorum' : 'a majority'
  const nodes = `${count} of ${pluralize(total, 'node')}`
  // A full disk can free itself by a snapshot, so its server may take part at times.
  return namesAbsent
    ? `${nodes} [can|could] form ${quorum} even without ${listNodes(absent)}`
    : `${nodes} still ${verb} ${quorum}`
}

/** True if the leader's heartbeats keep resetting the election timer of every node that could replace the leader. */
function blocksElections(view: View, { id, disk, paused }: ServerView, hubs: readonly NodeId[]): boolean {
  const followers = serversIn(view.nodes).filter((each) => hubs.includes(each.id))
  const follows = (each: ServerView) =>
    each.memory?.leader === id && each.disk.currentTerm === disk.currentTerm && !isCut(view, id, each.id)
  return !paused && followers.every(follows) && followers.some((each) => isCut(view, each.id, id))
}

function describeDeafLeader(id: NodeId): string {
  return `${id} [cannot|could not] hear from a majority, and so [cannot|could not] commit anything, but its heartbeats [prevent|prevented] an election`
}

/** Describes whether an interrupted write survived from an earlier term, or was committed only because of a retry. */
function fate(operation: Operation, view: View): string | null {
  const { f, key, value } = operation
  const early = describeEarlyCommit(operation, view)
  if (early !== null) return early
  const [leader] = leadersIn(view)
  const last = leader?.disk.log.findLast((entry) => entry.key === key && entry.value === value)
  if (f !== 'write' || leader === undefined || last === undefined) return null
  const termOn = ({ disk }: ServerView) =>
    disk.log.find((each) => each.clientId === last.clientId && each.sequenceNum === last.sequenceNum)?.term
  const term = termOn(leader)!
  if (term < leader.disk.currentTerm)
    return `its entry from term ${term} survived in ${leader.id}’s log and was committed`
  const stranded = serversIn(view.nodes).filter((each) => (termOn(each) ?? term) < term)
  if (view.truth.reignUs <= operation.invokedUs && stranded.length === 0) return `${leader.id} committed it`
  return stranded.length > 0
    ? `the new leader lacked ${stranded[0]!.id}’s entry, so ${leader.id} committed the client’s retry`
    : `the client retried, and ${leader.id} committed it in term ${term}`
}

/** Names the server that answered if any server may serve reads. */
function describeRead({ client, key, result }: Operation, { nodes, settings }: View): string | null {
  const reader = nodesRunning(nodes, 'client').find(({ id }) => id === client)?.memory?.reader
  if (reader === undefined || (settings.reads !== 'local' && settings.reads !== 'follower')) return null
  return result === null
    ? `${client} found no ${key} on ${reader}`
    : `${client} got ${key}=${toScalar(result)} from ${reader}`
}

function reply(operation: Operation, view: View): string | null {
  const { f, key, value, outcome, client } = operation
  if (f === 'read' && outcome === 'ok') return describeRead(operation, view)
  if (f !== 'write' || outcome !== 'ok') return null
  const repeats = listRepeats(view).filter(
    ({ entry, atUs }) => atUs >= operation.invokedUs && isEntryOf(operation, entry),
  )
  if (repeats.length > 0) return `Committed, and by then applied ${repeats.length + 1} times instead of once`
  const servers = serversIn(view.nodes)
  const writer = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory?.writer
  const source = servers.find(({ id }) => id === writer) ?? latestLog(servers)
  const isIt = ({ disk }: ServerView, index: number) =>
    index <= lastLogIndex(disk) && entryAt(disk, index).key === key && entryAt(disk, index).value === value
  let index = lastLogIndex(source.disk)
  while (index > compactedIndex(source.disk) && !isIt(source, index)) index--
  if (index <= compactedIndex(source.disk)) return 'Committed'
  index = findFirstCopy(source, index)
  const { voters } = configurationOf(source, servers)
  const isUnsynced = ({ id, disk }: ServerView) =>
    hasFault(view, 'slowDisk', id) && index > compactedIndex(disk) + view.unsynced(id).syncedLengths.log!
  const lacking = servers.filter(
    (each) =>
      voters.includes(each.id) &&
      index > compactedIndex(each.disk) &&
      (!isIt(each, index) || isUnsynced(each)),
  )
  const isDelayed = ({ id }: ServerView) => isSlow(view, id) || hasLatencyBetween(view, source.id, id)
  const absent = lacking
    .filter(
      (each) => isDiskFull(each) || isUnsynced(each) || isDelayed(each) || !canTalk(view, source.id, each.id),
    )
    .map(({ id }) => id)
  if (absent.length > 0) return `Committed without ${listNodes(absent)}`
  return `Committed on ${voters.length - lacking.length} of ${pluralize(voters.length, 'node')}`
}

function describeFullDisks(full: readonly NodeId[], absent: readonly NodeId[]): Condition {
  const without = absent.length === 0 ? '' : ` and without ${listNodes(absent)}`
  return stuck(
    'fullDisks',
    `With no disk space on ${listNodes(full)}${without}, no majority [can|could] confirm a new write`,
  )
}
