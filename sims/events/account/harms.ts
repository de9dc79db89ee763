// Explains stale and wrong reads, lost events, and events that a read model skipped or applied twice.

import {
  type AccountView,
  type Condition,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasDiskWipe,
  hasFault,
  joinWithAnd,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
  pluralize,
  stuck,
} from '../../../src/kit/index.ts'
import type { Flaw, ReadSource } from '../observer/ledger.ts'
import { areBalancesEqual, type Event, effectOf, eventText } from '../protocol/log.ts'
import { countApplications } from '../protocol/readModel.ts'
import { isAtStop } from '../protocol/state.ts'
import type { EventsSystem, NodeView } from '../system.ts'
import { nameSlowdowns } from '../view/slowdowns.ts'

type View = AccountView<EventsSystem>

const READ_CAUSES: Readonly<Record<ReadSource['cause'], string>> = {
  stopped: 'it was stopped and no longer followed the log',
  rebuilding: 'it was rebuilding its read model',
  erased: 'its crash had erased that part from its read model',
  writerAway: 'it could not fetch from the writer',
  lag: 'it had not fetched and applied that part yet',
  orphans:
    'still held events that the writer had lost, and would skip any new event that reused their numbers',
  skipped: 'It had skipped an event, which only a rebuild fetches again',
  repeated: 'It had applied an event twice',
  corrupt: 'Its balances did not match the events in the log',
}

const SETBACKS = {
  crash: 'its crash had erased events that it had applied',
  rebuild: 'the rebuild had reset it',
}

const MAX_NAMED = 3
const SNAPSHOT_ONLY = 'had restarted from its snapshot without replaying the later events'

export function explainHarm(topic: string, row: number, view: View): string | null {
  switch (topic) {
    case 'staleReads':
    case 'wrongReads':
    case 'readYourWrites':
      return explainRead(
        view.truth.ledger.badReads.findLast((read) => read.row === row),
        view,
      )
    case 'lostWrites':
    case 'noLostWrite':
      return explainLoss(row, view)
    case 'isFold':
      return explainOrphans(view)
    case 'shownStays':
      return explainSetback(view) ?? explainOrphans(view)
    case 'rebuildsSame':
      return view.broken?.rebuildsOnTop
        ? 'The rebuild kept the old balances, so it counts their events twice.'
        : null
    case 'stateIsFold':
      return view.broken?.snapshotOnly ? `The writer ${SNAPSHOT_ONLY}.` : null
    case 'catchesUp':
      return view.broken?.neverAsksAgain
        ? 'A fetch went unanswered, and the read model never retried it.'
        : null
    case 'eventsSkipped':
    case 'nothingLost':
      return explainFlaw(view, row, 'firstLost')
    case 'eventsAppliedTwice':
    case 'nothingTwice':
      return explainFlaw(view, row, 'firstTwice')
    case 'duplicateWrites':
    case 'onceOnly':
      return explainRepeat(row, view)
    case 'overdrafts':
    case 'noOverdraft':
      return explainAppend(
        row,
        view,
        view.broken?.trustsReadModel && !view.broken.snapshotOnly
          ? 'after validating it against the outdated balance that the client had last read'
          : 'after validating it against an outdated balance',
      )
    default:
      return null
  }
}

function nameEvent(event: Event): string {
  const effect = event.kind === 'refused' ? 'a declined withdrawal' : eventText(event)
  return `event ${event.n} (${effect})`
}

/** Whether a read model that lacks event `n` waits forever for a fetch that it never retries. */
export function hasStoppedFetching(view: View, server: NodeId, n: number): boolean {
  if (!view.broken?.neverAsksAgain) return false
  const model = nodesRunning(view.nodes, 'projector').find(({ id }) => id === server)
  if (model === undefined) return false
  const { disk, memory, paused } = model
  const writer = nodesRunning(view.nodes, 'writer')[0]!
  if (memory === null || paused || writer.paused) return false
  const isFetching = (view.inFlight?.() ?? []).some(
    ({ to, message }) => message.type === 'Fetch' || (message.type === 'Events' && to === server),
  )
  return !isFetching && memory.pending.length === 0 && disk.offset < n
}

/** Says why a read model lacks event `n`, as a verb phrase that fits both a singular and a plural subject. */
function describeObstacle(view: View, { id, disk }: NodeView<'projector'>, n: number): string {
  const writer = nodesRunning(view.nodes, 'writer')[0]!.id
  if (isAtStop(disk)) return 'had been stopped'
  if (!canTalk(view, id, writer)) return 'could not fetch from the writer'
  if (hasStoppedFetching(view, id, n)) return 'never retried an unanswered fetch'
  if (disk.isRebuilding) return 'had not finished rebuilding'
  const cause = joinWithAnd(nameSlowdowns(view, id, writer)).replace('its link', 'the link')
  return `had not applied it yet${cause && ` (${cause})`}`
}

/** Explains a read that failed although there was more than one read model to try. */
export function failure({ id, client, f, level, invokedUs }: Operation, view: View): string | null {
  const models = nodesRunning(view.nodes, 'projector')
  if (f !== 'read' || level === 'writer' || models.length < 2) return null
  const moments = [faultsDuring(view, invokedUs), view]
  if (moments.every((then) => models.every((model) => haltedStatusOf(then, model.id) !== null)))
    return 'no read model was running'
  const request = view.truth.ledger.requestNumbers[id]
  const waits = models.flatMap((model) => {
    const read = model.memory?.reads.find((each) => each.client === client && each.n === request)
    const halt = haltedStatusOf(view, model.id)
    const obstacle =
      halt === null
        ? read && describeObstacle(view, model, read.after)
        : { down: 'had crashed', paused: 'had been paused' }[halt]
    return obstacle ? [{ id: model.id, needed: read?.after, obstacle }] : []
  })
  const needed = waits.find((wait) => wait.needed !== undefined)?.needed
  if (waits.length < 2 || needed === undefined) return null
  if (needed > view.truth.ledger.log.length)
    return `it had to include event ${needed}, which the log had lost when ${nodesRunning(view.nodes, 'writer')[0]!.id} crashed`
  const clauses = [...new Set(waits.map(({ obstacle }) => obstacle))].map(
    (text) =>
      `${listNodes(waits.filter(({ obstacle }) => obstacle === text).map((wait) => wait.id))} ${text}`,
  )
  return `it had to include event ${needed}, but ${clauses.join(', and ')}`
}

function explainRead(read: ReadSource | undefined, view: View): string | null {
  if (read === undefined) return null
  const { server, client, missed, value, expected } = read
  const cause = describeReadCause(read, view)
  const contrast =
    value === expected
      ? ' (the missed writes that were acknowledged before the read happen to cancel out)'
      : ` instead of ${expected} (${missed === null ? 'according to the writer’s log' : 'as acknowledged before the read'})`
  const latest = view.truth.ledger.log.findLast((each) => each.row <= read.row)?.event.n ?? 0
  // A read model that lags is compared with the part of the log that it has reached.
  const isBehind = missed === null && read.upTo < latest
  const basis = `, although the log up to its offset, event ${read.upTo}, added up to ${expected}`
  const answer = `${server} gave ${client} a balance of ${value}${isBehind ? basis : contrast}`
  if (missed !== null) {
    const gap = read.cause === 'skipped' ? `event ${missed.n}` : `the log from event ${read.upTo + 1} onward`
    const lag =
      read.cause === 'skipped' && read.missedCount > 1
        ? ` It had also not caught up with the log${read.outage === null ? '' : ` after being ${read.outage}`}, and lacked ${pluralize(read.missedCount - 1, 'later change')} to that balance.`
        : ''
    return `${answer}. It lacked ${gap}, because ${cause}.${lag}${describeOwnWrites(read, view)}`
  }
  const stop = read.isStopped ? ` ${server} was also still stopped, so it fetched no new events.` : ''
  return `${answer}. ${cause}.${stop}`
}

/** Lists the faults that slowed an event's way from the writer to a read model. */
export function listSlowdowns(
  view: View,
  server: NodeId,
  fromUs: number,
  untilUs: number,
): readonly string[] {
  return nameSlowdowns(faultsDuring(view, fromUs, untilUs), server, nodesRunning(view.nodes, 'writer')[0]!.id)
}

/** A stale read with read-your-writes consistency looks like a violation, unless it is clear whose write it missed. */
function describeOwnWrites({ row, client, upTo }: ReadSource, { history, truth }: View): string {
  if (history.findLast(({ completedRow }) => completedRow === row)?.level !== 'own') return ''
  const missed = truth.ledger.log.slice(upTo).filter((each) => each.row <= row)
  return missed.length === 0 || missed.some(({ event }) => event.client === client)
    ? ''
    : ` It had all of ${client}’s own writes, and read-your-writes does not cover those of other clients.`
}

function describeReadCause(read: ReadSource, view: View): string {
  const { server, missed, cause } = read
  if (!(server in view.truth.models) && view.broken?.snapshotOnly)
    return `${missed === null ? 'It' : 'it'} ${SNAPSHOT_ONLY}`
  const { models } = view.truth
  if (cause === 'orphans')
    return `${listNodes(Object.keys(models).filter((id) => id === server || models[id]!.hasOrphans))} ${READ_CAUSES.orphans}`
  if (cause === 'corrupt' && view.broken?.rebuildsOnTop)
    return 'It had been rebuilt on top of its old balances'
  return missed === null ? READ_CAUSES[cause] : describeStaleness(read, missed, view)
}

function describeStaleness(
  { server, cause, outage, erasedBy, atUs }: ReadSource,
  missed: Event,
  view: View,
): string {
  if (cause === 'skipped') return 'it had skipped that event after its crash'
  if (erasedBy !== null && (cause === 'writerAway' || cause === 'stopped'))
    return `${SETBACKS[erasedBy]}, and ${cause === 'stopped' ? 'it had been stopped' : READ_CAUSES.writerAway}`
  if (cause === 'rebuilding' && view.settings.rebuild === 'beside')
    return 'it was serving its old read model while rebuilding a new one'
  if (cause === 'erased' || cause === 'rebuilding') return READ_CAUSES[cause]
  if (cause === 'lag' && hasStoppedFetching(view, server, missed.n))
    return 'it never retried a fetch that went unanswered'
  const appendedUs = view.truth.ledger.log[missed.n - 1]?.atUs ?? atUs
  if (cause === 'lag' && outage === null)
    return joinWithAnd(listSlowdowns(view, server, appendedUs, atUs)) || READ_CAUSES.lag
  const obstacle = outage === null ? READ_CAUSES[cause] : `it had been ${outage}`
  // An outage that began after the event was appended does not explain why the event had not arrived by then.
  const isLater =
    !obstacle.includes('stopped') &&
    canTalk(faultsDuring(view, appendedUs), server, nodesRunning(view.nodes, 'writer')[0]!.id)
  return [...(isLater ? listSlowdowns(view, server, appendedUs, appendedUs) : []), obstacle].join(', and ')
}

function explainLoss(row: number, view: View): string | null {
  const { truth, nodes } = view
  const dropped = truth.ledger.dropped.filter((each) => each.row <= row)
  const erased = dropped.filter((each) => each.row === dropped.at(-1)!.row).map(({ event }) => event)
  if (erased.length === 0) return null
  const { id } = nodesRunning(nodes, 'writer')[0]!
  const events =
    erased.length <= MAX_NAMED
      ? joinWithAnd(erased.map(nameEvent))
      : `events ${erased[0]!.n} to ${erased.at(-1)!.n}`
  const changes = erased.filter(({ kind }) => kind !== 'refused')
  const names =
    changes.length > 0 && changes.length <= MAX_NAMED ? `: ${joinWithAnd(changes.map(nameEvent))}` : ''
  const remark =
    erased.length > MAX_NAMED && changes.length < erased.length
      ? ` Not counting declined withdrawals, that is ${pluralize(changes.length, 'write')}${names}.`
      : ''
  const early = view.broken?.answersBeforeSync
    ? ` ${id} acknowledged writes without waiting for the fsync.`
    : ''
  return `${nameEraser(view, id, dropped.at(-1)!.atUs)} erased ${events} from the log.${remark}${early}`
}

/** Names the crash that has a node down at this moment, as the subject of "erased". */
export function nameEraser(view: View, id: NodeId, atUs: number): string {
  const { faults } = faultsDuring(view, atUs)
  if (hasDiskWipe({ faults }, id)) return `The wipe of ${id}’s disk`
  return hasFault({ faults }, 'lyingDisk', id) ? `${id} ignored fsync, so its crash` : `${id}’s crash`
}

/** A read model can be behind only because it has discarded events that it had already applied. */
export function describeSetback({ truth }: View, id: NodeId): Pick<Condition, 'mechanism'> {
  const { upTo, discardedUpTo, isDiscardedByCrash } = truth.models[id]!
  const cause = SETBACKS[isDiscardedByCrash ? 'crash' : 'rebuild']
  return upTo < discardedUpTo
    ? { mechanism: `It had already reached event ${discardedUpTo}, but ${cause}.` }
    : {}
}

function explainOrphans({ truth }: View): string | null {
  const ids = Object.keys(truth.models).filter((id) => truth.models[id]!.hasOrphans)
  return ids.length === 0
    ? null
    : `${listNodes(ids)} applied events that the writer had published and then lost in its crash.`
}

function explainSetback({ truth }: View): string | null {
  const ids = Object.keys(truth.models).filter((id) => truth.models[id]!.isDiscardedByCrash)
  return ids.length === 1
    ? `${ids[0]}’s crash erased events that it had applied and served to readers.`
    : null
}

function explainFlaw(view: View, row: number, kind: Flaw['kind']): string | null {
  if (view.broken?.takesAnyBatch)
    return view.settings.commit === 'together' && !view.broken.offsetFirst
      ? 'A read model applied a late or duplicated batch without checking that it started right after its offset.'
      : null
  const only = view.truth.ledger.flaws.findLast((each) => each.kind === kind && each.row <= row)
  const id = only?.id ?? 'A read model'
  const { event, count = 1 } = only ?? {}
  const isBatch = count > 1
  const single = event ? nameEvent(event) : 'an event'
  const name = isBatch ? `a batch of ${count} events` : single
  const noun = isBatch ? 'batch' : 'event'
  const impact = !isBatch && event?.kind === 'refused' ? ' That event changes no balance.' : ''
  return kind === 'firstLost'
    ? `${id} crashed after committing its offset but before persisting ${name}, so a restart resumes after that ${noun}.${impact}`
    : `${id} crashed after applying ${name} but before committing its offset, so it fetched the ${noun} again after restarting.${impact}`
}

/** Each attempt is validated separately, so one can be declined and another applied. */
function explainRepeat(row: number, view: View): string | null {
  const { log } = view.truth.ledger
  const event = log.findLast((each) => each.row === row)?.event
  if (event === undefined) return null
  const first = log.find(
    (each) => each.event.client === event.client && each.event.request === event.request,
  )!.event
  return first.kind === event.kind
    ? explainAppend(row, view, 'again: it did not recognize a retry or a duplicated message')
    : `The writer did not recognize ${event.client}’s repeated request and validated it again, with a different result: first ${nameEvent(first)}, then ${nameEvent(event)}. The money was withdrawn, even if ${event.client} was told that the request was declined.`
}

function explainAppend(row: number, { truth }: View, how: string): string | null {
  const event = truth.ledger.log.findLast((each) => each.row === row)?.event
  if (event === undefined) return null
  const what = event.kind === 'refused' ? `declined withdrawal of ${event.amount}` : eventText(event)
  return `The writer appended ${event.client}’s ${what} ${how}.`
}

const REUSED_NUMBERS =
  'The writer gives the lost numbers to new events, and a read model skips every number that it has already applied.'

const DEFECTS = {
  hasOrphans: 'events that the log no longer [has|had]',
  lost: 'a gap from a skipped event',
  twice: 'an event that was applied twice',
} as const

function hasOldBalances({ truth, nodes, broken }: View, id: NodeId): boolean {
  const { hasOrphans, expected } = truth.models[id]!
  const { model } = nodesRunning(nodes, 'projector').find((node) => node.id === id)!.disk
  return broken?.rebuildsOnTop === true && !hasOrphans && !areBalancesEqual(expected, model.balances)
}

export function isDefective(view: View, id: NodeId): boolean {
  const { hasOrphans, lost, twice } = view.truth.models[id]!
  return hasOrphans || lost > 0 || twice > 0 || hasOldBalances(view, id)
}

/** Skipping or repeating a declined withdrawal leaves nothing to repair. */
function affectsBalance({ nodes, truth }: View, id: NodeId, defect: 'lost' | 'twice'): boolean {
  const { model, offset } = nodesRunning(nodes, 'projector').find((node) => node.id === id)!.disk
  return truth.ledger.log.slice(0, Math.max(model.upTo, offset)).some(({ event }) => {
    const count = countApplications(model, event.n)
    return effectOf(event) !== 0 && (defect === 'lost' ? count === 0 : count > 1)
  })
}

/** Describes the lasting defects of the read models. */
export function describeDefects(view: View): readonly Condition[] {
  const { models } = view.truth
  const inflated = Object.keys(models)
    .filter((id) => hasOldBalances(view, id))
    .map((id) =>
      stuck(
        `old balances ${id}`,
        `${id}’s balances [are|were] wrong, because the rebuild did not reset them`,
      ),
    )
  // Nothing can be rebuilt before the writer returns.
  const isWriterDown = nodesRunning(view.nodes, 'writer')[0]!.memory === null
  const repairable = (['hasOrphans', 'lost', 'twice'] as const).flatMap((defect) => {
    const ids = Object.keys(models).filter(
      (id) =>
        models[id]![defect] && (defect === 'hasOrphans' ? !isWriterDown : affectsBalance(view, id, defect)),
    )
    const text = `${listNodes(ids)} [${ids.length === 1 ? 'contains' : 'contain'}|contained] ${DEFECTS[defect]}`
    const condition = stuck(defect, `${text}. Only a rebuild repairs that`)
    return ids.length === 0
      ? []
      : { ...condition, ...(defect === 'hasOrphans' && { mechanism: REUSED_NUMBERS }) }
  })
  return [...repairable, ...inflated]
}
