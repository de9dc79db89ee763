// Lesson: a compensation overtakes its step. The compensation must leave a tombstone, although there is nothing to undo
// yet.

import { MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, onMessage, order, requestSentBy, shop, topology, valueAt } from './cluster.ts'
import { cardBalance, revenue } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'orchestrated' &&
  story.follows('noTombstone') &&
  story.count('tombstone') > 0 &&
  story.first('stepAgain') !== null &&
  story.first('endsSaga') !== null &&
  story.first('stepAgain')!.atUs > story.first('endsSaga')!.atUs &&
  valueAt(story, 'stock', 'item') === 5

export const undoFirst: Scenario = {
  id: 'transactions/undo-first',
  sim: 'transactions',
  title: 'Saga: what if the refund arrives before the charge?',
  blurb: 'A request to charge a card is delayed, and the request to refund it overtakes it.',
  question:
    'The card service is told to refund a charge that it never made. A little later the charge arrives.',
  learnt:
    'A compensation can arrive before the step that it reverses. It must leave a tombstone, so that the late step is rejected.',
  minutes: 3,
  after: 'transactions/unknown-payment',
  seed: '1',
  topology: topology(shop(5), 1),
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated', stepRetries: 0, clientTimeoutUs: 3_000 * MS },
  rules: [],
  interventions: [
    order('order', 50, 'c1'),
    onMessage('late', 88, 'hold', 'k1', 'card'),
    onMessage('arrives', 900, 'deliver', 'k1', 'card'),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order: reserve an item, charge the card, and book a courier.',
      about: 'c1>k1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.intervention('late'),
        say: 'The request to charge the card is delayed on the network.',
        about: 'k1>card: step 2',
      },
      {
        at: (story) => story.first('turnsBack'),
        say: '{node} gets no response. The card may have been charged, so it compensates that step too.',
        about: 'k1>card: undo',
        why: 'A timeout does not say whether the step ran. Skipping the compensation could leave a charge for a canceled order.',
      },
      {
        at: (story) => story.first('tombstone'),
        say: '{node} is asked for a refund, but has charged nothing. It stores a tombstone: this charge must never happen.',
        about: 'card/saga steps: tombstone',
        why: 'Messages can overtake each other, so the charge may still arrive. The service has to remember that it was canceled.',
      },
      {
        at: (story) => story.first('endsSaga'),
        say: 'The item is back in stock. The saga is fully compensated.',
        about: 'stock/inventory: 5',
      },
      {
        at: (story) => story.intervention('arrives'),
        show: 'sequence',
        say: 'Now the delayed charge request arrives.',
        about: 'k1>card: step 2',
      },
      {
        at: (story) => story.first('stepAgain'),
        say: '{node} finds the tombstone and rejects the charge. c1 does not pay for a canceled order.',
        about: ['card/saga steps: tombstone', 'card>k1: refused'],
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.first('endsSaga') : null),
    question: 'The saga has been rolled back. The old charge request is still in flight. Will c1 be charged?',
    options: [
      {
        text: 'Yes: it is a request like any other',
        feedback: 'It would be charged if the card database had not stored a tombstone.',
      },
      {
        text: 'No: the card database remembers that it was undone',
        feedback: 'The card database finds the tombstone, and rejects the old request.',
      },
    ],
    answer: (story) => (valueAt(story, 'card', 'c1') === 1_000 ? 1 : 0),
  },
  contrast: {
    say: 'Now the card service keeps no tombstone',
    change: { rules: ['noTombstone'] },
    claims: [
      {
        text: 'The delayed charge arrives after its refund, so c1 pays for a canceled order',
        about: ['card/cards ($): 960', 'c1/status: undone'],
        holds: (story) => valueAt(story, 'card', 'c1') === 960,
      },
      {
        text: 'Nothing will ever compensate it',
        about: ['card/cards ($): 960', 'c1/status: undone'],
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'wholeOrUndone'),
      },
    ],
    tradeoff: {
      title: 'Without a tombstone, a late step takes effect after its compensation.',
      sides: [{ name: 'Tombstone' }, { name: 'No tombstone' }],
      rows: [cardBalance, revenue],
    },
  },
}
