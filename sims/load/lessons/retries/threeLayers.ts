// Lesson: retries multiply, because each retry at one layer repeats all the attempts of the layers downstream. One
// request is enough to show this.

import { count, duration } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { isServer } from '../../model/roles.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, degrade, nodeAt, plan } from '../measure.ts'

const DESIGN = `
  users: users [rate=0/s, keys=none]
  web: service [service-time=1ms]
  orders: service [service-time=1ms]
  stock: service [service-time=1ms]
  db: database [service-time=1ms]
  users -> web [timeout=10s] -> orders [retries=3, retry-budget=10%]
  orders -> stock [retries=3, retry-budget=10%] -> db [retries=3, retry-budget=10%]`

export function requestsReceived(story: Story, box: string): number {
  const memory = story.nodes.filter(isServer).find(({ id }) => id === box)?.memory ?? null
  return memory?.came ?? 0
}

const gaveUp = (story: Story) => story.first('gaveUp', ({ fields }) => fields.why === 'error')

/** The server's first retry that was caused by an error reply and not by a timeout. */
function retries(story: Story, box: string): StoryNote<'again'> | null {
  return story.first(
    'again',
    ({ node, row }) => node === box && story.first('timedOut', (late) => late.row === row) === null,
  )
}

/**
 * The first retry by the `orders` service, provided that `stock` has used all four of its attempts by then. Otherwise
 * null.
 */
function ordersRetry(story: Story): StoryNote<'again'> | null {
  const note = retries(story, 'orders')
  const db = note === null ? null : nodeAt(story, 'db', note.row, 'store').memory
  return db?.came === 4 ? note : null
}

export const threeLayers: Scenario = withDesign(DESIGN, {
  id: 'load/three-layers',
  sim: 'load',
  title: 'Retry amplification: what happens when every layer retries?',
  blurb: 'One request passes through three services. The database fails, and each service retries.',
  question: 'web, orders and stock each make up to four attempts. How many calls does db receive?',
  learnt:
    'Retries multiply across layers: three layers with four attempts each make 64 calls. Retry in only one layer.',
  minutes: 3,
  after: 'load/stays-down',
  seed: '1',
  settings: {},
  rules: ['retriesFreely'],
  interventions: [
    degrade('faulty', 0, 'faulty', 'db', { errors: 1 }),
    { id: 'request', atUs: S / 10, do: { kind: 'tell', node: 'users', order: { name: 'ask' } } },
  ],
  durationUs: S,
  opensAt: (story) => story.intervention('request'),
  press: { label: 'Follow the request', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.intervention('request'), 'users', []),
      say: 'A user sends one request. web calls orders, orders calls stock, and stock calls db.',
      about: 'users',
    },
    {
      at: (story) => retries(story, 'stock'),
      say: '{server} returns an error, so {node} retries: attempt {attempt} of 4.',
      about: '{node}>{server}',
    },
    {
      at: ordersRetry,
      say: '{server} gives up after 4 attempts. {node} retries, so {server} starts over.',
      show: 'sequence',
      about: '{node}>{server}',
      why: 'Each layer counts only its own attempts. To the layer below, a retry looks like a new request.',
    },
    {
      at: (story) => retries(story, 'web'),
      say: '{node} retries too, so {server} and stock repeat all of their attempts.',
      show: 'sequence',
      about: '{node}>{server}',
    },
    {
      at: (story) =>
        captionMoment(gaveUp(story)?.row ?? null, 'users', [
          requestsReceived(story, 'db'),
          requestsReceived(story, 'stock'),
        ]),
      say: 'The user gets an error. This one request called stock {1:times} and db {0:times}.',
      about: ['users', 'db'],
      why: 'Attempts multiply across layers. Three layers with four attempts each make 4 × 4 × 4 calls.',
    },
  ],
  predict: {
    at: ordersRetry,
    question: 'db has received four calls so far. How many will this one user request cause in total?',
    options: [
      { text: '4', feedback: 'Those four came from a single call to stock, which orders is now retrying.' },
      { text: '12', feedback: 'Attempts multiply across layers instead of adding up: 4 × 4 × 4.' },
      {
        text: '64',
        feedback:
          'web makes 4 attempts, orders makes 4 for each of those, and stock makes 4 for each of those.',
      },
    ],
    answer: (story) => (requestsReceived(story, 'db') === 64 ? 2 : null),
  },
  contrast: {
    say: 'This time, only stock retries',
    change: {
      add: [
        plan('web once', 0, 'web to one try', ['web'], { calls: { orders: { tries: 1 } } }),
        plan('orders once', 0, 'orders to one try', ['orders'], { calls: { stock: { tries: 1 } } }),
      ],
    },
    claims: [
      {
        text: 'db fails stock’s fourth attempt. orders and web will pass the error up instead of retrying',
        holds: (story) => requestsReceived(story, 'db') === 4,
        about: 'stock>db',
      },
    ],
    tradeoff: {
      title: 'Retrying in every layer multiplies the load on a failing database.',
      sides: [{ name: 'Every layer retries' }, { name: 'One layer retries' }],
      rows: [
        (story) => count('Calls to db', requestsReceived(story, 'db')),
        (story) => duration('Time until the user sees the error', gaveUp(story)?.fields.waitUs ?? null),
      ],
    },
  },
})
