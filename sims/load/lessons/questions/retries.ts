// How many calls one request makes to a failing database when several layers retry.

import { type Family, joinWithAnd, STEADY_LATENCY } from '../../../../src/kit/index.ts'
import type { LoadSystem } from '../../system.ts'
import { degrade } from '../measure.ts'
import { CONSTANT_WORK, drawUntil, finalMemoryOf, sandboxWith, sendRequests } from './setup.ts'

export interface Variables {
  /** For each of `LAYERS`. */
  readonly retries: readonly number[]
  /** The layer that answers with a fallback instead of an error. */
  readonly fallback: 'orders' | null
}

const LAYERS = ['web', 'orders', 'stock']
const CALLEES = ['orders', 'stock', 'db']
/** A question offers the set that has its answer. Any member can be that answer, so the largest is no safe guess. */
const OPTION_SETS = [
  [3, 6, 12, 24],
  [4, 8, 16, 32],
  [2, 9, 18, 27],
]
const ASK_MS = 10

/** The attempts of each layer that sees an error. */
function listAttempts({ retries, fallback }: Variables): number[] {
  return retries.slice(fallback === null ? 0 : LAYERS.indexOf(fallback)).map((each) => each + 1)
}

const multiply = (factors: readonly number[]): number => factors.reduce((product, each) => product * each)

function findOptions(variables: Variables): string[] {
  const calls = multiply(listAttempts(variables))
  return OPTION_SETS.find((set) => set.includes(calls))?.map(String) ?? []
}

function describeLayer({ retries, fallback }: Variables, i: number): string {
  const policy = retries[i] === 1 ? '1 retry' : `${retries[i] || 'no'} retries`
  const ending =
    LAYERS[i] === fallback ? ' If it still fails, orders returns a cached result, not an error.' : ''
  return `${LAYERS[i]} calls ${CALLEES[i]}, with ${policy}.${ending}`
}

function explain(variables: Variables): string {
  const attempts = listAttempts(variables)
  const product = `Attempts (retries + 1) multiply across layers: ${attempts.join(' × ')} = ${multiply(attempts)}.`
  return variables.fallback === null
    ? `${product} This retry amplification can keep a database overloaded. Retry in one layer only, within a retry budget.`
    : `${product} The fallback in orders hides the error from web, which stops the retry amplification there.`
}

export const retries: Family<Variables, LoadSystem> = {
  id: 'load/retries',
  version: 1,
  draw: drawUntil<Variables>(
    (variables) =>
      variables.retries.filter((each) => each > 0).length >= 2 && findOptions(variables).length > 0,
    (random) => ({
      retries: LAYERS.map(() => random.integer(0, 3)),
      fallback: random.pick([null, null, 'orders'] as const),
    }),
  ),
  build(variables) {
    const calls = LAYERS.map((layer, i) => {
      const optional = layer === variables.fallback ? ', optional' : ''
      return `${layer} -> ${CALLEES[i]} [timeout=10s, retries=${variables.retries[i]}${optional}]`
    })
    return {
      ...sandboxWith(`
        users: users [rate=0/s, keys=none]
        ${LAYERS.map((layer) => `${layer}: service [service-time=1ms, ${CONSTANT_WORK}]`).join('\n')}
        db: database
        users -> web [timeout=10s]
        ${calls.join('\n')}`),
      change: {
        // Slow hops keep the attempts apart on the stage.
        settings: STEADY_LATENCY,
        add: [degrade('faulty', 0, 'faulty', 'db', { errors: 1 }), ...sendRequests('request', ASK_MS, 1)],
      },
      askMs: ASK_MS,
      endMs: 2000,
      given:
        'db fails every call. Services retry on any error, and pass the error on when they run out of retries. The user does not retry.',
      script: LAYERS.map((_, i) => describeLayer(variables, i)),
      question: 'A user sends one request to web. How many calls does db receive?',
      options: findOptions(variables),
      reason: explain(variables),
    }
  },
  premise: (story, variables) =>
    story.history[0]?.completedUs != null &&
    story.count('timedOut') === 0 &&
    findOptions(variables).includes(String(finalMemoryOf(story, 'db').came)),
  measure(story) {
    const received = CALLEES.map((id) => `${id} ${finalMemoryOf(story, id).came}`)
    return {
      answer: String(finalMemoryOf(story, 'db').came),
      says: `Calls received for that one request: ${joinWithAnd(received)}.`,
      atUs: story.history[0]!.completedUs!,
    }
  },
}
