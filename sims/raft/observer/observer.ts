// Checks the guarantees after every event. Only the node that handled the event is examined, and only if its state
// changed. The checks have no false positives, because they use recorded facts rather than heuristics.

import { compactedIndex, entryAt, lastLogIndex, termAt } from '../protocol/log.ts'
import type { Disk } from '../protocol/state.ts'
import { isRunning } from '../protocol/state.ts'
import { MAX_ENTRIES_PER_MESSAGE } from '../settings.ts'
import type { Observer, Report, ServerView, WorldView } from '../system.ts'
import { onApplied } from './appliedChecks.ts'
import { watchClient } from './clientChecks.ts'
import { auditWrites } from './durability.ts'
import { checkLeaderAppendOnly, onElected } from './leaderChecks.ts'
import { checkLiveness, recordServerFaults } from './liveness.ts'
import { checkChange, checkDeposed, configurationOf, watchTransfer } from './memberChecks.ts'
import { freshServerMemo, isSameEntry, type ServerMemo, type Truth } from './truth.ts'

export const observer: Observer = {
  start: (nodes) => ({
    servers: nodes.map((node) =>
      node.process === 'server' ? freshServerMemo(configurationOf(node, nodes)) : null,
    ),
    clients: nodes.map((node) =>
      node.process === 'client' ? { finished: -1, operation: -1, floor: 0 } : null,
    ),
    leaders: {},
    seen: [],
    committed: [],
    latest: {},
    told: {},
    executed: {},
    sessions: {},
    timeUs: null,
    sessionSum: 0,
    ledTerm: 0,
    newestTerm: { term: 0, candidate: null },
    deposal: null,
    handover: null,
    ackedIndex: 0,
    ackedOperation: -1,
    acked: [],
    duplicates: {},
    hasDiverged: false,
    wrong: [],
    reignUs: 0,
    nextCheckUs: 0,
    patience: { progressUs: 0, quorumUs: 0, electionUs: 0 },
  }),

  after(state, world, node, report) {
    if (world.nowUs >= state.nextCheckUs || world.nowUs === world.disturbedUs)
      checkLiveness(state, world, report)
    const view = world.nodes[node]!
    if (view.process === 'client') return watchClient(state, world, view, state.clients[node]!, report)
    const memo = state.servers[node]!
    if (hasChanged(memo, view)) watchServer(state, world, view, memo, report)
    if (memo.leads && isRunning(view) && view.memory.transfer !== null) watchTransfer(state, world, view)
  },
}

function hasChanged(memo: ServerMemo, view: ServerView): boolean {
  const { disk, memory } = view
  const { log } = disk
  if (log.length !== memo.length - memo.compacted || disk.currentTerm !== memo.term || view.up !== memo.up)
    return true
  if (memory === null) return false
  if (memory.lastApplied !== memo.lastApplied || (memory.role === 'leader') !== memo.leads) return true
  return log.length > 0 && log[log.length - 1]!.term !== memo.last!.term
}

function watchServer(
  state: Truth,
  world: WorldView,
  view: ServerView,
  memo: ServerMemo,
  report: Report,
): void {
  const { disk } = view
  const leads = isRunning(view) && view.memory.role === 'leader'
  const lastApplied: number = isRunning(view) ? view.memory.lastApplied : 0
  const isAnew = view.up !== memo.up || compactedIndex(disk) !== memo.compacted
  const changedFrom = isAnew ? compactedIndex(disk) + 1 : firstChange(state, memo, disk)
  if (leads && memo.up) checkLeaderAppendOnly(memo, view, report)
  checkLogMatching(state, view, changedFrom, report)
  trackCrash(memo, view, lastApplied)
  if (!view.up) memo.replaced = null
  else if (!isAnew && changedFrom <= memo.length)
    memo.replaced = Object.freeze({ firstIndex: changedFrom, atUs: world.nowUs })
  const isElected = leads && !(memo.leads && memo.term === disk.currentTerm)
  if (isElected) {
    onElected(state, view, report)
    memo.keepsTime = true
    recordServerFaults(world, view, memo)
  }
  if (!view.up || (disk.currentTerm > memo.term && disk.votedFor === view.id)) memo.mayBeBacklogged = false
  if (disk.currentTerm > state.newestTerm.term)
    state.newestTerm = { term: disk.currentTerm, candidate: view.id }
  if (memo.leads && !leads && isRunning(view)) checkDeposed(state, view, memo, report)
  if (isElected || leads !== memo.leads) state.reignUs = world.nowUs
  // Check commits before updating `memo.configuration`: a leader commits under the old configuration, and may append
  // the next configuration in the same event.
  if (lastApplied > memo.lastApplied && isRunning(view)) onApplied(state, world, view, memo, report)
  if (isAnew || isReconfigured(memo, disk, changedFrom)) {
    const configuration = configurationOf(view, world.nodes)
    if (leads && configuration.index > memo.length)
      checkChange(state, world, view, memo.configuration, configuration, report)
    memo.configuration = configuration
  }
  if (isElected || !view.up) auditWrites(state, world)
  updateMemo(memo, view, leads, lastApplied, changedFrom)
}

function isReconfigured(memo: ServerMemo, disk: Disk, changedFrom: number): boolean {
  for (let index = lastLogIndex(disk); index >= changedFrom; index--)
    if (entryAt(disk, index).op === 'configure') return true
  return memo.configuration.index >= changedFrom
}

/**
 * The first log index whose entry changed in this event. One event changes at most the last `MAX_ENTRIES_PER_MESSAGE`
 * entries.
 */
function firstChange(state: Truth, memo: ServerMemo, disk: Disk): number {
  const last = Math.min(lastLogIndex(disk), memo.length)
  // The previous last entry is still the same object, so the log has only grown.
  if (last === memo.length && last > memo.compacted && entryAt(disk, last) === memo.last) return last + 1
  let index = Math.max(memo.compacted + 1, lastLogIndex(disk) - MAX_ENTRIES_PER_MESSAGE)
  while (index <= last && termAt(disk, index) === knownTerm(state, memo, index)) index++
  return index
}

function knownTerm(state: Truth, memo: ServerMemo, index: number): number | undefined {
  return index <= memo.lastApplied
    ? state.committed[index - 1]?.entry.term
    : memo.tail[index - memo.lastApplied - 1]
}

function trackCrash(memo: ServerMemo, { up, disk }: ServerView, lastApplied: number): void {
  // A term of 0 means that the disk was wiped. The server lost all entries, synced or not, so no crash record is kept.
  if (!up && disk.currentTerm === 0) memo.crash = null
  else if (!up && memo.up)
    memo.crash = Object.freeze({ applied: memo.lastApplied, lastIndex: memo.length, lastEntry: memo.last })
  else if (memo.up && (lastApplied > memo.lastApplied || lastLogIndex(disk) !== memo.length))
    memo.crash = null
}

function updateMemo(
  memo: ServerMemo,
  view: ServerView,
  leads: boolean,
  lastApplied: number,
  changedFrom: number,
): void {
  const { disk } = view
  const length = lastLogIndex(disk)
  const isExtended = lastApplied === memo.lastApplied && changedFrom > memo.length && length > memo.length
  const from = isExtended ? memo.length : lastApplied
  if (!isExtended) memo.tail = []
  for (let index = from + 1; index <= length; index++) memo.tail.push(termAt(disk, index) ?? 0)
  memo.up = view.up
  memo.leads = leads
  memo.term = disk.currentTerm
  memo.lastApplied = lastApplied
  memo.compacted = compactedIndex(disk)
  memo.length = length
  memo.last = disk.log.at(-1) ?? null
}

/**
 * Checks Log Matching (Figure 3) by induction. If entries with the same index and term always have the same command and
 * the same preceding term, then two logs that agree on one entry agree on all earlier entries.
 */
function checkLogMatching(state: Truth, view: ServerView, from: number, report: Report): void {
  for (let index = from; index <= lastLogIndex(view.disk); index++) {
    const entry = entryAt(view.disk, index)
    const prevTerm = termAt(view.disk, index - 1)!
    const first = state.seen[index - 1] ?? null
    let seen = first
    while (seen !== null && seen.entry.term !== entry.term) seen = seen.other
    if (seen === null) state.seen[index - 1] = Object.freeze({ entry, prevTerm, other: first })
    else if (seen.prevTerm !== prevTerm || !isSameEntry(seen.entry, entry))
      report.violate('logMatching', view.id, index, entry.term)
  }
}
