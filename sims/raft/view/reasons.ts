// Explanations shown beside the card of a node that stays in an unusual state.

import {
  ALL_COPIES_LOST,
  describeStaleRead,
  isDisconnected,
  listNodes,
  milliseconds,
  recentWrongAnswers,
} from '../../../src/kit/index.ts'
import { isBarred, majorityOf } from '../protocol/configuration.ts'
import { isRunning } from '../protocol/state.ts'
import type { NodeView, PictureView, RunningServer, ServerView } from '../system.ts'
import { explainUnappliedLog, explainUnreceivedWrite, explainUnsyncedWrites } from './crashReasons.ts'
import { explainCandidate, explainFollower, explainSafeFailover, hearsMajority } from './electionReasons.ts'
import { operationLabel } from './entryText.ts'
import { explainDivergence, explainReplaced } from './logReasons.ts'
import { isDiskFull, serversIn } from './members.ts'
import { isResponding } from './status.ts'

export const LOSS_SHOWN_US = 10_000_000
/** For this long after an election, the leader's callout is reserved for explaining how it was elected. */
const ELECTION_SHOWN_US = 2_500_000
const STALE_READ_SHOWN_US = 5_000_000

export function explainServer(node: ServerView, view: PictureView): string | null {
  const { id, disk, plan } = node
  const loss = explainLoss(node, view)
  if (loss !== null) return loss
  if (!isRunning(node))
    return (
      explainUnsyncedWrites(node, view) ?? explainSafeFailover(node, view) ?? explainDivergence(node, view)
    )
  const { role } = node.memory
  if (isBarred(disk, { plan, broken: view.broken }))
    return `${id} lost its votes and its log with its disk, so it cannot take part under this ID`
  if (node.paused)
    return role === 'leader'
      ? `${id} sends no heartbeats while paused, and still believes that it leads term ${disk.currentTerm}`
      : null
  if (role === 'preCandidate')
    return `With PreVote, ${id} stays in term ${disk.currentTerm} until a majority says that it would vote for it`
  if (role !== 'candidate' && isDiskFull(node)) {
    const full = explainFullDisk(node, view)
    if (full !== null) return full
  }
  if (role === 'leader') return explainLeader(node, view) ?? explainOwnFault(node, view)
  const election = role === 'candidate' ? explainCandidate(node, view) : explainFollower(node, view)
  const unapplied = explainUnappliedLog(node, view)
  if (election !== null && unapplied !== null) return `${election}. ${unapplied}`
  return (
    election ??
    explainUnsyncedWrites(node, view) ??
    unapplied ??
    explainDivergence(node, view) ??
    explainReplaced(node, view) ??
    explainOwnFault(node, view)
  )
}

function explainFullDisk({ id, memory }: RunningServer, view: PictureView): string | null {
  const { fullDiskTransfer: transfer, leaders, ledTerm } = view.truth
  if (memory.role === 'leader')
    return hearsMajority({ id, memory }, view) && transfer?.from !== id
      ? `${id}’s disk is full, so it will reject the next write and try to transfer its leadership`
      : null
  const hasHandedOver =
    transfer?.from === id && ledTerm === transfer.term + 1 && leaders[`t${ledTerm}`] === transfer.to
  return hasHandedOver
    ? `${id} could not append a write to its full disk, so it transferred leadership to ${transfer.to}. It still cannot store new entries`
    : `${id} can still vote and answer heartbeats, but cannot store or acknowledge new entries`
}

/** Explains lost acknowledged writes. Shown on the latest leader, whose log determines which writes survive. */
function explainLoss({ id }: ServerView, view: PictureView): string | null {
  const { truth, nodes } = view
  if (id !== truth.leaders[`t${truth.ledTerm}`]) return null
  const lost = recentWrongAnswers(view, LOSS_SHOWN_US).filter(({ word }) => word === 'lost')
  if (lost.length === 0) return null
  const loss = `Acked ${listNodes(lost.map(({ request }) => operationLabel(request)))} ${lost.length > 1 ? 'are' : 'is'} lost`
  if (lost.every(({ incident }) => incident.explanation === ALL_COPIES_LOST)) {
    const liars = nodes.filter((_, i) => truth.servers[i]?.wasLiedTo).map((each) => each.id)
    const cause =
      liars.length > 0
        ? `. On ${listNodes(liars)}, the disk ignored fsync, so a crash lost entries it had reported as stored`
        : ''
    return `${loss}: every disk that held a copy lost it${cause}`
  }
  const forgetful = serversIn(nodes).filter(
    (server) => server.disk.isReplacement || truth.servers[nodes.indexOf(server)]!.wasLiedTo,
  )
  const cause =
    forgetful.length > 0 ? `the disk of ${listNodes(forgetful.map((each) => each.id))} lost data, and ` : ''
  return `${loss}: ${cause}${id} was elected without ${lost.length > 1 ? 'them' : 'it'}`
}

function explainLeader(node: RunningServer, view: PictureView): string | null {
  const { id, disk, memory } = node
  const { voters, outgoing } = memory.configuration
  const isHeard = (server: string) => server === id || isResponding(memory, server)
  const silent = [...new Set([...voters, ...outgoing])].filter((server) => !isHeard(server))
  if (view.truth.ledTerm > disk.currentTerm) {
    const fate = view.settings.reads === 'local' ? describeLocalReads(id, view) : 'no majority follows it'
    const stale = `${id} has not heard of term ${view.truth.ledTerm}, so it still acts as leader, but ${fate}`
    const divergence = explainDivergence(node, view)
    return divergence === null ? stale : `${stale}. ${divergence}`
  }
  if (!hearsMajority(node, view)) {
    const slowness = explainSlowness(id, view)
    if (slowness !== null) return slowness
    const unserved = view.settings.reads === 'local' ? '' : ' or confirm a read'
    const tenure = view.settings.checkQuorum
      ? 'If that lasts, CheckQuorum makes it step down'
      : 'Without CheckQuorum, it does not step down'
    return `${id} cannot commit a write${unserved} without a majority, and has no recent ack from ${listNodes(silent)}. ${tenure}`
  }
  if (outgoing.length > 0) return null
  const majority = `a majority: ${majorityOf(voters, view.broken)} of ${voters.length}`
  const full = serversIn(view.nodes).flatMap((server) =>
    server.id !== id && isDiskFull(server) ? [server.id] : [],
  )
  const storing = voters.filter((server) => isHeard(server) && !full.includes(server))
  if (storing.length < majorityOf(voters, view.broken))
    return `Only ${listNodes(storing)} can store new entries, but a commit needs ${majority}`
  if (view.nowUs - view.truth.reignUs < ELECTION_SHOWN_US) return null
  const minority =
    silent.length > 0
      ? `A commit needs only ${majority}, so ${id} continues without acks from ${listNodes(silent)}`
      : null
  return (
    explainOwnFault(node, view) ?? explainNetwork(id, view) ?? minority ?? explainIdleCut(id, voters, view)
  )
}

function describeLocalReads(leader: string, view: PictureView): string {
  return view.nodes.some(({ id, process }) => process === 'client' && !isDisconnected(view, id, leader))
    ? 'answers local reads from a copy that gets no new writes'
    : 'no client can reach it, so it serves no stale reads'
}

function explainIdleCut(leader: string, voters: readonly string[], view: PictureView): string | null {
  if (voters.some((each) => isDisconnected(view, leader, each))) return null
  return voters.some((a) => voters.some((b) => isDisconnected(view, a, b)))
    ? `Followers talk only to the leader, so cuts between them have no effect while ${leader} leads`
    : null
}

function explainNetwork(leader: string, { faults }: PictureView): string | null {
  const kinds = faults.map(({ command }) => command.kind)
  if (kinds.includes('loss'))
    return `${leader} resends unacknowledged entries with each heartbeat, which replaces dropped messages`
  if (kinds.includes('latency'))
    return `Each commit waits for a round trip to a majority. ${leader} stays leader while heartbeats beat the election timeout`
  return kinds.includes('duplicate') || kinds.includes('reorder')
    ? `${leader} numbers every entry, so followers skip duplicates and never append out of order`
    : null
}

function explainSlowness(id: string, { faults, settings }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'slowDisk' && command.node === id && !settings.parallelDisk)
      return `${id} must sync new entries before it sends any more messages, and each sync takes ${milliseconds(command.syncUs)} ms`
    if (command.kind === 'slow' && command.node === id)
      return `${id} takes ${milliseconds(command.serviceUs)} ms per event, so messages queue up and its replies are late`
  }
  return null
}

function explainOwnFault({ id, memory }: RunningServer, view: PictureView): string | null {
  for (const { command } of view.faults) {
    if (command.kind === 'lyingDisk' && command.node === id)
      return `${id} acknowledges entries that its disk has not stored, so a crash would lose them`
    if (command.kind === 'clock' && command.node === id)
      return command.driftPpm === 0
        ? 'Raft orders entries by term and index, and its timers measure durations, so a clock offset affects neither'
        : `${id}’s clock runs ${command.driftPpm > 0 ? 'fast, so its timers fire early' : 'slow, so its timers fire late'}`
  }
  const slowness = explainSlowness(id, view)
  return slowness !== null && memory.role === 'follower'
    ? `${slowness}. A commit waits only for the fastest majority`
    : slowness
}

export function explainClient(node: NodeView<'client'>, view: PictureView): string | null {
  return (
    explainStaleRead(node, view) ?? explainUnreachableLeader(node, view) ?? explainUnreceivedWrite(node, view)
  )
}

function explainUnreachableLeader({ id, memory }: NodeView<'client'>, view: PictureView): string | null {
  const leader = serversIn(view.nodes).find(
    (each) => each.memory?.role === 'leader' && each.disk.currentTerm === view.truth.ledTerm,
  )
  if (!memory?.task || leader === undefined || !isDisconnected(view, id, leader.id)) return null
  if (memory.task.op !== 'read')
    return `Only the leader can commit a write, and ${id} is cut off from ${leader.id}`
  return view.settings.reads === 'readIndex'
    ? `Only the leader serves linearizable reads, and ${id} is cut off from ${leader.id}`
    : null
}

function explainStaleRead({ id, memory }: NodeView<'client'>, view: PictureView): string | null {
  const stale = recentWrongAnswers(view, STALE_READ_SHOWN_US).findLast(
    ({ word, request }) => word === 'stale' && request.client === id,
  )
  if (stale === undefined || memory === null) return null
  // Name the server only for the client's latest read, because the client does not remember which servers served
  // earlier reads.
  const isLatest = !view.history
    .slice(stale.operation + 1)
    .some(({ f, client }) => f === 'read' && client === id)
  const missed = `${describeStaleRead(stale.request, stale.truth)}: ${isLatest ? memory.reader : 'the server'}`
  if (view.settings.reads === 'local')
    return `${missed} answered from its own copy, without checking with a majority`
  if (view.settings.reads === 'lease') return `${missed} trusted its lease and did not check with a majority`
  return `${missed} did not have that write`
}
