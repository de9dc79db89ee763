// How much traffic a slow or failing server gets under round robin and under least connections.

import { type Family, percent } from '../../../../src/kit/index.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { degrade, serverStatsOf } from '../measure.ts'
import { ASK_S, CONSTANT_WORK, drawUntil, EVEN_ARRIVALS, isClearOf, sandboxWith } from './setup.ts'

export interface Variables {
  readonly routing: 'round-robin' | 'least-connections'
  readonly servers: number
  readonly ratePerS: number
  /** The new service time of api2. Null if it fails every request at once. */
  readonly slowMs: number | null
}

const ANSWERS = {
  smaller: 'Less than an equal share',
  equal: 'An equal share, with no queue',
  queued: 'An equal share, with a growing queue',
  larger: 'More than an equal share',
}
const WORKERS = 10
const SERVICE_MS = 200
const SETTLED_S = ASK_S + 1
const END_S = ASK_S + 3

const capacityPerS = (serviceMs: number): number => (WORKERS * 1000) / serviceMs

function explain({ routing, servers, ratePerS, slowMs }: Variables): string {
  if (routing === 'least-connections')
    return slowMs === null
      ? 'Least connections picks the server with the fewest open requests. A server that fails fast has none, so it attracts traffic: a black hole. Outlier ejection prevents this.'
      : `Least connections picks the server with the fewest open requests. api2 holds each one for ${slowMs} ms instead of ${SERVICE_MS}, so it is picked less often.`
  const share = `Round robin ignores load and errors, so api2 still gets ${ratePerS} / ${servers} = ${ratePerS / servers} req/s.`
  return slowMs === null
    ? `${share} It fails them at once, so none has to wait.`
    : `${share} Its capacity is now ${WORKERS} workers / ${slowMs / 1000} s = ${capacityPerS(slowMs)} req/s.`
}

/** The traffic of api2 once the balancer has had time to react. `answer` is null if it is borderline. */
function readTraffic(story: Story) {
  const [api2, lb] = ['api2', 'lb'].map((id) => serverStatsOf(story, id, SETTLED_S, END_S)!)
  const equalShare = 1 / story.nodes.filter(({ process }) => process === 'service').length
  const share = api2!.came / lb!.came
  const growth = api2!.waiting - serverStatsOf(story, 'api2', ASK_S, SETTLED_S)!.waiting
  return {
    share,
    equalShare,
    queued: api2!.waiting,
    answer: classify(share / equalShare, api2!.waiting, growth),
  }
}

function classify(relativeShare: number, queued: number, growth: number): string | null {
  if (relativeShare < 0.75) return ANSWERS.smaller
  if (relativeShare > 1.5) return ANSWERS.larger
  if (Math.abs(relativeShare - 1) > 0.05) return null
  return queued === 0 ? ANSWERS.equal : growth >= 5 ? ANSWERS.queued : null
}

export const balancing: Family<Variables, LoadSystem> = {
  id: 'load/balancing',
  version: 1,
  draw: drawUntil<Variables>(
    ({ servers, ratePerS, slowMs }) => slowMs === null || isClearOf(ratePerS / servers, capacityPerS(slowMs)),
    (random) => {
      const servers = random.integer(3, 4)
      return {
        routing: random.pick(['round-robin', 'least-connections'] as const),
        servers,
        ratePerS: servers * random.pick([15, 20, 30]),
        slowMs: random.pick([null, null, 400, 500, 1000, 1000]),
      }
    },
  ),
  build(variables) {
    const { routing, servers, ratePerS, slowMs } = variables
    const fault =
      slowMs === null
        ? degrade('fault', ASK_S, 'faulty', 'api2', { errors: 1 })
        : degrade('fault', ASK_S, 'slow', 'api2', { slower: slowMs / SERVICE_MS })
    const symptom = slowMs === null ? 'fails every request instantly' : `takes ${slowMs} ms per request`
    return {
      ...sandboxWith(`
        users: users [rate=${ratePerS}/s, ${EVEN_ARRIVALS}]
        lb: balancer [routing=${routing}, auto-health-checks=off]
        api: service * ${servers} [workers=${WORKERS}, service-time=${SERVICE_MS}ms, ${CONSTANT_WORK}]
        users -> lb [timeout=10s] -> api [timeout=10s]`),
      change: { add: [fault] },
      askMs: ASK_S * 1000,
      endMs: END_S * 1000,
      given:
        `lb spreads ${ratePerS} req/s over ${servers} servers by ${routing.replace('-', ' ')}, without health checks. ` +
        `Each server has ${WORKERS} workers, and a request takes ${SERVICE_MS} ms.`,
      question: `api2 now ${symptom}. What share of the traffic does it get?`,
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story) => story.count('timedOut') === 0 && readTraffic(story).answer !== null,
  measure(story) {
    const { answer, share, equalShare, queued } = readTraffic(story)
    return {
      answer: answer!,
      says: `api2 got ${percent(share)}% of the requests; an equal share is ${percent(equalShare)}%. Its queue ${queued === 0 ? 'is empty' : `has reached ${queued}`}.`,
    }
  },
}
