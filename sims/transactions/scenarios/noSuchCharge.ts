// Lesson: a provider's "charge not found" is not final, because the charge request may still be in flight.

import { breaks, isOk, MS, operation, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { beatsOnlyIf, onMessage, order, requestSentBy } from './cluster.ts'
import { amountCharged, PROVIDER, providerTopology, REQUEST_MS } from './paid.ts'
import { chargedToClient, confirmedRequests, revenue } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.count('keyKnown') > 0 &&
  story.count('looksUp', ({ fields }) => fields.status === 'none') > 0 &&
  amountCharged(story, 'c1') === 40 &&
  isOk(story, 'c1', 0)

export const noSuchCharge: Scenario = {
  id: 'transactions/no-such-charge',
  sim: 'transactions',
  title: 'Delayed requests: is “charge not found” final?',
  blurb: 'The provider is asked about a charge before the charge request has arrived.',
  question: 'The charge request is delayed, and the shop looks up its status. Can it trust the result?',
  learnt:
    '“No such charge” is not final, because the request can still arrive. A retry with the same idempotency key is safe.',
  minutes: 3,
  after: 'transactions/unknown-payment',
  seed: '1',
  topology: providerTopology(1),
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated', unknownBy: 'lookup', clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [
    order('order', 50, 'c1'),
    onMessage('late', REQUEST_MS, 'hold', 'card', PROVIDER),
    onMessage('arrives', 500, 'deliver', 'card', PROVIDER),
  ],
  durationUs: 800 * MS,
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
        at: (story) => story.intervention('late'),
        say: 'The charge request is delayed on the network.',
        about: 'card>psp: charge',
      },
      {
        at: (story) => story.first('asksProvider'),
        say: '{node} times out and asks psp for the status of the charge. The lookup overtakes the request.',
        about: 'card>psp: status',
      },
      {
        at: (story) => story.first('looksUp'),
        say: '{node} has no charge with this key. That is true now, but the request is still in flight.',
        about: 'psp>card: not found',
        why: 'A lookup describes only the past. It does nothing to stop a request that arrives later.',
      },
      {
        at: (story) => story.first('charges', ({ fields }) => fields.attempt === 2),
        say: '{node} sends the charge again, with the same key {key}. The first request to arrive wins.',
        about: 'card>psp: c1.1/2',
        why: 'Both requests carry one key, so only one can take effect. Unlike a lookup, the retry gets a final answer.',
      },
      {
        at: (story) => story.first('takes'),
        say: '{node} charges 40.',
        about: 'psp/charges by idempotency key: $40',
      },
      {
        at: (story) => story.intervention('arrives'),
        show: 'sequence',
        say: 'Now the delayed request arrives.',
        about: 'card>psp: charge',
      },
      {
        at: (story) => story.last('keyKnown'),
        say: '{node} recognizes the key, and charges nothing. c1 has paid once.',
        about: ['psp/charges by idempotency key: c1.1/2', 'psp/status: $40'],
      },
    ]),
  ],
  contrast: {
    say: 'Now the shop treats “not found” as a failed payment',
    change: { rules: ['lookupIsFinal'] },
    claims: [
      {
        text: 'The provider has no such charge yet, so the shop cancels the order',
        about: 'c1/status: undone',
        holds: (story) => operation(story, 'c1', 0)?.outcome === 'fail',
      },
      {
        text: 'The delayed request arrives, and c1 is charged anyway',
        about: ['psp/status: $40', 'card/saga steps: refused'],
        holds: (story) => amountCharged(story, 'c1') === 40,
      },
      {
        ...breaks('chargesMatch', 'the shop has no record of this charge'),
        about: ['psp/status: $40', 'card/saga steps: refused'],
      },
    ],
    tradeoff: {
      title: '“Not found” is not final: the request may still arrive.',
      sides: [{ name: 'Retry with the same key' }, { name: 'Treat as failed' }],
      rows: [confirmedRequests, chargedToClient, revenue],
    },
  },
}
