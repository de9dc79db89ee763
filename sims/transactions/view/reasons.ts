// Explains why a node has been waiting for longer than it would in a healthy run.

import { canTalk, haltText } from '../../../src/kit/index.ts'
import { openSpans } from '../observer/truth.ts'
import { majorityOf } from '../protocol/paxosCommit/acceptorGroup.ts'
import type { Saga, Task, Transaction } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { isOnlyReceiving } from './faults.ts'
import { explainLostRequest } from './lostRequests.ts'
import { isUndoingTimeout } from './orchestratorCard.ts'
import { findSetback } from './overview.ts'
import { nodeName, nodeNames, type Site } from './siteState.ts'

/** A reply counts as late once the wait exceeds this multiple of the longest one-way delay. */
const LATE_AFTER_DELAYS = 5

export function explainWait(site: Site, view: PictureView): string | undefined {
  const { tasks, deals, sagas } = site.state
  return [
    ...Object.values(tasks).map((task) => explainDoubt(site, task, view)),
    // Put undecided transactions first. A decided transaction can wait for an ack indefinitely, and its explanation
    // would hide the others.
    ...Object.values(deals)
      .sort((a, b) => Number(a.outcome !== null) - Number(b.outcome !== null))
      .map((transaction) => explainCoordinator(site, transaction, view)),
    ...Object.values(sagas).map((saga) => explainSaga(site, saga)),
  ].find(Boolean)
}

/** Whether a reply is overdue. `sinceUs` is when the site began waiting, on the site's own clock. */
export function isLate({ node, settings }: Site, sinceUs: number): boolean {
  return node.clock.monotonicUs - sinceUs > LATE_AFTER_DELAYS * (settings.latencyMaxUs + settings.diskSyncUs)
}

function explainDoubt(site: Site, task: Task, view: PictureView): string | undefined {
  const { tx, phase, asked, isRecovered, isPre, doubtUs, council } = task
  if (!site.isUp || phase !== 'prepared') return undefined
  const [self, coordinator] = [nodeName(site, site.node.id), nodeName(site, task.coordinator)]
  if (site.settings.protocol !== 'threePhase') {
    if (asked === 0 && !isRecovered) return undefined
    if (council === undefined && isOnlyReceiving(view, site.node.id, task.coordinator))
      return `${self} voted yes on ${tx} and may not decide alone. Its messages are lost, but ${coordinator}’s decision can still reach it`
    const source = council === undefined ? 'it learns the decision' : `${majorityOf(council)} acceptors agree`
    return `${self} voted yes on ${tx}, so it may neither commit nor abort alone. It is blocked until ${source}`
  }
  if (isRecovered)
    return `${self} was down and may have missed the outcome of ${tx}, so it only asks and never decides alone`
  if (!isLate(site, doubtUs)) return undefined
  return isPre
    ? `${self} has the pre-commit of ${tx}, so all voted yes. It may commit without ${coordinator} after a timeout`
    : `${self} has no pre-commit of ${tx}. After a timeout it aborts, unless it reaches a peer that has one`
}

function explainCoordinator(site: Site, transaction: Transaction, view: PictureView): string | undefined {
  const { tx, phase, parts, worked, votes, acks, outcome, dueUs, council } = transaction
  if (!site.isUp || site.node.paused) return undefined
  const { protocol, voteTimeoutUs } = site.settings
  const self = nodeName(site, site.node.id)
  const silent = (replies: object) =>
    nodeNames(
      site,
      parts.map((part) => part.site).filter((id) => !(id in replies)),
    )
  if (phase === 'tells' && transaction.client === null && council === undefined)
    return `${self}’s log has “${outcome} ${tx}” but no record that it was acknowledged, so ${self} resends it`
  if (phase === 'tells' && protocol === 'threePhase' && outcome === 'commit')
    return explainThreePhaseCommit(site, transaction, view)
  if (council !== undefined) return undefined
  const isOverdue = isLate(site, dueUs - voteTimeoutUs)
  const timeout = `${voteTimeoutUs / 1_000_000} s`
  if (phase === 'works') {
    const lost = explainLostRequest(site, transaction, view)
    if (lost !== undefined) return lost
    // Do not report a participant as late if the transaction had to wait for a lock.
    const isLocked = [...openSpans(view.truth), ...view.truth.past].some(
      (span) => span.tx === tx && span.kind === 'waits',
    )
    return isOverdue && !isLocked
      ? `${self} sends the operations of ${tx} only once, and aborts it after ${timeout} without a reply from ${silent(worked)}`
      : undefined
  }
  const isVoterAbsent = parts.some(({ site: id }) => !(id in votes) && !canTalk(view, site.node.id, id))
  if (!isOverdue && !isVoterAbsent) return undefined
  if (phase === 'votes')
    return `A commit needs every yes. ${self} sends prepare only once, and aborts ${tx} after ${timeout} without a vote from ${silent(votes)}`
  return phase === 'precommits'
    ? `3PC takes silence for a crash: at the timeout, ${self} commits ${tx} even without a pre-commit ack from ${silent(acks)}`
    : undefined
}

function explainThreePhaseCommit(
  site: Site,
  { tx, tell, acks, sinceUs }: Transaction,
  view: PictureView,
): string | undefined {
  const self = nodeName(site, site.node.id)
  const silent = findSetback(site, tx)?.silent
  if (silent !== undefined)
    return `All voted yes on ${tx}, so ${self} committed it without a pre-commit ack from ${nodeNames(site, silent)}: 3PC takes silence for a crash`
  const late = tell.filter((id) => !(id in acks))
  const isStuck =
    site.node.clock.monotonicUs - sinceUs > site.settings.voteTimeoutUs ||
    late.some((id) => !canTalk(view, site.node.id, id))
  return isStuck
    ? `${self} had every pre-commit ack for ${tx}, so it committed. Only the commit ack from ${nodeNames(site, late)} is missing`
    : undefined
}

function explainSaga(site: Site, saga: Saga): string | undefined {
  const { tx, parts, step, direction, sinceUs } = saga
  const { settings } = site
  const [self, service] = [nodeName(site, site.node.id), nodeName(site, parts[step]!.site)]
  if (!site.isUp)
    return `Only ${self}’s log knows how far ${tx} got. Its finished steps stay visible until ${self} restarts and resumes it`
  if (site.node.paused)
    return `Only ${self} starts the next step, so ${tx} waits until ${self} resumes. Its finished steps stay visible`
  // Do not explain waits within the lock timeout, because they are routine.
  if (site.node.clock.monotonicUs - sinceUs <= settings.lockTimeoutUs) return undefined
  if (direction === 'back')
    return step > 0 && isUndoingTimeout(site, saga)
      ? `A step that timed out may have run, so ${self} must undo it first. Earlier steps stay until ${service} confirms`
      : `A compensation cannot be skipped: ${self} retries it, with backoff, until ${service} confirms it`
  return settings.pivot === 'none'
    ? `${self} tries step ${step + 1} of ${tx} at ${service} up to ${settings.stepRetries + 1} times, then compensates. Earlier steps stay visible meanwhile`
    : undefined
}

/** Explains why a client has no reply, although its transaction may have finished. */
export function explainClientWait(
  { id, memory, timers }: PictureView['nodes'][number] & { readonly process: 'client' },
  sites: readonly Site[],
  view: PictureView,
): string | undefined {
  const { request, coordinator, attempts } = memory!
  const site = sites.find(({ node }) => node.id === coordinator)!
  const name = nodeName(site, coordinator)
  if (!site.isUp) return `Only ${name} answers this client, so it learns no outcome while ${name} is down`
  if (haltText(view, id) !== null || haltText(view, coordinator) !== null) return undefined
  if (isOnlyReceiving(view, coordinator, id))
    return `${name} gets ${id}’s requests and runs them, but its replies are lost, so ${id} learns no outcome`
  if (!canTalk(view, id, coordinator))
    return `Only ${name} answers ${id}, and ${id}’s requests cannot reach it`
  const { clientTimeoutUs, clientRetries, protocol } = site.settings
  const { requests, deals, pending } = site.state
  const known = requests[request]
  if (pending > 0 || view.inFlight.some(({ from, to }) => to === id || from === id)) return undefined
  const next = `${id} ${attempts > clientRetries ? 'gives up' : 'retries'} ${clientTimeoutUs / 1_000_000} s after its last attempt`
  const waitedUs = clientTimeoutUs - ((timers.retry?.dueUs ?? Infinity) - view.nowUs)
  if (
    known === undefined &&
    protocol !== 'choreographed' &&
    isLate(site, site.node.clock.monotonicUs - waitedUs)
  )
    return `${name} has no record of ${request}: attempt ${attempts} was dropped or lost in a crash. ${next}`
  return known?.outcome == null || known.tx in deals
    ? undefined
    : `${request} has finished, but no reply is in flight. ${next}`
}
