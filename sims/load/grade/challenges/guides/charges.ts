// The interviewer's guide to the payment system.

import { S } from '../../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../../model/actions/population.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, BROKER_DURABILITY, SCOPING } from './shared.ts'
import { AUDIT, DATA_LOSS, DOUBLE_CHARGE, LATE_CHARGE, PROVIDER_OUTAGE } from './topics.ts'

export const charges: Guide = {
  prompt: 'Design the service that takes a shop’s card payments through an external provider.',
  audience: '100 million daily customers',
  formerEstimates: { average: 30, storage: 946, capacity: 800 },
  clarifications: {
    once: {
      ...DOUBLE_CHARGE,
      question: 'Does the provider always respond?',
      answer: 'No. It may charge the card and lose the response. So may your own services.',
    },
    provider: {
      ...PROVIDER_OUTAGE,
      question: 'May we confirm before the card is charged?',
      answer: `Yes, if the charge follows within ${GRACE_US / S} s. The provider has short outages.`,
    },
    late: {
      ...LATE_CHARGE,
      question: 'Can a call that timed out still charge?',
      answer: 'Yes, even seconds later.',
    },
    record: {
      ...AUDIT,
      question: 'What must we be able to audit?',
      answer: 'Every charge needs a record, even if the database was down.',
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Can a record be lost?',
      answer: 'No, even if a database server loses its disk.',
    },
    broker: BROKER_DURABILITY,
  },
  followUps: [
    {
      question: 'The call to the provider times out. Do you retry?',
      expected:
        'Only with an idempotency key that the provider checks. A lookup in your own database finds nothing yet, and charges again.',
      test: 'once',
    },
    {
      question: 'You stored the payment, and then the provider failed. What does the retry do?',
      expected:
        'It must still call the provider. Stopping at the duplicate record confirms a payment that was never charged.',
      test: 'provider',
    },
    {
      question: 'Your database is down. Do you keep charging?',
      expected:
        'Charging first leaves charges without a record. Recording the intent first fails the payment before any money moves.',
      test: 'record',
    },
    {
      question: 'The provider takes a second per call. What do customers see?',
      expected:
        'A synchronous call passes the timeouts on to them. An outbox keeps accepting payments, and charges later.',
      lesson: 'load/hanging-friend',
      test: {
        id: 'slow',
        title: 'Slow provider',
        drill: {
          text: 'For two seconds, the provider is thirty times slower.',
          warmupS: 1,
          seconds: 4,
          faults: [{ kind: 'slow', factor: 30, target: { name: 'provider' }, isWhole: true, forS: 2 }],
        },
        limits: [
          { metric: 'doubleCharges', max: 0 },
          { metric: 'errorRate', max: 0.02 },
          { metric: 'p99Ms', max: 500 },
        ],
      },
    },
    {
      question: 'A deployment restarts every server in the middle of a charge. Who finishes it?',
      expected:
        'The client’s retry or the queue’s redelivery. Both repeat the call, so without a key at the provider the card is charged twice.',
      lesson: 'events/offset-after',
      test: {
        id: 'deploy',
        title: 'Deployment',
        drill: {
          text: 'All services restart at once, twice in a row.',
          warmupS: 1,
          seconds: 7,
          faults: [{ kind: 'deploy' }, { kind: 'deploy', atS: 1 }],
        },
        limits: [
          { metric: 'doubleCharges', max: 0 },
          { metric: 'missingCharges', max: 0 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Idempotency',
      weak: 'Deduplicates only locally.',
      strong: 'Carries one key from the client to the provider.',
    },
    {
      topic: 'Order of steps',
      weak: 'Charges, then records.',
      strong: 'Records the intent first, and considers a crash after each step.',
    },
    {
      topic: 'Unknown outcomes',
      weak: 'Treats a timeout as a decline.',
      strong: 'Keeps the payment pending, and reconciles with the provider.',
    },
  ],
}
