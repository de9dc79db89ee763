// Describes what became of a write whose client gave up, and how stale reads and lost writes came about.

import { type AccountView, listNodes, majoritySize, type Operation } from '../../../src/kit/index.ts'
import { isSameEntry, type StaleRead } from '../observer/truth.ts'
import { majorityOf } from '../protocol/configuration.ts'
import { isJsonEqual, isRegistered } from '../protocol/machine.ts'
import type { Entry } from '../protocol/state.ts'
import type { RaftSystem } from '../system.ts'
import { latestConfiguration, serversIn } from '../view/members.ts'

type View = AccountView<RaftSystem>

const LOSS_TOPICS = ['lostWrites', 'noLostWrite', 'leaderCompleteness']

function isEntryOf({ f, key, value, client }: Operation, entry: Entry): boolean {
  return (
    entry.op === f &&
    entry.key === key &&
    isJsonEqual(f === 'cas' ? [entry.expect, entry.value] : entry.value, value) &&
    (entry.clientId.startsWith(client) || isRegistered(entry.clientId))
  )
}

export function resolution(operation: Operation, view: View): string | null {
  const { committed, leaders, hasDiverged } = view.truth
  if (hasDiverged) return null
  const commit = committed.find(
    ({ entry, atUs, isExecuted }) => isExecuted && atUs >= operation.invokedUs && isEntryOf(operation, entry),
  )
  if (commit !== undefined) {
    const when = commit.atUs > operation.completedUs! ? 'after' : 'before'
    return `took effect: ${leaders[`t${commit.term}`]} committed it ${when} ${operation.client} gave up`
  }
  const copies = findUncommittedCopies(operation, view)
  const lastTerm = committed.at(-1)?.entry.term ?? 0
  const canCommit = copies.some(({ index, term }) => index > committed.length && term >= lastTerm)
  if (canCommit || mayStillArrive(operation, view)) return null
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
function mayStillArrive({ id, client }: Operation, view: View): boolean {
  const isSuperseded = view.history
    .slice(id + 1)
    .some((each) => each.client === client && each.f !== 'read' && each.outcome === 'ok')
  if (isSuperseded && !view.broken?.noDedup && view.settings.sessionTtlUs === 0) return false
  return (
    view.faults.some(({ command }) => ['pause', 'slow', 'hold'].includes(command.kind)) ||
    view.inFlight?.().some(({ message }) => message.type === 'ClientRequest') === true
  )
}

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (LOSS_TOPICS.includes(topic)) return explainLoss(view)
  if (topic !== 'staleReads' && topic !== 'freshReads') return null
  const read = view.truth.staleReads.find((each) => each.row === row)
  return (read && explainStaleRead(read, view)) ?? explainDivergedRead(view)
}

function explainDivergedRead({ truth, settings }: View): string | null {
  return truth.hasDiverged && settings.reads !== 'local' && settings.reads !== 'lease'
    ? 'Servers committed different entries at the same log index, so a read could miss an acknowledged write.'
    : null
}

function explainStaleRead({ server, successor, isCutOff }: StaleRead, { settings }: View): string | null {
  if (settings.reads !== 'local' && settings.reads !== 'lease') return null
  const check = settings.reads === 'lease' ? 'trusted its lease' : 'answered from its own state'
  if (successor !== null)
    return `${server} ${check} without confirming that it was still the leader. ${successor} had replaced it.`
  const lag = isCutOff ? 'was cut off from the leader' : 'had not yet applied the latest write'
  return settings.reads === 'local'
    ? `${server} ${check}, but ${lag}. Local reads do not check for that.`
    : null
}

function explainLoss({ nodes, truth, broken = {} }: View): string | null {
  const { voters } = latestConfiguration(serversIn(nodes))
  const quorum = majorityOf(voters, broken)
  const rules = Object.keys(broken).filter((rule) => broken[rule])
  if (rules.join() === 'quorumTooSmall' && quorum < majoritySize(voters.length))
    return `Quorums of ${quorum} of ${voters.length} need not overlap, so a leader was elected, or stayed in office, without another leader’s commits.`
  const liars = nodes.filter((_, i) => truth.servers[i]?.wasLiedTo).map(({ id }) => id)
  if (liars.length === 0 || rules.length > 0) return null
  return `Fsync was ignored on ${listNodes(liars)}, so a crash erased copies that had counted toward a commit. A server without the entry could then win an election.`
}
