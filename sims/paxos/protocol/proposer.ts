// The proposer of single-decree Paxos (Lamport 2001, "Paxos Made Simple"), which is also the learner for its clients.
// Phase 1: the proposer picks a ballot that no other proposer uses, and asks the acceptors to promise that ballot.
// Phase 2: with promises from a majority, it proposes the reported value with the highest ballot, or its own value if
// none was reported. Any two majorities share an acceptor, so once a value is chosen, every later ballot proposes that
// value. Progress is not guaranteed: two proposers can preempt each other forever.
//
// With a stable leader (§3), one proposer runs phase 1 once for all registers and then needs only phase 2. The other
// proposers forward their writes to the owner of the highest ballot they know, and take over if that leader does not
// reply.

import { majoritySize, type NodeId, proposalToAdopt } from '../../../src/kit/index.ts'
import {
  type Accepted,
  ALL_KEYS,
  type Attempt,
  type Ctx,
  type Message,
  type Process,
  type Promised,
  type ProposerDisk,
  type ProposerMemory,
  type Read,
  type Rejected,
  type Report,
  type Waiter,
} from '../system.ts'

type ProposerCtx = Ctx<ProposerDisk>

const ABANDON_AFTER_TIMEOUTS = 4
const MAX_BACKOFF_DOUBLINGS = 3

export const proposer: Process<ProposerDisk, ProposerMemory> = {
  name: 'proposer',
  format: () => ({ ballot: 0 }),
  boot: ({ ballot }) => ({
    highestSeen: ballot,
    attempts: {},
    term: null,
    reads: {},
    chosen: {},
    lastChosenKey: null,
    timerUs: null,
  }),
  onMessage({ memory }, from, m, ctx) {
    if (m.type === 'Write') request(memory, from, m.key, m.value, { n: m.n, value: m.value }, ctx)
    else if (m.type === 'Promised') onPromised(memory, from, m, ctx)
    else if (m.type === 'Accepted') onAccepted(memory, from, m, ctx)
    else if (m.type === 'Rejected') onRejected(memory, from, m, ctx)
    else if (m.type === 'Read') onRead(memory, from, m, ctx)
    else if (m.type === 'Report') onReport(memory, from, m, ctx)
    else if (m.type === 'Result' && m.key in memory.attempts) {
      ctx.note('learnsFromLeader', from, m.key, m.value!)
      learn(memory, m.key, m.value!, ctx)
    }
    armTimer(memory, ctx)
  },
  onTimer({ memory }, _timer, ctx) {
    memory.timerUs = null
    for (const attempt of Object.values(memory.attempts))
      if (attempt.dueUs <= ctx.now()) onTimeout(memory, attempt, ctx)
    armTimer(memory, ctx)
  },
}

export function quorumSize(acceptorCount: number, broken: ProposerCtx['broken']): number {
  return Math.max(1, majoritySize(acceptorCount) - (broken.quorumTooSmall === true ? 1 : 0))
}

/** The leader is the proposer that owns the highest ballot seen so far. Initially the first proposer is the leader. */
function leaderOf({ highestSeen }: ProposerMemory, proposers: readonly NodeId[]): NodeId {
  return proposers[Math.max(0, highestSeen - 1) % proposers.length]!
}

/** Concurrent requests for a register share one attempt. */
function request(
  memory: ProposerMemory,
  from: NodeId,
  key: string,
  value: number,
  waiter: Waiter,
  ctx: ProposerCtx,
): void {
  if (key in memory.chosen) return replyFromMemory(memory, from, key, waiter, ctx)
  const running = memory.attempts[key]
  const attempt = running ?? addAttempt(memory, key, value)
  if (waiter.n >= (attempt.waiters[from]?.n ?? 0)) attempt.waiters[from] = waiter
  attempt.requestedUs = ctx.now()
  if (running === undefined) start(memory, attempt, ctx)
  else ctx.note('joins', from, key)
}

function addAttempt(memory: ProposerMemory, key: string, preferred: number): Attempt {
  memory.attempts[key] = {
    key,
    preferred,
    phase: 'queued',
    ballot: 0,
    value: preferred,
    replies: [],
    reported: {},
    waiters: {},
    rejections: 0,
    requestedUs: 0,
    dueUs: 0,
  }
  return memory.attempts[key]
}

function start(memory: ProposerMemory, attempt: Attempt, ctx: ProposerCtx, mayForward = true): void {
  const { stableLeader, leaderTimeoutUs, resendUs } = ctx.settings
  if (!stableLeader) return prepare(memory, attempt, ctx)
  if (memory.term !== null) return propose(attempt, memory.term, ctx)
  const leader = leaderOf(memory, ctx.group('proposer'))
  const isCandidate = ALL_KEYS in memory.attempts
  if (leader !== ctx.id && mayForward && !isCandidate) {
    enter(attempt, 'forwarded', leaderTimeoutUs, ctx)
    attempt.forwardedTo = leader
    ctx.note('forwards', leader, attempt.key, attempt.preferred)
    return ctx.sendAtOnce(leader, { type: 'Write', n: 0, key: attempt.key, value: attempt.preferred })
  }
  enter(attempt, 'queued', resendUs, ctx)
  if (!isCandidate) prepare(memory, addAttempt(memory, ALL_KEYS, 0), ctx)
}

/**
 * Phase 1a: picks a new ballot and sends Prepare. The ballot only has to be durable before a value is proposed in it,
 * so the fsync runs in parallel with this phase.
 */
function prepare(memory: ProposerMemory, attempt: Attempt, ctx: ProposerCtx): void {
  attempt.ballot = nextBallot(memory.highestSeen, ctx)
  attempt.reported = {}
  memory.highestSeen = attempt.ballot
  ctx.write('ballot', attempt.ballot)
  ctx.sync()
  enter(attempt, 'prepare', ctx.settings.resendUs, ctx)
  if (attempt.key === ALL_KEYS) ctx.note('campaigns', attempt.ballot)
  else ctx.note('prepares', attempt.key, attempt.ballot)
  broadcast(attempt, ctx)
}

/**
 * Ballots are assigned to proposers round robin: with two proposers, the first has the odd numbers and the second the
 * even ones.
 */
function nextBallot(highest: number, ctx: ProposerCtx): number {
  if (ctx.broken.sharesBallots === true) return highest + 1
  const proposers = ctx.group('proposer')
  return (
    highest +
    proposers.length -
    ((highest + proposers.length - proposers.indexOf(ctx.id) - 1) % proposers.length)
  )
}

function onPromised(memory: ProposerMemory, from: NodeId, m: Promised, ctx: ProposerCtx): void {
  const attempt = countReply(memory, from, m, 'prepare', ctx)
  if (attempt === null) return
  for (const proposal of m.accepted) {
    const earlier = attempt.reported[proposal.key] ?? proposal
    attempt.reported[proposal.key] =
      ctx.broken.adoptsFirstReported === true ? earlier : proposalToAdopt([earlier, proposal])!
  }
  if (!hasQuorum(attempt, ctx)) return ctx.note('countsPromise', from, m.ballot)
  if (m.key !== ALL_KEYS) return propose(attempt, attempt, ctx)
  memory.term = { ballot: attempt.ballot, reported: attempt.reported }
  delete memory.attempts[ALL_KEYS]
  ctx.note('elected', m.ballot)
  for (const each of Object.values(memory.attempts))
    if (each.phase === 'queued' || each.phase === 'forwarded') start(memory, each, ctx)
}

/** Phase 2a: proposes the value reported in the promises, or the proposer's own value if none was reported. */
function propose(
  attempt: Attempt,
  { ballot, reported }: Pick<Attempt, 'ballot' | 'reported'>,
  ctx: ProposerCtx,
): void {
  const { key } = attempt
  const adopted = ctx.broken.ignoresAccepted === true ? undefined : reported[key]
  const value = adopted?.value ?? attempt.preferred
  if (adopted === undefined) ctx.note('proposes', key, value, ballot)
  else ctx.note('adopts', key, value, ballot, adopted.ballot)
  // If the leader proposes for this register again in the same ballot, it must propose the same value.
  reported[key] = Object.freeze({ key, ballot, value })
  attempt.ballot = ballot
  attempt.value = value
  enter(attempt, 'accept', ctx.settings.resendUs, ctx)
  broadcast(attempt, ctx)
}

function onAccepted(memory: ProposerMemory, from: NodeId, m: Accepted, ctx: ProposerCtx): void {
  const attempt = countReply(memory, from, m, 'accept', ctx)
  if (attempt === null) return
  if (!hasQuorum(attempt, ctx)) return ctx.note('countsAccepted', from, m.ballot)
  ctx.note('learns', m.key, attempt.value, m.ballot, attempt.replies.length)
  learn(memory, m.key, attempt.value, ctx)
}

function learn(memory: ProposerMemory, key: string, value: number, ctx: ProposerCtx): void {
  const { waiters } = memory.attempts[key]!
  memory.chosen[key] = value
  memory.lastChosenKey = key
  delete memory.attempts[key]
  delete memory.term?.reported[key]
  for (const id in waiters) reply(id, key, value, waiters[id]!, ctx)
}

function onRejected(memory: ProposerMemory, from: NodeId, m: Rejected, ctx: ProposerCtx): void {
  const attempt = memory.attempts[m.key]
  const isCurrent =
    attempt?.ballot === m.ballot && (attempt.phase === 'prepare' || attempt.phase === 'accept')
  if (!isCurrent) return ctx.note('ignoresReply', from)
  memory.highestSeen = Math.max(memory.highestSeen, m.promised)
  ctx.note('preempted', from, m.ballot, m.promised)
  if (memory.term?.ballot === m.ballot) memory.term = null
  if (m.key !== ALL_KEYS) return backOff(memory, attempt, ctx)
  delete memory.attempts[ALL_KEYS]
  for (const each of Object.values(memory.attempts)) if (each.phase === 'queued') backOff(memory, each, ctx)
}

function backOff(memory: ProposerMemory, attempt: Attempt, ctx: ProposerCtx): void {
  const maxUs = ctx.settings.backoffUs * (1 << Math.min(attempt.rejections++, MAX_BACKOFF_DOUBLINGS))
  if (maxUs === 0) return start(memory, attempt, ctx)
  const waitUs = ctx.randomInteger('backoff', 1, maxUs)
  ctx.note('backsOff', attempt.key, waitUs)
  enter(attempt, 'backoff', waitUs, ctx)
}

function onTimeout(memory: ProposerMemory, attempt: Attempt, ctx: ProposerCtx): void {
  const { key, phase } = attempt
  if (phase === 'backoff') return start(memory, attempt, ctx)
  if (isAbandoned(memory, attempt, ctx)) {
    delete memory.attempts[key]
    return ctx.note('abandons')
  }
  if (phase === 'forwarded') ctx.note('leaderTimedOut', key, attempt.forwardedTo!)
  if (phase === 'forwarded' || phase === 'queued') return start(memory, attempt, ctx, false)
  attempt.dueUs = ctx.now() + ctx.settings.resendUs
  ctx.note('resends', attempt.ballot)
  broadcast(attempt, ctx)
}

/**
 * Whether an attempt should be abandoned. Abandoning attempts limits the work that accumulates during an outage, and a
 * client's retry starts the attempt again.
 */
function isAbandoned({ attempts }: ProposerMemory, { key, requestedUs }: Attempt, ctx: ProposerCtx): boolean {
  if (key === ALL_KEYS) return Object.keys(attempts).length === 1
  return ctx.now() - requestedUs >= ABANDON_AFTER_TIMEOUTS * ctx.settings.clientTimeoutUs
}

/**
 * Handles a read by querying the acceptors. The register is empty if a majority of acceptors have not accepted any
 * value.
 */
function onRead(memory: ProposerMemory, client: NodeId, { n, key }: Read, ctx: ProposerCtx): void {
  if (key in memory.chosen) return replyFromMemory(memory, client, key, { n, value: null }, ctx)
  if (n > (memory.reads[client]?.n ?? -1)) memory.reads[client] = { n, replies: [] }
  ctx.note('queries', key)
  for (const id of ctx.group('acceptor')) ctx.sendAtOnce(id, { type: 'Query', client, n, key })
}

/**
 * Handles an acceptor's reply to a read. An accepted value is not necessarily chosen, so the proposer runs a ballot
 * with that value before replying to the client.
 */
function onReport(
  memory: ProposerMemory,
  from: NodeId,
  { client, n, key, value }: Report,
  ctx: ProposerCtx,
): void {
  const read = memory.reads[client]
  if (read?.n !== n || read.replies.includes(from)) return ctx.note('ignoresReply', from)
  read.replies.push(from)
  if (value === null && !hasQuorum(read, ctx)) return
  delete memory.reads[client]
  if (value !== null) return request(memory, client, key, value, { n, value: null }, ctx)
  ctx.note('findsEmpty', key)
  reply(client, key, null, { n, value: null }, ctx)
}

/**
 * Replies with a value that is already known to be chosen. A chosen value never changes, so no acceptor needs to
 * confirm it.
 */
function replyFromMemory(
  { chosen }: ProposerMemory,
  to: NodeId,
  key: string,
  waiter: Waiter,
  ctx: ProposerCtx,
): void {
  ctx.note('knows', key, chosen[key]!)
  reply(to, key, chosen[key]!, waiter, ctx)
}

function reply(to: NodeId, key: string, value: number | null, waiter: Waiter, ctx: ProposerCtx): void {
  const status = waiter.value === null ? 'read' : waiter.value === value ? 'written' : 'taken'
  ctx.sendAtOnce(to, { type: 'Result', n: waiter.n, key, value, status })
}

/**
 * Records an acceptor's reply and returns the attempt that the reply belongs to. Returns null for a duplicate, or for a
 * reply to an earlier ballot or phase.
 */
function countReply(
  { attempts }: ProposerMemory,
  from: NodeId,
  { key, ballot }: Promised | Accepted,
  phase: Attempt['phase'],
  ctx: ProposerCtx,
): Attempt | null {
  const attempt = attempts[key]
  if (attempt?.ballot === ballot && attempt.phase === phase && !attempt.replies.includes(from)) {
    attempt.replies.push(from)
    return attempt
  }
  ctx.note('ignoresReply', from)
  return null
}

function hasQuorum({ replies }: Pick<Attempt, 'replies'>, ctx: ProposerCtx): boolean {
  return replies.length >= quorumSize(ctx.group('acceptor').length, ctx.broken)
}

function enter(attempt: Attempt, phase: Attempt['phase'], timeoutUs: number, ctx: ProposerCtx): void {
  attempt.phase = phase
  attempt.replies = []
  attempt.dueUs = ctx.now() + timeoutUs
}

/** Sends the request of the current phase to the acceptors that have not replied. */
function broadcast({ phase, key, ballot, value, replies }: Attempt, ctx: ProposerCtx): void {
  const message: Message =
    phase === 'prepare' ? { type: 'Prepare', key, ballot } : { type: 'Accept', key, ballot, value }
  for (const id of ctx.group('acceptor')) {
    if (replies.includes(id)) continue
    if (phase === 'prepare') ctx.sendAtOnce(id, message)
    else ctx.send(id, message)
  }
}

/** All attempts share one timer, set to the earliest deadline. */
function armTimer(memory: ProposerMemory, ctx: ProposerCtx): void {
  let dueUs: number | null = null
  for (const key in memory.attempts) dueUs = Math.min(dueUs ?? Infinity, memory.attempts[key]!.dueUs)
  if (dueUs === memory.timerUs) return
  memory.timerUs = dueUs
  if (dueUs === null) ctx.clearTimer('attempt')
  else ctx.setTimer('attempt', dueUs - ctx.now())
}
