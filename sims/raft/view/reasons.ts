// The rule behind a lasting unusual state, shown beside the node's card.

import { ALL_COPIES_LOST, listNodes, recentWrongAnswers } from '../../../src/kit/index.ts'
import { isBarred, isQuorum, majorityOf } from '../configuration.ts'
import { isRunning } from '../state.ts'
import type { NodeView, PictureView, RunningServer, ServerView } from '../system.ts'
import { label } from './entryText.ts'
import { isDiskFull, serversIn } from './members.ts'
import { isResponding } from './status.ts'

const LOSS_SHOWN_US = 10_000_000
/** A new leader's callout first says how it was elected. */
const ELECTION_SHOWN_US = 2_500_000
const STALE_READ_SHOWN_US = 2_500_000

export function explainServer(node: ServerView, view: PictureView): string | null {
  const { id, disk, plan } = node
  const loss = explainLoss(node, view)
  if (loss !== null || !isRunning(node)) return loss
  const { role } = node.memory
  if (isBarred(disk, { plan, broken: view.broken }))
    return `${id} lost its votes and its log with its disk, so it cannot take part under this ID`
  if (node.paused)
    return role === 'leader'
      ? `${id} sends no heartbeats while paused, and still believes that it leads term ${disk.currentTerm}`
      : null
  if (role === 'preCandidate')
    return `With PreVote, ${id} stays in term ${disk.currentTerm} until a majority says that it would vote for it`
  if (role === 'follower' && isDiskFull(node))
    return `${id} can still vote and answer heartbeats, but cannot store or acknowledge new entries`
  return (role === 'leader' ? explainLeader(node, view) : null) ?? explainOwnFault(node, view)
}

/** Beside the latest leader, whose log decides what survives. */
function explainLoss({ id }: ServerView, view: PictureView): string | null {
  const { truth, nodes } = view
  if (id !== truth.leaders[`t${truth.ledTerm}`]) return null
  const lost = recentWrongAnswers(view, LOSS_SHOWN_US).filter(({ word }) => word === 'lost')
  if (lost.length === 0) return null
  const loss = `Acked ${listNodes(lost.map(({ request }) => label(request)))} ${lost.length > 1 ? 'are' : 'is'} lost`
  if (lost.every(({ incident }) => incident.explanation === ALL_COPIES_LOST))
    return `${loss}: every disk that held a copy lost it`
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
    const fate = view.settings.reads === 'local' ? 'serves old data to local reads' : 'no majority follows it'
    return `${id} has not heard of term ${view.truth.ledTerm}, so it still acts as leader, but ${fate}`
  }
  if (!isQuorum(memory.configuration, isHeard, view.broken)) {
    const unserved = view.settings.reads === 'local' ? '' : ' or confirm a read'
    return `${id} cannot commit a write${unserved} without a majority, and ${describeSilence(silent)}`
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
    silent.length > 0 ? `${describeSilence(silent)}, but a commit needs only ${majority}` : null
  return explainNetwork(id, view) ?? minority
}

function describeSilence(silent: readonly string[]): string {
  return `${listNodes(silent)} ${silent.length > 1 ? 'are' : 'is'} not replying in time`
}

function explainNetwork(leader: string, { faults }: PictureView): string | null {
  const kinds = faults.map(({ command }) => command.kind)
  if (kinds.includes('loss'))
    return `${leader} resends unacknowledged entries with each heartbeat, which replaces dropped messages`
  return kinds.includes('duplicate') || kinds.includes('reorder')
    ? `${leader} numbers every entry, so followers skip duplicates and never append out of order`
    : null
}

function explainOwnFault({ id }: RunningServer, { faults }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'lyingDisk' && command.node === id)
      return `${id} acknowledges entries that its disk has not stored, so a crash would lose them`
    if (command.kind === 'clock' && command.node === id)
      return command.driftPpm === 0
        ? 'Raft orders entries by term and index, and its timers measure durations, so a clock offset affects neither'
        : `${id}’s clock runs ${command.driftPpm > 0 ? 'fast, so its timers fire early' : 'slow, so its timers fire late'}`
  }
  return null
}

export function explainClient({ id, memory }: NodeView<'client'>, view: PictureView): string | null {
  const stale = recentWrongAnswers(view, STALE_READ_SHOWN_US).findLast(
    ({ word, request }) => word === 'stale' && request.client === id,
  )
  if (stale === undefined || memory === null) return null
  // The client remembers only who answered its latest read.
  const isLatest = !view.history
    .slice(stale.operation + 1)
    .some(({ f, client }) => f === 'read' && client === id)
  const missed = `${id}’s read missed ${stale.truth}: ${isLatest ? memory.reader : 'the server'}`
  if (view.settings.reads === 'local')
    return `${missed} answered from its own copy, without checking with a majority`
  if (view.settings.reads === 'lease') return `${missed} trusted its lease and did not check with a majority`
  return `${missed} did not have that write`
}
