// Lesson: a client retries while its first request is still in progress. Storing the idempotency key before the work
// stops the duplicate; checking first and storing the key last does not.

import { breaks, MS, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { order, requestSentBy, shop, topology, valueAt, valueIn } from './cluster.ts'
import { cardBalance, itemsLeft } from './tradeoffs.ts'

export const askedWhileUnderWay: Scenario = {
  id: 'transactions/asked-while-under-way',
  sim: 'transactions',
  title: 'Race condition: what if a retry arrives before the first request is done?',
  blurb: 'The client retries while its first request is still being processed.',
  question: 'Both requests have the same idempotency key. Is checking for the key enough?',
  learnt:
    'Store the idempotency key before the work begins. Otherwise a quick retry can do the work a second time.',
  minutes: 3,
  after: 'transactions/asked-twice',
  seed: '1',
  topology: topology(shop(5), 1),
  settings: { ...STEADY_LATENCY, clientTimeoutUs: 30 * MS },
  rules: [],
  interventions: [order('order', 50, 'c1')],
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
      at: (story) => (story.settings.recognises === 'check' ? null : story.first('begins')),
      say: '{node} stores the key {tx} before it does anything else.',
      about: 'k1/replies on c1.1',
      why: 'A retry can arrive at any time after the first request. Claiming the key first leaves no moment in which both look new.',
    },
    {
      at: (story) => story.first('retries'),
      say: '{node} has no response yet and retries. Now two requests with the same key are in flight.',
      about: 'c1>k1: c1.1',
    },
    {
      at: (story) => story.first('orderAgain', ({ fields }) => fields.status === 'underWay'),
      show: 'sequence',
      say: '{node} finds the key {request}. That order is still being processed, so the retry has to wait.',
      about: ['c1>k1: c1.1', 'k1/votes on c1.1'],
    },
    {
      at: (story) =>
        story.settings.recognises !== 'check' && story.count('orderAgain') > 0
          ? story.first('isDone', ({ row }) => valueIn(story, 'stock', row, 'item') === 4)
          : null,
      say: '{node} gets its confirmation. There is only one order, because the key was stored first.',
      about: ['k1>c1: OK', 'stock/inventory: 4'],
    },
  ],
  contrast: {
    say: 'Now the coordinator stores the key only after the order finishes',
    change: { settings: { recognises: 'check' } },
    claims: [
      {
        text: 'The retry arrives mid-order, finds no key, and starts a second order',
        about: 'k1>stock: c1.1+',
        why: 'The key is saved only when the first order ends. Until then, every retry passes the check.',
        holds: (story) => story.count('findsNothing') > 0,
      },
      {
        text: 'c1 has paid twice and bought two items',
        about: ['card/cards ($): 920', 'stock/inventory: 3'],
        holds: (story) => valueAt(story, 'stock', 'item') === 3 && valueAt(story, 'card', 'c1') === 920,
      },
      { ...breaks('onceOnly', 'one request took effect twice'), about: 'card/status: twice' },
    ],
    tradeoff: {
      title: 'Store the key first, or a retry duplicates the work.',
      sides: [{ name: 'Key stored first' }, { name: 'Key stored last' }],
      rows: [cardBalance, itemsLeft],
    },
  },
}
