// Lesson: an overloaded server with a longer queue rejects nearly as many requests, and makes the rest wait longer.

import { duration, milliseconds, percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { queueMoment } from '../moments.ts'

const DESIGN = `
  users: users [rate=120/s, keys=none]
  api: service [workers=1, service-time=10ms, queue-size=10]
  users -> api [timeout=10s]`
const LONGER = 15
const END = 45
const FULL = LONGER + 12

interface Queue {
  readonly refused: number
  readonly meanUs: number
}

function queue(story: Story, fromS: number, toS: number): Queue | null {
  const api = serverStatsOf(story, 'api', fromS, toS)
  const users = requestStatsOf(story, fromS, toS)
  if (api === null || users === null || users.inTime === 0) return null
  // The mean below assumes that every failure is an immediate rejection, which adds almost no latency.
  if (users.failed > api.refused + 10) return null
  return { refused: api.refused / api.came, meanUs: Math.round(users.meanUs / users.share) }
}

export const short = (story: Story) => queue(story, 1, LONGER)
/** The statistics after the longer queue has filled up. */
export const long = (story: Story) => queue(story, FULL, END)

function isOnlySlower(story: Story): boolean {
  const [before, after] = [short(story), long(story)]
  return before !== null && after !== null && after.refused > 0.05 && after.meanUs > 5 * before.meanUs
}

const captionParams = (found: Queue | null) =>
  found === null ? null : [percent(found.refused), found.meanUs]

const isLonger = (story: Story) => story.intervention('longer') !== null

/** A rejection well after the longer queue first fills, so that the failures have reached the users. */
function rejectingAgain(story: Story) {
  const rejection = (fromUs: number) => story.first('refused', ({ fields }) => fields.why === 'full', fromUs)
  const first = isLonger(story) ? rejection(LONGER * S) : null
  const later = first && rejection(first.atUs + S)
  return later && rejection(later.atUs + 0.02 * S)
}

export const longerQueue: Scenario = withDesign(DESIGN, {
  id: 'load/longer-queue',
  sim: 'load',
  title: 'Does a longer queue help an overloaded server?',
  blurb: 'A server is rejecting requests, so its queue is made ten times longer.',
  question: 'api rejects one request in five because its queue is full. Does a longer queue help?',
  learnt:
    'A longer queue adds no capacity. Under sustained overload it fills up, rejects nearly as many requests, and slows down the rest.',
  minutes: 3,
  after: 'load/busy',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [plan('longer', LONGER, 'api to 100 places', ['api'], { places: 100 })],
  durationUs: END * S,
  opensAt: (story) => story.at(0.03 * S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => story.at(0.03 * S),
      say: 'api can handle 100 req/s, but users send 120 on average. Its queue has room for 10 requests.',
      about: 'api/queue',
      why: 'This is overload: on average, work arrives faster than it can be done. Every second, about 20 requests are left over.',
    },
    {
      at: (story) => story.first('refused', ({ fields }) => fields.why === 'full'),
      say: 'The queue is full, so {node} rejects the next request at once. This is called load shedding.',
      about: 'api/queue: 10 waiting',
      why: 'A rejection costs the server almost nothing, and the user finds out at once. It also limits how many requests an accepted one can wait behind.',
      source: 'Google, Site Reliability Engineering, chapter 22',
      playMs: 5000,
    },
    {
      at: (story) => captionMoment(story.intervention('longer'), 'api', captionParams(short(story))),
      say: 'So far, {node} has rejected {0}% of requests, and the rest averaged {1:ms}. Now its queue size grows from 10 to 100.',
      about: 'api/queue',
      why: 'The errors say “queue full”, so a larger queue looks like the obvious fix. The worker and the traffic stay the same.',
      playMs: 2500,
    },
    {
      at: (story) =>
        isLonger(story) && serverStatsOf(story, 'api', LONGER, LONGER + 2)?.refused === 0
          ? queueMoment(story, 'api', LONGER + 2, 11)
          : null,
      say: 'It seems to work: nothing has been rejected for two seconds. But {waiting} requests are now waiting.',
      about: 'api/queue: {waiting} waiting',
      why: 'The excess requests are being stored instead of rejected. The worker finishes them no faster than before.',
      show: 'chart',
      chart: 'queue',
      playMs: 3500,
    },
    {
      at: rejectingAgain,
      say: 'The longer queue is full too, and the rejections are back.',
      about: ['api/queue: 100 waiting', 'figure'],
      why: 'At 20 excess requests per second, 90 more slots last only a few seconds. Any queue fills up if the overload continues.',
      show: 'chart',
      chart: 'queue',
      playMs: 3000,
    },
    {
      at: (story) =>
        isOnlySlower(story) ? captionMoment(story.at(END * S), 'api', captionParams(long(story))) : null,
      say: 'Over the last 18 seconds, {node} still rejected {0}% of requests, and the rest averaged {1:ms}.',
      about: 'figure: Latency',
      why: 'An accepted request waits behind nearly 100 others, at 10 ms each. Throughput, the number of requests finished per second, is still limited by the worker.',
      show: 'chart',
      chart: 'latency',
      playMs: 3000,
    },
  ],
  predict: {
    at: (story) => story.intervention('longer'),
    question: 'The queue is now ten times longer. What changes?',
    options: [
      {
        text: 'Almost no requests are rejected',
        feedback:
          'Only until the longer queue fills up. It then stays full for as long as the overload lasts.',
      },
      {
        text: 'Nearly as many are rejected, and latency grows about tenfold',
        feedback:
          'Capacity is unchanged, so the excess is still rejected. Accepted requests now wait behind 100 others.',
      },
      {
        text: 'Throughput rises, because api is never idle',
        feedback: 'api was almost never idle with a queue size of 10 either.',
      },
    ],
    answer: (story) => (isOnlySlower(story) ? 1 : null),
  },
  contrast: {
    say: 'This time, the queue size stays at 10',
    change: { without: ['longer'] },
    about: 'api/queue',
    why: 'The traffic and the worker are the same as before. Only the number of requests that may wait differs.',
    claims: [
      {
        text: 'api sheds the excess early, so accepted requests average under 150 ms',
        holds: (story) => (long(story)?.meanUs ?? Infinity) < 150_000,
        about: ['api/queue', 'figure'],
        why: 'Ten waiting requests are enough to keep the worker almost always busy. More slots would mostly add waiting time.',
        show: 'chart',
        chart: 'latency',
        chartMax: 1.2 * S,
      },
    ],
    tradeoff: {
      title: 'Under sustained overload, a longer queue adds latency but little throughput.',
      sides: [
        { name: 'Queue size 100', chooseWhen: 'Bursts are short, and callers can wait.' },
        { name: 'Queue size 10', chooseWhen: 'A fast rejection is better than a slow response.' },
      ],
      rows: [
        (story) => duration(`Mean latency if accepted, last ${END - FULL} s`, long(story)?.meanUs ?? null),
        (story) => share(`Requests rejected, last ${END - FULL} s`, long(story)?.refused ?? null),
      ],
    },
  },
  ending: {
    control: {
      label: 'Queue size',
      prompt: 'Change the queue size, and find where more slots stop reducing the rejections.',
      options: [1, 3, 10, 30, 100].map((places) => ({
        label: String(places),
        value: places,
        change: {
          without: ['longer'],
          add: [plan('resize', 0, `api to a queue size of ${places}`, ['api'], { places })],
        },
      })),
      measure: (story) => share('Requests rejected', long(story)!.refused),
      result: (story) => ({
        row: story.last('refused')!.row,
        say: `Over the last ${END - FULL} seconds, api rejects ${percent(long(story)!.refused)}% of requests, and the rest average ${milliseconds(long(story)!.meanUs)} ms.`,
        about: 'api/queue',
      }),
    },
    question: 'Your service rejects requests because its queue is full. Would you make the queue longer?',
    answer: [
      'Only if the overload comes in short bursts, because a queue stores work but adds no capacity.',
      'Under sustained overload any queue fills up, and then I reject nearly as much while every accepted request waits longer.',
      'I would size it as throughput times the acceptable wait, shed the least important requests first, and add capacity.',
    ],
    followUp: {
      question: 'When is a long queue the right choice?',
      change: {
        add: [
          plan('calm', 0, 'users to 40/s', ['users'], { rate: 40 }),
          ...[10, 20].flatMap((atS) => [
            plan(`burst ${atS}`, atS, 'users to 250/s', ['users'], { rate: 250 }),
            plan(`calm ${atS}`, atS + 0.4, 'users to 40/s', ['users'], { rate: 40 }),
          ]),
        ],
      },
      steps: [
        {
          at: (story) => story.first('refused', undefined, 10.2 * S),
          say: 'Traffic is now only 40 req/s, with short bursts of 250. The first burst overflows the queue of 10.',
          about: 'api/queue: 10 waiting',
          why: 'The burst lasts only 400 ms. The server rejects work that it would have had time for a moment later.',
        },
        {
          at: (story) => queueMoment(story, 'api', 20.4),
          say: 'The queue size is raised to 100. The next burst fits, with {waiting} requests waiting.',
          about: 'api/queue: {waiting} waiting',
          why: 'A burst brings a limited amount of extra work. A queue that can hold all of it turns errors into a delay.',
          show: 'chart',
          chart: 'queue',
          playMs: 3000,
        },
        {
          at: (story) => story.at(24 * S),
          say: 'The backlog has drained, and no request from this burst was rejected.',
          about: ['api/queue', 'figure'],
          why: 'Between bursts, the server has 60 req/s of spare capacity. Under sustained overload it had none, so the queue stayed full.',
          show: 'chart',
          chart: 'queue',
          playMs: 3000,
        },
      ],
      answer:
        'When average traffic is below capacity, bursts are short, and callers can wait. Size the queue for the largest burst that drains in time.',
    },
  },
})
