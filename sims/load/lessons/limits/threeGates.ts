// Lesson: three gateways with local counters admit three times the limit. A shared counter enforces the limit, but is
// one more component that can fail.

import { guaranteesHold } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, enforceRule, requestStatsOf, serverStatsOf } from '../measure.ts'
import { loadOn, p50Latency } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=240/s, keys=none]
  lb: balancer [auto-health-checks=off, panic-mode]
  gate: service * 3 [workers=8, service-time=1ms, rate-limit=50/s]
  counter: database [service-time=1ms]
  api: service [workers=8, service-time=5ms]
  users -> lb -> gate -> counter [timeout=50ms, optional, shared-limit]
  gate -> api`
const FROM = 3
const END = 10
const GATES = ['gate1', 'gate2', 'gate3'] as const

/** The request rate at the service behind the gateways, in req/s. */
export function perS(story: Story): number {
  return Math.round((serverStatsOf(story, 'api', FROM, END)?.came ?? 0) / (END - FROM))
}

/** The rate that each gateway admits, or null unless all of them admit about 50 req/s. */
function perGate(story: Story): number | null {
  const each = GATES.map((gate) =>
    Math.round((serverStatsOf(story, gate, FROM, END)?.served ?? 0) / (END - FROM)),
  )
  return each.every((one) => Math.abs(one - 50) <= 3) ? 50 : null
}

export const threeGates: Scenario = withDesign(DESIGN, {
  id: 'load/three-gates',
  sim: 'load',
  title: 'Can three gateways share one rate limit?',
  blurb: 'Each gateway enforces the limit correctly, but the service receives three times as much.',
  question:
    'A service is limited to 50 req/s, and three gateways each enforce that locally. How much gets through?',
  learnt:
    'Local rate limits multiply with the number of gateways. A shared counter enforces a global limit, but adds a round trip and a dependency.',
  minutes: 3,
  after: 'load/edge-of-window',
  seed: '1',
  settings: {},
  rules: ['countsLocally'],
  interventions: [],
  durationUs: END * S,
  opensAt: (story) => story.at(1 * S),
  press: { label: 'Run for 10 seconds', does: 'next' },
  beats: [
    {
      at: (story) =>
        (requestStatsOf(story, 0, 1)?.inTime ?? 0) > 0 ? captionMoment(story.at(1 * S), 'lb', []) : null,
      say: '{node} spreads 240 req/s. The limit is 50 req/s.',
      about: 'lb',
    },
    {
      at: (story) => {
        const each = perGate(story)
        return each === null ? null : captionMoment(story.at((END - 1) * S), 'gate1', [each])
      },
      say: '{node} correctly admits {0} req/s, but so do the other two gateways.',
      about: 'gate',
      why: 'Each gateway sees a third of the traffic. It compares only that part with the full limit.',
    },
    {
      at: (story) => (perS(story) > 100 ? captionMoment(story.at(END * S), 'api', [perS(story)]) : null),
      say: '{node} receives {0} req/s, because the gateways do not share their counts.',
      about: 'gate>api',
      why: 'Local limits add up. Every additional gateway raises the effective limit by another 50 req/s.',
    },
  ],
  predict: {
    at: (story) => (perGate(story) === null ? null : story.at(FROM * S)),
    question: 'Each gateway admits 50 req/s. How many requests per second reach the service?',
    options: [
      { text: '50', feedback: 'That would require each gateway to know what the other two have admitted.' },
      {
        text: '150',
        feedback: 'Each gateway enforces the limit, but only on its own traffic.',
      },
      { text: '240', feedback: 'Each gateway receives 80 req/s and rejects everything above 50.' },
    ],
    answer: (story) => (Math.abs(perS(story) - 150) <= 8 ? 1 : null),
  },
  contrast: {
    say: 'This time, all three gateways check a shared counter',
    change: { add: [enforceRule('countsLocally')] },
    claims: [
      {
        text: 'The counter sees every request, so the service receives only 50 req/s',
        holds: (story) => Math.abs(perS(story) - 50) <= 3,
        about: ['counter', 'gate>api'],
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A shared counter enforces the limit, at the cost of a round trip per request.',
      sides: [
        {
          name: 'Local counters',
          chooseWhen: 'An approximate limit is enough. Divide it among the gateways.',
        },
        {
          name: 'Shared counter',
          chooseWhen: 'The limit must hold however traffic is distributed.',
          systems: 'Envoy (global rate limiting)',
        },
      ],
      rows: [loadOn('api', FROM, END), p50Latency, loadOn('counter', FROM, END)],
    },
  },
})
