// Text that the "What happened" panel shows for the event sourcing system.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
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
import { describeDefects, explainHarm, failure, isDefective } from './account/harms.ts'
import { isAtStop } from './protocol/state.ts'
import type { EventsSystem, NodeView } from './system.ts'
import { lagOf } from './view/lag.ts'

type View = AccountView<EventsSystem>

/** A read model always lags a little. Lag up to this value is not reported. */
const NORMAL_LAG_US = 400_000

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

export const account: AccountWords<EventsSystem> = {
  events: {
    writerStarts: ({ end }, node, { nowUs }) =>
      nowUs > 0 ? { text: `${node} rebuilt its state from a log of ${pluralize(end, 'event')}` } : null,
    starts: ({ offset }, node, { nowUs }) =>
      nowUs > 0
        ? { topic: `starts ${node}`, text: `${node} resumed from its committed offset, ${offset}` }
        : null,
    applies: (_, node, view) => describeCatchUp(view, node),
    passesOver: ({ count }, node) => ({ text: `${node} ignored ${pluralize(count, 'redelivered event')}` }),
    repeated: ({ client }, node) => ({
      text: `${node} recognized ${client}’s repeated request by its idempotency key`,
      isMinor: true,
    }),
    retries: ({ previous, server }, node) =>
      previous === server
        ? null
        : {
            topic: `failover ${previous}`,
            text: `${node} got no reply from ${previous} and failed over to ${server}`,
          },
    rebuilt: ({ upTo }, node) => ({
      topic: `rebuilt ${node}`,
      text: `${node} finished replaying ${pluralize(upTo, 'event')}`,
    }),
    stands: ({ offset }, node) => ({ topic: `stands ${node}`, text: `${node} stopped at event ${offset}` }),
    waitsFor: ({ client }, node) => ({
      text: `${client}’s read waited for ${node} to catch up`,
      isMinor: true,
    }),
  },
  conditions,
  explainHarm,
  failure,
  resolution,
  contactOf({ id, client }, { nodes }) {
    const memory = nodesRunning(nodes, 'client').find((node) => node.id === client)?.memory
    return memory?.task && memory.operation === id ? memory.server : undefined
  },
  role: (node, { nodes }) => (nodesRunning(nodes, 'writer')[0]!.id === node ? 'the writer' : null),
  order: (order, node) => ORDERS[order.name]?.(order, node) ?? null,
  reply({ f, outcome, result }) {
    if (result === 'refused') return 'The writer declined it: the balance was too low'
    return f !== 'read' && outcome === 'ok' ? 'The writer appended it to the log' : null
  },
  harms: {
    eventsSkipped: (n) => `${pluralize(n, 'event')} ${were(n)} skipped by a read model`,
    eventsAppliedTwice: (n) => `${pluralize(n, 'event')} ${were(n)} applied twice`,
    wrongReads: (n) => `${pluralize(n, 'read')} returned a wrong balance`,
    overdrafts: (n) => `${pluralize(n, 'withdrawal')} overdrew an account`,
  },
}

/** Reports the batch with which a lagging read model reaches the end of the log. */
function describeCatchUp(view: View, node: NodeId): AccountEvent | null {
  const { nodes, truth, nowUs } = view
  if (isDefective(view, node)) return null
  const { disk, memory } = nodesRunning(nodes, 'projector').find(({ id }) => id === node)!
  const { log } = truth.ledger
  const oldest = log[(memory?.pending[0]?.n ?? 0) - 1]
  if (disk.isRebuilding || disk.model.upTo !== log.length || oldest === undefined) return null
  return nowUs - oldest.atUs > NORMAL_LAG_US ? { subject: node, text: 'caught up with the log' } : null
}

function resolution({ id, client }: Operation, view: View): string | null {
  const { log, dropped, requestNumbers } = view.truth.ledger
  const request = requestNumbers[id]
  const isIts = ({ event }: (typeof log)[number]) => event.client === client && event.request === request
  const writer = nodesRunning(view.nodes, 'writer')[0]!
  const event = log.find(isIts)?.event
  if (event?.kind === 'refused')
    return 'never took effect: the writer declined it, because the balance was too low'
  if (event !== undefined) return `took effect: the writer appended it as event ${event.n}`
  const isInFlight = view
    .inFlight?.()
    .some(({ message }) => 'n' in message && message.n === request && message.type === 'Command')
  if (writer.paused || isInFlight) return null
  return dropped.some(isIts)
    ? 'left no effect: the writer’s crash erased it from the log'
    : 'never took effect: the writer never appended it'
}

/** Describes a read model that is stopped, cut off or lagging. */
function describeModel(view: View, model: NodeView<'projector'>, isBehind: boolean): readonly Condition[] {
  const { id, disk, memory } = model
  if (!isBehind) return []
  if (isAtStop(disk))
    return [
      stuck(
        `stopped ${id}`,
        `${id} [is|was] stopped at event ${disk.offset} and [misses|missed] all later events`,
      ),
    ]
  const writer = nodesRunning(view.nodes, 'writer')[0]!.id
  if (!canTalk(view, id, writer))
    return [
      stuck(
        `cut ${id}`,
        `${id} [cannot|could not] fetch events from ${describeAbsent(view, [writer], 'the writer')}`,
      ),
    ]
  // A read model that has just started, resumed or begun a rebuild is expected to lag.
  const isExpected = disk.isRebuilding || memory!.isFirst || view.nowUs - view.disturbedUs < NORMAL_LAG_US
  return isExpected ? [] : [{ topic: `lag ${id}`, tone: 'event', text: `${id} fell behind the log` }]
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
    .map(({ id }) => id)
    .filter((id) => !canTalk(view, id, writer.id))
  const current = running
    .filter((model) => !behind.includes(model) && canTalk(view, model.id, writer.id))
    .filter(({ id, disk }) => !isDefective(view, id) && !isAtStop(disk))
    .map(({ id }) => id)
  return [
    ...(writing.length > 0
      ? [stuck('writer', `${waitFor(writing)} ${describeAbsent(view, [writer.id], 'the writer')}`)]
      : []),
    ...(running.length === 0 ? [stuck('models', 'No read model [is|was] running')] : []),
    ...describeDefects(view),
    ...running.flatMap((model) => describeModel(view, model, behind.includes(model))),
    ...(current.length > 0
      ? [
          safe(
            `${listNodes(current)} ${current.length === 1 ? '[is|was]' : '[are|were]'} up to date with the log`,
          ),
        ]
      : []),
  ]
}
