// Text that the "What happened" panel shows for the event sourcing system.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  dropsOnlyReplies,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  isArriving,
  isCut,
  joinWithAnd,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
  type Order,
  pluralize,
  safe,
  stuck,
  waitFor,
} from '../../src/kit/index.ts'
import {
  describeDefects,
  describeSetback,
  explainHarm,
  failure,
  hasStoppedFetching,
  isDefective,
  listSlowdowns,
  nameEraser,
} from './account/harms.ts'
import { balanceIn, type Event, effectOf, foldEvents } from './protocol/log.ts'
import { isAtStop } from './protocol/state.ts'
import type { EventsSystem, NodeView } from './system.ts'
import { lagOf } from './view/lag.ts'

type View = AccountView<EventsSystem>

/** A read model always lags a little. Lag up to this value is not reported. */
const NORMAL_LAG_US = 400_000
const BEHIND = `more than ${NORMAL_LAG_US / 1000} ms behind the log`
const IN_FLIGHT_US = 100_000
const RECENT_REPAIR_US = 1_000_000

const ORDERS: Readonly<Record<string, (order: Order, node: NodeId) => string | null>> = {
  deposit: ({ key, amount }) => `deposited ${amount} in ${key}`,
  withdraw: ({ key, amount }) => `asked to withdraw ${amount} from ${key}`,
  read: ({ key, level }) =>
    level === 'writer'
      ? `read ${key} at the writer`
      : level === 'own'
        ? `read ${key} with read-your-writes consistency`
        : null,
  stop: (_, node) => `stopped ${node} from following the log`,
  follow: (_, node) => `told ${node} to follow the log again`,
  rebuild: ({ upTo }, node) =>
    `told ${node} to rebuild its read model${upTo === undefined ? '' : ` up to event ${upTo}`}`,
}

const were = (count: number) => (count === 1 ? 'was' : 'were')

const describeClearing = (count: number, total: number): string =>
  `rebuilding the read model later cleared ${count === total ? 'that' : `${count} of them`}`

const describeErasure = (count: number, total: number): string =>
  `the outcome omits ${count === total ? 'that' : `${count} of them`}, because the log later lost those events`

const UNDOINGS: Readonly<Record<string, typeof describeClearing>> = {
  eventsSkipped: describeClearing,
  eventsAppliedTwice: describeClearing,
  duplicateWrites: describeErasure,
  overdrafts: describeErasure,
}

export const account: AccountWords<EventsSystem> = {
  events: {
    writerStarts({ count, snapshot, end }, node, { nowUs }) {
      if (nowUs === 0) return null
      if (end === 0) return { text: `${node} came back with an empty log` }
      return snapshot + count < end
        ? { text: `${node} restored its state only up to event ${snapshot} of ${end}` }
        : { text: `${node} rebuilt its state from a log of ${pluralize(end, 'event')}` }
    },
    starts({ offset }, node, { nowUs }) {
      const position =
        offset === 0
          ? 'its committed offset, which was the start of the log'
          : `its committed offset, after event ${offset}`
      return nowUs > 0 ? { topic: `starts ${node}`, text: `${node} restarted from ${position}` } : null
    },
    applies: (_, node, view) => describeCatchUp(view, node),
    refuses: ({ offset, balance }, node, view) => describeRefusal(view, node, offset, balance),
    passesOver: ({ count }, node) => ({ text: `${node} ignored ${pluralize(count, 'redelivered event')}` }),
    repeated: ({ client }, node) => ({
      text: `${node} recognized ${client}’s repeated request by its idempotency key`,
      isMinor: true,
    }),
    drops: (_, node, view) => describeRebuild(view, node),
    goesBack: (_, node, view) => describeRebuild(view, node),
    rebuilt: ({ upTo }, node, view) => ({
      topic: `rebuilt ${node}`,
      text: `${node} finished replaying ${pluralize(upTo, 'event')}${
        isDefective(view, node) ? '' : ', and its balances matched the log up to there'
      }`,
    }),
    stands: ({ offset }, node) => ({ topic: `stands ${node}`, text: `${node} stopped at event ${offset}` }),
    waitsFor({ client }, node, { history }) {
      const last = history.findLast((each) => each.client === client)
      const isAwaited = last?.f === 'read' && last.outcome === 'pending' && last.level === 'own'
      return isAwaited ? { text: `${client}’s read waited for ${node} to catch up`, isMinor: true } : null
    },
  },
  conditions,
  tolerance: ({ command }, { settings, truth }) =>
    settings.reads === 'writer' && 'node' in command && command.node in truth.models
      ? `Clients read from the writer, so they do not need ${command.node}.`
      : null,
  explainHarm,
  failure,
  resolution,
  contactOf({ id, client }, { nodes }) {
    const memory = nodesRunning(nodes, 'client').find((node) => node.id === client)?.memory
    return memory?.task && memory.operation === id ? memory.server : undefined
  },
  role: (node, { nodes }) => (nodesRunning(nodes, 'writer')[0]!.id === node ? 'the writer' : null),
  order: (order, node) => ORDERS[order.name]?.(order, node) ?? null,
  requestName: ({ f, value }) => (f === 'read' ? null : `${f === 'deposit' ? f : 'withdrawal'} of ${value}`),
  namesClient: true,
  reply,
  undoing: (topic) => UNDOINGS[topic] ?? null,
  harms: {
    eventsSkipped: (n) => `${pluralize(n, 'event')} ${were(n)} skipped by a read model`,
    eventsAppliedTwice: (n) => `${pluralize(n, 'event')} ${were(n)} applied twice`,
    wrongReads: (n) => `${pluralize(n, 'read')} returned a wrong balance`,
    overdrafts: (n) => `${pluralize(n, 'withdrawal')} overdrew an account`,
  },
}

function describeRebuild({ settings, broken }: View, node: NodeId): AccountEvent | null {
  if (broken?.rebuildsOnTop) return null
  const text =
    settings.rebuild === 'beside'
      ? `${node} began a new read model, and kept serving reads from the old one`
      : `${node} discarded its balances, to replay the log from the start`
  return { topic: `drops ${node}`, text }
}

/** Reports the batch with which a lagging read model reaches the end of the log. */
function describeCatchUp(view: View, node: NodeId): AccountEvent | null {
  const { nodes, truth, nowUs } = view
  if (truth.models[node]!.hasOrphans) return describeResumption(view, node)
  const { disk, memory } = nodesRunning(nodes, 'projector').find(({ id }) => id === node)!
  const { log } = truth.ledger
  const oldest = log[(memory?.pending[0]?.n ?? 0) - 1]
  if (disk.isRebuilding || oldest === undefined) return null
  if (nowUs - oldest.atUs <= NORMAL_LAG_US) return null
  const outage = truth.ledger.outages[node]
  const behind =
    outage && isBacklog(view, node, oldest.event.n) ? Math.max(outage.behind, memory!.pending.length) : 0
  if (disk.model.upTo !== log.length) {
    const isNearEnd = nowUs - (log[disk.model.upTo]?.atUs ?? 0) < IN_FLIGHT_US
    const text = `${node} had caught up with the log, except for what was appended during its last fetch`
    return behind > 0 && isNearEnd && !isDefective(view, node) ? { topic: `caught up ${node}`, text } : null
  }
  // A model that is slowed down falls behind again with the next event.
  if (behind === 0 && listSlowdowns(view, node, nowUs, nowUs).length > 0) return null
  const lag = behind > 0 ? `, after falling ${pluralize(behind, 'event')} behind` : ''
  return {
    topic: `caught up ${node}`,
    text: `${node} ${isDefective(view, node) ? 'reached the end of' : 'caught up with'} the log${lag}`,
  }
}

/** A read model that holds lost events never catches up, but it does follow the log again after a repair. */
function describeResumption(view: View, node: NodeId): AccountEvent | null {
  const writer = nodesRunning(view.nodes, 'writer')[0]!.id
  const wasCutOff = isCut(faultsDuring(view, view.nowUs - RECENT_REPAIR_US), writer, node)
  const text = `${node} applied new events again, on top of those that the log had lost`
  return wasCutOff && !isCut(view, writer, node) ? { topic: `resumed ${node}`, text, isRecovery: true } : null
}

/** Reports a declined withdrawal that the events erased by the writer's crash would have covered. */
function describeRefusal(view: View, node: NodeId, offset: number, balance: number): AccountEvent | null {
  const { log, dropped } = view.truth.ledger
  const refusal = log[offset - 1]?.event
  if (refusal === undefined) return null
  const { client, key, amount } = refusal
  const erased = dropped.reduce((sum, { event }) => sum + (event.key === key ? effectOf(event) : 0), 0)
  if (erased <= 0 || balance + countUnspent(view, key, offset, erased) < amount) return null
  const text = `${node} declined ${client}’s withdrawal of ${amount}: ${key} was only ${balance}, after its crash had erased a net +${erased}`
  return {
    text,
    repeats: (count) =>
      count === 1 ? text : `${count} more withdrawals were declined that the erased money would have covered`,
  }
}

/** What would be left of the erased money before `offset`, had it paid for the withdrawals declined since the crash. */
function countUnspent({ truth }: View, key: string, offset: number, erased: number): number {
  const { log, dropped } = truth.ledger
  let [balance, unspent] = [0, erased]
  for (const { event, row } of log.slice(0, offset - 1).filter((each) => each.event.key === key)) {
    const isDeclined = event.kind === 'refused' && row > dropped.at(-1)!.row
    if (isDeclined && balance + unspent >= event.amount) unspent -= event.amount
    balance += effectOf(event)
  }
  return unspent
}

/** The events that the writer appended for a request. There are several if it did not recognize a retry. */
function findEvents({ id, client }: Operation, { truth }: View, list: 'log' | 'dropped'): readonly Event[] {
  const request = truth.ledger.requestNumbers[id]
  return truth.ledger[list]
    .map(({ event }) => event)
    .filter((event) => event.client === client && event.request === request)
}

function nameEvents(events: readonly Event[]): string {
  const numbers = joinWithAnd(events.map(({ n }) => String(n)))
  return events.length === 1 ? `as event ${numbers}` : `more than once, as events ${numbers}`
}

function reply(operation: Operation, view: View): string | null {
  const { f, key, outcome, result } = operation
  if (f === 'read') return describeOwnRead(operation, view)
  if (outcome !== 'ok' && result !== 'refused') return null
  const events = findEvents(operation, view, 'log')
  const applied = events.filter(({ kind }) => kind !== 'refused')
  if (outcome === 'ok')
    return applied.length === 0
      ? 'Acknowledged, but the writer’s crash had already erased it from the log'
      : `Acknowledged: the writer appended it ${nameEvents(applied)}${describeReversal(events)}`
  const refusal = events.find(({ kind }) => kind === 'refused')
  if (refusal === undefined) return 'The writer declined it: the balance was too low'
  const earlier = view.truth.ledger.log.slice(0, refusal.n - 1).map(({ event }) => event)
  const balance = balanceIn(foldEvents(earlier), key)
  return balance < refusal.amount
    ? `The writer declined it: the balance was only ${balance}`
    : `The writer declined it because of an outdated balance. The true balance was ${balance}`
}

/** Without this, a legal answer would look like a violation of read-your-writes. */
function describeOwnRead(
  { id, client, key, level, outcome, result }: Operation,
  { history }: View,
): string | null {
  const write = history.findLast((each) => each.id < id && each.client === client && each.f !== 'read')
  return level === 'own' && outcome === 'ok' && write?.outcome === 'unknown'
    ? `${client}’s last write was never acknowledged, so read-your-writes does not wait for it. ${client} got ${key}=${result}`
    : null
}

/** A writer that does not recognize a retry decides the request again, perhaps differently. */
function describeReversal([first]: ReturnType<typeof findEvents>): string {
  return first?.kind === 'refused'
    ? `. It had declined the request as event ${first.n}, but took a retry for a new request`
    : ''
}

function resolution(operation: Operation, view: View): string | null {
  const request = view.truth.ledger.requestNumbers[operation.id]
  const writer = nodesRunning(view.nodes, 'writer')[0]!
  const events = findEvents(operation, view, 'log')
  const applied = events.filter(({ kind }) => kind !== 'refused')
  // A crash can still erase an event that is waiting for its fsync.
  const isUnsynced = applied.length > 0 && applied[0]!.n > (view.unsynced(writer.id).syncedLengths.log ?? 0)
  if (isUnsynced && !hasFault(view, 'lyingDisk', writer.id)) return null
  if (applied.length > 0)
    return `took effect: the writer appended it ${nameEvents(applied)}${describeReversal(events)}`
  if (events.length > 0) return 'never took effect: the writer declined it, because the balance was too low'
  const isInFlight = view
    .inFlight?.()
    .some(
      ({ from, message }) =>
        from === operation.client && message.type === 'Command' && 'n' in message && message.n === request,
    )
  if (writer.paused || isInFlight) return null
  const dropped = findEvents(operation, view, 'dropped')
  if (dropped.length === 0) return 'never took effect: the writer never appended it'
  return dropped.every(({ kind }) => kind === 'refused')
    ? 'never took effect: the writer declined it, and then lost that decision in its crash'
    : view.broken?.shipsUnsynced && Object.values(view.truth.models).some(({ upTo }) => upTo >= dropped[0]!.n)
      ? 'was erased from the log by the writer’s crash, but stays in any read model that had applied it'
      : 'left no effect: the writer’s crash erased it from the log'
}

function nameAbsentWriter(view: View, writer: NodeId, askers: readonly NodeId[]): string {
  const isMuted = askers.every((id) => dropsOnlyReplies(view, id, writer))
  return isMuted && haltedStatusOf(view, writer) === null
    ? 'the writer, whose replies [are|were] dropped by a one-way cut'
    : describeAbsent(view, [writer], 'the writer')
}

/** True for an event that a read model missed in an outage, or that was appended while it was still fetching those. */
function isBacklog({ truth }: View, id: NodeId, n: number): boolean {
  return n <= (truth.ledger.outages[id]?.backlogUpTo ?? 0)
}

/** Describes a read model that is stopped, cut off or lagging. */
function describeModel(view: View, model: NodeView<'projector'>, isBehind: boolean): readonly Condition[] {
  const { id, disk, memory } = model
  if (!isBehind) return []
  if (isAtStop(disk))
    return [
      stuck(`stopped ${id}`, `${id} [is|was] ${BEHIND}, because it [is|was] stopped at event ${disk.offset}`),
    ]
  const writer = nodesRunning(view.nodes, 'writer')[0]!.id
  const blockage = `[cannot|could not] fetch events from ${nameAbsentWriter(view, writer, [id])}`
  if (!canTalk(view, id, writer))
    return [
      { ...stuck(`cut ${id}`, `${id} [is|was] ${BEHIND}, and ${blockage}`), ...describeSetback(view, id) },
    ]
  if (hasStoppedFetching(view, id, disk.offset + 1))
    return [
      stuck(
        `hung ${id}`,
        `${id} [is|was] ${BEHIND}: it [waits|waited] for the reply to a lost fetch, which it never retries`,
      ),
    ]
  // A read model that has just started, resumed or begun a rebuild is expected to lag.
  const isCatchingUp = isBacklog(view, id, disk.offset + 1)
  const isExpected =
    isCatchingUp || disk.isRebuilding || memory!.isFirst || view.nowUs - view.disturbedUs < NORMAL_LAG_US
  const slowdowns = listSlowdowns(view, id, view.nowUs - NORMAL_LAG_US, view.nowUs)
  const cause = slowdowns.length === 0 ? '' : `, because ${joinWithAnd(slowdowns)}`
  return isExpected || disk.offset >= view.truth.ledger.log.length
    ? []
    : [
        {
          topic: `lag ${id}`,
          tone: 'event',
          text: `${id} fell ${BEHIND}${cause}`,
        },
      ]
}

/** Describes what a crash left on a read model's disk, which decides whether it will repeat events. */
function describeCrashedModel(view: View, { id, disk, memory }: NodeView<'projector'>): readonly Condition[] {
  const { model, offset } = disk
  const { discardedUpTo, discardedUs } = view.truth.models[id]!
  const crash = view.faults.find(({ command }) => command.kind === 'crash' && command.node === id)
  if (crash !== undefined && discardedUs >= crash.sinceUs && offset === model.upTo) {
    const isUnsynced = crash.command.kind === 'crash' && !crash.command.loseDisk
    const events = pluralize(discardedUpTo - offset, isUnsynced ? 'unsynced event' : 'event')
    const text = `${nameEraser(view, id, crash.sinceUs)} erased ${events} from its read model. Its balances and committed offset both stood at event ${offset} on disk`
    return [{ topic: `disk ${id}`, tone: 'event', text }]
  }
  // An offset that is ahead of the balances is already reported as a skipped event.
  if (memory !== null || model.upTo === 0 || offset > model.upTo) return []
  const state = { topic: `disk ${id}`, tone: 'event' } as const
  if (model.upTo === offset)
    return [{ ...state, text: `${id}’s balances and committed offset both stood at event ${offset} on disk` }]
  const deduplicates = view.settings.looksAtNumber && !view.broken?.ignoresNumber
  const text = `${id}’s balances stood at event ${model.upTo} on disk, but its committed offset was ${offset}`
  const mechanism = `A restart resumes after the committed offset, so ${id} would fetch ${pluralize(model.upTo - offset, 'event')} again and ${deduplicates ? 'skip any duplicate' : 'apply duplicates a second time'}.`
  return [{ ...state, text, mechanism }]
}

function conditions(view: View): readonly Condition[] {
  const writer = nodesRunning(view.nodes, 'writer')[0]!
  const models = nodesRunning(view.nodes, 'projector')
  const running = models.filter(({ id }) => haltedStatusOf(view, id) === null)
  const behind = running.filter((model) => lagOf(model, writer.disk.log, view.nowUs).us > NORMAL_LAG_US)
  const writing = nodesRunning(view.nodes, 'client')
    .filter(
      ({ id, memory }) =>
        memory?.task && view.history[memory.operation]!.f !== 'read' && haltedStatusOf(view, id) === null,
    )
    .filter(({ id, memory }) => !isArriving(view, id, (reply) => 'n' in reply && reply.n === memory!.n))
    .map(({ id }) => id)
    .filter((id) => !canTalk(view, id, writer.id))
  const current = running
    .filter((model) => !behind.includes(model) && canTalk(view, model.id, writer.id))
    .filter(({ id, disk }) => !isDefective(view, id) && !isAtStop(disk))
    .map(({ id }) => id)
  return [
    ...(writing.length > 0
      ? [stuck('writer', `${waitFor(writing)} ${nameAbsentWriter(view, writer.id, writing)}`)]
      : []),
    ...(running.length === 0 ? [stuck('models', 'No read model [is|was] running')] : []),
    ...describeDefects(view).map((each) => ({ ...each, sparesClients: true })),
    ...models.flatMap((model) => describeCrashedModel(view, model)),
    ...running.flatMap((model) => describeModel(view, model, behind.includes(model))),
    ...(current.length > 0 && view.settings.reads !== 'writer'
      ? [
          safe(
            `${listNodes(current)} ${current.length === 1 ? '[is|was]' : '[are|were]'} up to date with the log`,
          ),
        ]
      : []),
  ]
}
