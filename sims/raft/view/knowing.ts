// "See as one node": shows what a Raft server or client knows. A node knows its own state, and infers each peer's role
// from that peer's last message. A server also infers part of each peer's log from Log Matching: if two logs have an
// entry with the same index and term, all earlier entries are identical.

import { hueOf, type KnownNode, milliseconds, type TablePicture } from '../../../src/kit/index.ts'
import type { ReceivedMessage, SenderClaim } from '../../../src/kit/pictures/localView.ts'
import type { OperationPicture } from '../../../src/kit/pictures/picture.ts'
import { configurationAt, initialVotersOf, isVoter } from '../protocol/configuration.ts'
import { compactedIndex, lastLogIndex, termAt } from '../protocol/log.ts'
import type { ClientQuery, ClientReply, ClientRequest, RaftMessage } from '../protocol/messages.ts'
import { type Disk, freshMemory, isRunning } from '../protocol/state.ts'
import type { Knowing, OwnPast, PictureView } from '../system.ts'
import { requestLabel } from './describe.ts'
import { operationLabel } from './entryText.ts'
import { logTable, operationResultText } from './picture.ts'
import { drawServer, type View } from './server.ts'

export const knowing: Knowing = { self, claim, table, operations }

function self(past: OwnPast): KnownNode {
  return past.self.process === 'server' ? drawServer(past.self, viewFrom(past)) : drawnClient(past)
}

/** Builds a PictureView that contains only the node's local state. */
function viewFrom({ nowUs, self: own, settings, broken }: OwnPast): PictureView {
  const leaders =
    isRunning(own) && own.memory.leader !== null ? { [`t${own.disk.currentTerm}`]: own.memory.leader } : {}
  // `leaders` is the only part of the observer's state that server cards use.
  const truth = { leaders } as PictureView['truth']
  return { nowUs, nodes: [own], truth, history: [], settings, broken, faults: [], before: null, inFlight: [] }
}

function drawnClient({ operations: asked, nowUs }: OwnPast): KnownNode {
  const last = asked.at(-1)
  const waiting = last?.outcome === 'pending' ? `, waiting ${milliseconds(nowUs - last.invokedUs)} ms` : ''
  const told = last === undefined || waiting !== '' ? waiting : `: ${operationResultText(last)}`
  return {
    glyph: 'client',
    letter: 'c',
    hue: null,
    caption: last === undefined ? 'client' : `${operationLabel(last)}${told}`,
    detail: null,
    isBroken: false,
  }
}

// What the node can infer about other nodes.

/**
 * Infers the sender's role from its message. Messages do not reveal whether the sender is a non-voter, so voter status
 * is taken from the viewing node's own configuration.
 */
function claim(message: ReceivedMessage['message'], from: string, past: OwnPast): SenderClaim | null {
  const said = claimIn(message, past.settings)
  const members = isRunning(past.self) ? past.self.memory.configuration : undefined
  if (said?.glyph !== 'follower' || members === undefined || isVoter(members, from)) return said
  return members.learners.includes(from)
    ? { ...said, letter: 'N', caption: 'learner' }
    : { ...said, letter: '–', caption: 'not a member' }
}

function claimIn(message: ReceivedMessage['message'], settings: OwnPast['settings']): SenderClaim | null {
  const m = message as RaftMessage
  switch (m.type) {
    case 'AppendEntries':
    case 'InstallSnapshot':
    case 'TimeoutNow':
      return senderClaim('leader', 'L', 'leads', `leader, term ${m.term}`, m.term)
    case 'RequestVote':
      return senderClaim('candidate', 'C', 'stands', `candidate, term ${m.term}`, m.term)
    case 'RequestPreVote':
      return senderClaim('candidate', 'P', 'stands', `pre-candidate, term ${m.term - 1}`, m.term - 1)
    case 'AppendEntriesReply':
      return m.success
        ? senderClaim('follower', 'F', 'follows', `follower, term ${m.term}`, m.term)
        : senderClaim('follower', '·', 'follows', `in term ${m.term}`, m.term)
    case 'RequestVoteReply':
      return senderClaim(
        'follower',
        '·',
        'follows',
        m.voteGranted ? `voted yes, term ${m.term}` : `in term ${m.term}`,
        m.term,
      )
    case 'RequestPreVoteReply':
      return senderClaim(
        'follower',
        '·',
        'follows',
        m.voteGranted ? 'would vote' : `in term ${m.term}`,
        m.voteGranted ? 0 : m.term,
      )
    case 'ReadIndex':
      return senderClaim('follower', 'F', 'follows', `follower, term ${m.term}`, m.term)
    case 'ReadIndexReply':
    case 'InstallSnapshotReply':
      return 'readIndex' in m && m.readIndex >= 0
        ? senderClaim('leader', 'L', 'leads', `leader, term ${m.term}`, m.term)
        : senderClaim('follower', '·', 'follows', `in term ${m.term}`, m.term)
    case 'ClientReply':
    case 'AdminReply':
      if (m.status === 'NOT_LEADER') return senderClaim('follower', 'F', 'follows', 'not the leader', 0)
      // If followers can serve reads, a reply does not imply that its sender is the leader.
      return m.type === 'ClientReply' && (settings.reads === 'follower' || settings.reads === 'local')
        ? senderClaim('follower', '·', 'follows', 'answered', 0)
        : senderClaim('leader', 'L', 'leads', 'leader', 0)
    case 'AdminRequest':
      return senderClaim('client', 'c', 'follows', `asked: ${m.op} ${m.servers}`, 0)
    case 'ClientRequest':
    case 'ClientQuery':
      return senderClaim('client', 'c', 'follows', `asked: ${requestText(m)}`, 0)
    default:
      return null
  }
}

function senderClaim(
  glyph: SenderClaim['glyph'],
  letter: string,
  lane: SenderClaim['lane'],
  caption: string,
  term: number,
): SenderClaim {
  return { glyph, letter, lane, caption, hue: hueOf(term) }
}

function requestText(m: ClientRequest | ClientQuery): string {
  return m.type === 'ClientQuery' ? requestLabel('read', m.key, null) : requestLabel(m.op, m.key, m.value)
}

// Logs.

/** Builds a table of the server's own log and the known prefix of each other server's log. */
function table(past: OwnPast): TablePicture | null {
  const own = past.self
  if (own.process !== 'server') return null
  const views = past.nodes.flatMap(({ id, process }, i) => {
    if (process !== 'server') return []
    return id === own.id ? [own] : [inferPeerView(own, id, past.lastHeard[i] ?? null)]
  })
  const drawn = logTable({ ...viewFrom(past), nodes: views }, views)
  const rows = drawn.rows.map((row, i) => {
    if (row.node === past.self.id) return row
    const known = Math.min(drawn.hidden, lastLogIndex(views[i]!.disk))
    return {
      ...row,
      front: known > 0 ? `up to ${known}` : '',
      isHearsay: true as const,
      end: row.barAfter > 0 ? `${row.barAfter}?` : '?',
    }
  })
  return { ...drawn, rows }
}

/** Reconstructs another server's state from what `viewer` can infer. */
function inferPeerView(viewer: View, id: string, heard: ReceivedMessage | null): View {
  const { disk: own, memory } = viewer
  const m = heard === null ? null : (heard.message as RaftMessage)
  const counted = memory?.role === 'leader' ? (memory.matchIndex[id] ?? 0) : 0
  const length = Math.max(counted, m === null ? 0 : sameUpTo(m, own))
  const log = own.log.slice(0, Math.max(0, length - compactedIndex(own)))
  const commitIndex = m?.type === 'AppendEntries' ? Math.min(m.leaderCommit, length) : 0
  return {
    ...viewer,
    id,
    up: true,
    paused: false,
    disk: { currentTerm: 0, votedFor: null, log, compacted: { index: length - log.length, term: 0 } },
    memory: {
      ...freshMemory(0, configurationAt(own, length, initialVotersOf(viewer.plan, []))),
      commitIndex,
    },
    unsyncedWrites: 0,
    syncedLengths: { log: log.length },
    timers: {},
  }
}

/**
 * Returns the highest index up to which the sender's log must match the viewing server's log (`own`), judging by this
 * message.
 */
function sameUpTo(m: RaftMessage, own: Disk): number {
  switch (m.type) {
    case 'AppendEntries':
      return agrees(own, m.prevLogIndex, m.prevLogTerm)
        ? Math.min(lastLogIndex(own), m.prevLogIndex + m.entries.length)
        : 0
    case 'RequestVote':
    case 'RequestPreVote':
      return agrees(own, m.lastLogIndex, m.lastLogTerm) ? m.lastLogIndex : 0
    case 'AppendEntriesReply':
      return m.success && m.term === own.currentTerm ? Math.min(lastLogIndex(own), m.matchIndex) : 0
    default:
      return 0
  }
}

/**
 * Whether the log has an entry with this index and term. By Log Matching (§5.3), all earlier entries then match too.
 */
function agrees(own: Disk, index: number, term: number): boolean {
  return index === 0 || (index <= lastLogIndex(own) && termAt(own, index) === term)
}

// Client requests that the node has seen.

/**
 * Lists the client requests that this server received, and the server's replies. Each request's duration is measured
 * from its arrival at the server.
 */
function operations({ heard, sent }: OwnPast): readonly OperationPicture[] {
  const asked = new Map<string, OperationPicture>()
  for (const { from, message, atUs } of heard) {
    const m = message as RaftMessage
    if (m.type !== 'ClientRequest' && m.type !== 'ClientQuery') continue
    const key = `${from} ${m.sequenceNum}`
    if (asked.has(key) || ('op' in m && m.op === 'register')) continue
    const fresh = {
      invokedUs: atUs,
      completedUs: null,
      outcome: 'pending',
      answer: 'no answer yet',
      broken: null,
    } as const
    asked.set(key, { id: asked.size, client: from, label: requestText(m), ...fresh })
  }
  for (const { to, message, atUs } of sent) {
    const m = message as RaftMessage
    const operation = m.type === 'ClientReply' ? asked.get(`${to} ${m.sequenceNum}`) : undefined
    if (operation === undefined || m.type !== 'ClientReply' || m.status === 'REGISTERED') continue
    asked.set(`${to} ${m.sequenceNum}`, { ...operation, completedUs: atUs, ...replyOutcomeOf(m) })
  }
  return [...asked.values()]
}

function replyOutcomeOf({ status, response }: ClientReply): Pick<OperationPicture, 'outcome' | 'answer'> {
  if (status === 'NOT_LEADER') return { outcome: 'fail', answer: 'not the leader' }
  if (status === 'SESSION_EXPIRED') return { outcome: 'unknown', answer: 'session expired' }
  return { outcome: 'ok', answer: typeof response === 'object' ? 'OK' : String(response) }
}
