// Lesson: two-phase commit with an external provider that cannot vote. The payment is authorized before the vote, and
// captured or voided after the decision.

import { by, guaranteesHold, MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, order, requestSentBy, shop } from './cluster.ts'
import { amountCharged, providerTopology } from './paid.ts'
import { longestLock, occurrences } from './tradeoffs.ts'

const SOLD_OUT = { ...shop(5), courier: { slot: 0, a3: 100 } }
/** Delays messages to the courier, so that the card site votes first. */
const LATE = { kind: 'constant', us: 40 * MS } as const

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'twoPhase' &&
  story.count('keepsReady') === 1 &&
  story.count('letsGo') === 1 &&
  story.count('takes') === 0 &&
  story.first('votesYes', by('card')) !== null

export const providerCannotVote: Scenario = {
  id: 'transactions/provider-cannot-vote',
  sim: 'transactions',
  title: 'Authorize and capture: what if a payment provider cannot join 2PC?',
  blurb: 'A payment provider does not vote. But it can reserve money first, and charge it later.',
  question: 'The order can still abort after the payment step. How does it stay atomic?',
  learnt:
    'Authorize before the vote and capture after the commit. That fits a payment provider into two-phase commit.',
  minutes: 3,
  after: 'transactions/writes-first',
  seed: '1',
  topology: providerTopology(1, 1, SOLD_OUT),
  settings: { ...STEADY_LATENCY, clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [
    { id: 'late', atUs: 0, do: { kind: 'latency', links: [['k1', 'courier']], latency: LATE } },
    order('order', 50, 'c1'),
  ],
  durationUs: 600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => (story.count('votesYes') > 0 ? requestSentBy(story, 'order') : null),
      say: '{node} places an order. The three databases will vote, but the payment provider (psp) cannot.',
      about: ['c1>k1', 'psp'],
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('holds'),
        say: 'Before voting, {node} asks psp to authorize {amount} on {card}’s card.',
        about: 'card>psp: authorize $40',
      },
      {
        at: (story) => story.first('keepsReady'),
        say: '{node} places a hold of {amount} on {card}’s card. Nothing is charged yet.',
        about: 'psp/charges by idempotency key: $40 authorized',
        why: 'An authorization plays the role of prepare. It sets the money aside, and can still be captured or released.',
      },
      {
        at: (story) => story.first('votesYes', by('card')),
        say: 'The money is reserved, so {node} can vote yes.',
        about: 'card/transactions: voted yes',
      },
      {
        at: (story) => story.first('votesNo', by('courier')),
        say: '{node} votes no because it has no delivery slots, so the order is aborted.',
        about: ['courier/inventory: 0', 'courier/transactions: aborted'],
      },
      {
        at: (story) => story.first('voids'),
        say: '{node} asks psp to void the authorization.',
        about: 'card>psp: cancel',
      },
      {
        at: (story) => story.first('letsGo'),
        say: '{node} releases the hold. The card was never charged.',
        about: 'psp/charges by idempotency key: released',
      },
    ]),
  ],
  contrast: {
    say: 'Now the same order as a saga, which charges the card immediately',
    change: { settings: { protocol: 'orchestrated' } },
    claims: [
      guaranteesHold,
      {
        text: 'c1 is charged before anyone has checked for a courier',
        about: 'psp/charges by idempotency key: charged',
        holds: (story) => story.count('takes') === 1,
      },
      {
        text: 'No courier is available, so the saga refunds the charge',
        about: 'psp/charges by idempotency key: refunded',
        why: 'The saga’s charge has already committed. Only a second transaction can reverse it, and the customer sees both.',
        holds: (story) => story.count('givesBack') === 1 && amountCharged(story, 'c1') === 0,
      },
    ],
    tradeoff: {
      title: 'Authorizing first avoids a refund, but 2PC holds locks during the call.',
      sides: [
        {
          name: '2PC, authorize first',
          chooseWhen: 'Customers must not be charged for an order that fails.',
        },
        {
          name: 'Saga, charge and refund',
          chooseWhen: 'Refunds are acceptable, and locks must not wait for an external service.',
        },
      ],
      rows: [occurrences('Charges refunded', 'givesBack'), longestLock],
    },
  },
}
