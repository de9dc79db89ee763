// Leader-side replication to each follower (§5.3; dissertation §10.2.2). A follower is in one of three modes:
// - probe: the leader sends entries from nextIndex, and changes nextIndex only when a reply arrives. This mode also
// replaces replicate mode if pipelining is off.
// - replicate: the logs are known to match. nextIndex advances as entries are sent, with several messages in flight.
// - snapshot: the next entry has been compacted. The snapshot is sent in chunks, and heartbeats carry no entries.

import type { NodeId } from '../../../src/kit/index.ts'
import { isMember } from './configuration.ts'
import { compactedIndex, entriesFrom, lastLogIndex, NO_ENTRIES, termAt } from './log.ts'
import type { AppendEntries, InstallSnapshotReply } from './messages.ts'
import { snapshotOf } from './snapshots.ts'
import type { Entry, Progress, RaftCtx, State } from './state.ts'

type Installing = Extract<Progress, { mode: 'snapshot' }>

const PROBE: Progress = Object.freeze({ mode: 'probe' })

/** Starts replicating to members that this leader does not track yet. A promoted learner keeps its progress. */
export function trackMembers({ memory }: State, nextIndex: number, ctx: RaftCtx): void {
  for (const id of ctx.peers) {
    if (!isMember(memory.configuration, id) || memory.followers.includes(id)) continue
    memory.followers.push(id)
    memory.nextIndex[id] = nextIndex
    memory.matchIndex[id] = 0
    memory.sentIndex[id] = 0
    memory.ackedRound[id] = 0
    memory.progress[id] = PROBE
  }
}

export function untrack({ memory }: State, ids: readonly NodeId[]): void {
  const { nextIndex, matchIndex, sentIndex, ackedRound, progress } = memory
  for (const record of [nextIndex, matchIndex, sentIndex, ackedRound, progress])
    for (const id of ids) delete record[id]
  memory.followers = memory.followers.filter((id) => !ids.includes(id))
}

/** Sends the follower its next entries or snapshot chunk, or else a heartbeat. */
export function sendTo(state: State, to: NodeId, ctx: RaftCtx): void {
  const { disk, memory } = state
  const progress = memory.progress[to]!
  const nextIndex = memory.nextIndex[to]!
  if (progress.mode === 'snapshot') return awaitInstall(state, to, progress, ctx)
  // Return to probe mode if pipelining has been turned off since the follower entered replicate mode.
  if (progress.mode === 'replicate' && ctx.settings.pipelineDepth === 0)
    return probeFrom(state, to, memory.matchIndex[to]! + 1, ctx)
  if (nextIndex <= compactedIndex(disk)) return beginInstall(state, to, ctx)
  // If the pipeline window is full, send an empty message. If the earlier messages were lost, the follower rejects the
  // empty message, which reveals the loss.
  const isFull = progress.mode === 'replicate' && !hasRoom(progress, ctx)
  const entries = isFull ? NO_ENTRIES : entriesFrom(disk, nextIndex, ctx.settings.maxEntriesPerMessage)
  const sentIndex = nextIndex - 1 + entries.length
  memory.sentIndex[to] = sentIndex
  sendEntries(state, to, nextIndex - 1, entries, ctx)
  if (progress.mode !== 'replicate' || entries.length === 0) return
  memory.nextIndex[to] = sentIndex + 1
  progress.inFlight.push(sentIndex)
}

function hasRoom(progress: Progress, ctx: RaftCtx): boolean {
  return progress.mode === 'replicate' && progress.inFlight.length < ctx.settings.pipelineDepth
}

function sendEntries(
  { disk, memory }: State,
  to: NodeId,
  prevLogIndex: number,
  entries: readonly Entry[],
  ctx: RaftCtx,
): void {
  const message: AppendEntries = {
    type: 'AppendEntries',
    term: disk.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(disk, prevLogIndex)!,
    entries,
    leaderCommit: memory.commitIndex,
    round: memory.round,
  }
  if (memory.isAheadOfDisk) ctx.sendAtOnce(to, message)
  else ctx.send(to, message)
}

/**
 * Called when the follower has acknowledged entries up to `matchIndex`. Sends further entries unless the
 * acknowledgement is a duplicate.
 */
export function sendAfter(state: State, to: NodeId, matchIndex: number, ctx: RaftCtx): void {
  const { disk, memory } = state
  const progress = memory.progress[to]!
  const isPipelined = ctx.settings.pipelineDepth > 0
  // A duplicate reply must not trigger a send. Otherwise duplicate messages would multiply, and catching up a follower
  // that is far behind would cause a message storm.
  const isNew = matchIndex >= memory.nextIndex[to]!
  if (
    progress.mode === 'snapshot' &&
    matchIndex < Math.min(progress.snapshot.lastIndex, compactedIndex(disk))
  )
    return
  if (isNew) {
    memory.nextIndex[to] = matchIndex + 1
    if (isPipelined) memory.progress[to] = { mode: 'replicate', inFlight: [] }
    else if (progress.mode !== 'probe') memory.progress[to] = PROBE
  } else if (progress.mode === 'replicate')
    progress.inFlight = progress.inFlight.filter((index) => index > matchIndex)
  if (isPipelined)
    while (hasRoom(memory.progress[to]!, ctx) && memory.nextIndex[to]! <= lastLogIndex(disk))
      sendTo(state, to, ctx)
  else if (isNew && memory.sentIndex[to]! < lastLogIndex(disk)) sendTo(state, to, ctx)
}

export function probeFrom(state: State, to: NodeId, nextIndex: number, ctx: RaftCtx): void {
  state.memory.progress[to] = PROBE
  state.memory.nextIndex[to] = nextIndex
  sendTo(state, to, ctx)
}

// InstallSnapshot, the sender's side (§7).

/**
 * Starts sending a snapshot. The leader retains this snapshot until the transfer completes, even if the leader takes a
 * newer snapshot in the meantime.
 */
function beginInstall(state: State, to: NodeId, ctx: RaftCtx): void {
  const { disk, memory } = state
  const isSaved = disk.snapshot !== undefined && disk.snapshot.lastIndex >= compactedIndex(disk)
  const snapshot = isSaved ? disk.snapshot : snapshotOf(state, ctx)
  ctx.note('sendsSnapshot', to, snapshot.lastIndex, memory.nextIndex[to]!)
  memory.sentIndex[to] = 0
  sendChunk(state, to, { snapshot, offset: 0 }, ctx)
}

function sendChunk(
  { disk, memory }: State,
  to: NodeId,
  { snapshot, offset }: Pick<Installing, 'snapshot' | 'offset'>,
  ctx: RaftCtx,
): void {
  const { values, ...others } = snapshot.machine
  const all = Object.entries(values)
  const data = all.slice(offset, offset + (ctx.settings.keysPerChunk ?? all.length))
  const done = offset + data.length >= all.length
  memory.progress[to] = { mode: 'snapshot', snapshot, offset, sentUs: ctx.now() }
  ctx.send(to, {
    type: 'InstallSnapshot',
    term: disk.currentTerm,
    lastIncludedIndex: snapshot.lastIndex,
    lastIncludedTerm: snapshot.lastTerm,
    offset,
    data,
    done,
    rest: done ? { configuration: snapshot.configuration, ...others } : null,
  })
}

/**
 * Sends a heartbeat, and resends the current chunk if it is still unacknowledged after an election timeout. The chunk
 * or its reply may have been lost, or the follower may have crashed.
 */
function awaitInstall(state: State, to: NodeId, progress: Installing, ctx: RaftCtx): void {
  sendEntries(state, to, 0, NO_ENTRIES, ctx)
  const waitedUs = ctx.now() - progress.sentUs
  if (waitedUs < ctx.settings.electionMinUs || ctx.broken.waitsForInstall === true) return
  ctx.note('snapshotUnanswered', to, waitedUs)
  if (progress.offset === 0) beginInstall(state, to, ctx)
  else sendChunk(state, to, progress, ctx)
}

/** Continues from the offset in the follower's reply. Offset 0 means that the follower has lost its earlier chunks. */
export function onChunkStored(state: State, from: NodeId, m: InstallSnapshotReply, ctx: RaftCtx): void {
  const progress = state.memory.progress[from]
  if (progress?.mode !== 'snapshot' || progress.snapshot.lastIndex !== m.lastIncludedIndex) return
  if (m.offset === 0 && progress.offset > 0) return beginInstall(state, from, ctx)
  if (m.offset <= progress.offset) return
  ctx.note('sendsChunk', from, m.lastIncludedIndex, m.offset)
  sendChunk(state, from, { snapshot: progress.snapshot, offset: m.offset }, ctx)
}
