// Lesson: two sagas each check that the last seat is free, and book it in a later step. Without a semantic lock, the
// seat is sold twice.

import { breaks, by, isOk, MS, operation, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, order, requestSentBy, topology, valueAt } from './cluster.ts'
import { occurrences, revenue } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'orchestrated' &&
  story.settings.seat === 'reserved' &&
  story.follows('noSemanticLock') &&
  isOk(story, 'c1', 0) &&
  story.first('rowIsHeld') !== null &&
  operation(story, 'c2', 0)?.outcome === 'fail' &&
  story.first('refusesStep', by('stock')) !== null

export const seatReserved: Scenario = {
  id: 'transactions/seat-reserved',
  sim: 'transactions',
  title: 'Semantic lock: how does a saga avoid selling a seat twice?',
  blurb: 'A saga checks that a seat is left, charges the card, and only then takes the seat.',
  question: 'Two customers both see the last seat. What stops a double booking?',
  learnt:
    'Data can change between a saga’s check and its write. A semantic lock prevents that race, and the overselling it causes.',
  minutes: 3,
  after: 'transactions/2pc-vs-saga-2',
  seed: '1',
  topology: topology(
    {
      stock: { item: 1, a1: 100 },
      card: { c1: 1_000, c2: 1_000, shop: 0, a2: 100 },
      courier: { slot: 50, a3: 100 },
    },
    2,
    2,
  ),
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated', seat: 'reserved', clientTimeoutUs: 3_000 * MS },
  rules: [],
  interventions: [order('first', 50, 'c1'), order('second', 70, 'c2')],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Book the seat', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'first'),
      say: '{node} books the last seat. The saga checks that one is left, charges the card, and takes the seat at the end.',
      about: ['c1>k1', 'stock/inventory: 1'],
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('does'),
        say: 'Step 1: {node} has one seat left. It marks it as reserved: a semantic lock.',
        about: 'stock/inventory: held',
        why: 'The check and the sale are separate transactions. The mark keeps the check true until the sale.',
      },
      {
        at: (story) => story.first('rowIsHeld'),
        say: 'c2 wants the seat too. {node} finds the semantic lock, so c2 has to wait.',
        about: 'stock>k2: reserved',
        why: 'The first booking may still fail. Waiting lets c2 get the seat in that case, without selling it twice.',
      },
      {
        at: (story) => story.first('endsSaga'),
        say: 'c1 has paid and gets the seat. The semantic lock is released.',
        about: 'stock/inventory: 0',
      },
      {
        at: (story) => story.first('refusesStep', by('stock')),
        say: '{node} rejects c2: sold out. c2 has paid nothing.',
        about: 'stock/saga steps: refused',
      },
      {
        at: (story) => operation(story, 'c2', 0)?.completedRow ?? null,
        say: 'c2 learns that the seat is sold out.',
        about: 'c2/status: out of stock',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.first('does') : null),
    question:
      'c1 has seen the seat and is about to pay. What would happen without the semantic lock, if c2 checks now?',
    options: [
      {
        text: 'c2 would be rejected when it takes the seat',
        feedback: 'Each saga acts on its earlier check. Neither checks a second time.',
      },
      {
        text: 'Both would pay for one seat',
        feedback: 'Both have seen a free seat. Something has to protect it between the check and the change.',
      },
    ],
    answer: () => 1,
  },
  contrast: {
    say: 'Now the saga checks the seat without reserving it',
    change: { rules: ['noSemanticLock'] },
    claims: [
      {
        text: 'Both customers saw a free seat, and both have paid for it',
        about: ['card/saga steps: $40', 'c1/status: done', 'c2/status: done'],
        holds: (story) =>
          isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && valueAt(story, 'card', 'shop') === 80,
      },
      {
        ...breaks('notOversold', 'one seat is sold twice'),
        about: ['card/saga steps: $40', 'c1/status: done', 'c2/status: done'],
      },
    ],
    tradeoff: {
      title: 'Without a semantic lock, the last seat is sold twice.',
      sides: [{ name: 'Semantic lock' }, { name: 'No reservation' }],
      rows: [occurrences('Bookings for the one seat', 'isDone'), revenue],
    },
  },
}
