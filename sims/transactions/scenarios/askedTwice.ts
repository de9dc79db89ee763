// Lesson: an order commits, but the reply is lost and the client retries.

import { MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { onMessage, order, requestSentBy, shop, topology, valueAt, valueIn } from './cluster.ts'
import { cardBalance, itemsLeft } from './tradeoffs.ts'

/** Whether the reply was dropped after the decision, and the coordinator then received c1's retry. */
function isAnswerLost(story: Story): boolean {
  const [decides, again] = [story.first('decides'), story.first('orderAgain')]
  const lost = story.intervention('lost')
  return lost !== null && decides !== null && again !== null && decides.row < lost && lost < again.row
}

export const askedTwice: Scenario = {
  id: 'transactions/asked-twice',
  sim: 'transactions',
  title: 'Idempotency: what if the same request arrives twice?',
  blurb: 'The order succeeded, but the response was lost, so the client retries.',
  question: 'c1 gets no response and sends its order again. How many orders are there?',
  learnt: 'If the coordinator stores each idempotency key with its result, a retry just returns that result.',
  minutes: 3,
  seed: '1',
  topology: topology(shop(5), 1),
  settings: { ...STEADY_LATENCY, clientTimeoutUs: 300 * MS },
  rules: [],
  interventions: [order('order', 50, 'c1'), onMessage('lost', 107, 'drop', 'k1', 'c1')],
  durationUs: 800 * MS,
  opensAt: (story) => story.intervention('order'),
  press: { label: 'Place the order', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} sends an order with the idempotency key {request}.',
      about: 'c1>k1: c1.1',
    },
    {
      at: (story) => story.first('decides', ({ fields }) => fields.outcome === 'commit'),
      say: 'All participants vote yes, and {node} decides to commit.',
      about: 'k1/decision log: commit',
    },
    {
      at: (story) => (isAnswerLost(story) ? story.intervention('lost') : null),
      say: 'The response to c1 is lost.',
      about: 'k1>c1: OK',
    },
    {
      at: (story) => story.first('retries'),
      say: '{node} does not know whether its request or the response was lost. It retries with the same key.',
      about: 'c1>k1: c1.1',
      why: 'Both losses look like a timeout to the client. The key lets the server work out which one happened.',
    },
    {
      at: (story) => story.first('orderAgain', ({ fields }) => fields.status === 'commit'),
      say: '{node} recognizes the key and returns the stored result.',
      about: ['k1>c1: OK', 'k1/decision log: c1.1'],
      why: 'The key is part of the commit record. If the order committed, the coordinator knows its key, even after a crash.',
    },
    {
      at: (story) =>
        story.count('orderAgain') > 0
          ? story.first('isDone', ({ row }) => valueIn(story, 'stock', row, 'item') === 4)
          : null,
      say: '{node} gets its confirmation. Two requests created only one order.',
      about: ['k1>c1: OK', 'stock/inventory: 4'],
    },
  ],
  contrast: {
    say: 'Now the coordinator ignores idempotency keys',
    change: { rules: ['noRequestKey'] },
    claims: [
      {
        text: 'c1 has paid twice and bought two items',
        about: ['card/cards ($): 920', 'stock/inventory: 3'],
        holds: (story) => valueAt(story, 'stock', 'item') === 3 && valueAt(story, 'card', 'c1') === 920,
      },
      {
        text: 'The retry commits as a second order',
        about: 'card/status: twice',
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'onceOnly'),
      },
    ],
    tradeoff: {
      title: 'Without an idempotency key, a retry becomes a second order.',
      sides: [{ name: 'Idempotency key' }, { name: 'No deduplication' }],
      rows: [cardBalance, itemsLeft],
    },
  },
}
