// How many of its caller's threads a hung dependency blocks: Little's law, capped by a bulkhead or the thread pool.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Family } from '../../../../src/kit/index.ts'
import { lengthOf } from '../../model/structures/fifo.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { degrade } from '../measure.ts'
import {
  ASK_S,
  CONSTANT_WORK,
  drawUntil,
  EVEN_ARRIVALS,
  finalMemoryOf,
  isClearOf,
  sandboxWith,
} from './setup.ts'

export interface Variables {
  readonly ratePerS: number
  readonly threads: number
  readonly timeoutMs: number
  /** The most calls to recs that may be open at once. */
  readonly bulkhead: number | null
}

const COUNTS = [5, 10, 20]
const ALL = 'All of them'

const about = (count: number): string => `About ${count}`
const demandOf = ({ ratePerS, timeoutMs }: Variables): number => (ratePerS * timeoutMs) / 1000

function hasClearAnswer(variables: Variables): boolean {
  const [demand, cap] = [demandOf(variables), variables.bulkhead ?? variables.threads]
  return isClearOf(demand, cap) && (demand > cap || COUNTS.includes(demand))
}

function explain(variables: Variables): string {
  const { ratePerS, threads, timeoutMs, bulkhead } = variables
  const demand = demandOf(variables)
  const law = `By Little’s law, the calls would block rate × timeout = ${ratePerS} × ${timeoutMs / 1000} = ${demand} threads.`
  if (bulkhead === null)
    return demand > threads
      ? `${law} shop has only ${threads}, so its thread pool is exhausted. A shorter timeout or a bulkhead would prevent that.`
      : `${law} The timeout is short enough to leave the rest of the ${threads} free.`
  return demand > bulkhead
    ? `${law} The bulkhead caps that at ${bulkhead}: further calls fail at once, and free their threads.`
    : `${law} That stays below the bulkhead’s limit of ${bulkhead}.`
}

/** The threads of shop at the end. `answer` is null if they match no option. */
function readThreads(story: Story) {
  const { calls, queue } = finalMemoryOf(story, 'shop')
  const { threads } = boxPlan(story.nodes.find(({ id }) => id === 'shop')!)
  const blocked = calls[0]!.active
  const near = COUNTS.find((count) => Math.abs(blocked - count) <= 1)
  const answer = blocked === threads ? ALL : near ? about(near) : null
  return { answer, blocked, threads, queued: lengthOf(queue) }
}

export const threads: Family<Variables, LoadSystem> = {
  id: 'load/threads',
  version: 1,
  draw: drawUntil(hasClearAnswer, (random) => ({
    ratePerS: random.pick([10, 20, 25, 40, 50]),
    threads: random.pick([30, 40, 50]),
    timeoutMs: random.pick([200, 250, 500, 1000, 2000, 3000]),
    bulkhead: random.pick([null, null, null, null, ...COUNTS]),
  })),
  build(variables) {
    const { ratePerS, threads, timeoutMs, bulkhead } = variables
    const pool = bulkhead === null ? '' : `, pool-size=${bulkhead}`
    const limit =
      bulkhead === null
        ? 'There is no bulkhead.'
        : `A bulkhead rejects calls to recs while ${bulkhead} are open.`
    return {
      ...sandboxWith(`
        users: users [rate=${ratePerS}/s, ${EVEN_ARRIVALS}]
        shop: service [service-time=1ms, ${CONSTANT_WORK}, threads=${threads}]
        recs: service [${CONSTANT_WORK}, queue-size=1000]
        users -> shop [timeout=10s] -> recs [timeout=${timeoutMs}ms, optional${pool}]`),
      change: { add: [degrade('hangs', ASK_S, 'unresponsive', 'recs', { hangs: true })] },
      askMs: ASK_S * 1000,
      // The first calls have timed out by then, so the count has settled.
      endMs: ASK_S * 1000 + timeoutMs + 1000,
      given:
        `shop has ${threads} threads and gets ${ratePerS} req/s. Each request holds a thread while it calls recs, ` +
        `with a ${timeoutMs / 1000} s timeout and no retries. ${limit}`,
      question: 'recs hangs. In the steady state, how many of shop’s threads are blocked on it?',
      options: [...COUNTS.map(about), ALL],
      reason: explain(variables),
    }
  },
  premise: (story) => story.count('timedOut') > 0 && readThreads(story).answer !== null,
  measure(story) {
    const { answer, blocked, threads, queued } = readThreads(story)
    const waiting = queued === 0 ? 'No request is' : `${queued} requests are`
    return {
      answer: answer!,
      says: `${blocked} of shop’s ${threads} threads are blocked on recs. ${waiting} waiting for a thread.`,
    }
  },
}
