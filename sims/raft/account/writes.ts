// Describes what became of a write whose client gave up.

import { type AccountView, mayStillArrive, milliseconds, type Operation } from '../../../src/kit/index.ts'
import { isSameEntry } from '../observer/truth.ts'
import { compactedIndex, entryAt } from '../protocol/log.ts'
import { isJsonEqual, isRegistered } from '../protocol/machine.ts'
import type { Entry } from '../protocol/state.ts'
import type { RaftSystem, ServerView } from '../system.ts'

type View = AccountView<RaftSystem>

export function isEntryOf({ f, key, value, client }: Operation, entry: Entry): boolean {
  return (
    entry.op === f &&
    entry.key === key &&
    isJsonEqual(f === 'cas' ? [entry.expect, entry.value] : entry.value, value) &&
    (entry.clientId.startsWith(client) || isRegistered(entry.clientId))
  )
}

function findCommit(operation: Operation, { truth }: View): View['truth']['committed'][number] | undefined {
  return truth.committed.find(
    ({ entry, atUs, isExecuted }) => isExecuted && atUs >= operation.invokedUs && isEntryOf(operation, entry),
  )
}

/** Describes a write that was committed long before its client heard so, by the leader that had appended it. */
export function describeEarlyCommit(operation: Operation, view: View): string | null {
  const commit = findCommit(operation, view)
  if (commit === undefined || view.truth.hasDiverged || commit.term !== commit.entry.term) return null
  return view.nowUs - commit.atUs < view.settings.clientTimeoutUs / 2
    ? null
    : `${view.truth.leaders[`t${commit.term}`]} had already committed it at ${milliseconds(commit.atUs)} ms`
}

export function resolution(operation: Operation, view: View): string | null {
  const { committed, leaders, hasDiverged } = view.truth
  if (hasDiverged) return null
  const commit = findCommit(operation, view)
  if (commit !== undefined) {
    const when = commit.atUs > operation.completedUs! ? 'after' : 'before'
    return `took effect: ${leaders[`t${commit.term}`]} committed it ${when} ${operation.client} gave up`
  }
  const copies = findUncommittedCopies(operation, view)
  const lastTerm = committed.at(-1)?.entry.term ?? 0
  const canCommit = copies.some(({ index, term }) => index > committed.length && term >= lastTerm)
  const isKept = view.broken?.noTruncate && copies.length > 0
  if (canCommit || isKept || mayStillBeAccepted(operation, view)) return null
  return copies.length === 0
    ? 'never took effect: no leader accepted it'
    : `never took effect: ${leaders[`t${copies[0]!.term}`]} appended it, but a later leader did not have that entry`
}

function findUncommittedCopies(operation: Operation, { truth }: View): { index: number; term: number }[] {
  return truth.seen.flatMap((first, i) => {
    const chosen = truth.committed[i]?.entry
    const copies = []
    for (let each: typeof first | null = first; each; each = each.other)
      if (isEntryOf(operation, each.entry) && !(chosen && isSameEntry(chosen, each.entry)))
        copies.push({ index: i + 1, term: each.entry.term })
    return copies
  })
}

/**
 * True if a copy of the request may be in flight, or queued at a paused or slow server. Such a copy is harmless once
 * the client's session has executed a later write.
 */
function mayStillBeAccepted({ id, client }: Operation, view: View): boolean {
  const isSuperseded = view.history
    .slice(id + 1)
    .some((each) => each.client === client && each.f !== 'read' && each.outcome === 'ok')
  if (isSuperseded && !view.broken?.noDedup && view.settings.sessionTtlUs === 0) return false
  return mayStillArrive(view, ({ type }) => type === 'ClientRequest')
}

/** A retry appends its request again, but the client is answered when the first copy commits. */
export function findFirstCopy({ disk }: ServerView, index: number): number {
  const { clientId, sequenceNum, value } = entryAt(disk, index)
  return (
    compactedIndex(disk) +
    1 +
    disk.log.findIndex(
      (each) => each.clientId === clientId && each.sequenceNum === sequenceNum && each.value === value,
    )
  )
}
