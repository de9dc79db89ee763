// A coordinator whose decisions are on a Raft cluster instead of its own log. A decision is a cell that can be set once, by
// compare-and-set: the transaction that is committed, or "abort". The coordinator proposes the commit; anybody else who is
// asked what became of it proposes an abort. Whichever the cluster takes first is so, and all coordinators are told the same.
// So one that dies blocks nobody: another one finishes in its place. The Raft servers are those of sims/raft, as they are.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { ClientReply } from '../../raft.ts'
import type { Inquiry } from '../messages.ts'
import { tellOutcome } from '../phases/outcome.ts'
import { settle, writersOf } from '../phases/transaction.ts'
import { tellFirst } from '../phases/twoPhases.ts'
import { answer } from '../site/repeats.ts'
import { touch, watch } from '../site/siteLog.ts'
import type { Outcome, Proposal, SiteCtx, State, Transaction } from '../state.ts'

const ABORT = 'abort'
/** Proposals of one life of a coordinator; those of the next are numbered from above. */
const MAX_PROPOSALS = 1_000_000

/** The cell of a request: attempts at it share the cell, so that one of them commits at most. */
function cellOf(tx: string): string {
  return tx.split(/[@+]/)[0]!
}

export function proposeCommit(state: State, tx: string, ctx: SiteCtx): void {
  ctx.note('proposesCommit', tx)
  propose(state, { tx, purpose: 'commit', expect: null, value: tx, inquirer: null, presumption: ABORT }, ctx)
}

/** It is not known here. It never will be a commit, or it is one already. Who asks again waits for the same answer. */
export function proposeAbort(state: State, from: NodeId, { tx, presumption }: Inquiry, ctx: SiteCtx): void {
  const underWay = Object.values(state.memory.proposals)
  if (underWay.some((proposal) => proposal.tx === tx && proposal.inquirer === from))
    return ctx.note('undecided', from, tx)
  ctx.note('proposesAbort', tx, from)
  propose(state, { tx, purpose: 'inquire', expect: null, value: ABORT, inquirer: from, presumption }, ctx)
}

/** An attempt from before a restart may have committed, so the client's response waits for the request's cell. */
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
  if (inquirer !== null) answer(state, inquirer, request, ctx)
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
  proposal.dueUs = watch(state, 'proposals', `q${n}`, ctx.now() + ctx.settings.resendUs, ctx)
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

/** No answer: the next server, with the same number. */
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
  // Without a hint there is an election on: it is tried again a little later.
  if (from !== proposal.server || leaderHint === null || leaderHint === from) return
  proposal.server = leaderHint
  send(state, proposal, ctx)
}

/** The cell was set by this proposal, or had been set before. */
function actOn(state: State, proposal: Proposal, isTaken: boolean, ctx: SiteCtx): void {
  const { tx, purpose } = proposal
  if (purpose === 'commit' && isTaken) return onDecided(state, tx, 'commit', 'commit', ctx)
  if (purpose === 'commit') return look(state, proposal, 'isAborted', ABORT, ctx)
  if (purpose === 'isAborted') return onDecided(state, tx, ABORT, isTaken ? ABORT : 'commit', ctx)
  if (purpose === 'abortRequest' && !isTaken) return look(state, proposal, 'isRequestAborted', ABORT, ctx)
  if (purpose === 'abortRequest' || purpose === 'isRequestAborted')
    return onAbortChecked(state, proposal, isTaken, ctx)
  if (purpose === 'inquire' && !isTaken) return look(state, proposal, 'isMine', tx, ctx)
  tellInquirer(state, proposal, purpose === 'isMine' && isTaken ? 'commit' : ABORT, ctx)
}

/** Reading through the log: a cas that changes nothing says whether the cell holds this. */
function look(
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
  if (inquirer !== null) tellOutcome(state, inquirer, proposal, outcome, ctx)
}

/**
 * The cluster has decided. Another attempt at the same request may have been committed instead of this one; what this one read
 * it has read under its locks, so that is what the client is told.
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
  tellFirst(state, transaction, ctx)
}
