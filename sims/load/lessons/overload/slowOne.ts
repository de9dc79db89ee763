// Lesson: one slow server among ten. Round robin sends it as much traffic as the others, so its queue never drains.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import { percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  isMostlySuccessful,
  plan,
  planAt,
  requestStatsOf,
  serverStatsOf,
} from '../measure.ts'
import { queueMoment, resultMoment } from '../moments.ts'
import { meanLatency, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=175/s, keys=none]
  lb: balancer [routing=round-robin, auto-health-checks=off, panic-mode]
  api: service * 10 [workers=1, service-time=40ms]
  users -> lb -> api`
const SLOW = 4
const END = 14

export const failed = (story: Story) => 1 - (requestStatsOf(story, SLOW + 2, END)?.share ?? 1)

export function slowServerShare(story: Story): number | null {
  const [api3, lb] = ['api3', 'lb'].map((id) => serverStatsOf(story, id, SLOW + 2, END))
  return api3 == null || lb == null || lb.came === 0 ? null : api3.came / lb.came
}

const isRoundRobin = (story: Story) =>
  planAt<BoxPlan>(story, 'lb', story.at(3 * S)).calls.api!.choose === 'turns'

const LEAST_CONNECTIONS = plan('least', 0, 'lb to the least busy server', ['lb'], {
  calls: { api: { choose: 'least' } },
})

export const slowOne: Scenario = withDesign(DESIGN, {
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
  settings: {},
  rules: [],
  interventions: [degrade('slower', SLOW, 'five times slower', 'api3', { slower: 5 })],
  durationUs: END * S,
  opensAt: (story) => story.at(3 * S),
  press: { label: 'Follow the requests', does: 'next' },
  beats: [
    {
      at: (story) => story.at(3 * S),
      say: 'One server cannot handle 175 req/s, so a load balancer, lb, spreads the requests over ten. Each has its own queue.',
      about: 'lb',
      why: 'A server needs 40 ms per request, so it can handle 25 req/s. Ten of them run at 70% utilization, as long as the load is spread well.',
    },
    {
      at: (story) => (isRoundRobin(story) && isMostlySuccessful(story, 1, 3) ? story.at(3.1 * S) : null),
      say: 'lb uses round robin: the servers take turns, so each gets 10% of the traffic. Nearly all requests succeed.',
      about: 'api',
      why: 'Round robin needs only a counter, and knows nothing about the servers. Equal shares work well while all servers are equally fast.',
      playMs: 4000,
    },
    {
      at: (story) => captionMoment(story.intervention('slower'), 'api3', []),
      say: '{node} becomes five times slower: it takes 200 ms per request instead of 40 ms.',
      about: 'api3',
      why: 'A failing disk or a busy neighbor on the same machine can do this. The server still answers, so it does not look dead.',
    },
    {
      at: (story) => (isRoundRobin(story) ? queueMoment(story, 'api3', SLOW + 0.8, 6) : null),
      say: 'api3 keeps getting its turn, however far behind it is. It already has {waiting} requests waiting.',
      about: 'api3/queue',
      why: 'Its share is about 17 req/s, but it can now finish only 5. The rest pile up, and idle servers cannot take them over.',
      playMs: 4000,
    },
    {
      at: (story) =>
        story.first('timedOut', ({ node, fields }) => node === 'lb' && fields.server === 'api3', SLOW * S),
      say: 'A request times out after waiting one second for {server}.',
      about: 'api3/queue',
      why: 'A timeout limits how long a caller waits. The user gets an error, although another server could have answered long ago.',
      playMs: 2500,
    },
    {
      at: (story) => {
        const share = slowServerShare(story)
        return failed(story) < 0.04 || share === null
          ? null
          : captionMoment(story.at(END * S), 'api3', [percent(share), percent(failed(story))])
      },
      say: 'Over the last eight seconds, {node} still got {0}% of the traffic, and {1}% of all requests failed.',
      about: ['api3', 'figure: failed'],
      why: 'The servers can still handle 230 req/s in total, well above the traffic. Requests fail only because of where they are sent.',
      show: 'chart',
      playMs: 3000,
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
      add: [LEAST_CONNECTIONS],
    },
    about: 'lb',
    why: 'The balancer counts the requests that each server has not answered yet. That reveals a slow server without any extra messages.',
    claims: [
      {
        text: 'Requests stay active longer on api3, so it gets far less of the traffic',
        holds: (story) => (slowServerShare(story) ?? 1) < 0.06,
        about: 'api3',
        why: 'While api3 works on one request, other servers finish theirs and look less busy. Each server gets new work about as fast as it completes it.',
      },
      {
        text: 'Nearly all requests succeed',
        holds: (story) => isMostlySuccessful(story, SLOW + 2, END, 0.98),
        about: 'figure: succeeded',
        why: 'api3 gets a request only when no server has fewer active ones, so it builds no long queue. The other nine have enough headroom for the rest.',
        show: 'chart',
      },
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
          chooseWhen: 'Server speed or request cost varies.',
          systems: 'Envoy (weighted least request)',
        },
      ],
      rows: [
        successRate(SLOW + 2, END),
        (story) => share('Traffic sent to api3', slowServerShare(story)),
        meanLatency(SLOW + 2, END),
      ],
    },
  },
  ending: {
    control: {
      label: 'Slowdown of api3',
      prompt: 'Slow api3 down under round robin, and find where requests start to fail.',
      options: [1.1, 1.5, 2, 3, 5].map((slower) => ({
        label: `${slower}×`,
        value: slower,
        change: {
          without: ['slower'],
          add: [degrade('slowdown', SLOW, `${slower} times slower`, 'api3', { slower })],
        },
      })),
      measure: (story) => share('Requests that fail', failed(story)),
      result(story) {
        const { row, fields } = queueMoment(story, 'api3', END)!
        const { workUs, slower } = planAt<BoxPlan>(story, 'api3', row)
        return {
          row,
          say: `api3 can handle ${Math.round(S / workUs / slower)} req/s, and gets about 17.5 req/s. Its queue holds ${fields.waiting}.`,
          about: 'api3',
        }
      },
    },
    question: 'Which load balancing algorithm would you choose, and why?',
    answer: [
      'Round robin is fine when servers and requests are uniform, but it keeps sending a slow server its full share.',
      'I would default to least connections, because unanswered requests accumulate on a slow server and steer new traffic away.',
      'With many balancers, I would pick the less busy of two random servers, so that they do not all rush to the same one.',
    ],
    followUp: {
      question: 'What does least connections do if a server fails instantly instead of slowly?',
      change: {
        without: ['slower'],
        add: [
          LEAST_CONNECTIONS,
          degrade('broken', SLOW, 'returns errors', 'api3', { errors: 1 }),
          plan('eject', 9, 'lb to outlier ejection', ['lb'], { calls: { api: { ejectAfter: 5 } } }),
        ],
      },
      steps: [
        {
          at: (story) => story.intervention('broken'),
          say: 'lb uses least connections. api3 breaks, and answers every request with an immediate error.',
          about: 'api3',
          why: 'A bad configuration can make a server fail before it does any work. Errors then come back much faster than real replies.',
        },
        {
          at: (story) => resultMoment(story, SLOW, 8.9),
          say: 'api3 always looks idle, so it attracts extra traffic. Since this one server broke, only {success}% of requests have succeeded.',
          about: ['api3', 'figure: failed'],
          why: 'Least connections counts active requests and ignores how they end. The server that fails fastest looks best.',
          show: 'chart',
          playMs: 3000,
        },
        {
          at: (story) => resultMoment(story, 10, END),
          say: 'At 9 s, lb starts ejecting servers that return five errors in a row. Without api3, {success}% now succeed.',
          about: ['api3', 'figure'],
          why: 'Outlier ejection watches the results of real requests. It takes a failing server out of rotation for a while, then tries it again.',
          show: 'chart',
          playMs: 3000,
        },
      ],
      answer:
        'It sends the broken server more than its share. Combine it with outlier ejection, or count recent errors as load.',
    },
  },
})
