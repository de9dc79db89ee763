// Lesson: the same 20 ms of work, done in one process or split across four. Every process has the same faults, at
// different times: it stalls for less than 1% of the run, and is down for 1% of it. Requests that need all four
// processes are affected four times as often.

import { type Intervention, MS, percent, share, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { summarizeTraffic } from '../../measure/ledger/traffic.ts'
import type { Scenario, Story } from '../../system.ts'
import { plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { p50Latency, p99Latency } from '../tradeoffRows.ts'

const SERVICES = ['web', 'orders', 'stock', 'billing']
const DESIGN = `
  users: users [rate=50/s, keys=none, arrivals=evenly-spaced]
  web: service [service-time=5ms, distribution=constant]
  orders: service [service-time=5ms, distribution=constant]
  stock: service [service-time=5ms, distribution=constant]
  billing: service [service-time=5ms, distribution=constant]
  monolith: service [service-time=20ms, distribution=constant]
  users -> web
  users -> monolith [share=0%]
  web -> orders -> stock -> billing`
const END = 20
const STALL_US = 120 * MS
const DOWN_US = (END * S) / 100

/**
 * This offset places each fault midway between two requests, so that the seed does not determine which request a fault
 * hits.
 */
const OFFSET_US = 10 * MS

function faultsOf(node: string, position: number): Intervention[] {
  const stallUs = (3 + position) * S + OFFSET_US
  const crashUs = (9 + 2 * position) * S + OFFSET_US
  return [
    { id: `${node} stalls`, atUs: stallUs, do: { kind: 'pause', node } },
    { id: `${node} resumes`, atUs: stallUs + STALL_US, do: { kind: 'resume', node } },
    { id: `${node} crashes`, atUs: crashUs, do: { kind: 'crash', node } },
    { id: `${node} restarts`, atUs: crashUs + DOWN_US, do: { kind: 'restart', node } },
  ]
}

const serves = (story: Story, node: string) => (serverStatsOf(story, node, 0, 1)?.served ?? 0) > 0
const availability = (story: Story) => requestStatsOf(story, 0, END)?.share ?? null
const traffic = (story: Story) => summarizeTraffic(story.truth.ledger.tally, story.endUs)

function baseline(story: Story, node: string, atS: number) {
  const found = requestStatsOf(story, 0, 1)
  return serves(story, node) && found?.failed === 0
    ? withFields({ row: story.at(atS * S) }, { meanMs: Math.round(found.meanUs / MS) })
    : null
}

/** Returns the trace row of a fault. Returns null if the node gets no traffic, so that the lesson skips the step. */
function fault(story: Story, node: string, verb: string) {
  return serves(story, node) ? story.intervention(`${node} ${verb}`) : null
}

/** True if p99 latency is more than three times p50, which in this lesson indicates a process stall. */
function hasSlowTail(story: Story): boolean {
  const { p50Us, p99Us } = traffic(story)
  return p50Us !== null && p99Us !== null && p99Us > 3 * p50Us
}

function latencies(story: Story) {
  const { p50Us, p99Us } = traffic(story)
  if (p50Us === null || p99Us === null || story.endUs !== END * S) return null
  return withFields({ row: story.at(END * S) }, { p50: Math.round(p50Us / MS), p99: Math.round(p99Us / MS) })
}

const isAvailable = (story: Story, expected: number) => percent(availability(story) ?? 0) === expected

export const monolithVsServices: Scenario = withDesign(DESIGN, {
  id: 'load/monolith-vs-services',
  sim: 'load',
  title: 'Monolith or a chain of microservices?',
  blurb: 'The same work runs in one process, or in four services. Every process is equally reliable.',
  question: 'A request needs four services, each 99% available. How available is the request?',
  learnt:
    'Along a chain of synchronous calls, availabilities multiply and rare stalls add up. Keep the chain short.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [...SERVICES.flatMap(faultsOf), ...faultsOf('monolith', SERVICES.length)],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => baseline(story, 'billing', 1),
      say: 'Each request passes through four services and takes {meanMs} ms. The monolith gets no traffic yet.',
      about: ['web', 'billing'],
    },
    {
      at: (story) => baseline(story, 'monolith', 2),
      say: 'The monolith does the work of all four services in one process. A request takes {meanMs} ms.',
      isForChangedRuns: true,
      about: 'monolith',
    },
    {
      at: (story) => fault(story, 'web', 'stalls'),
      say: 'web stalls for 120 ms, as in a garbage collection pause. Every process will do that once.',
      about: 'web',
    },
    {
      at: (story) => fault(story, 'monolith', 'stalls'),
      say: 'The monolith stalls for 120 ms, once, like each of the services.',
      isForChangedRuns: true,
      about: 'monolith',
    },
    {
      at: (story) => fault(story, 'billing', 'stalls'),
      say: 'billing is the fourth service to stall. Each stall holds up the whole chain.',
      about: 'billing',
    },
    {
      at: (story) => fault(story, 'web', 'crashes'),
      say: 'web crashes. Every process is down for 200 ms of this 20 s run, so each is 99% available.',
      about: 'web',
    },
    {
      at: (story) => fault(story, 'monolith', 'crashes'),
      say: 'The monolith crashes and is down for 200 ms. No other crash affects its requests.',
      isForChangedRuns: true,
      about: 'monolith',
    },
    {
      at: (story) => fault(story, 'billing', 'crashes'),
      say: 'billing is the fourth service to crash. The other three are up, but cannot finish a request without it.',
      about: 'billing',
    },
    {
      at: (story) => (serves(story, 'web') && isAvailable(story, 96) ? story.at((END - 1) * S) : null),
      say: 'Only 96% of requests succeed. Availabilities multiply along the chain: 0.99 × 0.99 × 0.99 × 0.99.',
      show: 'chart',
      about: 'figure: failed',
      why: 'A request needs all four services. They fail at different times, so their outages add up.',
    },
    {
      at: (story) => (serves(story, 'web') && hasSlowTail(story) ? latencies(story) : null),
      say: 'Successful requests have a p50 of {p50} ms, but a p99 of {p99} ms. Four stalls delay more than 1% of them.',
      about: 'figure',
      why: 'A request is slow if any service on its path stalls. More services mean more chances to hit a stall.',
      show: 'chart',
      chart: 'latency',
    },
    {
      at: (story) => (serves(story, 'monolith') && isAvailable(story, 99) ? latencies(story) : null),
      say: '99% of requests succeed. p50 latency is {p50} ms, and p99 is {p99} ms.',
      isForChangedRuns: true,
      about: 'figure',
      show: 'chart',
    },
  ],
  predict: {
    at: (story) => fault(story, 'web', 'crashes'),
    question: 'Each of the four services is up 99% of the time. What share of requests succeeds?',
    options: [
      {
        text: 'More than 99.9%',
        feedback: 'That takes redundancy. These services cannot stand in for each other.',
      },
      {
        text: '99%',
        feedback: 'That would require all four to be down at the same time, and never separately.',
      },
      { text: 'About 96%', feedback: 'A request needs all four, so their downtimes add up.' },
    ],
    answer: (story) => (isAvailable(story, 96) ? 2 : null),
  },
  contrast: {
    say: 'This time, the traffic goes to the monolith',
    change: {
      add: [
        plan('monolith', 0, 'users to call the monolith', ['users'], {
          calls: { web: { share: 0 }, monolith: { share: 1 } },
        }),
      ],
    },
    claims: [
      {
        text: 'One stall delays less than 1% of requests',
        holds: (story) => latencies(story) !== null && isAvailable(story, 99) && !hasSlowTail(story),
        about: 'figure',
        show: 'chart',
        chart: 'latency',
      },
    ],
    tradeoff: {
      title: 'Every synchronous dependency costs availability and tail latency.',
      sides: [
        {
          name: 'Chain of four services',
          chooseWhen: 'Teams must deploy and scale independently. That benefit is not measured here.',
        },
        {
          name: 'Monolith',
          chooseWhen:
            'The parts can ship together. This run assumes that it fails no more often than one service.',
        },
      ],
      rows: [(story) => share('Availability', availability(story)), p50Latency, p99Latency],
      pictureAt: (story) => story.at(S),
    },
  },
})
