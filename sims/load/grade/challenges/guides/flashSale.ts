// The interviewer's guide to the flash sale.

import { SALE } from '../../../model/actions/population.ts'
import { peak } from '../actions.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, CLAIM_CLARIFICATIONS, SCOPING } from './shared.ts'
import { DATA_LOSS, LOST_RESPONSE, OVERSELLING } from './topics.ts'

export const flashSale: Guide = {
  prompt: 'A shop sells limited items in flash sales. Design what happens when a customer presses Buy.',
  audience: '200 million daily users',
  formerEstimates: { average: 40, peak: 80, storage: 1_261, capacity: 800 },
  clarifications: {
    race: {
      ...OVERSELLING,
      question: 'Can we oversell and refund later?',
      answer: `No, and no unit may stay unsold. An item has ${SALE.stock} units.`,
      quotesDrill: true,
    },
    retry: {
      ...LOST_RESPONSE,
      question: 'How reliable is the network?',
      answer: 'Responses get lost, and those buyers still need a result.',
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Can a confirmed sale be lost?',
      answer: 'No, even if a database server loses its disk.',
    },
    ...CLAIM_CLARIFICATIONS,
  },
  followUps: [
    {
      question: 'Two buyers want the last unit at the same time. Who gets it?',
      expected:
        'A read followed by a write confirms both, even on Raft. A bounded decrement or a conditional update confirms one.',
      test: 'race',
    },
    {
      question: 'The purchase succeeds, but its response is lost. What does the retry do?',
      expected:
        'Without an idempotency key it takes a second unit, and the item sells out early. With one it gets the first result.',
      test: 'retry',
    },
    {
      question: 'The primary dies in the middle of the sale. Is the count still right?',
      expected:
        'An async replica lacks the last sales and sells those units again. Semi-sync and Raft keep the count.',
      test: 'failover',
    },
    {
      question: 'Five times as many buyers arrive. What gives way first?',
      expected:
        'The API servers, also in the model answers: 15,000 req/s need 11. With those, a bounded decrement fits on one primary, at one operation per buyer. Optimistic concurrency needs more with every conflict, so buyers wait or fail.',
      lesson: 'hashing/celebrity',
      test: {
        id: 'spike',
        title: 'Hot item',
        drill: peak('Traffic rises fivefold as a sale opens.', 5, 4),
        limits: [
          { metric: 'oversold', max: 0 },
          { metric: 'unanswered', max: 0.05 },
          { metric: 'p99Ms', max: 300 },
        ],
      },
    },
    {
      question: 'The database is so slow that buyers give up. What do they know about their purchase?',
      expected:
        'Nothing, and the model answers miss this target too. A request that is still queued is dropped, but one in progress takes a unit. Listen for reservations that expire, or an order status page.',
      lesson: 'transactions/unknown-payment',
      test: {
        id: 'slow',
        title: 'Slow database',
        drill: {
          text: 'For three seconds, a database is 200 times slower.',
          seconds: 5,
          faults: [{ kind: 'slow', factor: 200, target: 'database', isWhole: true, forS: 3 }],
        },
        limits: [
          { metric: 'oversold', max: 0 },
          { metric: 'unanswered', max: 0.02 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Concurrency',
      weak: 'Checks the stock in the service.',
      strong: 'Checks and changes it in one step, and weighs contention on the row.',
    },
    {
      topic: 'Retries',
      weak: 'Treats a timeout as a failure.',
      strong: 'Stores an idempotency key together with the decrement.',
    },
    {
      topic: 'Durability',
      weak: 'Adds replicas without naming a mode.',
      strong: 'Says when a sale is acknowledged, and what that costs in latency.',
    },
  ],
}
