// The Paxos Commit acceptor. It stores a transaction's votes, rejects ballots below the highest that it has promised,
// and replies only with state that is on disk. All instances of a transaction share one record.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Accepted, AcceptedVote, AcceptorGroup, Claim, Propose } from '../messages.ts'
import { copyOfAcceptorGroup } from '../requests.ts'
import { log, post, touch } from '../site/siteLog.ts'
import type { Acceptance, AcceptorRecord, SiteCtx, State } from '../state.ts'
import { onEarlyVote } from './earlyVotes.ts'

function acceptanceOf({ memory }: State, tx: string, council: AcceptorGroup): Acceptance {
  memory.acceptances[tx] ??= { tx, council, promised: 0, kept: {}, whole: -1, after: 0 }
  return memory.acceptances[tx]
}

export function onPropose(state: State, from: NodeId, m: Propose, ctx: SiteCtx): void {
  const acceptance = acceptanceOf(state, m.tx, m.council)
  touch(state, m.tx)
  if (m.ballot < acceptance.promised && ctx.broken.ignoresPromise !== true)
    return refuse(state, from, m, acceptance, ctx)
  if (m.ballot === 0) return onVoteProposed(state, from, m.kept[0]!, acceptance, ctx)
  if (m.ballot === acceptance.whole) return sendAccepted(state, acceptance, from, ctx)
  acceptance.promised = m.ballot
  for (const kept of m.kept) acceptance.kept[kept.site] = kept
  ctx.note('accepts', m.tx, from, m.ballot)
  acceptAll(state, acceptance, m.ballot, [from], ctx)
}

/**
 * Rejects a ballot that is lower than the promised one. No rejection is sent to participants (ballot 0), because the
 * leader of the higher ballot will send them the outcome.
 */
function refuse(
  state: State,
  from: NodeId,
  m: Propose | Claim,
  { promised }: Acceptance,
  ctx: SiteCtx,
): void {
  ctx.note('outbids', from, m.tx, m.ballot, promised)
  if (m.ballot > 0) post(state, from, { type: 'Outbid', tx: m.tx, ballot: promised }, ctx)
}

/**
 * Handles a participant's vote in ballot 0. Votes are held in memory until all have arrived, then forced to the log
 * together.
 */
function onVoteProposed(
  state: State,
  from: NodeId,
  vote: AcceptedVote,
  acceptance: Acceptance,
  ctx: SiteCtx,
): void {
  const { tx, council, kept, whole } = acceptance
  if (whole >= 0) {
    ctx.note('acceptedAlready', from, tx)
    if (whole === 0)
      for (const site of acceptedRecipients(acceptance, ctx)) sendAccepted(state, acceptance, site, ctx)
    return
  }
  kept[vote.site] ??= vote
  const left = council.members.length - Object.keys(kept).length
  if (left > 0) ctx.note('keepsVote', from, tx, left)
  else {
    ctx.note('acceptsAll', tx, council.members.length)
    acceptAll(state, acceptance, 0, acceptedRecipients(acceptance, ctx), ctx)
  }
  onEarlyVote(state, tx, vote, ctx)
}

/** The recipients of phase 2b: the leader or, in faster Paxos Commit, the participants that voted yes. */
function acceptedRecipients({ council, kept }: Acceptance, ctx: SiteCtx): readonly NodeId[] {
  if (!ctx.settings.faster) return council.acceptors.slice(0, 1)
  return council.members.filter((site) => kept[site]?.vote === 'yes')
}

function acceptAll(
  state: State,
  acceptance: Acceptance,
  ballot: number,
  to: readonly NodeId[],
  ctx: SiteCtx,
): void {
  acceptance.whole = ballot
  if (ctx.broken.acceptsBeforeForce === true)
    for (const site of to) sendAccepted(state, acceptance, site, ctx)
  logAcceptance(state, acceptance, 'accepted', ctx)
  if (ctx.broken.acceptsBeforeForce !== true)
    for (const site of to) sendAccepted(state, acceptance, site, ctx)
}

function logAcceptance(
  state: State,
  acceptance: Acceptance,
  kind: AcceptorRecord['kind'],
  ctx: SiteCtx,
): void {
  log(state, recordOf(acceptance, kind), ctx)
  acceptance.after = state.memory.syncs + state.memory.pending
}

function sendAccepted(state: State, acceptance: Acceptance, to: NodeId, ctx: SiteCtx): void {
  const { tx, whole } = acceptance
  const message: Accepted = { type: 'Accepted', tx, ballot: whole, kept: acceptedVotesOf(acceptance) }
  post(state, to, message, ctx)
}

/**
 * Handles phase 1a and replies with phase 1b. Any votes that were only in memory are forced to the log along with the
 * promise, and count as accepted.
 */
export function onClaim(state: State, from: NodeId, m: Claim, ctx: SiteCtx): void {
  const acceptance = acceptanceOf(state, m.tx, m.council)
  touch(state, m.tx)
  if (m.ballot < acceptance.promised) return refuse(state, from, m, acceptance, ctx)
  if (m.ballot > acceptance.promised) {
    acceptance.promised = m.ballot
    ctx.note('promisesBallot', m.tx, from, m.ballot, Object.keys(acceptance.kept).length)
    logAcceptance(state, acceptance, 'promised', ctx)
  }
  post(state, from, { type: 'Promised', tx: m.tx, ballot: m.ballot, kept: acceptedVotesOf(acceptance) }, ctx)
}

function acceptedVotesOf({ kept }: Acceptance): readonly AcceptedVote[] {
  return Object.values(kept).map(({ site, vote, ballot }) => ({ site, vote, ballot }))
}

function recordOf(acceptance: Acceptance, kind: AcceptorRecord['kind']): AcceptorRecord {
  const { tx, council, promised } = acceptance
  const kept = acceptedVotesOf(acceptance)
  return {
    role: 'acceptor',
    kind,
    tx,
    isForced: true,
    ballot: promised,
    council: copyOfAcceptorGroup(council),
    kept,
  }
}

/**
 * Rebuilds the acceptor's state for a transaction after a crash. The transaction's latest record holds the complete
 * state.
 */
export function acceptanceFrom({ tx, council, ballot, kept, kind }: AcceptorRecord): Acceptance {
  const bySite = Object.fromEntries(kept.map((one) => [one.site, one]))
  return { tx, council, promised: ballot, kept: bySite, whole: kind === 'accepted' ? ballot : -1, after: 0 }
}
