// Lesson: the reply is lost, and a unique constraint deduplicates the retry. Nothing runs twice, but the retry gets an
// error, so the client does not learn the result of its first request.

import { isOk, MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  beatsOnlyIf,
  firstAfter,
  onMessage,
  order,
  requestSentBy,
  shop,
  topology,
  valueAt,
  valueIn,
} from './cluster.ts'
import { confirmedRequests, itemsLeft } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  firstAfter(story, 'lost', 'isDuplicate') !== null &&
  firstAfter(story, 'lost', 'retries') !== null &&
  story.count('isDuplicate', ({ row }) => valueIn(story, 'stock', row, 'item') !== 4) === 0 &&
  story.count('nameTaken') === 1 &&
  valueAt(story, 'stock', 'item') === 4

export const nameTaken: Scenario = {
  id: 'transactions/name-taken',
  sim: 'transactions',
  title: 'Unique constraint: if the order already exists, did it succeed?',
  blurb:
    'A retry fails with a duplicate key error. That prevents a second order, but hides the result of the first.',
  question: 'c1’s retry is rejected as a duplicate. Did its order succeed?',
  learnt:
    'A unique constraint prevents duplicates but does not report the outcome. For that, store the response with the idempotency key.',
  minutes: 3,
  after: 'transactions/asked-while-under-way',
  seed: '1',
  topology: topology(shop(5), 1),
  settings: { ...STEADY_LATENCY, clientTimeoutUs: 300 * MS, recognises: 'unique' },
  rules: [],
  interventions: [order('order', 50, 'c1'), onMessage('lost', 107, 'drop', 'k1', 'c1')],
  durationUs: 800 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order with the ID {request}.',
      about: 'c1>k1: c1.1',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('decides'),
        say: 'All databases have voted yes. {node} decides to commit {tx}.',
        about: 'k1/decision log: commit',
      },
      { at: (story) => story.intervention('lost'), say: 'The response to c1 is lost.', about: 'k1>c1: OK' },
      {
        at: (story) => story.first('retries'),
        say: '{node} gets no response, and sends {request} again.',
        about: 'c1>k1: c1.1',
      },
      {
        at: (story) => story.first('nameTaken'),
        say: '{node} already has order {request}, so it returns a duplicate key error.',
        about: 'k1>c1: duplicate',
        why: 'A unique constraint rejects a second row with the same ID. That is enough to prevent a second order.',
      },
      {
        at: (story) => story.first('isDuplicate'),
        say: '{node} is told that {request} exists. Its order was placed once, but it does not know whether it succeeded.',
        about: 'c1/status: unknown',
        why: 'The error says only that the ID was used. The first attempt could have committed, failed or still be running.',
      },
    ]),
  ],
  contrast: {
    say: 'Now the coordinator stores the result with the idempotency key',
    change: { settings: { recognises: 'key' } },
    claims: [
      {
        text: 'The retry returns the stored result, so c1 learns that its order succeeded',
        about: 'k1>c1: OK',
        holds: (story) => isOk(story, 'c1', 0),
      },
      {
        text: 'The original order has committed, but c1 does not know that',
        about: ['k1/decision log: commit', 'c1/status: waiting'],
        holds: (story) => valueAt(story, 'stock', 'item') === 4,
      },
    ],
    tradeoff: {
      title: 'Both prevent a duplicate. Only a stored result tells the client what happened.',
      sides: [
        { name: 'Unique constraint', chooseWhen: 'Clients can look up the result separately.' },
        {
          name: 'Stored result',
          chooseWhen:
            'A retry must return the original response. The cost of storing responses is not measured here.',
        },
      ],
      rows: [confirmedRequests, itemsLeft],
    },
  },
}
