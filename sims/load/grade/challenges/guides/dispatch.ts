// The interviewer's guide to ride dispatch.

import { peak } from '../actions.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, CLAIM_CLARIFICATIONS, SCOPING } from './shared.ts'
import { DATA_LOSS, DOUBLE_BOOKING, LOST_RESPONSE } from './topics.ts'

export const dispatch: Guide = {
  prompt: 'Riders see nearby drivers on a map. Design what happens when a rider requests the nearest one.',
  audience: '40 million daily riders',
  formerEstimates: { average: 40, peak: 80, storage: 1_261, capacity: 800 },
  clarifications: {
    race: {
      ...DOUBLE_BOOKING,
      question: 'Can several riders request the same driver?',
      answer: 'Yes, because maps lag. Exactly one gets the ride, also at peak.',
      quotesDrill: true,
    },
    retry: {
      ...LOST_RESPONSE,
      question: 'How reliable is the network?',
      answer: 'Responses get lost, and those riders still need a result.',
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Can an assignment be lost?',
      answer: 'No, even if a database server loses its disk.',
    },
    ...CLAIM_CLARIFICATIONS,
  },
  followUps: [
    {
      question: 'Two riders request one driver at the same time. Which component decides?',
      expected:
        'The database, with an insert, or the one consumer of the driver’s partition. Competing consumers of a queue assign the driver twice.',
      test: 'race',
    },
    {
      question: 'The winner never gets the response, and retries. Is the driver now taken?',
      expected: 'The row names its rider, so the retry recognizes its own claim and succeeds.',
      test: 'retry',
    },
    {
      question: 'The database that holds the claims fails over. Who has the driver?',
      expected: 'An async replica lacks the latest claims, and grants them again. Semi-sync keeps them.',
      test: 'failover',
    },
    {
      question: 'A consumer’s writes are delayed until after its session expires. What do they overwrite?',
      expected:
        'Its partitions move to another consumer, and their riders wait until then. The late writes still arrive, so listen for fencing tokens or conditional writes.',
      lesson: 'leases/fencing-token',
      test: {
        id: 'zombie',
        title: 'Zombie consumer',
        drill: {
          text: 'Everything that one consumer sends is held for four seconds.',
          seconds: 6,
          faults: [{ kind: 'delay', target: 'consumer', forS: 4 }],
        },
        limits: [
          { metric: 'doubleAssignments', max: 0 },
          { metric: 'unanswered', max: 0.02 },
        ],
      },
    },
    {
      question: 'A stadium empties. What limits your throughput?',
      expected:
        'First the API servers, also in the model answers: 10,000 req/s need 8. With those, inserts run in parallel and keep up. A keyed log handles one request per partition at a time, so lag builds and results come late.',
      lesson: 'load/busy',
      test: {
        id: 'spike',
        title: 'Surge',
        drill: peak('Requests rise fivefold.', 5, 4),
        limits: [
          { metric: 'doubleAssignments', max: 0 },
          { metric: 'unanswered', max: 0.02 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Exclusion',
      weak: 'Expects any queue to remove the race.',
      strong: 'Serializes claims per driver, by a unique key or a partition.',
    },
    {
      topic: 'Locks',
      weak: 'Trusts a lock whatever stores it.',
      strong: 'Covers failover, expiry and fencing.',
    },
    {
      topic: 'Results',
      weak: 'Confirms before the claim is decided.',
      strong: 'Says how the rider learns the result, also after a retry.',
    },
  ],
}
