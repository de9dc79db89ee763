// Lesson: a service crashes after it commits a change, but before its event is delivered. The outbox keeps the event.

import { by, count, crash, isOk, MS, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  FIXED_DELAYS,
  firstAfter,
  hasFixedDelays,
  isStep,
  onMessage,
  order,
  requestSentBy,
  SHOP_LABELS,
  topology,
  withLabels,
} from './cluster.ts'
import { noConductorEnding } from './noConductorEnding.ts'

const secondCharge = (story: Story) => firstAfter(story, 'back', 'does', isStep('c1.2/2'))

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'choreographed' &&
  story.follows('noOutbox') &&
  hasFixedDelays(story) &&
  story.count('does') === 4 &&
  story.count('stepAgain') === 0 &&
  secondCharge(story) !== null &&
  isOk(story, 'c1', 1)

export const noConductor: Scenario = {
  id: 'transactions/no-conductor-2',
  sim: 'transactions',
  title: 'Transactional outbox: can a crash lose an event?',
  blurb: 'A service must update its database and publish an event. It crashes with only the first half done.',
  question:
    'How can a service update its database and publish an event, without ever doing only one of the two?',
  learnt:
    'A transactional outbox commits a change and its event in one database transaction, so a crash can delay the event but cannot lose it.',
  minutes: 4,
  after: 'transactions/2pc-vs-saga-2',
  seed: '1',
  topology: withLabels(topology({ stock: { item: 5 }, card: { c1: 1_000 } }, 1), SHOP_LABELS),
  unusedNodes: ['k1'],
  unusedParts: ['processed'],
  settings: { ...FIXED_DELAYS, workloadKeys: 2, protocol: 'choreographed', clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [
    order('first', 50, 'c1'),
    order('second', 300, 'c1'),
    onMessage('lost', 331, 'drop', 'stock', 'card', 2),
    crash('crash', 350, 'stock'),
    restart('back', 800, 'stock'),
  ],
  durationUs: 8_500 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Place the order', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => (story.settings.protocol === 'choreographed' ? requestSentBy(story, 'first') : null),
      say: 'Alice orders a $40 item. The stock service must reserve it, and publish an event so that the payment service charges her.',
      about: ['c1>stock', 'stock/inventory: 5'],
      why: 'This saga has no orchestrator: each service’s event triggers the next, which is called choreography. If an event goes missing, no other service knows about the order.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('does'),
        say: 'In one transaction, Stock takes the item and inserts the event into a table in its own database: the outbox.',
        about: ['stock/inventory: 4', 'stock/outbox: #1 OrderReserved'],
        why: 'A database transaction cannot include a network send. It can include one more row, which says what has to be sent.',
      },
      {
        at: (story) => story.first('does', by('card')),
        say: 'After the commit, Stock publishes the event from its outbox. Payment receives it and charges Alice $40.',
        about: ['stock>card: OrderReserved', 'card/cards ($): 960'],
        why: 'Publishing before the commit could charge Alice for a reservation that then rolls back. In production, a relay process usually reads the outbox and publishes through a broker such as Kafka.',
      },
      {
        at: (story) => story.first('takenUp', by('stock')),
        say: 'Payment acknowledges the event. Only then does Stock mark it as done. Payment’s own event, OrderPaid, works the same way.',
        about: ['stock/outbox: acked', 'card>stock: ack'],
        why: 'Sending a message does not prove that it arrived. Payment acknowledges only after its own change is on disk.',
      },
      {
        at: (story) => story.intervention('lost'),
        say: 'Alice orders again. Stock commits the change with event #2, but the network drops the message.',
        about: ['stock/outbox: #2 OrderReserved', 'stock>card: OrderReserved'],
        why: 'The two services now disagree: an item is reserved, and Payment has never heard of the order. Normally Stock would retry after a timeout.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The stock service crashes before it can retry. Event #2 is still in its outbox, on disk.',
        about: ['stock/inventory: 3', 'stock/outbox: #2 OrderReserved'],
        why: 'The stock change and the event committed together, so a crash keeps both or neither. Only what was in memory is lost.',
      },
      {
        at: (story) => firstAfter(story, 'back', 'emits'),
        say: 'Stock restarts, finds event #2 unacknowledged in its outbox, and publishes it again. Consumers must therefore ignore duplicates.',
        about: ['stock/outbox: #2 OrderReserved', 'stock>card: OrderReserved'],
        why: 'Stock cannot tell whether the first attempt arrived, so it resends every unacknowledged row. That makes delivery at least once.',
        showsAnswer: true,
      },
      {
        at: secondCharge,
        say: 'Payment charges Alice for the second order. Two items reserved, two paid for: the crash only delayed the event.',
        about: ['stock>card: OrderReserved', 'card/cards ($): 920', 'stock/outbox: #2 OrderReserved'],
        why: 'The services agree again, without a distributed transaction. Neither held a lock while it waited for the other.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('crash') : null),
    question: 'Stock does not know whether event #2 arrived. What does it do after the restart?',
    options: [
      {
        text: 'Publish it again',
        feedback: 'A consumer can detect a duplicate, but cannot act on an event that it never got.',
      },
      { text: 'Put the item back', feedback: 'If the event had arrived, Alice would then pay for nothing.' },
      { text: 'Wait for Payment to ask', feedback: 'Payment does not know that the order exists.' },
    ],
    answer: (story) => (firstAfter(story, 'back', 'emits', by('stock')) === null ? null : 0),
  },
  contrast: {
    say: 'Now without an outbox: Stock commits the change, and then publishes the event from memory',
    about: 'stock/events in memory',
    why: 'This is called a dual write: one write to the database and another to the network. Nothing makes the two atomic.',
    change: { rules: ['noOutbox'] },
    claims: [
      {
        text: 'The first order succeeds, and event #2 is dropped again. Its only copy is in Stock’s memory',
        holds: (story) => story.intervention('lost') !== null && story.count('does', by('stock')) === 2,
        about: ['stock/events in memory: #2 OrderReserved', 'stock>card'],
        why: 'A dual write works as long as the process stays up to retry. That is why this bug rarely shows up in tests.',
      },
      {
        text: 'Stock crashes. The inventory change survives, but the event is gone',
        holds: (story) => story.intervention('crash') !== null && story.count('does', by('card')) === 1,
        about: ['stock/inventory: 3', 'stock/events in memory: none'],
        why: 'The commit covered only the inventory. No row on disk says that an event still has to be sent.',
      },
      {
        text: 'Stock restarts with nothing to resend. Two items are gone, only one is paid for, and Payment never hears of the order',
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'wholeOrUndone'),
        about: ['stock/inventory: 3', 'card/cards ($): 960', 'stock/events in memory: none'],
        why: 'Stock considers its step done, and Payment has no reason to ask. The saga neither completes nor compensates until someone compares the two databases.',
      },
    ],
    tradeoff: {
      title: 'With an outbox, a crash delays the event. Without one, it loses the event.',
      sides: [{ name: 'Transactional outbox' }, { name: 'No outbox' }],
      rows: [
        (story) => count('Items reserved', story.count('does', by('stock'))),
        (story) => count('Items paid for', story.count('does', by('card'))),
      ],
    },
  },
  ending: noConductorEnding,
}
