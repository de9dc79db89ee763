// Describes how lost writes, diverged logs, repeated writes and stale reads came about.

import {
  type AccountView,
  faultsDuring,
  hasFault,
  listNodes,
  majoritySize,
  meanRoundTripUs,
  milliseconds,
  type Operation,
} from '../../../src/kit/index.ts'
import { containsEntry, type StaleRead } from '../observer/truth.ts'
import { assignedValue } from '../protocol/apply.ts'
import { majorityOf } from '../protocol/configuration.ts'
import { isJsonEqual } from '../protocol/machine.ts'
import type { Entry } from '../protocol/state.ts'
import type { RaftSystem } from '../system.ts'
import { latestConfiguration, serversIn } from '../view/members.ts'
import { isEntryOf } from './writes.ts'

type View = AccountView<RaftSystem>

const MAX_NAMED_WRITES = 12
const COULD_WIN = 'A server without the entry could then win an election.'
const RIVAL_LOGS = 'Two leaders of the same term put different entries at the same log index.'

/** How each rule, if it is the only disabled one, loses a committed entry. */
const LOSS_CAUSES: Readonly<Record<string, string>> = {
  ignoresUpToDate: 'Voters did not compare logs, so a server that lacked committed entries won an election.',
  dropsTail:
    'A new leader deleted entries that were committed, because it had not learned of the commit yet.',
  commitsOldTerms:
    'A leader committed an entry of an earlier term by counting its copies. A server with a later last term could still win without it.',
  votesTwice: RIVAL_LOGS,
  voteNotPersisted: RIVAL_LOGS,
  forgetsLog: `A restart erased copies that had counted toward a commit. ${COULD_WIN}`,
}

/** How each rule, if it is the only disabled one, lets two servers win the same term. */
const TWO_LEADER_CAUSES: Readonly<Record<string, string>> = {
  votesTwice: 'A server voted for both candidates, so each counted a majority.',
  voteNotPersisted: 'A server forgot its vote in a crash, and voted again in the same term.',
  quorumTooSmall:
    'Quorums that are smaller than a majority need not overlap, so each candidate found its own.',
}

/** How each rule, if it is the only disabled one, makes servers apply different entries. */
const DIVERGENCE_CAUSES: Readonly<Record<string, string>> = {
  noTruncate:
    'A follower kept an old leader’s uncommitted entry, and applied it in place of the committed one.',
  quorumTooSmall: 'Two leaders each committed with a quorum of their own.',
}

/** How each rule, if it is the only disabled one, lets logs differ although they share an entry's index and term. */
const MISMATCH_CAUSES: Readonly<Record<string, string>> = {
  noTruncate: 'A follower kept entries that conflicted with the leader’s, and appended new ones after them.',
  votesTwice: RIVAL_LOGS,
  voteNotPersisted: RIVAL_LOGS,
}

export function explainHarm(topic: string, row: number, view: View): string | null {
  switch (topic) {
    case 'lostWrites':
      return listLostWrites(row, view) ?? explainLoss(view)
    case 'noLostWrite':
    case 'leaderCompleteness':
      return explainLoss(view)
    case 'electionSafety':
      return TWO_LEADER_CAUSES[listDisabledRules(view).join()] ?? null
    case 'stateMachineSafety':
      return (
        explainIncompleteLeader(view, 'reused their log indexes for other entries') ??
        DIVERGENCE_CAUSES[listDisabledRules(view).join()] ??
        null
      )
    case 'logMatching':
      return MISMATCH_CAUSES[listDisabledRules(view).join()] ?? null
    case 'catchesUp':
      return explainIncompleteLeader(view, 'could not replicate them') ?? explainStalledInstall(view)
    case 'handsOver':
      return explainFailedTransfer(view)
    case 'sameState':
      return view.broken?.expiredIsNew && !view.truth.hasDiverged
        ? 'Servers applied writes from expired sessions, which they should have rejected.'
        : null
    case 'exactlyOnce':
    case 'duplicateWrites':
      return explainDuplicate(row, view)
    case 'staleReads':
    case 'freshReads':
      return explainRead(row, view)
    default:
      return null
  }
}

function explainFailedTransfer({ broken, settings }: View): string | null {
  if (broken?.transferAsksFirst && settings.preVote)
    return 'The successor asked for pre-votes first, which voters refuse while they still hear from the leader.'
  return broken?.transfersEarly
    ? 'The leader did not wait for the successor to catch up, and voters reject a candidate whose log is behind theirs.'
    : null
}

function labelOf({ f, key, value }: Pick<Operation, 'f' | 'key' | 'value'>): string {
  return `${key}=${assignedValue(f, key, value)}`
}

/** Names the writes that one event lost. The line itself names a single lost write. */
function listLostWrites(row: number, view: View): string | null {
  const lost = view.truth.wrong.filter(({ word, incident }) => word === 'lost' && incident.row === row)
  if (lost.length < 2) return null
  const labels = lost.slice(-MAX_NAMED_WRITES).map(({ operation }) => labelOf(view.history[operation]!))
  return `They include ${labels.slice(0, -1).join(', ')} and ${labels.at(-1)}.`
}

function listDisabledRules({ broken = {} }: View): readonly string[] {
  return Object.keys(broken).filter((rule) => broken[rule] && rule !== 'sameNameNewDisk')
}

function explainLoss(view: View): string | null {
  const { nodes, truth, broken = {} } = view
  const servers = serversIn(nodes)
  const { voters } = latestConfiguration(servers)
  const quorum = majorityOf(voters, broken)
  const rules = listDisabledRules(view)
  if (rules.join() === 'quorumTooSmall' && quorum < majoritySize(voters.length))
    return `Quorums of ${quorum} of ${voters.length} need not overlap, so a leader was elected, or stayed in office, without another leader’s commits.`
  const past = faultsDuring(view, 0, view.nowUs)
  const liars = nodes
    .filter(({ id }, i) => truth.servers[i]?.wasLiedTo && hasFault(past, 'crash', id))
    .map(({ id }) => id)
  const wiped = servers.filter(({ disk }) => disk.isReplacement).map(({ id }) => id)
  if (liars.length + wiped.length === 0)
    return rules.join() === 'answersBeforeSync'
      ? explainUnsyncedLoss(view)
      : (LOSS_CAUSES[rules.join()] ?? null)
  if (rules.length > 0) return null
  const faults = [
    ...(liars.length > 0 ? [`fsync was ignored on ${listNodes(liars)}`] : []),
    ...(wiped.length > 0 ? [`the disk was wiped on ${listNodes(wiped)}`] : []),
  ]
  return `A crash erased copies that had counted toward a commit, because ${faults.join(' and ')}. ${COULD_WIN}`
}

function explainUnsyncedLoss({ nodes, truth }: View): string | null {
  const losers = nodes.flatMap(({ id }, i) => {
    const erased = truth.servers[i]?.erased
    return erased && truth.committed[erased.index - 1]?.entry.term === erased.term ? id : []
  })
  if (losers.length === 0) return null
  const copies = losers.length === 1 ? 'its copy' : 'their copies'
  return `Servers acknowledged entries before their fsync, and ${listNodes(losers)} had crashed before ${copies} of a committed entry reached the disk. ${COULD_WIN}`
}

function explainIncompleteLeader({ nodes, truth }: View, effect: string): string | null {
  const leader = serversIn(nodes).find(({ id }) => id === truth.leaders[`t${truth.ledTerm}`])
  if (leader?.memory?.role !== 'leader') return null
  return truth.committed.every(({ entry }, i) => containsEntry(leader.disk, i + 1, entry))
    ? null
    : `The leader, ${leader.id}, lacked some committed entries, so it ${effect}.`
}

function explainStalledInstall({ nodes, broken }: View): string | null {
  const isInstalling = serversIn(nodes).some(
    ({ memory }) =>
      memory?.role === 'leader' && Object.values(memory.progress).some(({ mode }) => mode === 'snapshot'),
  )
  return broken?.waitsForInstall && isInstalling
    ? 'The leader had compacted the missing entries. Its snapshot went unacknowledged, and it never sent the snapshot again.'
    : null
}

/** The committed copies of requests that were applied more than once, without the originals. */
export function listRepeats({ truth }: View): View['truth']['committed'] {
  return truth.committed.filter(({ entry, isCopy }) => isCopy && requestIdOf(entry) in truth.duplicates)
}

function requestIdOf({ clientId, sequenceNum }: Entry): string {
  return `${clientId}#${sequenceNum}`
}

function nameWrite(entry: Entry, { history }: View): string {
  const client = history.findLast((operation) => isEntryOf(operation, entry))?.client ?? entry.clientId
  return `${client}’s write ${labelOf({ ...entry, f: entry.op })}`
}

function explainDuplicate(row: number, view: View): string | null {
  const copy = listRepeats(view).find(({ entry }) => view.truth.duplicates[requestIdOf(entry)]!.row === row)
  if (copy === undefined) return null
  if (view.truth.hasDiverged && !view.broken?.noDedup)
    return `The logs had diverged, and ${nameWrite(copy.entry, view)} was committed in both versions.`
  return `${nameWrite(copy.entry, view)} (request ${copy.entry.sequenceNum}) entered the log more than once, and each copy was applied. ${explainCopies(copy.entry, view)}`
}

/** Says why a request arrived more than once. */
function explainCopies(entry: Entry, view: View): string {
  const request = view.history.findLast((operation) => isEntryOf(operation, entry))
  const then = request && faultsDuring(view, request.invokedUs, request.completedUs ?? view.nowUs)
  if (
    !then ||
    view.settings.duplicateProbability > 0 ||
    then.faults.some(({ command }) => command.kind === 'duplicate')
  )
    return 'The network duplicated the request, or its client retried it.'
  const { client, invokedUs } = request
  const isTooFar = serversIn(view.nodes).every(
    ({ id }) => meanRoundTripUs(faultsDuring(view, invokedUs), client, id) > view.settings.clientTimeoutUs,
  )
  return isTooFar
    ? `${client} retried it after a timeout on a slow link.`
    : `${client} retried it, because no attempt had been confirmed.`
}

function explainRead(row: number, view: View): string | null {
  const { truth, settings, history } = view
  const read = history.findLast(({ completedRow }) => completedRow === row)
  const copy = listRepeats(view).find(
    ({ entry, atUs }) =>
      entry.key === read?.key && isJsonEqual(entry.value, read.result) && atUs <= read.completedUs!,
  )
  const isConfirmed = settings.reads !== 'local' && settings.reads !== 'lease'
  const stale = truth.staleReads.find((each) => each.row === row)
  const isServerCurrent = isConfirmed || (stale?.successor === null && !stale.isCutOff)
  if (copy !== undefined && isServerCurrent)
    return `A duplicate of ${nameWrite(copy.entry, view)} was applied again, and overwrote a later write.`
  if (!isConfirmed) return stale === undefined ? null : explainUnconfirmedRead(stale, read, view)
  return truth.hasDiverged
    ? 'Servers committed different entries at the same log index, so a read could miss an acknowledged write.'
    : null
}

function explainUnconfirmedRead(
  { server, successor, isCutOff }: StaleRead,
  read: Operation | undefined,
  view: View,
): string | null {
  const { settings } = view
  const check = settings.reads === 'lease' ? 'trusted its lease' : 'answered from its own state'
  if (successor !== null)
    return `${server} ${check} without confirming that it was still the leader. ${successor} had replaced it${isCutOff ? `, but ${server} was cut off from ${successor}` : ''}.`
  const lag = isCutOff ? 'was cut off from the leader' : 'did not have the latest write in its state yet'
  return settings.reads === 'local'
    ? `${server} ${check}, but ${lag}. Local reads do not check for that.${read && !isCutOff ? describeOrdinaryLag(read, view) : ''}`
    : null
}

/** Returns a sentence, with a leading space, if the read missed only a write that no healthy follower need have applied yet. */
function describeOrdinaryLag(read: Operation, { history, settings }: View): string {
  const [latest, previous] = history
    .filter(({ f, key, outcome }) => f === 'write' && key === read.key && outcome === 'ok')
    .filter(({ completedUs }) => completedUs! < read.invokedUs)
    .sort((a, b) => b.completedUs! - a.completedUs!)
  if (latest === undefined || !isJsonEqual(previous?.value ?? null, read.result)) return ''
  const ageUs = read.completedUs! - latest.completedUs!
  return ageUs > settings.heartbeatUs + 2 * settings.latencyMaxUs
    ? ''
    : ` That write had been acknowledged only ${milliseconds(ageUs)} ms before this reply, and a follower learns of a commit only from the leader’s next message. Such lag is normal, so an action can matter just by shifting the timing.`
}
