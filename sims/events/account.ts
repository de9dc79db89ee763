// Text that the "What happened" panel shows for the event sourcing system.

import {
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  listNodes,
  type NodeId,
  nodesRunning,
  type Order,
  pluralize,
  safe,
  stuck,
  waitFor,
} from '../../src/kit/index.ts'
import type { EventsSystem } from './system.ts'
import { lagOf } from './view/lag.ts'

type View = AccountView<EventsSystem>

/** A read model always lags a little. Lag up to this value is not reported. */
const NORMAL_LAG_US = 400_000

const ORDERS: Readonly<Record<string, (order: Order, node: NodeId) => string>> = {
  deposit: ({ key, amount }) => `deposited ${amount} in ${key}`,
  withdraw: ({ key, amount }) => `asked to withdraw ${amount} from ${key}`,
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
    passesOver: ({ count }, node) => ({ text: `${node} ignored ${pluralize(count, 'redelivered event')}` }),
    repeated: ({ client }, node) => ({
      text: `${node} recognized ${client}’s retry by its idempotency key`,
      isMinor: true,
    }),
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
    .map(({ id }) => id)
  return [
    ...(writing.length > 0
      ? [stuck('writer', `${waitFor(writing)} ${describeAbsent(view, [writer.id], 'the writer')}`)]
      : []),
    ...(running.length === 0 ? [stuck('models', 'No read model [is|was] running')] : []),
    // A read model that has just started or is rebuilding is expected to lag.
    ...behind
      .filter(({ disk, memory }) => !disk.isRebuilding && !memory!.isFirst)
      .map(({ id }): Condition => ({ topic: `lag ${id}`, tone: 'event', text: `${id} fell behind the log` })),
    ...(current.length > 0 ? [safe(`${listNodes(current)} kept up with the log`)] : []),
  ]
}
