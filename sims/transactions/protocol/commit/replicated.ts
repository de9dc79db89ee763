// A coordinator that stores its decisions in a Raft cluster instead of its own log. Each decision is a write-once cell,
// set by compare-and-set to the committed transaction's id or to "abort". The transaction's coordinator proposes
// commit; any other coordinator that gets an inquiry proposes abort. The first proposal wins, and all coordinators see
// the same result. A coordinator crash therefore blocks no participant, because another coordinator can finish the
// transaction. The cluster runs the Raft sim's servers unchanged.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { ClientReply } from '../../raft.ts'
import type { Inquiry } from '../messages.ts'
import { sendOutcome } from '../phases/outcome.ts'
import { settle, writersOf } from '../phases/transaction.ts'
import { startPhaseTwo } from '../phases/twoPhases.ts'
import { replyToClient } from '../site/repeats.ts'
import { setDeadline, touch } from '../site/siteLog.ts'
import type { Outcome, Proposal, SiteCtx, State, Transaction } from '../state.ts'

const ABORT = 'abort'
/**
 * The size of the range of proposal numbers that a coordinator may use between restarts. Each restart moves to the next
 * range.
 */
const MAX_PROPOSALS = 1_000_000

/**
 * The key of a transaction's decision cell. All attempts at a request share one cell, so at most one attempt commits.
 */
function cellOf(tx: string): string {
  return tx.split(/[@+]/)[0]!
}

export function proposeCommit(state: State, tx: string, ctx: SiteCtx): void {
  ctx.note('proposesCommit', tx)
  propose(state, { tx, purpose: 'commit', expect: null, value: tx, inquirer: null, presumption: ABORT }, ctx)
}

/**
 * Handles an inquiry about an unknown transaction by proposing abort. The proposal fails if the transaction has already
 * committed. A repeated inquiry waits for the proposal that is already in progress.
 */
export function proposeAbort(state: State, from: NodeId, { tx, presumption }: Inquiry, ctx: SiteCtx): void {
  const underWay = Object.values(state.memory.proposals)
  if (underWay.some((proposal) => proposal.tx === tx && proposal.inquirer === from))
    return ctx.note('undecided', from, tx)
  ctx.note('proposesAbort', tx, from)
  propose(state, { tx, purpose: 'inquire', expect: null, value: ABORT, inquirer: from, presumption }, ctx)
}

/**
 * Confirms an abort with the Raft cluster before replying to the client. If the coordinator has restarted, an earlier
 * attempt at the same request may have committed.
 */
export function confirmAbort(state: State, { tx, request, client, parts }: Transaction, ctx: SiteCtx): void {
  if (state.disk.epoch === 1 || writersOf(parts).length === 0) return
  const { requests } = state.memory
  requests[request] = { ...requests[request]!, outcome: null }
  ctx.note('confirmsAbort', request)
  propose(
    state,
    { tx, purpose: 'abortRequest', expect: null, value: ABORT, inquirer: client, presumption: ABORT },
    ctx,
  )
}

function onAbortChecked(state: State, { tx, inquirer }: Proposal, isAborted: boolean, ctx: SiteCtx): void {
  const { requests } = state.memory
  const request = cellOf(tx)
  const known = requests[request]
  if (known?.tx !== tx) return
  requests[request] = isAborted
    ? { ...known, outcome: ABORT }
    : { tx: '', outcome: 'commit', why: '', values: [] }
  ctx.note('clusterSays', request, isAborted ? ABORT : 'commit', inquirer)
  if (inquirer !== null) replyToClient(state, inquirer, request, ctx)
}

type Draft = Pick<Proposal, 'tx' | 'purpose' | 'expect' | 'value' | 'inquirer' | 'presumption'>

function propose(state: State, draft: Draft, ctx: SiteCtx): void {
  const { memory, disk } = state
  memory.proposed++
  const n = disk.epoch * MAX_PROPOSALS + memory.proposed
  const proposal: Proposal = { ...draft, n, server: memory.server || ctx.group('server')[0]!, dueUs: -1 }
  memory.proposals[`q${n}`] = proposal
  send(state, proposal, ctx)
}

function send(state: State, proposal: Proposal, ctx: SiteCtx): void {
  const { n, tx, expect, value, server } = proposal
  proposal.dueUs = setDeadline(state, 'proposals', `q${n}`, ctx.now() + ctx.settings.resendUs, ctx)
  const clientId = `${ctx.id}:${n}`
  const request = {
    type: 'ClientRequest',
    clientId,
    sequenceNum: n,
    op: 'cas',
    key: cellOf(tx),
    value,
    expect,
  } as const
  ctx.send(server, request)
}

/** After a timeout, retries the proposal at the next Raft server. The retry keeps the proposal's sequence number. */
export function onProposalDue(state: State, proposal: Proposal, ctx: SiteCtx): void {
  const servers = ctx.group('server')
  proposal.server = servers[(servers.indexOf(proposal.server) + 1) % servers.length]!
  ctx.note('proposesAgain', proposal.tx, proposal.server)
  send(state, proposal, ctx)
}

export function onClientReply(state: State, from: NodeId, m: ClientReply, ctx: SiteCtx): void {
  const { memory } = state
  const proposal = memory.proposals[`q${m.sequenceNum}`]
  if (proposal === undefined) return ctx.note('notMine', from, 'a proposal', 'answer')
  if (m.status === 'NOT_LEADER') return onRedirect(state, from, m, proposal, ctx)
  memory.server = from
  delete memory.proposals[`q${m.sequenceNum}`]
  touch(state, proposal.tx)
  actOn(state, proposal, m.response === true, ctx)
}

function onRedirect(
  state: State,
  from: NodeId,
  { leaderHint }: ClientReply,
  proposal: Proposal,
  ctx: SiteCtx,
): void {
  ctx.note('redirected', from, leaderHint ?? 'nobody')
  // A reply without a leader hint means that an election is in progress. The resend timer retries later.
  if (from !== proposal.server || leaderHint === null || leaderHint === from) return
  proposal.server = leaderHint
  send(state, proposal, ctx)
}

/** Acts on the result of a compare-and-set. `isTaken` is true if the compare-and-set succeeded. */
function actOn(state: State, proposal: Proposal, isTaken: boolean, ctx: SiteCtx): void {
  const { tx, purpose } = proposal
  if (purpose === 'commit' && isTaken) return onDecided(state, tx, 'commit', 'commit', ctx)
  if (purpose === 'commit') return readCell(state, proposal, 'isAborted', ABORT, ctx)
  if (purpose === 'isAborted') return onDecided(state, tx, ABORT, isTaken ? ABORT : 'commit', ctx)
  if (purpose === 'abortRequest' && !isTaken) return readCell(state, proposal, 'isRequestAborted', ABORT, ctx)
  if (purpose === 'abortRequest' || purpose === 'isRequestAborted')
    return onAbortChecked(state, proposal, isTaken, ctx)
  if (purpose === 'inquire' && !isTaken) return readCell(state, proposal, 'isMine', tx, ctx)
  tellInquirer(state, proposal, purpose === 'isMine' && isTaken ? 'commit' : ABORT, ctx)
}

/**
 * Reads a transaction's decision through the Raft log, using a no-op compare-and-set that succeeds only if the stored
 * decision equals `value`.
 */
function readCell(
  state: State,
  proposal: Proposal,
  purpose: Proposal['purpose'],
  value: string,
  ctx: SiteCtx,
): void {
  propose(state, { ...proposal, purpose, expect: value, value }, ctx)
}

function tellInquirer(state: State, proposal: Proposal, outcome: Outcome, ctx: SiteCtx): void {
  const { tx, inquirer } = proposal
  ctx.note('clusterSays', tx, outcome, inquirer)
  if (inquirer !== null) sendOutcome(state, inquirer, proposal, outcome, ctx)
}

/**
 * Applies the commit decision that the Raft cluster stored. If another attempt at the same request committed instead,
 * the client is still told that the request committed. The reply carries this attempt's reads, which are valid because
 * they were made under locks.
 */
function onDecided(state: State, tx: string, outcome: Outcome, forClient: Outcome, ctx: SiteCtx): void {
  const transaction = state.memory.deals[tx]
  if (transaction?.phase !== 'decides') return
  ctx.note('clusterDecides', tx, outcome)
  settle(state, transaction, outcome, outcome === 'commit' ? '' : 'restarted')
  if (forClient !== outcome)
    state.memory.requests[transaction.request] = {
      tx: '',
      outcome: forClient,
      why: '',
      values: transaction.values,
    }
  startPhaseTwo(state, transaction, ctx)
}
