// Lesson: a site crashes just before charging a card. It logs its intent before calling the provider, because after a
// crash the log is its only record of the charge.

import { breaks, crash, MS, operation, restart, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, order, requestSentBy, valueAt } from './cluster.ts'
import { amountCharged, providerTopology } from './paid.ts'
import { chargedToClient, revenue } from './tradeoffs.ts'

const DISK_MS = 30
/** At this time the card site has appended its intent record, and the disk sync has not finished. */
const CRASH_MS = 230

const goesAsScripted = (story: Story) =>
  story.follows('chargesBeforeForce') &&
  story.count('takes') === 0 &&
  story.count('tombstone') > 0 &&
  story.count('turnsBack') > 0 &&
  valueAt(story, 'stock', 'item') === 5 &&
  operation(story, 'c1', 0)?.outcome === 'fail'

export const writesFirst: Scenario = {
  id: 'transactions/writes-first',
  sim: 'transactions',
  title: 'Write-ahead logging: what if a service crashes in the middle of a charge?',
  blurb: 'The service logs its intent, and calls the payment provider only once that is on disk.',
  question: 'If the card database crashes just before calling the provider, has c1 paid?',
  learnt:
    'Log the intent before calling an external service, so that recovery knows about every call that may have happened.',
  minutes: 3,
  after: 'transactions/no-such-charge',
  seed: '1',
  topology: providerTopology(1),
  settings: {
    ...STEADY_LATENCY,
    protocol: 'orchestrated',
    diskSyncUs: DISK_MS * MS,
    stepRetries: 0,
    clientTimeoutUs: 2_000 * MS,
  },
  rules: [],
  interventions: [order('order', 50, 'c1'), crash('crash', CRASH_MS, 'card'), restart('back', 600, 'card')],
  durationUs: 1_400 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order, to be charged through the payment provider (psp).',
      about: 'c1>k1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('charges'),
        show: 'log',
        say: '{node} logs its intent to charge. It will call psp once that record is on disk.',
        about: 'card/saga steps: charging',
        why: 'The call cannot be part of a local transaction. A record written first tells recovery which charges may exist.',
      },
      {
        at: (story) => story.intervention('crash'),
        say: 'The card database crashes before the record reaches its disk.',
        about: 'card: crashed',
      },
      {
        at: (story) => story.first('turnsBack'),
        say: '{node} gets no response. The card may have been charged, so it compensates that step too.',
        about: 'k1>card: undo',
      },
      {
        at: (story) => story.intervention('back'),
        show: 'log',
        say: 'The card database restarts. Its log has no charge.',
        about: 'card/saga steps: none',
      },
      {
        at: (story) => story.first('tombstone'),
        say: '{node} has nothing to refund, and that is correct: psp was never asked.',
        about: ['card/saga steps: tombstone', 'psp/charges by idempotency key: none'],
        why: 'The call is made only after the record is on disk. A missing record therefore proves that there was no call.',
      },
      {
        at: (story) => story.first('endsSaga'),
        say: 'The order is rolled back, and c1 has paid nothing.',
        about: ['k1/steps of saga c1.1: compensated', 'psp/charges by idempotency key: none'],
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('crash') : null),
    question: 'The card database crashes now. Can c1 be charged with no record of it after the restart?',
    options: [
      {
        text: 'Yes: it may have asked psp already',
        feedback: 'It calls psp only after the record is on disk, so no record means no charge.',
      },
      {
        text: 'No: it logs the intent before calling',
        feedback: 'Every charge that might have happened is in the log, so recovery can look it up.',
      },
    ],
    answer: (story) => (amountCharged(story, 'c1') === 0 ? 1 : 0),
  },
  contrast: {
    say: 'Now the card service calls the provider before its log is on disk',
    change: { rules: ['chargesBeforeForce'] },
    claims: [
      {
        text: 'The crash erased the record of the charge, so the order is canceled without a refund',
        about: ['c1/status: undone', 'psp/status: $40'],
        holds: (story) => operation(story, 'c1', 0)?.outcome === 'fail',
      },
      {
        text: 'The provider charges c1',
        about: 'psp/status: $40',
        holds: (story) => amountCharged(story, 'c1') === 40,
      },
      {
        ...breaks('chargesMatch', 'the shop has no record of the charge'),
        about: ['psp/status: $40', 'card/status: nothing'],
      },
    ],
    tradeoff: {
      title: 'Log the intent first, or a crash loses track of the charge.',
      sides: [{ name: 'Log, then charge' }, { name: 'Charge, then log' }],
      rows: [chargedToClient, revenue],
    },
  },
}
