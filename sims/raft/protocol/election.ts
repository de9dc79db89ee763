// Leader election (§5.2) and the election restriction (§5.4.1). Also implements two features from the dissertation:
// PreVote (§9.6) and leader stickiness (§4.2.3), in which a server ignores candidates while it hears from a leader.
// Stickiness applies with CheckQuorum, leases or membership changes.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Reason } from '../system.ts'
import {
  adoptConfiguration,
  countOf,
  isJoint,
  isMember,
  isQuorum,
  isQuorumAlone,
  isVoter,
  majorityOf,
  mayCampaign,
} from './configuration.ts'
import { lastLogIndex, lastLogTerm, truncateAfter } from './log.ts'
import type {
  RequestPreVote,
  RequestPreVoteReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from './messages.ts'
import { trackMembers, untrack } from './progress.ts'
import { freshRounds } from './quorum.ts'
import { appendToLog, broadcastAppendEntries } from './replication.ts'
import { becomeFollower } from './roles.ts'
import { NOOP, persist, type RaftCtx, resetElectionTimer, type State } from './state.ts'

/**
 * Handles an election timeout. §5.2: "if a follower receives no communication over a period of time called the election
 * timeout …"
 */
export function onElectionTimeout(state: State, ctx: RaftCtx, why: 'silence' | 'told'): void {
  const { role } = state.memory
  if (role === 'leader') {
    ctx.note('timeoutIgnored', state.disk.currentTerm)
    return
  }
  if (!mayCampaign(state, ctx)) return skipElection(state, ctx)
  if (mayHaveGivenLease(state, ctx)) return postponeElection(state, ctx)
  const reason = why === 'told' || role === 'follower' ? why : 'noMajority'
  // Time spent as the leader does not count as time without a heartbeat.
  const silenceUs = Math.min(sinceLeaderContactUs(state, ctx), ctx.now() - state.memory.ledUntilUs)
  if (ctx.settings.preVote) startPreVote(state, ctx, reason, silenceUs)
  else startElection(state, ctx, reason, silenceUs)
}

/**
 * Learners, spares and removed servers do not start elections. The election timer restarts when they next hear from a
 * leader.
 */
function skipElection({ memory }: State, ctx: RaftCtx): void {
  memory.leader = null
  ctx.note('noElection', isMember(memory.configuration, ctx.id) ? 'isLearner' : 'isNoMember')
}

/**
 * Starts an election for a leadership transfer (dissertation §3.10). The target skips PreVote, which the other servers
 * would refuse because they still hear from the leader.
 */
export function onTimeoutNow(state: State, from: NodeId, m: TimeoutNow, ctx: RaftCtx): void {
  const { disk, memory } = state
  if (m.term !== disk.currentTerm || memory.role === 'leader' || !mayCampaign(state, ctx))
    return ctx.note('timeoutNowIgnored', from, m.term)
  memory.transferRequest = m.$meta ?? null
  if (ctx.broken.transferAsksFirst === true && ctx.settings.preVote) startPreVote(state, ctx, 'handedOver', 0)
  else startElection(state, ctx, 'handedOver', 0)
}

/** Candidates (§5.2): increment currentTerm, vote for self, reset election timer, send RequestVote to all others. */
function startElection(state: State, ctx: RaftCtx, why: Reason, silenceUs: number): void {
  const { disk, memory } = state
  ctx.write('currentTerm', disk.currentTerm + 1)
  ctx.write('votedFor', ctx.id)
  memory.role = 'candidate'
  memory.isSuccessor = why === 'handedOver'
  memory.leader = null
  ctx.note('candidate', disk.currentTerm, why, silenceUs)
  beginVoting(state, ctx)
}

/**
 * Starts a PreVote round. Dissertation §9.6: "a candidate only increments its term if it first learns from a majority
 * that they would vote".
 */
function startPreVote(state: State, ctx: RaftCtx, why: Reason, silenceUs: number): void {
  const { disk, memory } = state
  memory.role = 'preCandidate'
  memory.leader = null
  ctx.note('preCandidate', disk.currentTerm + 1, why, silenceUs)
  beginVoting(state, ctx)
  if (isQuorumAlone(state, ctx)) startElection(state, ctx, 'preVotes', 0)
}

function beginVoting(state: State, ctx: RaftCtx): void {
  state.memory.votes = { [ctx.id]: true }
  resetElectionTimer(ctx)
  persist(ctx)
  sendVoteRequests(state, ctx)
}

/** Resends vote requests to the voters that have not replied: "Servers retry RPCs" (§5.1). */
export function retryVoteRequests(state: State, ctx: RaftCtx): void {
  if (votersWithoutReply(state, ctx).length > 0) ctx.note('asksAgain')
  sendVoteRequests(state, ctx)
}

function votersWithoutReply({ memory }: State, ctx: RaftCtx): readonly NodeId[] {
  return ctx.peers.filter((peer) => memory.votes[peer] === undefined && isVoter(memory.configuration, peer))
}

/** Sends a vote or pre-vote request to every voter that has not replied, and sets the retry timer. */
function sendVoteRequests(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  const isPreVote = memory.role === 'preCandidate'
  const message: RequestVote | RequestPreVote = {
    type: isPreVote ? 'RequestPreVote' : 'RequestVote',
    term: isPreVote ? disk.currentTerm + 1 : disk.currentTerm,
    lastLogIndex: lastLogIndex(disk),
    lastLogTerm: lastLogTerm(disk),
    ...(memory.isSuccessor && !isPreVote && { isTransfer: true }),
  }
  for (const peer of votersWithoutReply(state, ctx)) ctx.send(peer, message)
  ctx.setTimer('retry', ctx.settings.heartbeatUs)
}

/**
 * Handles a vote request. A server grants one vote per term, first come first served, and only to a candidate whose log
 * is at least as up-to-date as the voter's log (§5.2, §5.4.1).
 */
export function onRequestVote(state: State, from: NodeId, m: RequestVote, ctx: RaftCtx): void {
  const { currentTerm, votedFor } = state.disk
  if (m.term < currentTerm) return refuseVote(state, from, ctx, 'oldTerm', m.term, currentTerm) // Figure 2, rule 1
  if (refusesAsLearner(state, ctx))
    return refuseVote(state, from, ctx, 'believesLearner', m.term, currentTerm)
  const isFree = votedFor === null || votedFor === from || ctx.broken.votesTwice === true
  if (!isFree) return refuseVote(state, from, ctx, 'alreadyVoted', votedFor, currentTerm)
  if (!mayLead(state, m, ctx)) return refuseAsBehind(state, from, m, ctx)
  if (votedFor !== from) grantVote(state, from, m, ctx) // Figure 2, rule 2
  persist(ctx)
  ctx.send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted: true })
}

/**
 * True only if the `learnersRefuse` bug is enabled. Dissertation §4.1: a server must vote without consulting its own
 * configuration, which may not include its promotion yet.
 */
function refusesAsLearner({ memory }: State, ctx: RaftCtx): boolean {
  return ctx.broken.learnersRefuse === true && !isVoter(memory.configuration, ctx.id)
}

/** Grants a new vote and resets the election timer. Repeating an earlier vote does not reset the timer. */
function grantVote(state: State, candidate: NodeId, m: RequestVote, ctx: RaftCtx): void {
  const { votedFor } = state.disk
  const why = votedFor !== null ? 'again' : isUpToDate(state, m) ? 'free' : 'notCompared'
  ctx.note('voteGranted', candidate, m.term, why, votedFor)
  ctx.write('votedFor', candidate)
  resetElectionTimer(ctx)
}

function mayLead(state: State, m: RequestVote | RequestPreVote, ctx: RaftCtx): boolean {
  return ctx.broken.ignoresUpToDate === true || isUpToDate(state, m)
}

/**
 * Whether the candidate's log is at least as up-to-date as this server's (§5.4.1). The log with the higher last term
 * wins; if those terms are equal, the longer log wins.
 */
function isUpToDate(state: State, m: RequestVote | RequestPreVote): boolean {
  const { disk } = state
  const ownTerm = lastLogTerm(disk)
  return m.lastLogTerm > ownTerm || (m.lastLogTerm === ownTerm && m.lastLogIndex >= lastLogIndex(disk))
}

function refuseAsBehind(state: State, from: NodeId, m: RequestVote, ctx: RaftCtx): void {
  const { disk } = state
  const ownTerm = lastLogTerm(disk)
  if (m.lastLogTerm < ownTerm) refuseVote(state, from, ctx, 'logTermBehind', m.lastLogTerm, ownTerm)
  else refuseVote(state, from, ctx, 'logShorter', m.lastLogIndex, lastLogIndex(disk))
}

function refuseVote(
  state: State,
  from: NodeId,
  ctx: RaftCtx,
  why: Reason,
  theirs: number | string,
  ours: number,
): void {
  ctx.note('voteRefused', from, why, theirs, ours)
  persist(ctx)
  ctx.send(from, { type: 'RequestVoteReply', term: state.disk.currentTerm, voteGranted: false })
}

export function onRequestVoteReply(state: State, from: NodeId, m: RequestVoteReply, ctx: RaftCtx): void {
  const { disk, memory } = state
  if (memory.role !== 'candidate' || m.term !== disk.currentTerm) return
  if (recordVote(state, from, m.voteGranted, ctx) && hasMajority(state, ctx)) becomeLeader(state, ctx)
}

/** Records a vote reply. Returns false if it adds no new information. */
function recordVote(state: State, from: NodeId, voteGranted: boolean, ctx: RaftCtx): boolean {
  const { votes } = state.memory
  // A granted vote is final, so a later refusal from the same voter is stale.
  if (votes[from] === true || votes[from] === voteGranted) return false
  votes[from] = voteGranted
  ctx.note(voteGranted ? 'voteReceived' : 'voteDenied', from, ...tally(state, 'voters', ctx))
  if (isJoint(state.memory.configuration)) ctx.note('outgoingVotes', ...tally(state, 'outgoing', ctx))
  return true
}

/** Returns the votes received and the votes needed in one half of a possibly joint configuration. */
function tally({ memory }: State, half: 'voters' | 'outgoing', ctx: RaftCtx): [number, number] {
  const voters = memory.configuration[half]
  return [countOf(voters, (id) => memory.votes[id] === true), majorityOf(voters, ctx.broken)]
}

function hasMajority({ memory }: State, ctx: RaftCtx): boolean {
  return isQuorum(memory.configuration, (id) => memory.votes[id] === true, ctx.broken)
}

/**
 * Counts the candidate's own vote once it is on disk. That vote alone wins the election in a single-server cluster. It
 * may also be enough when the `quorumTooSmall` bug is enabled.
 */
export function onOwnVoteSynced(state: State, ctx: RaftCtx): void {
  if (state.memory.role === 'candidate' && hasMajority(state, ctx)) becomeLeader(state, ctx)
}

/**
 * Makes the candidate the leader. §5.2: it "sends heartbeat messages to all of the other servers to establish its
 * authority".
 */
function becomeLeader(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  ctx.note('elected', disk.currentTerm, ...tally(state, 'voters', ctx))
  memory.role = 'leader'
  memory.leader = ctx.id
  ctx.clearTimer('election')
  ctx.clearTimer('retry')
  if (ctx.broken.dropsTail === true) dropTail(state, ctx)
  untrack(
    state,
    memory.followers.filter((id) => !isMember(memory.configuration, id)),
  )
  memory.followers = []
  trackMembers(state, lastLogIndex(disk) + 1, ctx)
  memory.syncedIndex = 0
  memory.syncingIndex = 0
  freshRounds(state)
  // §8: committing a no-op at the start of the term also commits all earlier entries. §5.4.2 forbids committing those
  // entries by counting replicas.
  appendToLog(state, memory.transferRequest === null ? NOOP : { ...NOOP, $meta: memory.transferRequest }, ctx)
  memory.transferRequest = null
  ctx.note('noop', lastLogIndex(disk), disk.currentTerm)
  broadcastAppendEntries(state, ctx)
  ctx.setTimer('heartbeat', ctx.settings.heartbeatUs)
  ctx.setTimer('quorum', ctx.settings.electionMinUs)
}

function dropTail(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  const count = lastLogIndex(disk) - memory.commitIndex
  if (count > 0) ctx.note('tidied', memory.commitIndex + 1, count)
  truncateAfter(disk, memory.commitIndex, ctx)
  adoptConfiguration(state, ctx)
}

// PreVote (dissertation §9.6) and disruptive servers (§4.2.3).

/** Replies whether this server would vote for the sender now, without changing any state. */
export function onRequestPreVote(state: State, from: NodeId, m: RequestPreVote, ctx: RaftCtx): void {
  const { currentTerm } = state.disk
  const why = preVoteRefusalReason(state, m, ctx)
  if (why === null) ctx.note('preVoteGranted', from, m.term)
  else
    ctx.note(
      'preVoteRefused',
      from,
      why,
      m.term,
      why === 'preVoteOldTerm' ? currentTerm : sinceLeaderContactUs(state, ctx),
    )
  const voteGranted = why === null
  const term = voteGranted ? m.term : currentTerm
  persist(ctx)
  ctx.send(from, { type: 'RequestPreVoteReply', term, voteGranted })
}

function preVoteRefusalReason(state: State, m: RequestPreVote, ctx: RaftCtx): Reason | null {
  if (m.term <= state.disk.currentTerm) return 'preVoteOldTerm'
  if (hearsLeader(state, ctx)) return leaderContactReason(state)
  return mayLead(state, m, ctx) ? null : 'logBehind'
}

export function onRequestPreVoteReply(
  state: State,
  from: NodeId,
  m: RequestPreVoteReply,
  ctx: RaftCtx,
): void {
  const { disk, memory } = state
  if (memory.role !== 'preCandidate') return
  if (m.voteGranted && m.term !== disk.currentTerm + 1) return
  if (recordVote(state, from, m.voteGranted, ctx) && hasMajority(state, ctx))
    startElection(state, ctx, 'preVotes', 0)
}

/**
 * Whether this server is the leader, or has heard from a leader within the minimum election timeout (in any role). Also
 * true for a server that has just started, because it may have acknowledged a lease before it crashed.
 */
function hearsLeader(state: State, ctx: RaftCtx): boolean {
  return state.memory.role === 'leader' || sinceLeaderContactUs(state, ctx) < ctx.settings.electionMinUs
}

/**
 * The reason code that explains why `hearsLeader` is true. The leader may be unknown, because a server forgets who the
 * leader is after a restart or on learning of a newer term.
 */
function leaderContactReason({ memory }: State): Reason {
  if (memory.role === 'leader') return 'leads'
  return memory.leader === null ? 'heardLately' : 'heardLeader'
}

function sinceLeaderContactUs(state: State, ctx: RaftCtx): number {
  return ctx.now() - state.memory.leaderHeardUs
}

/**
 * Whether to ignore a vote request without replying. §4.2.3: "if a server receives a RequestVote request within the
 * minimum election timeout of hearing from a current leader, it does not update its term or grant its vote".
 */
export function ignoresVoteRequest(state: State, from: NodeId, m: RequestVote, ctx: RaftCtx): boolean {
  if (m.isTransfer === true || !hasLeaderStickiness(state, ctx) || !couldChangeTermOrVote(state, m))
    return false
  if (hearsLeader(state, ctx))
    ctx.note('voteIgnored', from, m.term, leaderContactReason(state), sinceLeaderContactUs(state, ctx))
  else if (isStaleOutsider(state, from, m, ctx)) ctx.note('outsiderIgnored', from, m.term)
  else return false
  return true
}

/**
 * Whether to ignore a candidate that is a non-member with an outdated log. Ignoring such candidates closes a gap in
 * §4.2.3: while there is no leader, a member can adopt a removed server's higher term and then depose the next leader,
 * repeatedly. Learners always ignore such candidates, because a learner would not vote for them anyway. A voter ignores
 * them once a non-member's term has made it depose a leader. Because only outdated logs are ignored, a new member that
 * this server does not know about yet can still be elected.
 */
function isStaleOutsider(state: State, from: NodeId, m: RequestVote, ctx: RaftCtx): boolean {
  const { disk, memory } = state
  if (isVoter(memory.configuration, ctx.id) && !memory.wasDisrupted) return false
  const isOutsider = isMember(memory.configuration, ctx.id) && !isMember(memory.configuration, from)
  return isOutsider && m.term > disk.currentTerm && !mayLead(state, m, ctx)
}

/**
 * Whether the request could change this server's state: either the request has a newer term, or it has the current term
 * and this server has not voted yet.
 */
function couldChangeTermOrVote({ disk }: State, m: RequestVote): boolean {
  return m.term > disk.currentTerm || (m.term === disk.currentTerm && disk.votedFor === null)
}

/**
 * Whether servers ignore candidates while they hear from a leader (leader stickiness). CheckQuorum and leases require
 * stickiness. With membership changes, stickiness also blocks servers that never learned of their removal.
 */
function hasLeaderStickiness({ memory }: State, ctx: RaftCtx): boolean {
  if (memory.lastChangeIndex > 0 || ctx.plan.founders !== undefined)
    return ctx.broken.removedDisturbs !== true
  const { checkQuorum, reads } = ctx.settings
  return checkQuorum || reads === 'lease'
}

/**
 * Whether a leader's lease may depend on this server. A server that acknowledged a lease must not vote, even for
 * itself, before the lease expires (§6.4.1). The election timer never fires that early on its own, but the user can
 * force a timeout.
 */
function mayHaveGivenLease(state: State, ctx: RaftCtx): boolean {
  return ctx.settings.reads === 'lease' && hearsLeader(state, ctx)
}

function postponeElection(state: State, ctx: RaftCtx): void {
  const silenceUs = sinceLeaderContactUs(state, ctx)
  const waitUs = ctx.settings.electionMinUs - silenceUs
  ctx.note('standsLater', silenceUs, waitUs)
  ctx.setTimer('election', waitUs)
}

/** Steps down because CheckQuorum found that the leader cannot reach a majority. */
export function resign(state: State, ctx: RaftCtx): void {
  becomeFollower(state, ctx, 'quorumLost', state.disk.currentTerm, ctx.id)
}
