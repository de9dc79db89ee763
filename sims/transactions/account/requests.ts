// Explains why a request was aborted, and what became of a request whose client gave up.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  hasFault,
  joinWithAnd,
  type NodeId,
  nodesRunning,
  type Operation,
  slowFsyncUs,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import { listAppliedParts } from '../observer/effects.ts'
import type { Setback } from '../observer/setbacks.ts'
import { openSpans, requestOf, type Span } from '../observer/truth.ts'
import type { Part } from '../protocol/messages.ts'
import { isSagaIn, isSite, type Memory, memoryOf } from '../protocol/state.ts'
import type { SiteView, TransactionsSystem } from '../system.ts'
import { describeAbsentParty, describeSlowness, findAbsentParty } from '../view/blockers.ts'
import { because, IMMEDIATE_ABORTS } from './aborts.ts'
import { describeRepeatsOf } from './harms.ts'
import { describeTooSlowLink } from './slowLinks.ts'
import { describeState, explainTimeout, listAbsences } from './timeouts.ts'
import { listCommittedRuns } from './writes.ts'

type View = AccountView<TransactionsSystem>

/** How many records at the end of a log are searched for a saga that has just failed. */
const RECENT_RECORDS = 200

/** The transaction that decided a request. After a coordinator restart, its id differs from the request's: "c1.1@2". */
export function nameAttempt(view: View, request: string): string {
  return view.truth.done[request] ?? findResult(view, request)?.tx ?? request
}

function findResult({ nodes }: View, request: string): Memory['requests'][string] | undefined {
  return nodes.filter(isSite).flatMap(({ memory }) => memory?.requests[request] ?? [])[0]
}

/** Whether the client gave up without a reply. A read-only request that ends this way counts as failed. */
export function hasTimedOut({ outcome, result }: Operation): boolean {
  return outcome === 'unknown' || (outcome === 'fail' && result === null)
}

/** The node that coordinates every request, or null if that depends on the request. */
export function findSoleCoordinator({ nodes, settings }: View): NodeId | null {
  const coordinators = nodesRunning(nodes, 'coordinator')
  const isUnused = settings.protocol === 'choreographed' || settings.place === 'beside'
  return coordinators.length === 1 && !isUnused ? coordinators[0]!.id : null
}

/** Explains a timeout by a crash that interrupted the request, which may at first have waited for something else. */
function explainInterruption(operation: Operation, view: View): string | null {
  const { client, invokedUs, completedUs } = operation
  const coordinator = findSoleCoordinator(view)
  const outage = coordinator === null ? undefined : view.truth.ledger.setbacks.outages[coordinator]
  const retriedUs = (completedUs ?? view.nowUs) - view.settings.clientTimeoutUs
  if (outage === undefined || outage.fromUs <= invokedUs || outage.fromUs > retriedUs) return null
  if (!canTalk(faultsDuring(view, invokedUs), client, coordinator!)) return null
  const [atCrash, atEnd] = [outage.fromUs - 1, completedUs ?? view.nowUs].map((us) => ({
    faults: faultsDuring(view, us).faults.filter(
      ({ command }) => !('node' in command) || command.node !== coordinator,
    ),
  }))
  const steps = isSagaIn(view.settings) ? listAppliedParts(operation, view) : []
  const saga = memoryOf(view, coordinator!)?.sagas[view.truth.ledger.requests[operation.id]?.request ?? '']
  const blocked = steps.find(
    ({ site, isApplied }) =>
      (!isApplied || saga?.parts[saga.step]?.site === site) &&
      [atCrash!, atEnd!].every((then) => !canTalk(then, coordinator!, site)),
  )
  if (blocked !== undefined)
    return `its saga needed ${blocked.site}, which was ${unavailabilityReason(atEnd!, blocked.site, coordinator!)}`
  return (outage.untilUs ?? view.nowUs) > retriedUs
    ? `${coordinator} crashed while the request was pending, and was still down when ${client} last retried`
    : null
}

export function failure(operation: Operation, view: View): string | null {
  const { id, outcome, result } = operation
  if (hasTimedOut(operation)) return explainInterruption(operation, view)
  if (outcome !== 'fail') return null
  const name = view.truth.ledger.requests[id]?.request ?? ''
  if (isSagaIn(view.settings) && (result === 'noStep' || result === 'lockTimeout' || result === 'held'))
    return explainFailedStep(name, result, view)
  if (result === 'lockTimeout') return explainDeadlock(name, view) ?? explainLockWait(name, view)
  const setback = view.truth.ledger.setbacks.latest.findLast(({ request }) => request === name)
  if (result === 'unknownHere' && setback !== undefined) return explainLostWork(setback, view)
  if (result !== 'tooSlow' && result !== 'noVote') return IMMEDIATE_ABORTS[String(result)] ?? null
  if (result === 'noVote' && view.broken?.impatient)
    return 'its coordinator aborted after the first vote, without waiting for the others'
  return setback === undefined ? null : explainTimeout(setback, view)
}

function explainLostWork({ coordinator, silent, sentUs, atUs }: Setback, view: View): string {
  const { outages } = view.truth.ledger.setbacks
  // A participant that is still down cannot have voted.
  const crashed = silent.find(
    (id) => outages[id]?.untilUs && outages[id].fromUs >= sentUs && outages[id].untilUs <= atUs,
  )
  if (crashed !== undefined) return `${crashed} had crashed and lost its uncommitted work, so it voted no`
  const rollback = 'a participant had already timed out and rolled back'
  return hasFault(faultsDuring(view, sentUs + view.settings.idleUs), 'pause', coordinator)
    ? `${coordinator} had been paused. When its prepare request arrived, ${rollback}, so it voted no`
    : `${rollback} when the prepare request arrived${describeSlowness(faultsDuring(view, sentUs, atUs), [coordinator, ...silent])}, so it voted no`
}

function explainFailedStep(request: string, why: 'noStep' | 'lockTimeout' | 'held', view: View): string {
  const part = findFailedPart(request, view)
  const step = part === undefined ? 'a step of its saga' : `its saga’s step at ${part.site}`
  if (why === 'noStep')
    return `${step} ran out of retries ${(part && explainSilence(request, part, view)) || 'without a reply'}`
  const holder = part && describeBlockedHolder(part, view)
  if (holder) return `${step} ran out of retries: ${holder}`
  return view.settings.protocol === 'orchestrated'
    ? `${step} ran out of retries, and its last attempt found a row locked by another saga`
    : `${step} found a row locked by another saga`
}

/** A suffix that names the fault between the orchestrator and a step's service while the saga ran. */
function explainSilence(request: string, { site }: Part, view: View): string {
  const orchestrator = findSoleCoordinator(view)
  const saga = view.truth.sagas[nameAttempt(view, request)]
  const turn = view.truth.logged.findLast(({ tx, kind }) => tx === saga?.tx && kind === 'turned')
  if (orchestrator === null || saga === undefined) return ''
  const past = faultsDuring(view, saga.sinceUs, turn?.atUs ?? view.nowUs)
  if (!canTalk(past, orchestrator, orchestrator)) return ''
  const slowness = describeSlowness(past, [orchestrator, site])
  if (canTalk(past, orchestrator, site)) return `without a reply${slowness}`
  const outages = past.faults
    .map((fault) => ({ faults: [fault] }))
    .filter((each) => !canTalk(each, orchestrator, site))
  const states = new Set(outages.map((each) => unavailabilityReason(each, site, orchestrator)))
  // A step that was already slow may have run out of retries without the outage.
  return slowness !== '' && canTalk(faultsDuring(view, saga.sinceUs), orchestrator, site)
    ? ''
    : `because ${site} was ${[...states].join(', then ')}`
}

/** Names the saga that holds a semantic lock on a row of the step, if an unavailable site has held that saga up. */
function describeBlockedHolder({ site, ops }: Part, view: View): string | null {
  const rows = memoryOf(view, site)?.rows ?? {}
  const holder = ops.map(({ key, kind }) => (kind === 'read' ? undefined : rows[key]?.holder)).find(Boolean)
  if (holder === undefined) return null
  for (const { id, memory } of view.nodes.filter(isSite)) {
    const saga = memory?.sagas[holder]
    const awaited = saga?.parts[saga.step]?.site
    if (awaited === undefined || awaited === site) continue
    const wait = `saga ${holder} had locked the row and was`
    if (!canTalk(view, id, awaited))
      return `${wait} waiting for ${awaited}, which was ${unavailabilityReason(view, awaited, id)}`
    const past = faultsDuring(view, view.truth.sagas[holder]?.sinceUs ?? view.nowUs, view.nowUs)
    if (canTalk(past, id, id) && !canTalk(past, id, awaited))
      return `${wait} still retrying at ${awaited}, which had been ${unavailabilityReason(past, awaited, id)}`
  }
  return null
}

/** The step at which an orchestrator began to compensate. A read-only saga leaves no such record. */
function findFailedPart(request: string, { nodes, truth, broken }: View): Part | undefined {
  if (broken?.undoesForward) return undefined
  for (const { disk } of nodes.filter(isSite))
    for (const record of disk.log.slice(-RECENT_RECORDS))
      if (record.role === 'saga' && record.kind === 'turned' && record.request === request)
        return truth.sagas[record.tx]?.parts[record.step]
  return undefined
}

/** Explains a lock timeout if the request and one other transaction were each waiting for the other's locks. */
function explainDeadlock(request: string, view: View): string | null {
  const { truth } = view
  const wait = truth.past.findLast(({ tx, kind }) => kind === 'waits' && requestOf(tx) === request)
  if (wait === undefined) return null
  const spans = [...truth.past, ...openSpans(truth)]
  const current = spans.filter(
    ({ fromUs, untilUs }) => fromUs < wait.untilUs && (untilUs < 0 || untilUs >= wait.untilUs),
  )
  // Spans do not name rows, so the blocker is known only if no third transaction holds locks at that site.
  const findBlocker = ({ node, tx }: Span): string | null => {
    const holders = current.filter((each) => each.kind === 'locks' && each.node === node && each.tx !== tx)
    return holders.length === 1 ? holders[0]!.tx : null
  }
  const rival = findBlocker(wait)
  const counterpart = spans.findLast(
    ({ tx, kind, fromUs, untilUs }) =>
      tx === rival && kind === 'waits' && fromUs < wait.untilUs && (untilUs < 0 || untilUs > wait.fromUs),
  )
  if (counterpart === undefined || findBlocker(counterpart) !== wait.tx) return null
  return `it deadlocked with ${rival} until the lock timeout: it waited for ${rival} at ${wait.node}, and ${rival} waited for it at ${counterpart.node}${describeJointStart([wait.tx, rival!], spans, view)}`
}

/** A paused coordinator starts its queued requests together, which invites a deadlock. Returns a suffix that may be empty. */
function describeJointStart(txs: readonly string[], spans: readonly Span[], view: View): string {
  const coordinator = findSoleCoordinator(view)
  const wasQueued = (tx: string) => {
    const firstUs = Math.min(...spans.flatMap((span) => (span.tx === tx ? span.fromUs : [])))
    const sentUs =
      view.history[view.truth.ledger.requests.findIndex((each) => each?.request === requestOf(tx))]?.invokedUs
    const isPaused = (us: number) => hasFault(faultsDuring(view, us), 'pause', coordinator!)
    return sentUs !== undefined && isPaused(sentUs) && isPaused(firstUs - view.settings.latencyMaxUs)
  }
  return coordinator !== null && txs.every(wasQueued)
    ? `. Both had queued while ${coordinator} was paused, and it started them together when it resumed`
    : ''
}

/** The request's timed-out lock wait, if only one other transaction held locks at that site. */
function findLockWait(request: string, view: View): { readonly wait: Span; readonly holder: string } | null {
  const { truth, settings } = view
  const waits = truth.past.filter(
    ({ tx, kind, fromUs, untilUs }) =>
      kind === 'waits' && requestOf(tx) === request && untilUs - fromUs >= settings.lockTimeoutUs,
  )
  // Of an attempt's timeouts, the first one that the coordinator hears of causes the abort.
  const isHeard = ({ node, untilUs }: Span) =>
    canTalk(faultsDuring(view, untilUs), node, findSoleCoordinator(view) ?? node)
  const wait = waits.find((each) => each.tx === waits.at(-1)!.tx && isHeard(each)) ?? waits.at(-1)
  if (wait === undefined) return null
  const holders = [...truth.past, ...openSpans(truth)]
    .filter(
      ({ kind, node, tx }) => (kind === 'locks' || kind === 'doubts') && node === wait.node && tx !== wait.tx,
    )
    .filter(({ fromUs, untilUs }) => fromUs < wait.untilUs && (untilUs < 0 || untilUs >= wait.untilUs))
  const [holder, ...others] = new Set(holders.map(({ tx }) => tx))
  return holder === undefined || others.length > 0 ? null : { wait, holder }
}

/** A suffix that names the holder of the lock that a request timed out on, if it was waiting for an unavailable node. */
export function describeBlocker(request: string, view: View): string | null {
  const found = findLockWait(request, view)
  if (found === null || describeHolderLink(found.holder, found.wait, view) !== '') return null
  const awaited = describeAwaited(found.holder, found.wait, view)
  return awaited && `: it needed a lock that ${found.holder} held while waiting for ${awaited}`
}

function explainLockWait(request: string, view: View): string | null {
  const found = findLockWait(request, view)
  if (found === null) return null
  const { wait, holder } = found
  const awaited = describeAwaited(holder, wait, view)
  const cause =
    describeHolderLink(holder, wait, view) ||
    (awaited === null ? describeSlowHolder(holder, wait, view) : ` while waiting for ${awaited}`)
  const fact = `${wait.tx} timed out at ${wait.node} waiting for a lock that ${holder} held`
  if (cause !== '') return `${fact}${cause}`
  // The outage began too late to be a certain cause, so only the node is named.
  const party = findAbsentParty(view, wait.node, holder)
  if (party !== null) return `${fact} while waiting for ${party}`
  const isInDoubt = openSpans(view.truth)
    .concat(view.truth.past)
    .some(
      ({ kind, node, tx, fromUs }) =>
        kind === 'doubts' &&
        node === wait.node &&
        tx === holder &&
        fromUs + view.settings.lockTimeoutUs < wait.fromUs,
    )
  return isInDoubt ? `${fact}, because ${wait.node} had long been in doubt about ${holder}` : null
}

/** What the coordinator of `tx` is waiting for, or was waiting for when it gave up. */
function findPending(tx: string, { truth }: View): Omit<Setback, 'coordinator' | 'atUs'> | undefined {
  const { waits, latest } = truth.ledger.setbacks
  return [...latest, ...Object.values(waits).flatMap((each) => Object.values(each))].findLast(
    (each) => each.tx === tx,
  )
}

/** A suffix that names the slow link that kept a lock's holder from committing in time, whatever failed afterward. */
function describeHolderLink(holder: string, wait: Span, view: View): string {
  const coordinator = findSoleCoordinator(view)
  const pending = findPending(holder, view)
  if (coordinator === null || pending === undefined || pending.absent !== null) return ''
  const { protocol, workOrder } = view.settings
  // If operations are sent in order, `sentUs` is the start of the current round only.
  const rounds = protocol === 'threePhase' && view.truth.fates[holder]?.writers.length ? 3 : 2
  const roundTrips = workOrder === 'inOrder' ? 1 : rounds
  const exchange = { coordinator, sentUs: pending.sentUs, dueUs: wait.untilUs, roundTrips }
  const link = pending.silent.map((site) => describeTooSlowLink({ ...exchange, site }, view)).find(Boolean)
  return link === undefined ? '' : ` for too long${link}`
}

/** A suffix that names what slowed a lock's holder. Empty if a fault of another kind may have delayed it. */
function describeSlowHolder(holder: string, { node: site, fromUs, untilUs }: Span, view: View): string {
  const coordinator = findSoleCoordinator(view)
  const spans = [...view.truth.past, ...openSpans(view.truth)].filter(({ tx }) => tx === holder)
  const past = faultsDuring(view, Math.min(fromUs, ...spans.map((span) => span.fromUs)), untilUs)
  if (
    view.broken?.neverAsks &&
    spans.some((span) => span.kind === 'doubts' && span.node === site && span.fromUs <= fromUs)
  )
    return `, because ${site} had not received its outcome and never asks for it`
  if (past.faults.length > 0 && past.faults.every(({ command }) => command.kind === 'loss'))
    return ' for too long, while the network was dropping messages'
  // Another participant that crashes or pauses after its vote does not delay the holder's decision.
  const isSent = ({ node, fromUs }: Span, us: number) =>
    fromUs + (slowFsyncUs(past, node) || view.settings.diskSyncUs) < us
  const hasVoted = (id: NodeId, us: number) =>
    id !== site && spans.some((each) => each.kind === 'doubts' && each.node === id && isSent(each, us))
  const isOnlySlow = past.faults.every(({ command, sinceUs }) =>
    command.kind === 'crash' || command.kind === 'pause'
      ? view.settings.protocol === 'twoPhase' && hasVoted(command.node, sinceUs)
      : ['slow', 'slowDisk', 'latency'].includes(command.kind),
  )
  if (coordinator === null || !isOnlySlow) return ''
  const slowness = describeSlowness(past, [coordinator, ...spans.map(({ node }) => node)])
  return slowness && ` for too long${slowness}`
}

/** The latest start of an outage that explains a lock wait. A slowed holder may have overrun without a later one. */
function findOutageCutoff({ node, fromUs, untilUs }: Span, view: View): number {
  const sites = [findSoleCoordinator(view) ?? node, ...view.nodes.filter(isSite).map(({ id }) => id)]
  return describeSlowness(faultsDuring(view, fromUs), sites) === '' ? untilUs : fromUs
}

/** Names the unavailable node that a lock's holder was waiting for, or returns null if there is none. */
function describeAwaited(holder: string, wait: Span, view: View): string | null {
  const pending = findPending(holder, view)
  const atUs = findOutageCutoff(wait, view)
  const coordinator = memoryOf(view, wait.node)?.tasks[holder]?.coordinator ?? findSoleCoordinator(view)
  const then = faultsDuring(view, atUs)
  const [first] = pending && coordinator ? listAbsences({ ...pending, coordinator, atUs }, view) : []
  if (first === undefined)
    return describeAbsentParty({ nodes: view.nodes, ...then }, wait.node, holder, 'was')
  const isOver = first.state !== 'down' && canTalk(then, coordinator!, first.site)
  const slowness = wait.node === first.site ? '' : describeSlowness(then, [wait.node])
  const also = slowness && `; ${holder} also needed ${wait.node}${slowness}`
  return `${first.site}, which ${isOver ? `had been ${first.state}` : describeState(first)}${also}`
}

export function resolution(operation: Operation, view: View): string | null {
  const request = view.truth.ledger.requests[operation.id]?.request
  if (request === undefined || operation.f === 'audit') return null
  const parts = listAppliedParts(operation, view)
  const applied = [...new Set(parts.filter(({ isApplied }) => isApplied).map(({ site }) => site))]
  const isWhole = parts.every(({ isApplied }) => isApplied)
  const isSaga = isSagaIn(view.settings)
  const tx = nameAttempt(view, request)
  const runs = isWhole && !isSaga ? listCommittedRuns(view, request) : []
  if (runs.length > 1) return `took effect ${runs.length} times, as transactions ${joinWithAnd(runs)}`
  if (isWhole && !isSaga) return `took effect: ${joinWithAnd(applied)} committed ${tx}`
  if (isInProgress(request, view)) return null
  if (isWhole && view.truth.sagas[tx]?.isGoingBack)
    return `took effect: saga ${tx} failed, but its steps stayed applied`
  if (isWhole) return `took effect: saga ${tx} completed${describeRepeatsOf(tx, view)}`
  const repeats = applied.length > 0 && wasCompensated(tx, view) && describeRepeatsOf(tx, view)
  if (repeats) return `took effect in part: saga ${tx} was compensated${repeats}`
  if (applied.length > 0)
    return `took effect only at ${joinWithAnd(applied)}, which left ${tx} partially applied`
  if (wasCompensated(tx, view)) return `left no effect: saga ${tx} was compensated`
  const known = findResult(view, request)
  // A coordinator that recovers an abort from its log no longer knows the original reason.
  const why = known?.outcome === 'abort' && known.why !== 'restarted' ? known.why : null
  const cause = because(view, request, why).replace(':', ', because')
  const isAborted = Object.values(view.truth.fates[tx]?.ended ?? {}).includes('abort')
  return cause === '' && !isAborted
    ? `left no effect: no participant has the changes of ${request}`
    : `left no effect: ${tx} was aborted${cause}`
}

/** The compensation of a step that never ran reverses nothing. */
export function wasCompensated(tx: string, { truth }: View): boolean {
  const { undone = {}, net = {} } = truth.sagas[tx] ?? {}
  return Object.keys(undone).some((step) => step in net)
}

function isInProgress(request: string, view: View): boolean {
  const isIts = (name: unknown) => requestOf(String(name).split('/')[0]!) === request
  const isInFlight = (view.inFlight?.() ?? []).some(
    ({ message }) =>
      ('tx' in message && isIts(message.tx)) || ('request' in message && isIts(message.request)),
  )
  return isInFlight || view.nodes.filter(isSite).some((site) => site.paused || listOpen(site).some(isIts))
}

/** The transactions that a site is working on. A site that is down may resume any transaction in its log. */
function listOpen({ disk, memory }: SiteView): readonly string[] {
  if (memory === null) return disk.log.map(({ tx }) => tx)
  const { tasks, deals, sagas, errands, outbox } = memory
  const unsent = Object.values(outbox).map(({ event }) => event.tx)
  return [...Object.keys({ ...tasks, ...deals, ...sagas, ...errands }), ...unsent]
}
