// Checks on leaders: there is at most one leader per term, a leader has every committed entry, and a leader never
// removes an entry from its log.

import { toScalar } from '../protocol/apply.ts'
import { isRunning } from '../protocol/state.ts'
import type { Report, ServerView, WorldView } from '../system.ts'
import { containsEntry, type ServerMemo, type Truth } from './truth.ts'

/** Checks Leader Append-Only (Figure 3): the leader must still have the entries that it had before this event. */
export function checkLeaderAppendOnly(memo: ServerMemo, view: ServerView, report: Report): void {
  if (memo.last === null || containsEntry(view.disk, memo.length, memo.last)) return
  report.violate('leaderAppendOnly', view.id, view.disk.currentTerm, memo.length)
}

/** Checks Election Safety and Leader Completeness (Figure 3) when a server becomes leader. */
export function onElected(state: Truth, view: ServerView, report: Report): void {
  const term: number = view.disk.currentTerm
  state.ledTerm = Math.max(state.ledTerm, term)
  const first = state.leaders[`t${term}`]
  if (first === undefined) state.leaders[`t${term}`] = view.id
  else if (first !== view.id) report.violate('electionSafety', term, first, view.id)
  checkLeaderCompleteness(state, view, report)
}

/**
 * Checks that the leader has the entries committed in lower terms. By Log Matching, checking the last of those entries
 * is sufficient.
 */
function checkLeaderCompleteness(state: Truth, view: ServerView, report: Report): void {
  const term: number = view.disk.currentTerm
  let index = state.committed.length
  while (index > 0 && state.committed[index - 1]!.term >= term) index--
  if (index === 0) return
  const { entry, term: committedIn } = state.committed[index - 1]!
  if (!containsEntry(view.disk, index, entry))
    report.violate('leaderCompleteness', view.id, term, index, committedIn)
  const { ackedIndex } = state
  if (
    ackedIndex > 0 &&
    ackedIndex <= index &&
    !containsEntry(view.disk, ackedIndex, state.committed[ackedIndex - 1]!.entry)
  )
    reportLostWrite(state, view, report)
}

export function reportLostWrite(state: Truth, view: ServerView, report: Report): void {
  const { ackedIndex, ackedOperation, committed } = state
  const { key, value } = committed[ackedIndex - 1]!.entry
  const text = `${key}=${toScalar(value)}`
  report.violate('noLostWrite', ackedOperation, text, view.id, ackedIndex)
}

/**
 * Checks that every leader of a higher term has the newly committed entry, even if that leader was elected before the
 * commit.
 */
export function checkLeadersOfHigherTerms(
  state: Truth,
  world: WorldView,
  term: number,
  report: Report,
): void {
  for (const view of world.nodes)
    if (isRunning(view) && view.disk.currentTerm > term && view.memory.role === 'leader')
      checkLeaderCompleteness(state, view, report)
}
