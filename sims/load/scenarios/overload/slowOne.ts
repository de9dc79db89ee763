// Lesson: one slow server among ten. Round robin sends it as much traffic as the others, so its queue never drains.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { BoxPlan } from '../../../../src/design/plan.ts'
import { percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  mostSucceed,
  plan,
  planAt,
  requestStatsOf,
  serverStatsOf,
} from '../measure.ts'
import { meanLatency, successRate } from '../tradeoffRows.ts'

const LINE = 'users(175/s) -> lb(by turns) -> api*10(1 worker, 40ms)'
const SLOW = 4
const END = 14

const failed = (story: Story) => 1 - (requestStatsOf(story, SLOW + 2, END)?.share ?? 1)

function slowServerShare(story: Story): number | null {
  const [api3, lb] = ['api3', 'lb'].map((id) => serverStatsOf(story, id, SLOW + 2, END))
  return api3 == null || lb == null || lb.came === 0 ? null : api3.came / lb.came
}

export const slowOne: Scenario = {
  id: 'load/slow-one',
  sim: 'load',
  title: 'Round robin: what happens when one server is slow?',
  blurb: 'Nine of ten servers have spare capacity, yet requests to the tenth time out.',
  question: 'api3 slows down, and lb keeps using round robin. How many requests are affected?',
  learnt:
    'Round robin gives a slow server its full share of traffic. Least connections automatically sends it less.',
  minutes: 3,
  after: 'load/two-random',
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: [],
  interventions: [degrade('slower', SLOW, 'five times slower', 'api3', { slower: 5 })],
  durationUs: END * S,
  opensAt: (story) => story.at(3 * S),
  press: { label: 'Make api3 five times slower', does: 'next' },
  beats: [
    {
      at: (story) => {
        const row = story.at(3 * S)
        const isByTurns = planAt<BoxPlan>(story, 'lb', row).calls.api!.choose === 'turns'
        return isByTurns && mostSucceed(story, 1, 3) ? captionMoment(row, 'lb', []) : null
      },
      say: '{node} uses round robin, so each of the ten servers gets 10% of the traffic. Nearly all requests succeed.',
    },
    {
      at: (story) => captionMoment(story.intervention('slower'), 'api3', []),
      say: '{node} becomes five times slower: it takes 200 ms per request instead of 40 ms.',
    },
    {
      at: (story) =>
        story.first('timedOut', ({ node, fields }) => node === 'lb' && fields.server === 'api3', SLOW * S),
      say: 'Request {request} times out after waiting one second for {server}.',
    },
    {
      at: (story) => {
        const share = slowServerShare(story)
        return failed(story) < 0.04 || share === null
          ? null
          : captionMoment(story.at(END * S), 'api3', [percent(share), percent(failed(story))])
      },
      say: '{node} still gets {0}% of the traffic, and {1}% of all requests fail.',
      show: 'chart',
    },
  ],
  predict: {
    at: (story) => story.intervention('slower'),
    question: 'api3 now takes 200 ms per request, and the others take 40 ms. Which requests are affected?',
    options: [
      {
        text: 'Almost none: nine servers have spare capacity',
        feedback: 'Round robin ignores spare capacity. api3 gets as much traffic as before.',
      },
      {
        text: 'About 10%, and most of those time out',
        feedback: 'api3 receives over three times its capacity, so requests time out in its queue.',
      },
      {
        text: 'All requests get slower',
        feedback: 'Requests to the other nine servers do not depend on api3.',
      },
    ],
    answer: (story) => (failed(story) > 0.04 && failed(story) < 0.16 ? 1 : null),
  },
  contrast: {
    say: 'This time, lb uses least connections: it picks the server with the fewest active requests',
    change: {
      add: [plan('least', 0, 'lb to the least busy server', ['lb'], { calls: { api: { choose: 'least' } } })],
    },
    claims: [
      {
        text: 'Requests stay active longer on api3, so it gets under 6% of the traffic',
        holds: (story) => (slowServerShare(story) ?? 1) < 0.06,
      },
      { text: 'Nearly all requests succeed', holds: (story) => mostSucceed(story, SLOW + 2, END, 0.98) },
    ],
    tradeoff: {
      title: 'Round robin overloads a slow server. Least connections routes around it.',
      sides: [
        {
          name: 'Round robin',
          chooseWhen: 'Servers and requests are uniform.',
          systems: 'Envoy (weighted round robin)',
        },
        {
          name: 'Least connections',
          chooseWhen:
            'Server speed or request cost varies. Its bias toward servers that fail fast is not measured here.',
          systems: 'Envoy (weighted least request)',
        },
      ],
      rows: [
        successRate(SLOW + 2, END),
        { measure: (story) => share('Traffic sent to api3', slowServerShare(story)) },
        meanLatency(SLOW + 2, END),
      ],
    },
  },
  claims: [
    {
      text: 'The slow server gets 10% of the traffic',
      holds: (story) => Math.abs((slowServerShare(story) ?? 0) - 0.1) < 0.01,
    },
    {
      text: 'Between 4% and 12% of requests fail',
      holds: (story) => failed(story) > 0.04 && failed(story) < 0.12,
    },
  ],
}
