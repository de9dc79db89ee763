// The Paxos Commit leader. Normally the leader is the coordinator that received the request, and it learns from the
// acceptors what they accepted. A higher ballot starts if the leader times out or restarts, or if a participant in
// doubt asks another coordinator. That ballot re-proposes any vote that may have been chosen, and proposes "no" in the
// other instances. A leader that is preempted by a higher ballot steps down, unless a client is waiting for its reply.
// In that case it backs off, so that two leaders do not preempt each other forever.

import { type NodeId, proposalToAdopt } from '../../../../src/kit/index.ts'
import type {
  Accepted,
  AcceptedVote,
  AcceptorGroup,
  Inquiry,
  Outbid,
  Promised,
  Settled,
  Vote,
} from '../messages.ts'
import { sendOutcome } from '../phases/outcome.ts'
import { freshTransaction, recordOf, settle, writersOf } from '../phases/transaction.ts'
import { startPhaseTwo } from '../phases/twoPhases.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Transaction } from '../state.ts'
import { onClaim } from './acceptor.ts'
import { ballotAbove, freshLead, majorityOf } from './acceptorGroup.ts'
import { type OpenTransaction, openTransaction } from './earlyVotes.ts'

// Ballot 0, in which each participant proposes its own vote.

/**
 * Handles a "no" vote, which bypasses the acceptors. If the participant has writes, its vote is logged and final, so
 * the leader aborts immediately. A read-only participant logs nothing, so that participant's "no" must be chosen by
 * consensus in a higher ballot.
 */
export function onRefusal(
  state: State,
  transaction: Transaction,
  from: NodeId,
  { why }: Vote,
  ctx: SiteCtx,
): void {
  const open = openTransaction(state, transaction.tx)
  if (open === null) return ctx.note('notMine', from, transaction.tx, 'vote')
  ctx.note('heardNo', from, transaction.tx, why)
  touch(state, transaction.tx)
  if (ctx.broken.ignoresNo === true) return
  if (!writersOf(transaction.parts).includes(from))
    return transaction.phase === 'votes' ? startBallot(state, open, ctx) : undefined
  transaction.votes[from] = 'no'
  decide(state, open, 'abort', why, ctx)
}

/** Handles phase 2b. A value is chosen once a majority has accepted it in the same ballot, whichever ballot that is. */
export function onAccepted(state: State, from: NodeId, m: Accepted, ctx: SiteCtx): void {
  const transaction = openTransaction(state, m.tx)
  if (transaction === null) return
  touch(state, m.tx)
  const { accepted } = transaction.lead
  if ((accepted[from]?.ballot ?? -1) <= m.ballot) accepted[from] = { ballot: m.ballot, kept: m.kept }
  const count = Object.values(accepted).filter(({ ballot }) => ballot === m.ballot).length
  const left = (ctx.broken.countsMinority === true ? 1 : majorityOf(transaction.council)) - count
  if (left > 0) return ctx.note('heardAccepted', from, m.tx, left)
  for (const { site, vote } of m.kept) if (vote !== 'no') transaction.votes[site] ??= vote
  const outcome = m.kept.every(({ vote }) => vote !== 'no') ? 'commit' : 'abort'
  ctx.note('isChosen', m.tx, outcome, m.ballot)
  decide(state, transaction, outcome, outcome === 'commit' ? '' : 'noVote', ctx)
}

/**
 * In faster Paxos Commit, participants learn of a commit first, and the leader learns of the commit from a
 * participant's ack. Returns false if the transaction is not an undecided Paxos Commit transaction.
 */
export function learnCommitFromAck(
  state: State,
  transaction: Transaction,
  from: NodeId,
  ctx: SiteCtx,
): boolean {
  const open = openTransaction(state, transaction.tx)
  if (open === null) return false
  ctx.note('learnsByAck', from, transaction.tx)
  transaction.acks[from] = true
  decide(state, open, 'commit', '', ctx)
  return true
}

// Recovery: a coordinator takes over as leader with a higher ballot.

/**
 * Handles an inquiry from a participant in doubt. Replies with the outcome if it is known. Otherwise this node takes
 * over as leader, unless it is already leading.
 */
export function onDoubt(state: State, from: NodeId, m: Inquiry, council: AcceptorGroup, ctx: SiteCtx): void {
  const { memory } = state
  const { tx } = m
  if (openTransaction(state, tx) !== null) return ctx.note('undecided', from, tx)
  const outcome = memory.deals[tx]?.outcome ?? memory.acceptances[tx]?.outcome
  if (outcome === undefined) return takeOver(state, from, tx, council, ctx)
  ctx.note('tellsInquirer', from, tx, outcome)
  sendOutcome(state, from, m, outcome, ctx)
}

function takeOver(state: State, from: NodeId, tx: string, council: AcceptorGroup, ctx: SiteCtx): void {
  const unknown = { tx, request: '', client: null, presumption: 'nothing', parts: [] } as const
  const transaction: OpenTransaction = Object.assign(freshTransaction(unknown, ctx.now()), {
    council,
    lead: freshLead(),
  })
  state.memory.deals[tx] = transaction
  ctx.note('takesOver', tx, from)
  startBallot(state, transaction, ctx)
}

/**
 * Starts phase 1a. The leader's own promise is on disk before any message is sent, so the leader never reuses a ballot
 * after a crash.
 */
export function startBallot(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const { tx, council, lead } = transaction as OpenTransaction
  touch(state, tx)
  const highest = Math.max(lead.seen, state.memory.acceptances[tx]?.promised ?? 0)
  const ballot = ballotAbove(highest, ctx.id, council)
  lead.ballot = ballot
  lead.promised = {}
  transaction.phase = 'claims'
  transaction.dueUs = setDeadline(
    state,
    'deals',
    transaction.tx,
    ctx.now() + ballotTimeoutUs(lead.tries, council, ctx),
    ctx,
  )
  lead.tries++
  ctx.note('claims', tx, ballot)
  const message = { type: 'Claim', tx, ballot, council } as const
  onClaim(state, ctx.id, message, ctx)
  if (ctx.broken.choosesFreely === true) return propose(state, transaction as OpenTransaction, ctx)
  for (const acceptor of council.acceptors) if (acceptor !== ctx.id) post(state, acceptor, message, ctx)
}

const BACKOFF_FACTORS = [1, 2, 4]

/**
 * The ballot timeout. To avoid dueling leaders, the timeout grows with each attempt and is different for each acceptor.
 */
function ballotTimeoutUs(tries: number, { acceptors }: AcceptorGroup, ctx: SiteCtx): number {
  const base = ctx.settings.resendUs * BACKOFF_FACTORS[Math.min(tries, BACKOFF_FACTORS.length - 1)]!
  return base + Math.floor((base * acceptors.indexOf(ctx.id)) / acceptors.length)
}

/** Handles a phase 1b promise. */
export function onPromised(state: State, from: NodeId, m: Promised, ctx: SiteCtx): void {
  const transaction = openTransaction(state, m.tx)
  if (transaction === null || transaction.phase !== 'claims' || transaction.lead.ballot !== m.ballot)
    return ctx.note('notMine', from, m.tx, 'promise')
  touch(state, m.tx)
  transaction.lead.promised[from] = m.kept
  const left = majorityOf(transaction.council) - Object.keys(transaction.lead.promised).length
  ctx.note('heardPromise', from, m.tx, m.kept.length, Math.max(0, left))
  if (left <= 0) propose(state, transaction, ctx)
}

/**
 * Sends phase 2a. For each instance, proposes the accepted vote with the highest ballot, or "no" if no vote was
 * accepted.
 */
function propose(state: State, transaction: OpenTransaction, ctx: SiteCtx): void {
  const { tx, council, lead } = transaction
  const { ballot } = lead
  const known = Object.values(lead.promised).flat()
  const kept = council.members.map((site): AcceptedVote => {
    const accepted = known.filter((one) => one.site === site)
    const vote = ctx.broken.choosesFreely === true ? null : proposalToAdopt(accepted)
    return { site, vote: vote?.vote ?? 'no', ballot }
  })
  transaction.phase = 'proposes'
  const free = kept.filter(({ vote }) => vote === 'no').length
  ctx.note(free === 0 ? 'proposesYes' : 'proposesNo', tx, ballot, free)
  for (const acceptor of council.acceptors)
    post(state, acceptor, { type: 'Propose', tx, ballot, council, kept }, ctx)
}

/**
 * Handles preemption by a higher ballot. Any leader other than the original coordinator steps down. If the leader with
 * the higher ballot then crashes, the participants will inquire again.
 */
export function onOutbid(state: State, from: NodeId, { tx, ballot }: Outbid, ctx: SiteCtx): void {
  const transaction = openTransaction(state, tx)
  if (transaction === null || ballot <= transaction.lead.ballot)
    return ctx.note('notMine', from, tx, 'ballot')
  touch(state, tx)
  transaction.lead.seen = Math.max(transaction.lead.seen, ballot)
  if (isOwn(transaction, ctx)) return ctx.note('isOutbid', from, tx, ballot)
  ctx.note('givesWay', from, tx, ballot)
  delete state.memory.deals[tx]
}

function isOwn({ council }: OpenTransaction, ctx: SiteCtx): boolean {
  return council.acceptors[0] === ctx.id
}

// Learning the outcome.

/** Adopts an outcome determined by another leader. That leader also notifies the participants. */
export function onSettled(state: State, from: NodeId, { tx, outcome }: Settled, ctx: SiteCtx): void {
  const transaction = openTransaction(state, tx)
  if (transaction === null) return ctx.note('notMine', from, tx, 'outcome')
  ctx.note('hearsOutcome', from, tx, outcome)
  decide(state, transaction, outcome, outcome === 'commit' ? '' : 'noVote', ctx)
}

/**
 * Acts on an outcome that is already determined. The outcome's log record is not forced to disk, because the outcome
 * can be recovered from the acceptors.
 */
function decide(
  state: State,
  transaction: OpenTransaction,
  outcome: Outcome,
  why: string,
  ctx: SiteCtx,
): void {
  const { tx, council, votes, lead } = transaction
  touch(state, tx)
  transaction.tell = council.members.filter((site) => (votes[site] ?? 'yes') === 'yes')
  const isToldAlready = ctx.settings.faster && outcome === 'commit' && lead.ballot === 0
  transaction.queue = isToldAlready ? [] : [...transaction.tell]
  settle(state, transaction, outcome, why)
  const acceptance = state.memory.acceptances[tx]
  if (acceptance !== undefined) acceptance.outcome = outcome
  log(state, recordOf(transaction, outcome, false, transaction.tell), ctx)
  if (!isOwn(transaction, ctx)) post(state, council.acceptors[0]!, { type: 'Settled', tx, outcome }, ctx)
  startPhaseTwo(state, transaction, ctx)
}
