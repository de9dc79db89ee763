// The two-phase commit coordinator. It distributes the work, asks every participant to prepare, and decides: commit if
// all vote yes, otherwise abort. The decision takes effect only once the decision record is on disk. The coordinator
// then resends the decision until all required acks have arrived, and only then forgets the transaction.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ack, Inquiry, Order, Part, Presumption, Vote, Worked } from '../messages.ts'
import { acceptorGroupFor, freshLead } from '../paxosCommit/acceptorGroup.ts'
import { learnCommitFromAck, onDoubt, onRefusal, startBallot } from '../paxosCommit/leader.ts'
import { sendOutcome } from '../phases/outcome.ts'
import { isPaxosCommit, isReplicated, isThreePhase } from '../phases/protocol.ts'
import { freshTransaction, isLastVoter, recordOf, writersOf } from '../phases/transaction.ts'
import { forget, prepare, sendQueuedOutcomes, startPhaseTwo } from '../phases/twoPhases.ts'
import { freshName, isRepeated } from '../site/repeats.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Transaction } from '../state.ts'
import { cancel, decideAbort, decideCommit } from './decision.ts'
import { proposeAbort } from './replicated.ts'
import { askSites, commitAfterPreCommit, preCommit } from './thirdPhase.ts'

// Client requests and the work phase.

export function onOrder(state: State, from: NodeId, m: Order, ctx: SiteCtx): void {
  const { memory } = state
  if (isRepeated(state, from, m, ctx)) return
  const { voteTimeoutUs } = ctx.settings
  const presumption = isThreePhase(ctx) || isPaxosCommit(ctx) ? 'nothing' : ctx.settings.presumption
  const tx = freshName(state, m.request)
  const sinceUs = ctx.now()
  const council = acceptorGroupFor(m.parts, ctx)
  const transaction = freshTransaction(
    { tx, request: m.request, client: from, presumption, parts: m.parts },
    sinceUs,
  )
  transaction.dueUs = setDeadline(state, 'deals', tx, sinceUs + voteTimeoutUs, ctx)
  memory.deals[tx] =
    council === undefined ? transaction : Object.assign(transaction, { council, lead: freshLead() })
  memory.requests[m.request] = { tx, outcome: null, why: '', values: [] }
  touch(state, tx)
  ctx.note('begins', tx, m.parts.length, from)
  if (council !== undefined && writersOf(m.parts).length > 0) logBegin(state, transaction, ctx)
  const isInOrder = ctx.settings.workOrder === 'inOrder'
  for (const part of isInOrder ? m.parts.slice(0, 1) : m.parts) sendWork(state, transaction, part, ctx)
}

/**
 * Logs the transaction before any participant is contacted. Paxos Commit logs no decision on the coordinator, so
 * without this record a restarted coordinator could not recognize a retried request. On recovery, the coordinator looks
 * up the outcome. This deduplication follows Helland 2007 and is not part of the commit protocol.
 */
function logBegin(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const sites = transaction.parts.map(({ site }) => site)
  log(state, recordOf(transaction, 'begin', true, sites), ctx)
}

function sendWork(state: State, transaction: Transaction, { site, ops }: Part, ctx: SiteCtx): void {
  const { tx, presumption, parts, council } = transaction
  const isLast = isLastVoter(transaction, site, ctx)
  const work = { type: 'Work', tx, presumption, ops, writers: writersOf(parts), isLast } as const
  post(state, site, council === undefined ? work : { ...work, council }, ctx)
}

export function onWorked(state: State, from: NodeId, m: Worked, ctx: SiteCtx): void {
  const transaction = state.memory.deals[m.tx]
  if (transaction === undefined || transaction.phase !== 'works' || transaction.worked[from] !== undefined)
    return ctx.note('notMine', from, m.tx, 'worked')
  touch(state, m.tx)
  if (!m.isDone) return cancel(state, transaction, m.why, ctx)
  transaction.worked[from] = true
  transaction.values = [...transaction.values, ...m.values]
  const left = transaction.parts.filter(({ site }) => transaction.worked[site] === undefined)
  if (left.length === 0) return prepare(state, transaction, ctx)
  ctx.note('workLeft', m.tx, from, left.length)
  if (ctx.settings.workOrder === 'inOrder') sendWork(state, transaction, left[0]!, ctx)
}

// Phase one.

export function onVote(state: State, from: NodeId, m: Vote, ctx: SiteCtx): void {
  const transaction = state.memory.deals[m.tx]
  if (transaction?.council !== undefined) return onRefusal(state, transaction, from, m, ctx)
  const isEarly = transaction?.phase === 'works' && isLastVoter(transaction, from, ctx)
  if (
    transaction === undefined ||
    !(transaction.phase === 'votes' || isEarly) ||
    transaction.votes[from] !== undefined
  )
    return ctx.note('notMine', from, m.tx, 'vote')
  transaction.votes[from] = m.vote
  touch(state, m.tx)
  if (m.vote === 'no' && ctx.broken.ignoresNo !== true) {
    ctx.note('heardNo', from, m.tx, m.why)
    return decideAbort(state, transaction, m.why, ctx)
  }
  if (isEarly) return prepare(state, transaction, ctx)
  const left = transaction.parts.filter(({ site }) => transaction.votes[site] === undefined).length
  if (left > 0 && ctx.broken.impatient === true) return decideAbort(state, transaction, 'noVote', ctx)
  if (left === 0 && isThreePhase(ctx)) return preCommit(state, transaction, ctx)
  if (left === 0) return decideCommit(state, transaction, ctx)
  ctx.note('heardVote', from, m.tx, m.vote, left)
}

// Phase two.

/** Called once the decision is on disk. Starts sending the decision to the participants. */
export function onLogged(state: State, tx: string, ctx: SiteCtx): void {
  const transaction = state.memory.deals[tx]
  if (transaction === undefined || transaction.phase !== 'decides') return
  touch(state, tx)
  startPhaseTwo(state, transaction, ctx)
}

export function onAck(state: State, from: NodeId, { tx, outcome }: Ack, ctx: SiteCtx): void {
  const transaction = state.memory.deals[tx]
  if (transaction !== undefined && outcome !== undefined && learnCommitFromAck(state, transaction, from, ctx))
    return
  if (transaction === undefined || transaction.phase !== 'tells') return ctx.note('notMine', from, tx, 'ack')
  transaction.acks[from] = true
  touch(state, tx)
  const left = transaction.tell.filter((site) => transaction.acks[site] === undefined).length
  ctx.note('heardAck', from, tx, left)
  if (left === 0) forget(state, transaction, ctx)
}

/**
 * Handles the transaction's timer: a timeout while waiting for work, votes or acks, or the end of the gap between two
 * sends.
 */
export function onTransactionDue(state: State, transaction: Transaction, ctx: SiteCtx): void {
  transaction.dueUs = -1
  if (transaction.phase === 'works') return cancel(state, transaction, 'tooSlow', ctx)
  if (transaction.council !== undefined && transaction.phase !== 'tells')
    return startBallot(state, transaction, ctx)
  if (transaction.phase === 'votes') return decideAbort(state, transaction, 'noVote', ctx)
  if (transaction.phase === 'asks') return askSites(state, transaction, ctx)
  if (transaction.phase === 'precommits') return commitAfterPreCommit(state, transaction, ctx)
  if (transaction.phase !== 'tells') return
  if (transaction.queue.length === 0) {
    transaction.queue = transaction.tell.filter((site) => transaction.acks[site] === undefined)
    ctx.note('tellsAgain', transaction.tx, transaction.queue.length)
  }
  sendQueuedOutcomes(state, transaction, ctx)
}

/**
 * Replies to a participant's inquiry with the known outcome, or with the presumed outcome if there is no record. Sends
 * nothing while the transaction is undecided.
 */
export function onInquiry(state: State, from: NodeId, m: Inquiry, ctx: SiteCtx): void {
  const { tx, council } = m
  const transaction = state.memory.deals[tx]
  if (council !== undefined) return onDoubt(state, from, m, council, ctx)
  if (transaction !== undefined && transaction.phase !== 'tells') return ctx.note('undecided', from, tx)
  if (transaction === undefined && isThreePhase(ctx)) return ctx.note('undecided', from, tx)
  if (transaction === undefined && isReplicated(ctx)) return proposeAbort(state, from, m, ctx)
  const outcome = transaction?.outcome ?? presumedOutcome(m.presumption)
  ctx.note(transaction === undefined ? 'presumes' : 'tellsInquirer', from, tx, outcome)
  sendOutcome(state, from, m, outcome, ctx)
}

function presumedOutcome(presumption: Presumption): Outcome {
  return presumption === 'commit' ? 'commit' : 'abort'
}
