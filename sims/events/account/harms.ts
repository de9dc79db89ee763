// Explains stale and wrong reads, lost events, and events that a read model skipped or applied twice.

import {
  type AccountView,
  type Condition,
  canTalk,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
  stuck,
} from '../../../src/kit/index.ts'
import type { ReadSource } from '../observer/ledger.ts'
import { flawsNow } from '../observer/modelChecks.ts'
import { type Event, eventText } from '../protocol/log.ts'
import { isAtStop, servedModelOf } from '../protocol/state.ts'
import type { EventsSystem } from '../system.ts'

type View = AccountView<EventsSystem>

const READ_CAUSES: Readonly<Record<ReadSource['cause'], string>> = {
  stopped: 'it was stopped and no longer followed the log',
  rebuilding: 'it was rebuilding its read model',
  writerAway: 'it could not fetch from the writer',
  lag: 'it had not fetched and applied that event yet',
  orphans:
    'It still held events that the writer’s crash had erased, and it skips new events that reuse their numbers',
  skipped: 'It had skipped an event, and never fetches it again',
  repeated: 'It had applied an event twice',
  corrupt: 'Its balances did not match the events in the log',
}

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
    case 'shownStays':
      return explainOrphans(view)
    case 'rebuildsSame':
      return view.broken?.rebuildsOnTop
        ? 'The rebuild kept the old balances, so it counts their events twice.'
        : null
    case 'catchesUp':
      return view.broken?.neverAsksAgain
        ? 'A fetch went unanswered, and the read model never retried it.'
        : null
    case 'eventsSkipped':
    case 'nothingLost':
      return explainFlaw(view, 'firstLost')
    case 'eventsAppliedTwice':
    case 'nothingTwice':
      return explainFlaw(view, 'firstTwice')
    case 'duplicateWrites':
    case 'onceOnly':
      return explainAppend(row, view, 'again: it did not recognize a retry or a duplicated message')
    case 'overdrafts':
    case 'noOverdraft':
      return explainAppend(row, view, 'after validating it against an outdated balance')
    default:
      return null
  }
}

function nameEvent(event: Event): string {
  const effect = event.kind === 'refused' ? 'a declined withdrawal' : eventText(event)
  return `event ${event.n} (${effect})`
}

/** Whether a read model that lacks event `n` has no fetch under way and nothing left to apply. */
function hasStoppedFetching(view: View, server: NodeId, n: number): boolean {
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

/** Explains a read-your-writes read that timed out while waiting at more than one read model. */
export function failure({ id, client, f }: Operation, view: View): string | null {
  if (f !== 'read') return null
  const writer = nodesRunning(view.nodes, 'writer')[0]!.id
  const request = view.truth.ledger.requestNumbers[id]
  const waits = nodesRunning(view.nodes, 'projector').flatMap(({ id: model, disk, memory }) => {
    const read = memory?.reads.find((each) => each.client === client && each.n === request)
    if (read === undefined) return []
    const obstacle = canTalk(view, model, writer) ? 'was still' : 'could not fetch from the writer and was'
    const text = `${model} ${isAtStop(disk) ? 'was stopped' : obstacle} at event ${servedModelOf(disk).upTo}`
    return [{ needed: read.after, text }]
  })
  return waits.length < 2
    ? null
    : `it had to include event ${waits[0]!.needed}, but ${waits.map(({ text }) => text).join(', and ')}`
}

function explainRead(read: ReadSource | undefined, view: View): string | null {
  const { broken } = view
  if (read === undefined) return null
  const { server, client, missed, cause } = read
  if (cause === 'corrupt' && broken?.rebuildsOnTop && !broken.snapshotOnly)
    return `${server} served ${client}’s read. It had been rebuilt on top of its old balances.`
  if (
    cause === 'lag' &&
    missed !== null &&
    broken?.neverAsksAgain &&
    hasStoppedFetching(view, server, missed.n)
  )
    return `${server} served ${client}’s read without ${nameEvent(missed)}, because it never retried a fetch that went unanswered.`
  return missed === null
    ? `${server} served ${client}’s read. ${READ_CAUSES[cause]}.`
    : `${server} served ${client}’s read without ${nameEvent(missed)}, because ${READ_CAUSES[cause]}.`
}

function explainLoss(row: number, { truth, nodes, faults }: View): string | null {
  const dropped = truth.ledger.dropped.filter((each) => each.row <= row)
  const erased = dropped.filter((each) => each.row === dropped.at(-1)!.row).map(({ event }) => event)
  if (erased.length === 0) return null
  const { id } = nodesRunning(nodes, 'writer')[0]!
  const events = erased.length === 1 ? nameEvent(erased[0]!) : `events ${erased[0]!.n} to ${erased.at(-1)!.n}`
  const isLying = faults.some(({ command }) => command.kind === 'lyingDisk' && command.node === id)
  return `${isLying ? `${id} ignored fsync, so its crash` : `${id}’s crash`} erased ${events} from the log.`
}

function explainOrphans({ truth }: View): string | null {
  const ids = Object.keys(truth.models).filter((id) => truth.models[id]!.hasOrphans)
  return ids.length === 0
    ? null
    : `${listNodes(ids)} had already applied events that the writer’s crash erased.`
}

function explainFlaw(view: View, kind: 'firstLost' | 'firstTwice'): string | null {
  const flawed = nodesRunning(view.nodes, 'projector')
    .map(({ id, disk, memory }) => ({
      id,
      event: view.truth.ledger.log[flawsNow(disk, memory)[kind] - 1]?.event,
    }))
    .filter(({ event }) => event !== undefined)
  // With several flawed models, or with unchecked batches, the state does not show which crash caused the flaw.
  if (flawed.length !== 1 || view.broken?.takesAnyBatch) return null
  const { id, event } = flawed[0]!
  const impact = event!.kind === 'refused' ? ' That event changes no balance.' : ''
  return kind === 'firstLost'
    ? `${id} crashed after committing its offset but before applying ${nameEvent(event!)}, so it resumes after that event.${impact}`
    : `${id} crashed after applying ${nameEvent(event!)} but before committing its offset, so it fetched the event again after restarting.${impact}`
}

function explainAppend(row: number, { truth }: View, how: string): string | null {
  const event = truth.ledger.log.findLast((each) => each.row === row)?.event
  return event === undefined ? null : `The writer appended ${event.client}’s ${eventText(event)} ${how}.`
}

const DEFECTS = {
  hasOrphans: 'events that the log no longer [has|had]',
  lost: 'a gap from a skipped event',
  twice: 'an event that was applied twice',
} as const

export function isDefective({ truth }: View, id: NodeId): boolean {
  const { hasOrphans, lost, twice } = truth.models[id]!
  return hasOrphans || lost > 0 || twice > 0
}

/** Describes the lasting defects of the read models, which only a rebuild can repair. */
export function describeDefects({ truth: { models } }: View): readonly Condition[] {
  return (['hasOrphans', 'lost', 'twice'] as const).flatMap((defect) => {
    const ids = Object.keys(models).filter((id) => models[id]![defect])
    const text = `${listNodes(ids)} [${ids.length === 1 ? 'contains' : 'contain'}|contained] ${DEFECTS[defect]}`
    return ids.length === 0 ? [] : [stuck(defect, `${text}. Only a rebuild repairs that`)]
  })
}
