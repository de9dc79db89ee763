// Lesson: the card is charged, but the reply is lost. A retry is safe only with the same idempotency key.

import { count, isOk, MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  onMessage,
  order,
  requestSentBy,
  SHOP_LABELS,
  TIMERS,
  valueAt,
  withLabels,
} from './cluster.ts'
import { ANSWER_MS, amountCharged, PROVIDER, providerTopology } from './paid.ts'
import { revenue } from './tradeoffs.ts'
import { unknownPaymentEnding } from './unknownPaymentEnding.ts'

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
  title: 'Idempotency key: is it safe to retry a payment?',
  blurb: 'The card was charged, and only the response was lost.',
  question: 'A $40 charge times out. Can the shop safely retry it?',
  learnt: 'After a timeout the outcome is unknown. An idempotency key makes it safe to retry.',
  minutes: 4,
  after: 'transactions/2pc-vs-saga-2',
  seed: '1',
  topology: withLabels(providerTopology(1), SHOP_LABELS),
  unusedNodes: ['stock', 'courier'],
  unusedParts: [...TIMERS, 'cards ($)', 'sagas', 'steps of saga Alice#1'],
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated', clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [order('order', 50, 'c1'), onMessage('lost', ANSWER_MS, 'drop', PROVIDER, 'card')],
  durationUs: 600 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: 'Alice places a $40 order. The shop’s payment service must charge her card at an outside bank, exactly once.',
      about: ['c1>k1', 'psp'],
      why: 'The bank is another company’s system, so it takes no part in the shop’s transactions. The shop can only send a request and wait for a response.',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('charges'),
        say: 'Payment sends the charge with an idempotency key, a unique name for this purchase: Alice#1/2, meaning her order 1, step 2.',
        about: 'card>psp: Alice#1/2',
        why: 'Step 1 reserved the item, and step 2 is the charge. The card and amount would not be enough, because she may really buy the same thing twice.',
      },
      {
        at: (story) => story.first('takes'),
        say: 'The bank charges $40, and stores the result under that key.',
        about: 'psp/charges by idempotency key: $40',
        why: 'The charge and its key are saved in one write. Otherwise a crash could leave a charge that the bank cannot recognize later.',
      },
      {
        at: (story) => story.intervention('lost'),
        say: 'The response is lost on the network.',
        about: 'psp>card',
        why: 'A connection can break at any point in a call. Losing the response does not undo the work.',
      },
      {
        at: (story) => story.first('outcomeUnknown'),
        say: 'Payment times out, and cannot tell whether Alice was charged. It retries with the same key.',
        about: ['card/saga steps: unknown', 'card>psp: Alice#1/2'],
        why: 'A lost request, a slow bank and a lost response all look the same to the caller. The only way to find out is to ask again.',
        showsAnswer: true,
      },
      {
        at: (story) => story.first('reconciles'),
        say: 'The bank recognizes the key, and returns the stored result without charging again.',
        about: ['psp>card: charged', 'psp/charges by idempotency key: Alice#1/2', 'psp/status: $40'],
        why: 'Had the first request been lost, the key would be new and the bank would charge now. Either way there is exactly one charge.',
        source: 'Stripe API reference, “Idempotent requests”',
      },
      {
        at: (story) => story.first('isDone'),
        say: 'Payment records the charge, and the order succeeds. The request was sent twice, but Alice paid $40 once.',
        about: ['k1>c1: OK', 'card/saga steps: $40', 'psp/status: $40'],
        why: 'Retries make the charge happen at least once, and the key makes it happen at most once. You need both.',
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
    about: 'card',
    why: 'This bug is easy to write: generate a random key inside the retry loop. The key then identifies the attempt instead of the purchase.',
    change: { rules: ['newKeyEachTry'] },
    claims: [
      {
        text: 'Again the bank charges $40 and the response is lost. This time the retry carries a different key',
        holds: (story) => story.count('charges') === 2,
        about: ['card>psp: Alice#1/2#2', 'psp/charges by idempotency key: $40'],
        why: 'The timeout is the same as before. But nothing in this request links it to the first one.',
      },
      {
        text: 'The bank treats the new key as a new purchase. Alice has now paid $80: a double charge',
        holds: (story) =>
          amountCharged(story, 'c1') === 80 &&
          story.violations.some(({ invariant }) => invariant === 'chargedOnce'),
        about: ['psp/charges by idempotency key', 'psp/status: $80'],
        why: 'The bank deduplicates by key alone. Two keys mean two charges, even for the same card and amount.',
      },
      {
        text: 'The shop records only $40, so its own books show nothing wrong',
        holds: (story) => valueAt(story, 'card', 'c1') === 960,
        about: ['card/saga steps: $40', 'psp/status: $80'],
        why: 'Payment received one response, so it knows of one charge. It takes a complaint, or a comparison with the bank’s records, to find the other.',
      },
    ],
    tradeoff: {
      title: 'A retry is safe only if it reuses the idempotency key.',
      sides: [{ name: 'Same key' }, { name: 'New key per retry' }],
      rows: [(story) => count('Charged to Alice ($)', amountCharged(story, 'c1')), revenue],
    },
  },
  ending: unknownPaymentEnding,
}
