// Lesson: an overloaded server with a longer queue rejects nearly as many requests, and makes the rest wait longer.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { duration, percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, plan, requestStatsOf, serverStatsOf } from '../measure.ts'

const LINE = 'users(120/s, 10s timeout) -> api(1 worker, 10ms, 10 places)'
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

const short = (story: Story) => queue(story, 1, LONGER)
/** The statistics after the longer queue has filled up. */
const long = (story: Story) => queue(story, FULL, END)

function isOnlySlower(story: Story): boolean {
  const [before, after] = [short(story), long(story)]
  return before !== null && after !== null && after.refused > 0.05 && after.meanUs > 5 * before.meanUs
}

const captionParams = (found: Queue | null) =>
  found === null ? null : [percent(found.refused), found.meanUs]

export const longerQueue: Scenario = {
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
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: [],
  interventions: [plan('longer', LONGER, 'api to 100 places', ['api'], { places: 100 })],
  durationUs: END * S,
  opensAt: (story) => story.first('refused')?.row ?? null,
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => story.first('refused', ({ fields }) => fields.why === 'full'),
      say: '{node} can handle 100 req/s and receives 120. Its queue is full, so it rejects request {request}.',
    },
    {
      at: (story) => captionMoment(story.intervention('longer'), 'api', captionParams(short(story))),
      say: 'So far, {node} has rejected {0}% of requests, and the rest averaged {1:ms}. Now its queue size grows from 10 to 100.',
    },
    {
      at: (story) =>
        isOnlySlower(story) ? captionMoment(story.at(END * S), 'api', captionParams(long(story))) : null,
      say: '{node} still rejects {0}% of requests, and the rest now average {1:ms}.',
      show: 'chart',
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
    claims: [
      {
        text: 'api sheds the excess early, so accepted requests average under 150 ms',
        holds: (story) => (long(story)?.meanUs ?? Infinity) < 150_000,
      },
    ],
    tradeoff: {
      title: 'Under sustained overload, a longer queue adds latency but little throughput.',
      sides: [
        { name: 'Queue size 100', chooseWhen: 'Bursts are short, and callers can wait.' },
        { name: 'Queue size 10', chooseWhen: 'A fast rejection is better than a slow response.' },
      ],
      rows: [
        {
          measure: (story) =>
            duration(`Mean latency if accepted, last ${END - FULL} s`, long(story)?.meanUs ?? null),
        },
        {
          measure: (story) => share(`Requests rejected, last ${END - FULL} s`, long(story)?.refused ?? null),
        },
      ],
    },
  },
  claims: [
    {
      text: 'The longer queue lowers the rejection rate by less than 10 percentage points',
      holds: (story) => (short(story)?.refused ?? 1) - (long(story)?.refused ?? 0) < 0.1,
    },
    { text: 'Latency grows more than fivefold', holds: isOnlySlower },
  ],
}
