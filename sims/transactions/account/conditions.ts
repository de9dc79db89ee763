// Describes what transactions are waiting for, and why a fault does not affect them.

import {
  type AccountView,
  type Condition,
  canTalk,
  describeAbsent,
  dropsOnlyReplies,
  faultsDuring,
  haltedStatusOf,
  isArriving,
  listNodes,
  type NodeId,
  nodesRunning,
  stuck,
  unavailabilityReason,
  waitFor,
} from '../../../src/kit/index.ts'
import { openSpans, requestOf } from '../observer/truth.ts'
import { majorityOf } from '../protocol/paxosCommit/acceptorGroup.ts'
import { isSite } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'
import { findSilentParticipant } from '../view/blockers.ts'
import { findSoleCoordinator } from './requests.ts'

type View = AccountView<TransactionsSystem>
type ActiveFault = View['faults'][number]

/** Waits shorter than this are not reported: every transaction is briefly in doubt while its decision is in flight. */
const NORMAL_DOUBT_US = 200_000
/** How many records at the end of a log are searched for unfinished sagas. */
const RECENT_RECORDS = 50

export function conditions(view: View): readonly Condition[] {
  const waits = [
    ...findDoubts(view),
    ...findOpenSagas(view),
    ...findWaitingClients(view),
    ...findWaitingCoordinators(view),
    ...findMissingMajorities(view),
  ]
  return [...waits.slice(0, 1), ...findForgottenSagas(view)]
}

function findForgottenSagas(view: View): readonly Condition[] {
  const id = findSoleCoordinator(view)
  const node = view.nodes.filter(isSite).find((each) => each.id === id)
  if (view.settings.protocol !== 'orchestrated' || node?.memory !== null) return []
  const names = Object.values(view.truth.sagas)
    .filter(({ ended, net }) => ended === null && Object.values(net).some((runs) => runs > 0))
    .map(({ tx }) => tx)
    .filter((tx) => !node.disk.log.some((record) => record.tx === tx))
  const [noun, pronoun] = names.length === 1 ? ['saga', 'it'] : ['sagas', 'them']
  const text = `${id}’s log had lost the unfinished ${noun} ${listNodes(names)}, so recovery cannot resume or compensate ${pronoun}`
  return names.length === 0 ? [] : [{ topic: 'forgottenSagas', tone: 'event', text }]
}

export function tolerance({ command, sinceUs }: ActiveFault, view: View): string | null {
  const coordinator = findSoleCoordinator(view)
  if (command.kind !== 'cut' || coordinator === null || view.settings.protocol === 'paxosCommit') return null
  const participants = nodesRunning(view.nodes, 'participant').map(({ id }) => id)
  const past = faultsDuring(view, sinceUs, view.nowUs)
  return command.links.flat().every((id) => participants.includes(id) && canTalk(past, id, coordinator))
    ? `Participants do not need to reach each other while ${coordinator} responds.`
    : null
}

function nameAbsent(view: View, asker: NodeId, id: NodeId): string {
  return `${id}, which [is|was] ${unavailabilityReason(view, id, asker)}`
}

/** A cut keeps nothing from a participant while only other votes are missing, or if the decision can still reach it. */
function isKeptFromDecision(
  view: View,
  id: NodeId,
  { coordinator, tx }: { readonly coordinator: NodeId; readonly tx: string },
): boolean {
  if (canTalk(view, id, coordinator)) return false
  if (haltedStatusOf(view, coordinator) !== null) return true
  const transaction = view.nodes.filter(isSite).find((each) => each.id === coordinator)?.memory?.deals[tx]
  const hasVoted = transaction?.votes[id] !== undefined
  return !hasVoted || (transaction.phase !== 'votes' && !dropsOnlyReplies(view, coordinator, id))
}

function findDoubts(view: View): readonly Condition[] {
  const doubts = nodesRunning(view.nodes, 'participant')
    .filter(({ id }) => haltedStatusOf(view, id) === null)
    .flatMap(({ id, memory }) => Object.values(memory!.tasks).map((task) => ({ id, task })))
    .filter(({ task }) => task.phase === 'prepared')
  const isOverdue = ({ task }: (typeof doubts)[number]) => view.nowUs - task.doubtUs >= NORMAL_DOUBT_US
  const stalled = doubts.filter(
    ({ id, task }) => view.broken?.neverAsks || isKeptFromDecision(view, id, task),
  )
  const blocked = stalled.find(isOverdue)
  if (blocked === undefined) return []
  const { coordinator } = blocked.task
  // Until there is a decision, the participants that can reach the coordinator wait too.
  const isUndecided = view.nodes
    .filter(isSite)
    .some(({ id, memory }) => id === coordinator && memory?.deals[blocked.task.tx]?.outcome === null)
  const waiting = (isUndecided ? doubts : stalled).filter(
    (each) => isOverdue(each) || each.task.tx === blocked.task.tx,
  )
  const ids = [...new Set(waiting.filter(({ task }) => task.coordinator === coordinator).map(({ id }) => id))]
  const { protocol, place } = view.settings
  const decision =
    protocol === 'twoPhase' && place !== 'replicated' ? `${coordinator}’s decision` : 'a decision'
  const verbs =
    ids.length === 1
      ? '[holds|held] its locks and [waits|waited]'
      : '[hold|held] their locks and [wait|waited]'
  const rest = view.broken?.neverAsks ? ', without ever asking for it' : ''
  const voters = waiting.flatMap(({ id, task }) => (task.tx === blocked.task.tx ? id : []))
  const doubt = voters.length > 1 ? 'were in doubt: they' : 'was in doubt: it'
  const mechanism = `${voters.length > 1 ? listNodes(voters) : blocked.id} had voted yes on ${blocked.task.tx} and ${doubt} did not know whether to commit or abort.`
  return [{ ...stuck('inDoubt', `${listNodes(ids)} ${verbs} for ${decision}${rest}`), mechanism }]
}

function findOpenSagas(view: View): readonly Condition[] {
  const waiting = (tx: string, asker: NodeId, site: NodeId) => ({
    ...stuck(
      `openSaga ${site}`,
      `Saga ${tx} [is|was] unfinished and [waits|waited] for ${nameAbsent(view, asker, site)}`,
    ),
    ...(Object.values(view.truth.sagas[tx]?.net ?? {}).some((runs) => runs > 0) && {
      mechanism:
        'The steps that it had already run stayed in effect meanwhile, because a saga has no isolation.',
    }),
  })
  return view.nodes.filter(isSite).flatMap(({ id, disk, memory }) => {
    if (haltedStatusOf(view, id) === null)
      return [
        ...Object.values(memory!.sagas).map(({ tx, parts, step }) => ({ tx, site: parts[step]?.site })),
        ...Object.values(memory!.outbox).map(({ event, to }) => ({ tx: event.tx, site: to })),
      ].flatMap(({ tx, site }) =>
        site === undefined || canTalk(view, id, site) || isReplyInFlight(view, id, tx)
          ? []
          : [waiting(tx, id, site)],
      )
    const records = disk.log.slice(-RECENT_RECORDS).filter(({ role }) => role === 'saga')
    const open = records.find(({ tx }) => !records.some((each) => each.tx === tx && each.kind === 'ended'))
    return open === undefined ? [] : [waiting(open.tx, id, id)]
  })
}

/** Finds coordinators that cannot decide, because a participant that has not replied is out of reach. */
function findWaitingCoordinators(view: View): readonly Condition[] {
  const sites = view.nodes.filter(isSite).filter(({ id }) => haltedStatusOf(view, id) === null)
  return sites.flatMap(({ id, memory }) =>
    Object.values(memory?.deals ?? {}).flatMap((transaction) => {
      const absent = findSilentParticipant(view, id, transaction)
      if (absent === null || isReplyInFlight(view, id, transaction.tx)) return []
      // A transaction that is queued for a lock would not have had its reply yet anyway.
      if (openSpans(view.truth).some(({ kind, tx }) => kind === 'waits' && tx === transaction.tx)) return []
      const text = `${id} [cannot|could not] commit ${requestOf(transaction.tx)} without ${nameAbsent(view, id, absent)}`
      return [stuck(`participant ${absent}`, text)]
    }),
  )
}

function isReplyInFlight(view: View, coordinator: NodeId, tx: string): boolean {
  return isArriving(view, coordinator, (message) => 'tx' in message && message.tx === tx)
}

/** Finds Paxos Commit leaders that cannot reach a majority of the acceptors. */
function findMissingMajorities(view: View): readonly Condition[] {
  const sites = view.nodes.filter(isSite).filter(({ id }) => haltedStatusOf(view, id) === null)
  return sites.flatMap(({ id, memory }) =>
    Object.values(memory?.deals ?? {}).flatMap(({ council, outcome }) => {
      if (council === undefined || outcome !== null) return []
      const absent = council.acceptors.filter((acceptor) => !canTalk(view, id, acceptor))
      if (council.acceptors.length - absent.length >= majorityOf(council)) return []
      const text = `${id} [has|had] no majority of acceptors without ${describeAbsent(view, absent)}`
      return [stuck('acceptors', text)]
    }),
  )
}

function findWaitingClients(view: View): readonly Condition[] {
  const waiting = nodesRunning(view.nodes, 'client').flatMap(({ id, memory }) =>
    memory?.wish &&
    view.nowUs - view.history[memory.operation]!.invokedUs >= NORMAL_DOUBT_US &&
    haltedStatusOf(view, id) === null &&
    !canTalk(view, id, memory.coordinator)
      ? [{ id, server: memory.coordinator }]
      : [],
  )
  if (waiting.length === 0) return []
  const { server } = waiting[0]!
  // If this coordinator has left a participant in doubt, report that more important problem instead.
  const tasks = nodesRunning(view.nodes, 'participant').flatMap(({ memory }) =>
    Object.values(memory?.tasks ?? {}),
  )
  if (tasks.some(({ phase, coordinator }) => phase === 'prepared' && coordinator === server)) return []
  const ids = waiting.filter((each) => each.server === server).map(({ id }) => id)
  return [stuck('coordinator', `${waitFor(ids)} ${nameAbsent(view, ids[0]!, server)}`)]
}
