// Explains what a server lost in a crash, and what it still has to rebuild after a restart.

import { listNodes, milliseconds } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, type Log, lastLogIndex } from '../protocol/log.ts'
import { isWrite } from '../protocol/machine.ts'
import type { Entry } from '../protocol/state.ts'
import type { NodeView, PictureView, RunningServer, ServerView } from '../system.ts'
import { entryText, isSameRequest, operationLabel } from './entryText.ts'
import { serversIn } from './members.ts'

const CRASH_SHOWN_US = 10_000_000
/** Limits how many log entries are scanned, so that the cost of drawing a frame stays constant. */
const MAX_SCANNED_ENTRIES = 64

function findCrashTime(id: string, { faults }: PictureView): number | null {
  return faults.find(({ command }) => command.kind === 'crash' && command.node === id)?.sinceUs ?? null
}

/** Explains why a former leader's disk lacks writes that it appended in its term. */
export function explainUnsyncedWrites(node: ServerView, view: PictureView): string | null {
  const { id, disk } = node
  const crashedUs = findCrashTime(id, view)
  if (crashedUs !== null && view.nowUs - crashedUs > CRASH_SHOWN_US) return null
  if (view.truth.leaders[`t${disk.currentTerm}`] !== id || disk.isReplacement) return null
  const writes = listMissingEntries(node, view).filter(isWrite)
  if (writes.length === 0) return null
  const names = [...new Set(writes.map(entryText))]
  const what = names.length > 3 ? `${names.length} writes` : listNodes(names)
  const wasLiedTo = view.truth.servers[view.nodes.findIndex((each) => each.id === id)]!.wasLiedTo
  const cause = wasLiedTo ? 'its disk only pretended to sync' : 'crashed before the disk sync'
  const loss = `${id} had appended ${what} in memory but ${cause}, so it lost ${names.length > 1 ? 'them' : 'it'}`
  return `${loss}. ${describeFate(writes[0]!, lastLogIndex(disk) + 1, view)}`
}

function listMissingEntries({ disk }: ServerView, { truth }: PictureView): Entry[] {
  const entries: Entry[] = []
  while (entries.length < MAX_SCANNED_ENTRIES) {
    let seen = truth.seen[lastLogIndex(disk) + entries.length] ?? null
    while (seen !== null && seen.entry.term !== disk.currentTerm) seen = seen.other
    if (seen === null) break
    entries.push(seen.entry)
  }
  return entries
}

function describeFate(write: Entry, fromIndex: number, { nodes, truth }: PictureView): string {
  const text = entryText(write)
  for (const { id, disk } of serversIn(nodes)) {
    const index = findRequest(disk, write, fromIndex)
    if (index === null) continue
    const { term } = entryAt(disk, index)!
    return term === write.term
      ? `${id} has a copy of ${text}`
      : `A client retry added ${text} as #${index}: the log order is the order of arrival at ${truth.leaders[`t${term}`]}`
  }
  return `No other log has ${text}`
}

function findRequest(log: Log, write: Entry, fromIndex: number): number | null {
  const last = Math.min(lastLogIndex(log), fromIndex + MAX_SCANNED_ENTRIES)
  for (let index = Math.max(fromIndex, compactedIndex(log) + 1); index <= last; index++)
    if (isSameRequest(write, entryAt(log, index)!)) return index
  return null
}

/** Explains why a restarted server has not reapplied its committed entries. Shown only on the first such server. */
export function explainUnappliedLog({ id }: RunningServer, { nodes, truth }: PictureView): string | null {
  const first = serversIn(nodes).find((server) => {
    if (server.memory === null || server.paused || server.memory.role === 'leader') return false
    const { disk, memory } = server
    const restored = Math.max(disk.snapshot?.lastIndex ?? 0, compactedIndex(disk))
    const isBehind = Math.min(truth.committed.length, lastLogIndex(disk)) > restored
    return memory.leader === null && memory.commitIndex === restored && isBehind
  })
  return first?.id === id
    ? `The commit index is not saved on disk, so ${id} cannot apply its log until a leader sends it`
    : null
}

/**
 * Explains why a write has no reply: it was sent to a leader that had already crashed, before a new leader was elected.
 */
export function explainUnreceivedWrite({ id, memory }: NodeView<'client'>, view: PictureView): string | null {
  if (!memory?.task || memory.task.op === 'read' || memory.isBackingOff) return null
  const { server, operation } = memory
  const crashedUs = findCrashTime(server, view)
  const request = view.history[operation]!
  if (crashedUs === null || request.invokedUs < crashedUs) return null
  if (server !== view.truth.leaders[`t${view.truth.ledTerm}`]) return null
  return `${server} was already down and never received ${operationLabel(request)}. ${id} waits out a ${milliseconds(view.settings.clientTimeoutUs)} ms timeout`
}
