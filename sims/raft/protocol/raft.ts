// Raft: a cluster of servers that keeps one log, and through it one state machine, although some of them fail.
// After Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)"; sections
// are that paper's, or the dissertation's ("Consensus: Bridging Theory and Practice") where it says so.
//
// Time is divided into terms (§5.1), and each term has at most one leader. Servers are followers until they hear
// nothing from a leader for a random time; then they stand in the next term and ask all others for their vote
// (§5.2). A server gives one vote a term, first come first served, and only to a candidate whose log is at least as
// up-to-date as its own (§5.4.1). Who gets the votes of a majority leads, until it meets a higher term.
//
// Only the leader takes commands. It appends each to its log and sends it on; a follower accepts it if its log
// agrees on the entry before, and otherwise the leader goes back until the logs agree, and overwrites the rest
// (§5.3). So two logs that agree on the term of one entry agree on all before it. An entry on a majority of servers
// is committed if it is of the leader's own term; older ones are committed with it, never by counting (§5.4.2).
// That is why a new leader begins with an entry that does nothing (§8). Committed entries are applied in order.
//
// Term, vote and log are on disk before anyone is told of them (Figure 2): `persist`, then `send`. Everything else
// is made anew when a server starts.
//
// Clients number their requests, so that one sent twice takes effect once (§8). Reads take no entry: the leader
// makes sure that it still leads, by a round of heartbeats, and answers from its state machine (§6.4 of the
// dissertation). Settings add PreVote and CheckQuorum (§9.6, §6.2), and two quicker, less safe kinds of read.
//
// A server may replace the front of its log by a snapshot, which the leader sends to whoever needs entries that are gone
// (§7). Who votes is itself an entry of the log, so members change while the cluster works (§6).
//
// How to read on, with Figure 2 beside you:
//   messages.ts     the RPCs                      state.ts          the state; log.ts for what a log can be asked
//   roles.ts        Rules for Servers, Figure 4   election.ts       §5.2, §5.4.1, PreVote
//   replication.ts  §5.3, §5.4.2, the leader      follower.ts       §5.3, the follower
//   progress.ts     what each follower is sent    apply.ts          applying, and the state machine in machine.ts
//   requests.ts     §8, commands                  reads.ts          §8, reads; quorum.ts for rounds and leases
//   snapshots.ts    §7                            followerReads.ts  reads at followers
//   membership.ts   §6, changing members          configuration.ts  who they are, and what a majority is
//   transfer.ts     handing leadership over       operator.ts       the client that asks for these two
//   observer/       Figure 3, checked             rules.ts          the rules that can be left out

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import {
  adoptConfiguration,
  decidesAlone,
  isBarred,
  isMember,
  mayStand,
  ownConfigurationAt,
} from './configuration.ts'
import {
  askAgain,
  disregards,
  onElectionTimeout,
  onOwnVoteSynced,
  onRequestPreVote,
  onRequestPreVoteReply,
  onRequestVote,
  onRequestVoteReply,
  onTimeoutNow,
  resign,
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

  /** §5.2: "when servers start up, they begin as followers". */
  boot(disk, ctx) {
    if (ctx.broken.voteNotPersisted === true) ctx.write('votedFor', null)
    if (ctx.broken.forgetsLog === true) ctx.truncate('log', 0)
    if (disk.currentTerm > 0) ctx.note('restarted', disk.currentTerm, disk.votedFor, disk.log.length)
    if (disk.snapshot !== undefined) ctx.note('snapshotLoaded', disk.snapshot.lastIndex)
    const state = { disk, memory: freshMemory(ctx.now(), ownConfigurationAt(disk, lastLogIndex(disk), ctx)) }
    loadSnapshot(state)
    if (isBarred(disk, ctx)) ctx.note('barred')
    else if (mayStand(state, ctx)) resetElectionTimer(ctx)
    return state.memory
  },

  onMessage(state, from, message, ctx) {
    receive(state, from, message, ctx)
    proceed(state, ctx)
    ctx.sync() // whatever was written and not promised to anyone goes to disk as well
  },

  onTimer(state, timer, ctx) {
    if (timer === 'election') onElectionTimeout(state, ctx, 'silence')
    if (timer === 'retry') onRetryTimer(state, ctx)
    if (timer === 'heartbeat') onHeartbeatTimer(state, ctx)
    if (timer === 'quorum') onQuorumTimer(state, ctx)
    if (timer === 'compact') compact(state, ctx)
    if (timer === 'transfer') onTransferTimer(state, ctx)
    proceed(state, ctx)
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
    else if (ctx.isSynced && decidesAlone(state, ctx)) decideAlone(state, ctx)
    else if (ctx.isSynced && countsItselfRemoved(state, ctx)) advanceCommitIndex(state, ctx)
    if (memory.reads.length > 0 && (waitsForOwnDisk(state, ctx) || ctx.isSynced)) advanceReads(state, ctx)
    if (memory.unsavedSnapshot !== null) saveSnapshotLate(state, memory.unsavedSnapshot, ctx)
    proceed(state, ctx)
  },
}

/** Where one server decides alone, its own disk is the majority. */
function decideAlone(state: State, ctx: RaftCtx): void {
  onOwnVoteSynced(state, ctx)
  // Who has just become leader has written again: the entry that opens its term.
  if (state.memory.role === 'leader' && ctx.isSynced) advanceCommitIndex(state, ctx)
}

/** What waits for a condition and not for one message is looked at after every event. */
function proceed(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.configuration.index < memory.lastChangeIndex) adoptLate(state, ctx)
  if (memory.followerReads.length > 0) advanceFollowerReads(state, ctx)
  if (memory.role !== 'leader') return
  if (memory.transfer !== null) advanceTransfer(state, ctx)
  if (memory.change !== null || memory.lastChangeIndex > 0) advanceChange(state, ctx)
}

/** Only where the rule `adoptsAtCommit` is left out. */
function adoptLate(state: State, ctx: RaftCtx): void {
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
  if (message.type === 'RequestVote' && disregards(state, from, message, ctx)) return
  // Rules for Servers, all servers (§5.1).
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

/** Dissertation §9.6: a PreVote asks about a term that nobody is in yet, and so does the answer that grants it. */
function isBinding(message: ServerMessage): boolean {
  if (message.type === 'RequestPreVote') return false
  return message.type !== 'RequestPreVoteReply' || !message.voteGranted
}

/** A removed server raises its term for ever: its late answers must not depose a leader either. */
function isFromRemoved({ memory }: State, from: NodeId, { type }: ServerMessage): boolean {
  const isOfFollower = type.endsWith('Reply') || type === 'ReadIndex'
  return memory.role === 'leader' && isOfFollower && !isMember(memory.configuration, from)
}

/** Rejecting a leader's message deposes it. Remembers if the higher term came from a removed server. */
function detectDisruption({ memory }: State, { type }: ServerMessage): void {
  if ((type !== 'AppendEntries' && type !== 'InstallSnapshot') || memory.termFrom === null) return
  memory.wasDisrupted ||= !isMember(memory.configuration, memory.termFrom)
}

/** An election that brought nothing yet: asks again those who did not answer (§5.1). */
function onRetryTimer(state: State, ctx: RaftCtx): void {
  const { role } = state.memory
  if (role === 'candidate' || role === 'preCandidate') askAgain(state, ctx)
}

/** CheckQuorum, dissertation §6.2: a leader that a majority did not answer for an election timeout steps down. */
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
