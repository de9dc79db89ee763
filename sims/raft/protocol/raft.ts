// Raft: a cluster of servers maintains one replicated log and state machine despite failures. Based on Ongaro and
// Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)". Section numbers refer to that
// paper or, where stated, to the dissertation ("Consensus: Bridging Theory and Practice").
//
// Elections: time is divided into terms (§5.1), each with at most one leader. A follower that hears nothing from a
// leader for a randomized timeout becomes a candidate in the next term and requests votes (§5.2). A server grants one
// vote per term, first come first served, and only to a candidate whose log is at least as up-to-date as its own
// (§5.4.1). A candidate with a majority leads until it sees a higher term.
//
// Replication: only the leader accepts commands. It appends each to its log and replicates it. A follower accepts an
// entry if its log matches at the preceding one; otherwise the leader backs up until the logs match, and overwrites the
// rest (§5.3). Two logs with the same term at an index are therefore identical up to it. An entry of the leader's own
// term is committed once a majority stores it. Older entries are committed along with it, never by counting replicas
// (§5.4.2), which is why a new leader starts with a no-op (§8). Committed entries are applied in order.
//
// Durability: the term, vote and log are on disk before any message reveals them (Figure 2): `persist`, then `send`.
// All other state is rebuilt at startup.
//
// Clients: requests are numbered, so that a duplicate takes effect once (§8). Reads bypass the log: the leader confirms
// its leadership with a round of heartbeats, and replies from its state machine (dissertation §6.4). Settings add
// PreVote and CheckQuorum (dissertation §9.6, §6.2), and two faster but less safe kinds of read.
//
// Snapshots and membership: a server may replace a prefix of its log with a snapshot, which the leader sends to
// followers that need compacted entries (§7). The set of voters is itself a log entry, so membership can change while
// the cluster runs (§6).
//
// This file dispatches events to the handlers. Read them alongside Figure 2, starting with roles, election, replication
// and follower.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import {
  adoptConfiguration,
  isBarred,
  isMember,
  isQuorumAlone,
  mayCampaign,
  ownConfigurationAt,
} from './configuration.ts'
import {
  ignoresVoteRequest,
  onElectionTimeout,
  onOwnVoteSynced,
  onRequestPreVote,
  onRequestPreVoteReply,
  onRequestVote,
  onRequestVoteReply,
  onTimeoutNow,
  resign,
  retryVoteRequests,
} from './election.ts'
import { onAppendEntries } from './follower.ts'
import { advanceFollowerReads, onFollowerQuery, onReadIndexReply } from './followerReads.ts'
import { lastLogIndex } from './log.ts'
import { advanceChange, onChangeRequest } from './membership.ts'
import type { AdminRequest, RaftMessage, ServerMessage } from './messages.ts'
import { trackMembers } from './progress.ts'
import { hearsMajority } from './quorum.ts'
import { advanceReads, onClientQuery, onReadIndex } from './reads.ts'
import {
  advanceCommitIndex,
  countsItselfRemoved,
  onAppendEntriesReply,
  onHeartbeatTimer,
  onInstallSnapshotReply,
  onOwnEntriesSynced,
  waitsForOwnDisk,
} from './replication.ts'
import { onClientRequest } from './requests.ts'
import { adoptTerm, answerOperator } from './roles.ts'
import { compact, loadSnapshot, onInstallSnapshot, saveSnapshotLate } from './snapshots.ts'
import { type Disk, freshMemory, type Memory, type RaftCtx, resetElectionTimer, type State } from './state.ts'
import { advanceTransfer, onTransferRequest, onTransferTimer } from './transfer.ts'

export const raft: Process<Disk, Memory> = {
  name: 'server',

  format: (isReplacement) => ({
    currentTerm: 0,
    votedFor: null,
    log: [],
    ...(isReplacement && { isReplacement }),
  }),

  /** Starts the server. §5.2: "when servers start up, they begin as followers". */
  boot(disk, ctx) {
    if (ctx.broken.voteNotPersisted === true) ctx.write('votedFor', null)
    if (ctx.broken.forgetsLog === true) ctx.truncate('log', 0)
    if (disk.currentTerm > 0) ctx.note('restarted', disk.currentTerm, disk.votedFor, disk.log.length)
    if (disk.snapshot !== undefined) ctx.note('snapshotLoaded', disk.snapshot.lastIndex)
    const state = { disk, memory: freshMemory(ctx.now(), ownConfigurationAt(disk, lastLogIndex(disk), ctx)) }
    loadSnapshot(state)
    if (isBarred(disk, ctx)) ctx.note('barred')
    else if (mayCampaign(state, ctx)) resetElectionTimer(ctx)
    return state.memory
  },

  onMessage(state, from, message, ctx) {
    receive(state, from, message, ctx)
    advancePendingWork(state, ctx)
    ctx.sync() // also flush writes that no reply is waiting for
  },

  onTimer(state, timer, ctx) {
    if (timer === 'election') onElectionTimeout(state, ctx, 'silence')
    if (timer === 'retry') onRetryTimer(state, ctx)
    if (timer === 'heartbeat') onHeartbeatTimer(state, ctx)
    if (timer === 'quorum') onQuorumTimer(state, ctx)
    if (timer === 'compact') compact(state, ctx)
    if (timer === 'transfer') onTransferTimer(state, ctx)
    advancePendingWork(state, ctx)
    ctx.sync()
  },

  onOrder(state, order, ctx) {
    if (isBarred(state.disk, ctx)) ctx.note('barred')
    else if (order.name === 'compact') compact(state, ctx)
    else if (order.name === 'timeout') onElectionTimeout(state, ctx, 'told')
    else ctx.note('orderUnknown', order.name)
    ctx.sync()
  },

  onSynced(state, ctx) {
    const { memory } = state
    if (waitsForOwnDisk(state, ctx)) onOwnEntriesSynced(state, ctx)
    else if (ctx.isSynced && isQuorumAlone(state, ctx)) advanceAsSoleVoter(state, ctx)
    else if (ctx.isSynced && countsItselfRemoved(state, ctx)) advanceCommitIndex(state, ctx)
    if (memory.reads.length > 0 && (waitsForOwnDisk(state, ctx) || ctx.isSynced)) advanceReads(state, ctx)
    if (memory.unsavedSnapshot !== null) saveSnapshotLate(state, memory.unsavedSnapshot, ctx)
    advancePendingWork(state, ctx)
  },
}

/**
 * Called when this server alone forms a quorum, so that its own disk sync can complete an election or commit entries.
 */
function advanceAsSoleVoter(state: State, ctx: RaftCtx): void {
  onOwnVoteSynced(state, ctx)
  // Check `isSynced` again, because a server that has just become leader has appended a no-op that may not be on disk
  // yet.
  if (state.memory.role === 'leader' && ctx.isSynced) advanceCommitIndex(state, ctx)
}

/** Runs after every event. Advances any work that is waiting for a condition rather than for a specific message. */
function advancePendingWork(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.configuration.index < memory.lastChangeIndex) adoptCommittedConfiguration(state, ctx)
  if (memory.followerReads.length > 0) advanceFollowerReads(state, ctx)
  if (memory.role !== 'leader') return
  if (memory.transfer !== null) advanceTransfer(state, ctx)
  if (memory.change !== null || memory.lastChangeIndex > 0) advanceChange(state, ctx)
}

/** Adopts a configuration once it is committed. Reached only if the `adoptsAtCommit` bug is enabled. */
function adoptCommittedConfiguration(state: State, ctx: RaftCtx): void {
  adoptConfiguration(state, ctx)
  if (state.memory.role === 'leader') trackMembers(state, lastLogIndex(state.disk), ctx)
}

function receive(state: State, from: NodeId, message: RaftMessage, ctx: RaftCtx): void {
  switch (message.type) {
    case 'ClientRequest':
      return onClientRequest(state, from, message, ctx)
    case 'ClientQuery':
      return readsAsFollower(state, ctx)
        ? onFollowerQuery(state, from, message)
        : onClientQuery(state, from, message, ctx)
    case 'AdminRequest':
      return onAdminRequest(state, from, message, ctx)
    case 'AdminReply':
    case 'ClientReply':
      return
    default:
      return receiveFromServer(state, from, message, ctx)
  }
}

function readsAsFollower({ memory }: State, ctx: RaftCtx): boolean {
  return memory.role === 'follower' && memory.leader !== null && ctx.settings.reads === 'follower'
}

function onAdminRequest(state: State, client: NodeId, m: AdminRequest, ctx: RaftCtx): void {
  const { operators } = state.memory
  if (m.sequenceNum < (operators[client] ?? 0)) return ctx.note('operatorOutdated', client)
  operators[client] = m.sequenceNum
  if (state.memory.role !== 'leader')
    answerOperator(state, { client, sequenceNum: m.sequenceNum }, 'NOT_LEADER', ctx)
  else if (m.op === 'transfer') onTransferRequest(state, client, m, ctx)
  else onChangeRequest(state, client, m, ctx)
}

function receiveFromServer(state: State, from: NodeId, message: ServerMessage, ctx: RaftCtx): void {
  if (state.disk.isReplacement === true && isBarred(state.disk, ctx)) return ctx.note('barred')
  if (message.type === 'RequestVote' && ignoresVoteRequest(state, from, message, ctx)) return
  // Adopt a higher term (Rules for Servers, all servers; §5.1).
  if (message.term > state.disk.currentTerm && isBinding(message)) {
    if (isFromRemoved(state, from, message)) return ctx.note('outsiderIgnored', from, message.term)
    adoptTerm(state, message.term, from, ctx)
  }
  if (message.term < state.disk.currentTerm) detectDisruption(state, message)
  switch (message.type) {
    case 'AppendEntries':
      return onAppendEntries(state, from, message, ctx)
    case 'AppendEntriesReply':
      onAppendEntriesReply(state, from, message, ctx)
      if (state.memory.reads.length > 0) advanceReads(state, ctx)
      return
    case 'RequestVote':
      return onRequestVote(state, from, message, ctx)
    case 'RequestVoteReply':
      return onRequestVoteReply(state, from, message, ctx)
    case 'RequestPreVote':
      return onRequestPreVote(state, from, message, ctx)
    case 'RequestPreVoteReply':
      return onRequestPreVoteReply(state, from, message, ctx)
    case 'InstallSnapshot':
      return onInstallSnapshot(state, from, message, ctx)
    case 'InstallSnapshotReply':
      return onInstallSnapshotReply(state, from, message, ctx)
    case 'TimeoutNow':
      return onTimeoutNow(state, from, message, ctx)
    case 'ReadIndex':
      return onReadIndex(state, from, message, ctx)
    case 'ReadIndexReply':
      return onReadIndexReply(state, from, message, ctx)
    default:
      return unreachable(message)
  }
}

/**
 * Whether the message's term must be adopted. Dissertation §9.6: a pre-vote request, or a reply that grants it, carries
 * a term that has not started yet.
 */
function isBinding(message: ServerMessage): boolean {
  if (message.type === 'RequestPreVote') return false
  return message.type !== 'RequestPreVoteReply' || !message.voteGranted
}

/**
 * Whether this server is the leader and the message is a reply or ReadIndex request from a non-member. A removed server
 * keeps raising its term, so its late replies must not depose the leader.
 */
function isFromRemoved({ memory }: State, from: NodeId, { type }: ServerMessage): boolean {
  const isOfFollower = type.endsWith('Reply') || type === 'ReadIndex'
  return memory.role === 'leader' && isOfFollower && !isMember(memory.configuration, from)
}

/**
 * Detects disruption by a removed server. Called on a message with a stale term: if the sender is a leader, rejecting
 * the message will depose it. That counts as a disruption if this server got its higher term from a removed server.
 */
function detectDisruption({ memory }: State, { type }: ServerMessage): void {
  if ((type !== 'AppendEntries' && type !== 'InstallSnapshot') || memory.termFrom === null) return
  memory.wasDisrupted ||= !isMember(memory.configuration, memory.termFrom)
}

/** Resends unanswered vote requests while an election is undecided (§5.1). */
function onRetryTimer(state: State, ctx: RaftCtx): void {
  const { role } = state.memory
  if (role === 'candidate' || role === 'preCandidate') retryVoteRequests(state, ctx)
}

/** CheckQuorum, dissertation §6.2: a leader steps down if it has not heard from a majority for an election timeout. */
function onQuorumTimer(state: State, ctx: RaftCtx): void {
  if (state.memory.role !== 'leader') return
  const isHeard = hearsMajority(state, ctx)
  if (ctx.settings.checkQuorum && !isHeard) return resign(state, ctx)
  if (!isHeard) ctx.note('quorumMissed')
  ctx.setTimer('quorum', ctx.settings.electionMinUs)
}

function unreachable(value: never): never {
  throw new Error(`unknown message: ${JSON.stringify(value)}`)
}
