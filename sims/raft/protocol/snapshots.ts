// Log compaction (§7; dissertation §5.1): each server independently snapshots its state machine and discards the
// entries that the snapshot covers. Also handles InstallSnapshot (Figure 13) on a follower that needs compacted
// entries.

import type { NodeId } from '../../../src/kit/index.ts'
import { applyCommitted } from './apply.ts'
import { adoptConfiguration, ownConfigurationAt } from './configuration.ts'
import { compactedIndex, discardThrough, lastLogIndex, termAt } from './log.ts'
import { copyOfMachine } from './machine.ts'
import type { InstallSnapshot } from './messages.ts'
import { followLeader } from './roles.ts'
import { persist, type RaftCtx, type Snapshot, type State } from './state.ts'

export function snapshotOf({ disk, memory }: State, ctx: RaftCtx): Snapshot {
  const lastIndex = memory.lastApplied
  const machine = copyOfMachine(memory.machine)
  if (ctx.broken.forgetsSessions === true) machine.sessions = {}
  const configuration = ownConfigurationAt(disk, lastIndex, ctx)
  return Object.freeze({ lastIndex, lastTerm: termAt(disk, lastIndex)!, configuration, machine })
}

/**
 * Saves a snapshot and discards the entries that it covers. Both writes share one sync, so they are atomic across a
 * crash.
 */
export function compact(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  const { lastApplied } = memory
  if (lastApplied <= (disk.snapshot?.lastIndex ?? 0) || lastApplied > lastLogIndex(disk))
    return ctx.note('nothingToCompact', lastApplied)
  const snapshot = snapshotOf(state, ctx)
  memory.unsavedSnapshot = ctx.broken.compactsInTwoSyncs === true ? snapshot : null
  if (memory.unsavedSnapshot === null) ctx.write('snapshot', snapshot)
  const through = Math.max(compactedIndex(disk), lastApplied - (ctx.settings.trailingEntries ?? 0))
  ctx.note(
    memory.unsavedSnapshot === null ? 'compacted' : 'discardedFirst',
    lastApplied,
    through - compactedIndex(disk),
  )
  discardThrough(disk, through, termAt(disk, through)!, ctx)
}

/** Saves the snapshot in a second sync. Reached only if the `compactsInTwoSyncs` bug is enabled. */
export function saveSnapshotLate({ memory }: State, snapshot: Snapshot, ctx: RaftCtx): void {
  ctx.note('snapshotSavedLate', snapshot.lastIndex)
  ctx.write('snapshot', snapshot)
  memory.unsavedSnapshot = null
  ctx.sync()
}

/**
 * Restores the state machine at startup or after an install. Entries covered by the snapshot count as committed and
 * applied.
 */
export function loadSnapshot({ disk, memory }: State): void {
  if (disk.snapshot !== undefined) memory.machine = copyOfMachine(disk.snapshot.machine)
  memory.commitIndex = Math.max(disk.snapshot?.lastIndex ?? 0, compactedIndex(disk))
  memory.lastApplied = memory.commitIndex
}

export function onInstallSnapshot(state: State, from: NodeId, m: InstallSnapshot, ctx: RaftCtx): void {
  const { disk, memory } = state
  const isCurrent = m.term === disk.currentTerm
  if (isCurrent) followLeader(state, from, ctx)
  else ctx.note('snapshotRefused', from, m.term, disk.currentTerm) // Figure 13, rule 1
  const isDone = isCurrent && (isInstallUnnecessary(state, from, m, ctx) || receiveChunk(state, from, m, ctx))
  persist(ctx)
  ctx.send(from, {
    type: 'InstallSnapshotReply',
    term: disk.currentTerm,
    lastIncludedIndex: m.lastIncludedIndex,
    offset: receivedOf(state, m).length,
    matchIndex: isDone ? memory.commitIndex : 0,
  })
}

/**
 * Whether installing the snapshot can be skipped. If the server already has the snapshot's last entry, it keeps all
 * later entries (Figure 13, rule 6), because it may have acknowledged them.
 */
function isInstallUnnecessary(state: State, from: NodeId, m: InstallSnapshot, ctx: RaftCtx): boolean {
  const { disk, memory } = state
  if (ctx.broken.oldSnapshotWins === true) return false
  if (m.lastIncludedIndex <= memory.commitIndex) {
    ctx.note('snapshotOld', from, m.lastIncludedIndex, memory.commitIndex)
    return true
  }
  if (termAt(disk, m.lastIncludedIndex) !== m.lastIncludedTerm) return false
  ctx.note('snapshotInLog', from, m.lastIncludedIndex)
  memory.commitIndex = m.lastIncludedIndex
  applyCommitted(state, ctx)
  return true
}

function receivedOf({ memory: { incoming } }: State, m: InstallSnapshot): InstallSnapshot['data'] {
  return incoming?.term === m.term && incoming.lastIndex === m.lastIncludedIndex ? incoming.data : []
}

/** Stores a snapshot chunk (Figure 13, rules 2 to 4). Returns true if it was the last chunk. */
function receiveChunk(state: State, from: NodeId, m: InstallSnapshot, ctx: RaftCtx): boolean {
  const received = receivedOf(state, m)
  if (m.offset !== received.length) {
    ctx.note('chunkOutOfTurn', from, m.lastIncludedIndex, m.offset, received.length)
    return false
  }
  const data = [...received, ...m.data]
  state.memory.incoming = m.done ? null : { term: m.term, lastIndex: m.lastIncludedIndex, data }
  if (m.rest === null) {
    ctx.note('chunkStored', from, m.lastIncludedIndex, data.length)
    return false
  }
  const { configuration, ...others } = m.rest
  const machine = copyOfMachine({ values: Object.fromEntries(data), ...others })
  install(
    state,
    from,
    { lastIndex: m.lastIncludedIndex, lastTerm: m.lastIncludedTerm, configuration, machine },
    ctx,
  )
  return true
}

/**
 * Installs the snapshot. Figure 13, rules 7 and 8: "discard the entire log", "reset state machine using snapshot
 * contents".
 */
function install(state: State, from: NodeId, snapshot: Snapshot, ctx: RaftCtx): void {
  const { disk, memory } = state
  const { lastIndex, lastTerm } = snapshot
  const rivalTerm = ctx.broken.keepsRivalTail === true ? (termAt(disk, lastIndex) ?? 0) : 0
  if (rivalTerm > 0) ctx.note('rivalTailKept', from, lastIndex, rivalTerm, lastTerm)
  else {
    ctx.note('snapshotInstalled', from, lastIndex, disk.log.length)
    ctx.truncate('log', 0)
  }
  discardThrough(disk, lastIndex, rivalTerm > 0 ? rivalTerm : lastTerm, ctx)
  ctx.write('snapshot', Object.freeze(snapshot))
  memory.unsavedSnapshot = null
  loadSnapshot(state)
  adoptConfiguration(state, ctx)
}
