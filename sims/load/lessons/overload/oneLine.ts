// Lesson: with one queue per server, requests wait at one server while another is idle.

import { idsOf } from '../../../../src/design/naming.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { lengthOf } from '../../model/structures/fifo.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, plan, requestStatsOf, serverAt } from '../measure.ts'
import { meanLatency } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=300/s, keys=none]
  lb: balancer [routing=random, auto-health-checks=off, panic-mode]
  api: service * 8 [workers=1, service-time=20ms]
  users -> lb -> api`
const SERVERS = idsOf({ name: 'api', count: 8 })
export const SHARED = 9
export const END = 16

/** The first sampled moment at which one server has a queue while another is idle, or null. */
function unevenQueueMoment(story: Story) {
  for (let second = 3; second < SHARED; second++) {
    const row = story.at(second * S)
    const all = SERVERS.flatMap((id) => {
      const memory = serverAt(story, id, row)
      return memory === null ? [] : [{ id, waiting: lengthOf(memory.queue), busy: memory.workers.busy }]
    })
    const max = all.reduce((best, one) => (one.waiting > best.waiting ? one : best), { id: '', waiting: 0 })
    const idle = all.find(({ busy }) => busy === 0)
    if (max.waiting > 2 && idle !== undefined) return captionMoment(row, max.id, [max.waiting, idle.id])
  }
  return null
}

/** The mean latency in µs with per-server queues, and after the switch to a shared queue. */
function means(story: Story): readonly [own: number, shared: number] | null {
  const own = requestStatsOf(story, 1, SHARED)
  const shared = requestStatsOf(story, SHARED + 1, END)
  return own === null || shared === null ? null : [Math.round(own.meanUs), Math.round(shared.meanUs)]
}

const isShared = (story: Story) => (means(story)?.[1] ?? Infinity) < 35_000

export const oneLine: Scenario = withDesign(DESIGN, {
  id: 'load/one-line',
  sim: 'load',
  title: 'One shared queue, or one queue per server?',
  blurb: 'Eight servers share the load. Some have a backlog while others sit idle.',
  question: 'Eight identical servers run at 75% utilization. Does it matter where requests queue?',
  learnt:
    'With per-server queues, requests wait while other servers are idle. A shared queue avoids this and cuts latency.',
  minutes: 3,
  after: 'load/busy',
  seed: '1',
  settings: { latencyMinUs: 100, latencyMaxUs: 300 },
  rules: [],
  interventions: [
    plan('shared', SHARED, 'lb to one queue for all servers', ['lb'], {
      threads: SERVERS.length,
      calls: { api: { choose: 'least' } },
    }),
  ],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.at(S), 'lb', []),
      say: '{node} sends each request to a random server, where it waits in that server’s queue.',
      about: 'lb',
    },
    {
      at: unevenQueueMoment,
      say: '{node} has {0} requests queued while {1} is idle.',
      about: ['{node}: {0} waiting', '{1}'],
      why: 'A request is assigned to a server when it arrives. It cannot move when another server becomes free.',
    },
    {
      at: (story) => captionMoment(story.intervention('shared'), 'lb', []),
      say: '{node} switches to one shared queue and dispatches each request to the next free server.',
      about: 'lb',
    },
    {
      at: (story) => (isShared(story) ? captionMoment(story.at(END * S), 'lb', means(story)) : null),
      say: 'Mean latency drops from {0:ms} to {1:ms}, with the same servers.',
      about: 'figure',
      why: 'With a shared queue, no server is idle while a request waits. One slow request no longer holds up those behind it.',
      show: 'chart',
      chart: 'latency',
    },
  ],
  predict: {
    at: (story) => story.intervention('shared'),
    question: 'Utilization stays the same. How long do requests wait in a shared queue?',
    options: [
      {
        text: 'About as long as before',
        feedback: 'The load is the same, but no server sits idle while a request waits.',
      },
      {
        text: 'About half as long',
        feedback: 'The gain is larger: with eight servers, one is usually free.',
      },
      {
        text: 'Less than a quarter as long',
        feedback: 'A request waits only when all eight are busy, and then only until the first one finishes.',
      },
    ],
    answer: (story) => (isShared(story) && waitRatio(story) !== null && waitRatio(story)! < 0.25 ? 2 : null),
  },
  contrast: {
    say: 'This time, each server keeps its own queue',
    change: { without: ['shared'] },
    claims: [
      {
        text: 'Queues stay uneven, and requests spend longer waiting than being processed',
        holds: (story) => (means(story)?.[1] ?? 0) > 40_000,
        about: 'api',
      },
    ],
    tradeoff: {
      title: 'A shared queue cuts latency without adding servers.',
      sides: [
        {
          name: 'Shared queue',
          chooseWhen:
            'One dispatcher can track which servers are free. The risk that it becomes a bottleneck is not measured here.',
        },
        {
          name: 'Per-server queues',
          chooseWhen: 'Many load balancers route independently, without shared state.',
        },
      ],
      rows: [meanLatency(SHARED + 1, END)],
    },
  },
})

/**
 * The ratio of the wait in a shared queue to the wait in per-server queues. The wait is the latency minus the 20 ms
 * service time.
 */
export function waitRatio(story: Story): number | null {
  const found = means(story)
  return found === null ? null : (found[1] - 20_000) / (found[0] - 20_000)
}
