// Lesson: a choreographed saga, in which each site triggers the next. A site crashes after committing its step but
// before its event is delivered, and the outbox recovers the event.

import { by, crash, guaranteesHold, isOk, MS, restart, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, isQuiet, onMessage, order, requestSentBy, shop, topology, valueAt } from './cluster.ts'
import { itemsLeft, occurrences, revenue } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'choreographed' &&
  story.follows('noOutbox') &&
  story.count('endsSaga') > 0 &&
  story.count('does') === 3 &&
  (story.first('emits', by('stock'))?.row ?? Number.POSITIVE_INFINITY) < story.intervention('lost')! &&
  story.first('does', by('card'))!.row > story.intervention('back')! &&
  story.first('recovers') !== null

export const noConductor: Scenario = {
  id: 'transactions/no-conductor',
  sim: 'transactions',
  title: 'Transactional outbox: what if a service crashes before it publishes?',
  blurb: 'A choreographed saga has no orchestrator: each service publishes an event that triggers the next.',
  question: 'If the stock database commits its step and the event for the next service is lost, who notices?',
  learnt:
    'A transactional outbox keeps a change and its event in one log record, so a crash cannot lose the event.',
  minutes: 3,
  after: 'transactions/orchestrator-dies',
  seed: '1',
  topology: topology(shop(5), 1),
  settings: { ...STEADY_LATENCY, protocol: 'choreographed', clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [
    order('order', 50, 'c1'),
    onMessage('lost', 66, 'drop', 'stock', 'card'),
    crash('crash', 80, 'stock'),
    restart('back', 500, 'stock'),
  ],
  durationUs: 7_500 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.protocol === 'choreographed' ? requestSentBy(story, 'order') : null),
      say: '{node} sends its order to the stock database. There is no orchestrator: each service triggers the next.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('does'),
        say: 'Step 1: {node} takes an item. It writes the change and the event for the next step in one log record.',
      },
      { at: (story) => story.intervention('lost'), say: 'The event is lost in transit.' },
      {
        at: (story) => story.intervention('crash'),
        say: 'The stock database crashes before it can send the event again.',
      },
      {
        at: (story) => story.first('recovers'),
        show: 'log',
        say: '{node} restarts. Its log has the event, which nobody has acknowledged.',
      },
      {
        at: (story) => story.first('emits', ({ node, atUs }) => node === 'stock' && atUs >= 500 * MS),
        say: '{node} sends the event again.',
      },
      {
        at: (story) => story.last('endsSaga'),
        say: 'The saga completes. Committing the event together with the change is the transactional outbox pattern.',
      },
    ]),
  ],
  contrast: {
    say: 'Now there is no outbox, so the event exists only in memory',
    change: { rules: ['noOutbox'] },
    claims: [
      {
        text: 'The item is taken from stock, but nothing on disk says that a payment must follow',
        holds: (story) => valueAt(story, 'stock', 'item') === 4 && valueAt(story, 'card', 'shop') === 0,
      },
      {
        text: 'The crash erased the event, so the order stays half finished forever',
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'wholeOrUndone'),
      },
    ],
    tradeoff: {
      title: 'Without an outbox, a crash leaves the saga stuck.',
      sides: [{ name: 'Transactional outbox' }, { name: 'No outbox' }],
      rows: [occurrences('Steps completed', 'does', 'higher'), itemsLeft, revenue],
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'The order is whole in the end',
      holds: (story) =>
        valueAt(story, 'stock', 'item') === 4 &&
        valueAt(story, 'card', 'shop') === 40 &&
        valueAt(story, 'courier', 'slot') === 49,
    },
    { text: 'c1 is told', holds: (story) => isOk(story, 'c1', 0) && isQuiet(story) },
  ],
}
