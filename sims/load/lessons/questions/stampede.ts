// How many queries reach the database when a hot key expires.

import { type Family, MS } from '../../../../src/kit/index.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { plan, serverAt } from '../measure.ts'
import { formatMs, sandboxWith, sendRequest } from './setup.ts'

export interface Variables {
  readonly rate: number
  readonly queryMs: number
  readonly caches: number
  readonly isCoalescing: boolean
}

/** Pairs of a request rate and a query time. Their products are far enough apart to be options. */
const LOADS = [
  [20, 1000],
  [40, 500],
  [50, 400],
  [100, 200],
  [200, 100],
  [100, 1000],
  [125, 800],
  [200, 500],
  [250, 400],
] as const
const OPTIONS = [
  { text: 'One', min: 1, max: 1 },
  { text: 'Three', min: 3, max: 3 },
  { text: 'About 20', min: 17, max: 25 },
  { text: 'About 100', min: 90, max: 110 },
]
/** Long enough for the stage to show a full second of hits. */
const WARM_MS = 1_200

export const stampede: Family<Variables, LoadSystem> = {
  id: 'load/stampede',
  version: 1,
  draw(random) {
    const [rate, queryMs] = random.pick(LOADS)
    return { rate, queryMs, caches: random.pick([1, 3]), isCoalescing: random.pick([false, true]) }
  },
  build(variables) {
    const { rate, queryMs, caches, isCoalescing } = variables
    // The TTL counts from the start of the query that fetched the value.
    const expiryMs = queryMs + WARM_MS
    const servers = caches === 1 ? 'from one cache' : `in total, spread over ${caches} independent caches`
    // One request per cache stores the key before the traffic starts, so that the run has only one stampede.
    const warmUp = Array.from({ length: caches }, (_, i) => sendRequest(`warm-${i}`, 1, 'users'))
    return {
      ...sandboxWith(`
        users: users [rate=0/s, arrivals=evenly-spaced, writes=0%, keys=1, routing=round-robin, auto-health-checks=off]
        cache: cache * ${caches} [ttl=${expiryMs}ms, coalescing=${isCoalescing ? 'on' : 'off'}]
        db: database [service-time=${queryMs}ms, distribution=constant, queue-size=200]
        users -> cache [timeout=5s] -> db [timeout=5s]`),
      change: {
        add: [...warmUp, plan('traffic', (queryMs + 20) / 1000, `users to ${rate}/s`, ['users'], { rate })],
      },
      askMs: expiryMs - 50,
      endMs: expiryMs + queryMs + 200,
      given: `Key k1 is read ${rate} times per second ${servers}. Its database query takes ${formatMs(queryMs)}. Request coalescing is ${isCoalescing ? 'on' : 'off'}.`,
      question: `k1 is about to expire${caches === 1 ? '' : ' in every cache'}. How many queries reach the database before it is cached again?`,
      options: OPTIONS.map(({ text }) => text),
      reason: explain(variables),
    }
  },
  premise: (story) => findRefill(story) !== null && findOption(countQueries(story)) !== undefined,
  measure(story) {
    const queries = countQueries(story)
    const misses = story.count('miss', ({ fields }) => fields.cause === 'stale') + story.count('joins')
    return {
      answer: findOption(queries)!.text,
      says: `${misses} reads missed, and the database received ${queries} ${queries === 1 ? 'query' : 'queries'}.`,
      atUs: story.notes.findLast(({ code }) => code === 'miss' || code === 'joins')!.atUs + MS,
    }
  },
}

const findExpiry = (story: Story) => story.first('miss', ({ fields }) => fields.cause === 'stale')
const findOption = (queries: number) => OPTIONS.find(({ min, max }) => queries >= min && queries <= max)

function findRefill(story: Story) {
  const expiry = findExpiry(story)
  return expiry && story.first('hit', ({ row }) => row > expiry.row)
}

function countQueries(story: Story): number {
  const db = story.nodes.find((node) => node.process === 'store')!
  return db.memory!.came - serverAt(story, 'db', findExpiry(story)!.row)!.came
}

function explain({ rate, queryMs, caches, isCoalescing }: Variables): string {
  const misses = `Every read misses until the first query returns: ${rate}/s × ${formatMs(queryMs)} = ${(rate * queryMs) / 1000}.`
  if (!isCoalescing)
    return `${misses} Without request coalescing, each miss sends its own query: a cache stampede.`
  return caches === 1
    ? `${misses} Request coalescing makes them all wait for that one query.`
    : `${misses} Request coalescing works only within one cache, so each of the ${caches} sends one query.`
}
