// Lesson: the card is charged, but the provider's reply is lost. The outcome is unknown rather than failed, and a retry
// is safe only with the same idempotency key.

import { breaks, guaranteesHold, isOk, MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, onMessage, order, requestSentBy, valueAt } from './cluster.ts'
import { ANSWER_MS, amountCharged, PROVIDER, providerTopology } from './paid.ts'
import { chargedToClient, revenue } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.follows('chargesBeforeForce') &&
  story.count('outcomeUnknown') > 0 &&
  story.count('keyKnown') > 0 &&
  amountCharged(story, 'c1') === 40 &&
  isOk(story, 'c1', 0) &&
  story.first('takes')!.row < story.first('outcomeUnknown')!.row

export const unknownPayment: Scenario = {
  id: 'transactions/unknown-payment',
  sim: 'transactions',
  title: 'Idempotency key: is it safe to retry a payment that timed out?',
  blurb: 'The card was charged, and only the response was lost.',
  question: 'A $40 charge times out. Can the shop safely retry it?',
  learnt: 'After a timeout the outcome is unknown. An idempotency key makes it safe to retry.',
  minutes: 4,
  after: 'transactions/orchestrator-dies',
  seed: '1',
  topology: providerTopology(1),
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated', clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [order('order', 50, 'c1'), onMessage('lost', ANSWER_MS, 'drop', PROVIDER, 'card')],
  durationUs: 600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order, to be charged through the payment provider (psp).',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('charges'),
        say: '{node} logs its intent to charge, then calls psp with the idempotency key {key}.',
      },
      { at: (story) => story.first('takes'), say: '{node} charges {amount} to {card}’s card.' },
      { at: (story) => story.intervention('lost'), say: 'The response is lost on the network.' },
      {
        at: (story) => story.first('outcomeUnknown'),
        say: '{node} gets no response. It does not know whether the card was charged.',
      },
      {
        at: (story) => story.first('keyKnown'),
        say: '{node} recognizes the key on the retry, and returns the original result without charging again.',
      },
      {
        at: (story) => story.first('reconciles'),
        say: 'Now {node} knows that the card was charged, and records it in its ledger.',
      },
      {
        at: (story) => story.first('isDone'),
        say: 'The order succeeds, and {node} has paid once. The key made the retry harmless.',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.intervention('lost') : null),
    question: 'The shop waited, and no response came. What does it know about the charge?',
    options: [
      {
        text: 'It failed',
        feedback: 'A timeout does not mean failure. In this run, the card was charged.',
      },
      {
        text: 'It succeeded',
        feedback: 'It did, but the shop cannot know that. A lost request would look the same.',
      },
      {
        text: 'Nothing',
        feedback:
          'To the shop a lost request and a lost response look the same, so it must be safe to retry.',
      },
    ],
    answer: (story) => (story.count('outcomeUnknown') > 0 ? 2 : 1),
  },
  contrast: {
    say: 'Now the shop generates a new key for every retry',
    change: { rules: ['newKeyEachTry'] },
    claims: [
      {
        text: 'The provider sees a new key, and charges c1 again',
        holds: (story) => amountCharged(story, 'c1') === 80,
      },
      {
        text: 'The shop records only one of the two charges',
        holds: (story) => valueAt(story, 'card', 'c1') === 960,
      },
      breaks('chargedOnce', 'one order is charged twice'),
    ],
    tradeoff: {
      title: 'A retry is safe only if it reuses the idempotency key.',
      sides: [{ name: 'Same key' }, { name: 'New key per retry' }],
      rows: [chargedToClient, revenue],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'c1 pays once', holds: (story) => amountCharged(story, 'c1') === 40 },
    { text: 'The books say so too', holds: (story) => valueAt(story, 'card', 'c1') === 960 },
    { text: 'The provider was asked twice', holds: (story) => story.count('keyKnown') === 1 },
    { text: 'c1 is told that all is done', holds: (story) => isOk(story, 'c1', 0) },
  ],
}
