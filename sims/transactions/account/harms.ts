// Explains wrong totals, lost writes and split outcomes by replaying the participants' logs up to the anomaly.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  joinWithAnd,
  listNodes,
  type NodeId,
  nodesRunning,
  type Undoing,
} from '../../../src/kit/index.ts'
import { initialMoney } from '../observer/liveness.ts'
import { totalMoney } from '../observer/sagas.ts'
import { hasSplitOutcome, openSpans, requestOf } from '../observer/truth.ts'
import { isAccount } from '../protocol/requests.ts'
import { isSagaIn } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'
import { describeSlowness } from '../view/blockers.ts'
import { explainAudit, sumInitial } from './audits.ts'
import { explainPartial, explainRepeatedSteps } from './imbalance.ts'
import { type IsSubject, matchSubjects } from './subjects.ts'
import {
  describeDeltas,
  hasChanges,
  hasLostCommit,
  isRewrite,
  listErased,
  listErasedVotes,
  listTransactions,
  listWrites,
  sumDeltas,
  type Write,
} from './writes.ts'

type View = AccountView<TransactionsSystem>

/** Every anomaly replays the logs, so anomalies late in a very long run are not explained. */
const MAX_CHANGES = 5_000

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (view.truth.ledger.changes.length > MAX_CHANGES) return null
  const writes = listWrites(view, row)
  const cause = explainCause(topic, row, view, writes)
  const acknowledgment = topic === 'lostWrites' && describeFalseAcknowledgment(view, row)
  if (acknowledgment) return `${acknowledgment} ${cause ?? ''}`.trim()
  if (topic === 'totalAtEnd') return [describeSettledCheck(view), cause ?? []].flat().join('\n')
  const audit = topic === 'partialResults' && view.history.find(({ completedRow }) => completedRow === row)
  if (!audit) return cause
  return `${audit.client}’s audit found $${audit.result} instead of $${sumInitial(view)}. ${cause ?? ''}`.trim()
}

/** "Only temporarily" would mislead: a step that ran twice stays applied once, and an overwritten update stays lost. */
const UNDONE: Readonly<Record<string, string>> = {
  duplicateWrites: 'one of the runs was later undone',
  lostUpdates: 'the overwriting step was later undone',
}

export function describeUndoing(topic: string): Undoing | null {
  const text = UNDONE[topic]
  return text === undefined
    ? null
    : (count, total) => `${text}${count < total ? ` for ${count} of them` : ''}`
}

function describeSettledCheck(view: View): string {
  const { nodes, truth } = view
  const surplus = totalMoney(nodes) - initialMoney(truth)
  const error = `The $${Math.abs(surplus)} had been ${surplus > 0 ? 'created' : 'lost'} earlier`
  return `${error}: this check waits until the system is idle and has had time to recover. Unlike an audit, it also counts unused accounts and prepaid cards, which began with $${initialMoney(truth) - sumInitial(view)}.`
}

function explainCause(topic: string, row: number, view: View, all: readonly Write[]): string | null {
  const isSubject = matchSubjects(topic, row, view, all)
  const writes = all.filter(({ tx }) => isSubject(tx))
  // A loss that is confirmed only after its crash is part of the same sum, and must not seem to add to it.
  const crashRow = listErased(writes).at(-1)?.erasedRow ?? row
  if (topic === 'lostWrites' && crashRow < row) return explainCause(topic, crashRow, view, all)
  switch (topic) {
    case 'partialResults':
    case 'oneTotal':
      return (
        explainWipe(view, row) ??
        explainErasure(view, writes, row) ??
        explainSplit(view, row, isSubject) ??
        explainWeakIsolation(view) ??
        explainAudit(view, writes, row)
      )
    case 'lostWrites':
    case 'totalAtEnd':
    case 'wholeOrUndone':
      return (
        (topic === 'wholeOrUndone' ? explainUncompensated(view, writes, row) : null) ??
        explainWipe(view, row, topic === 'lostWrites' ? writes : []) ??
        explainErasure(view, writes, row) ??
        explainSplit(view, row, isSubject) ??
        (topic === 'lostWrites'
          ? (explainMissingPart(view, row, isSubject) ?? explainLoneCommit(view, isSubject))
          : null) ??
        explainWeakIsolation(view) ??
        explainPartial(writes, null) ??
        (topic === 'wholeOrUndone' ? explainRepeatedSteps(writes) : null)
      )
    case 'serializable':
      return explainRollback(writes) ?? explainWeakIsolation(view)
    case 'ac1':
    case 'ac2':
    case 'inconsistentOutcomes':
      return (
        explainForgottenCommit(view, writes, row) ??
        (topic === 'ac2' ? null : (explainSplit(view, row, isSubject) ?? explainLoneCommit(view, isSubject)))
      )
    case 'inReverse':
      return view.broken?.undoesForward
        ? 'The saga began to compensate at its first step instead of its last.'
        : (explainRepeatedSteps(writes) ?? explainUncompensated(view, writes, row))
    case 'abortedButApplied':
      return explainRepeatedSteps(writes) ?? explainUncompensated(view, writes, row)
    case 'onceOnly':
    case 'duplicateWrites':
      return explainDuplicate(view, writes, row)
    case 'lostUpdates':
      return explainOverwrite(all, row)
    default:
      return null
  }
}

/** A wiped participant loses its initial rows as well as its log. Names those of `writes` that the wipe erased. */
export function explainWipe(
  { nodes, truth }: View,
  row: number,
  writes: readonly Write[] = [],
): string | null {
  const isLater = (id: NodeId) =>
    truth.ledger.changes.some((each) => each.site === id && each.record === null && each.row > row)
  const wiped = nodesRunning(nodes, 'participant')
    .filter(({ id, disk }) => Object.keys(disk.rows).length === 0 && !isLater(id))
    .map(({ id }) => id)
  if (wiped.length === 0 || Object.keys(truth.initial).length === 0) return null
  const names = listTransactions(listErased(writes).filter(({ site }) => wiped.includes(site)))
  const rest = names.length === 0 ? '' : ` That includes the writes of ${listNodes(names)}.`
  return `The wipe erased every row and commit at ${joinWithAnd(wiped)}, so the values there restarted from 0.${rest}`
}

function explainWeakIsolation({ broken, settings }: View): string | null {
  if (isSagaIn(settings)) return null
  if (broken?.letsGoAtVote)
    return 'Participants released their locks at the vote, so other transactions could use those rows before the commit was applied.'
  if (broken?.readLocksEarly)
    return 'Participants released read locks early, so another transaction could commit between two reads of one transaction.'
  return broken?.noValidation && settings.concurrency === 'validation'
    ? 'Participants skipped validation, so a transaction could commit although a row that it had read had changed.'
    : null
}

function explainErasure(view: View, writes: readonly Write[], row: number): string | null {
  const all = listErased(writes)
  const site = (all.find(({ erasedRow }) => erasedRow === row) ?? all.at(-1))?.site
  if (site === undefined) return null
  const erased = all.filter((write) => write.site === site)
  const names = listTransactions(erased)
  const votes = listErasedVotes(view, site, row)
  const keepers = writes.filter(
    (each) => each.site !== site && each.erasedRow === null && [...names, ...votes].includes(each.tx),
  )
  const unapplied = listTransactions(keepers).filter((tx) => !names.includes(tx))
  const [voted, committed] = [true, false].map((is) =>
    keepers.filter(({ tx }) => unapplied.includes(tx) === is),
  )
  const pending = names.filter((tx) =>
    view.truth.fates[tx]?.writers.some(
      (other) => other !== site && !writes.some((each) => each.site === other && each.tx === tx),
    ),
  )
  const also =
    unapplied.length === 0 ? '' : ` The crash also erased ${site}’s yes vote on ${listNodes(unapplied)}.`
  const isLying = hasFault(faultsDuring(view, erased[0]!.atUs, erased.at(-1)!.atUs), 'lyingDisk', site)
  const cause = isLying ? `${site} ignored fsync, so its crash` : `${site}’s crash`
  return `${cause} erased its committed part of ${listNodes(names)} (${describeDeltas(erased)}).${describeKept(committed!, pending)}${also}${describeKept(voted!)}`
}

/** The imbalance is not final while the other side of the `pending` transactions has not been applied. */
function describeKept(kept: readonly Write[], pending: readonly string[] = []): string {
  if (kept.length === 0) return ''
  const text = ` ${joinWithAnd([...new Set(kept.map(({ site }) => site))])} kept the other side`
  return pending.length === 0
    ? `${text} (${describeDeltas(kept)}).${describeImbalance(kept)}`
    : `${text} of ${listNodes(listTransactions(kept))} (${describeDeltas(kept)}). That of ${listNodes(pending)} had not been applied yet.`
}

function explainRollback(writes: readonly Write[]): string | null {
  const last = listErased(writes).at(-1)
  return last === undefined
    ? null
    : `${last.site} lost commits in its crash, so later transactions read row versions from before those commits there, and from after them elsewhere. That breaks serializability even if the balances happen to add up.`
}

function explainSplit(view: View, row: number, isSubject: IsSubject): string | null {
  const { truth } = view
  const { changes } = truth.ledger
  const isSplit = (tx: string) => isSubject(tx) && tx in truth.fates && hasSplitOutcome(truth.fates[tx]!)
  const splits = changes.flatMap((each) =>
    each.row <= row && each.record && isSplit(each.record.tx) ? each.record.tx : [],
  )
  const tx = splits.at(-1)
  if (tx === undefined) return null
  const { writers, ended } = truth.fates[tx]!
  const [committer, aborter] = ['commit', 'abort'].map(
    (each) => writers.find((site) => ended[site] === each)!,
  )
  const cause = explainAbort(view, aborter!, tx, row)
  const kept = listWrites(view, row).filter(
    (write) => splits.includes(write.tx) && truth.fates[write.tx]!.ended[write.site] !== 'abort',
  )
  const others = listTransactions(kept).filter((each) => each !== tx)
  const also = others.length === 0 ? '' : ` ${listNodes(others)} had also committed only in part.`
  return `${committer} committed its part of ${tx}, but ${aborter} aborted the other part.${cause}${also}${describeImbalance(kept)}`
}

/** A suffix that says why a participant aborted a transaction that committed elsewhere. Empty if it is unknown. */
function explainAbort(view: View, site: NodeId, tx: string, row: number): string {
  const { truth, broken } = view
  if (truth.fates[tx]!.yes[site] !== true) return ` ${site} had not voted yes.`
  if (listErasedVotes(view, site, row).includes(tx))
    return ` ${site}’s crash had erased its yes vote, along with the changes to apply.`
  if (broken?.forgetsPrepared && site in truth.ledger.setbacks.outages)
    return ` ${site} had forgotten its yes vote when it restarted.`
  const takeover = truth.ledger.takeovers[site]
  if (takeover?.tx === tx && takeover.preCommitAt === undefined)
    return ` ${site} had timed out without the pre-commit, and reached no participant that had it.`
  const forgetful = nodesRunning(view.nodes, 'coordinator').find(({ id }) => hasLostCommit(view, id, tx))
  if (forgetful && !broken?.abortsAfterYes)
    return ` ${forgetful.id}’s crash had erased the commit decision before ${site} learned of it.`
  if (broken?.forgetsCommit && !broken.abortsAfterYes)
    return ` The coordinator had forgotten the commit before ${site} learned of it, and presumed abort.`
  return broken?.abortsAfterYes
    ? ` ${site} had timed out after its yes vote, and did not wait for the decision.`
    : ''
}

/** A suffix for the result of a saga, if one of its steps changed a value more than once. */
export function describeRepeatsOf(tx: string, view: View): string {
  if (!view.broken?.noStepKey || view.truth.ledger.changes.length > MAX_CHANGES) return ''
  const repeated = explainRepeatedSteps(
    listWrites(view, view.row).filter((write) => write.tx === tx && hasChanges(write)),
  )
  return repeated === null ? '' : `. However, s${repeated.slice(1, -1)}`
}

/** Explains an abort record at a participant whose crash had erased its commit of the same transaction. */
function explainForgottenCommit({ truth }: View, writes: readonly Write[], row: number): string | null {
  const abort = truth.ledger.changes.findLast((each) => each.row === row && each.record?.kind === 'abort')
  const commit = listErased(writes).find(({ site, tx }) => site === abort?.site && tx === abort?.record?.tx)
  if (commit === undefined) return null
  const { site, tx } = commit
  // Only a participant whose vote survived the crash is in doubt again, and asks for the outcome.
  const hasAsked = [...truth.past, ...openSpans(truth)].some(
    (span) => span.kind === 'doubts' && span.node === site && span.tx === tx && span.fromUs > commit.atUs,
  )
  const sequel = hasAsked
    ? 'When it heard of that transaction again, it no longer knew of its commit, and logged an abort. A coordinator forgets a commit once every participant has acknowledged it, and answers a later inquiry with “abort” (presumed abort).'
    : 'When the commit reached it again, it no longer had the changes to apply, and logged an abort.'
  return `${site}’s crash had erased its commit of ${tx}. ${sequel}`
}

/** Names the overwritten updates if the write's read is in the log, as the first step of a saga is. */
function explainOverwrite(writes: readonly Write[], row: number): string | null {
  const write = writes.findLast((each) => each.row === row)
  if (write === undefined) return null
  const { site, tx, effects } = write
  const earlier = writes.filter(
    (each) => each.row < row && each.effects.some(({ key }) => key === effects[0]?.key),
  )
  const readRow = earlier.findLast((each) => each.tx === tx)?.row ?? row
  const lost = earlier.filter((each) => each.row > readRow && each.erasedRow === null && hasChanges(each))
  const rest =
    lost.length === 0 ? '' : ` That overwrote ${listNodes(listTransactions(lost))} (${describeDeltas(lost)}).`
  return `${tx} wrote a value at ${site} that was based on an outdated read.${rest}`
}

/** A suffix that says how much money these writes create or destroy without their other side. */
function describeImbalance(writes: readonly Write[]): string {
  const sum = sumDeltas(writes, isAccount)
  const [only, ...others] = listTransactions(writes)
  const subject = others.length === 0 ? `${only} thus` : 'Together, these'
  return sum === 0 ? '' : ` ${subject} ${sum > 0 ? 'created' : 'destroyed'} $${Math.abs(sum)}.`
}

function explainDuplicate(view: View, writes: readonly Write[], row: number): string | null {
  const write = writes.findLast((each) => each.row === row)
  if (write === undefined) return null
  const first = writes.find(({ site, tx }) => site === write.site && requestOf(tx) === requestOf(write.tx))!
  const invokedUs =
    view.history[view.truth.ledger.requests.findIndex((each) => each?.request === requestOf(write.tx))]
      ?.invokedUs
  const canDuplicate =
    view.settings.duplicateProbability > 0 ||
    faultsDuring(view, invokedUs ?? 0, write.atUs).faults.some(({ command }) => command.kind === 'duplicate')
  const copy = canDuplicate ? 'a second copy' : 'a retry'
  const { site, tx, step } = write
  if (first.tx !== tx || step === null)
    return `${site} applied ${requestOf(tx)} (${describeDeltas([write])}) again: the coordinator treated ${copy} of the client’s request as new, and ran the whole transaction again.`
  const name = `step ${step.split('/')[1]} of ${tx}`
  const cause = canDuplicate
    ? `${site} got ${copy} of ${name}`
    : `No reply to ${name} was recorded in time, so the step was resent`
  if (hasChanges(write) && isRewrite(write, writes.find((each) => each.step === step)!))
    return `${cause}. ${site} ran it again and wrote the same value, which erased the changes in between (${describeDeltas([write])}).`
  return hasChanges(write)
    ? `${cause}. ${site} ran it again (${describeDeltas([write])}).`
    : `${cause}. ${site} ran it again, which wrote the same value and moved no money.`
}

/** Explains a write that was already incomplete when its client got the acknowledgment. */
function explainMissingPart(view: View, row: number, isSubject: IsSubject): string | null {
  const acknowledged = view.history.filter(
    ({ outcome, completedRow }) => outcome === 'ok' && completedRow! <= row,
  )
  const requests = acknowledged.map(({ id }) => view.truth.ledger.requests[id]?.request)
  for (const { id } of nodesRunning(view.nodes, 'participant')) {
    const tx = listErasedVotes(view, id, row).findLast(
      (each) =>
        isSubject(each) &&
        view.truth.fates[each]?.coordinator === 'commit' &&
        requests.includes(requestOf(each)),
    )
    if (tx !== undefined)
      return `${id}’s yes vote on ${tx} was not on disk, so its crash erased its part. The coordinator counted that vote and committed.`
  }
  return null
}

/** Names a commit that was acknowledged at this row, although a participant had aborted. */
function describeFalseAcknowledgment({ history, truth, settings }: View, row: number): string | null {
  const operation = history.find(({ outcome, completedRow }) => outcome === 'ok' && completedRow === row)
  if (operation === undefined) return null
  const request = truth.ledger.requests[operation.id]?.request
  for (const [tx, { coordinator, writers, ended }] of Object.entries(truth.fates)) {
    if (coordinator !== 'commit' || requestOf(tx) !== request) continue
    const isAborted = writers.some((site) => ended[site] === 'abort')
    const reason =
      settings.protocol === 'threePhase'
        ? ', because after the pre-commit a 3PC coordinator commits even if acknowledgments are missing'
        : ''
    if (isAborted) return `${operation.client} was told that ${tx} had committed${reason}.`
  }
  return null
}

/** Explains a 3PC coordinator's commit of a transaction that a participant aborted on a timeout. */
function explainLoneCommit(view: View, isSubject: IsSubject): string | null {
  const { truth } = view
  // Only a participant's latest takeover is kept, and it may already be for another transaction.
  for (const [site, { tx, coordinator, preCommitAt }] of Object.entries(truth.ledger.takeovers)) {
    const fate = Object.values(truth.fates).find(
      (each) => isSubject(each.tx) && each.coordinator === 'commit' && each.ended[site] === 'abort',
    )
    if (fate !== undefined && (fate.tx === tx ? preCommitAt === undefined : fate.yes[site] === true))
      return `${site} timed out without the pre-commit and aborted${fate.tx === tx ? describeDelay(view, site) : ''}. ${coordinator} sent the pre-commit once it had every vote, and after that 3PC commits even if acknowledgments are missing.`
  }
  return null
}

/** Names the slowdown under which a participant's timeout expired, as a clause. May be empty. */
function describeDelay(view: View, site: NodeId): string {
  const { tx, coordinator, atUs } = view.truth.ledger.takeovers[site]!
  const then = faultsDuring(view, atUs)
  if (!canTalk(then, site, coordinator)) return ''
  const writers = view.truth.fates[tx]!.writers
  const slowness = describeSlowness(then, [coordinator, ...writers])
  const slowDisk = !slowness.includes(';') && writers.find((id) => slowness.includes(`disk at ${id}`))
  return slowDisk ? `: a yes vote leaves only after an fsync, and ${slowDisk}’s disk was slow` : slowness
}

/** Explains a step that a disabled rule left in effect although its saga was rolled back. */
function explainUncompensated(view: View, writes: readonly Write[], row: number): string | null {
  const { truth, broken } = view
  if (!broken?.noTombstone && !broken?.undoesOnce) return null
  const left = writes.filter(
    ({ tx, step, erasedRow }) =>
      erasedRow === null &&
      truth.sagas[tx]?.isGoingBack &&
      !writes.some((each) => each.step === step && each.isCompensation),
  )
  const write = left.find((each) => each.row === row) ?? left[0]
  if (write === undefined) return null
  const change = hasChanges(write) ? describeDeltas([write]) : 'a row reservation'
  const step = `${write.site}’s step of ${write.tx} (${change})`
  const turn = truth.logged.findLast(({ tx, kind }) => tx === write.tx && kind === 'turned')
  const halt = turn && haltedStatusOf(faultsDuring(view, turn.atUs), write.site)
  return broken.undoesOnce
    ? `${step} stayed in effect: its compensation was tried only once, without success.${halt ? ` ${write.site} was ${halt} when the rollback began.` : ''}`
    : `${step} ran after its own compensation, which had left no tombstone to block it.`
}
