// How many times a card is charged when requests or responses are lost and the caller retries.

import { type Family, type Intervention, MS, pluralize } from '../../../src/kit/index.ts'
import { FIXED_DELAYS, onMessage } from '../scenarios/cluster.ts'
import { amountCharged, PROVIDER } from '../scenarios/paid.ts'
import type { TransactionsSystem } from '../system.ts'

export interface Variables {
  readonly retries: number
  readonly isKeyReused: boolean
  /** The message that each attempt loses. A further attempt, if one is allowed, gets through. */
  readonly losses: readonly ('request' | 'response')[]
}

const TIMES = ['Never', 'Once', 'Twice', 'Three times']
const TIMEOUT_MS = 50

/** When Payment sends an attempt, counting from 0. */
const attemptMs = (attempt: number): number => 94 + attempt * TIMEOUT_MS

const countAttempts = ({ retries, losses }: Variables): number => Math.min(retries, losses.length) + 1

function dropMessages({ losses }: Variables): Intervention[] {
  return losses.map((lost, i) => {
    if (lost === 'request') return onMessage(`lost-${i}`, attemptMs(i) + 6, 'drop', 'card', PROVIDER, i)
    const earlierResponses = losses.slice(0, i).filter((each) => each === 'response').length
    return onMessage(`lost-${i}`, attemptMs(i) + 16, 'drop', PROVIDER, 'card', earlierResponses)
  })
}

/** The protocol has no retry limit, so the policy changes once the last retry has been sent. */
function limitRetries(retries: number): Intervention {
  const atUs = (attemptMs(retries) + TIMEOUT_MS / 2) * MS
  return { id: 'limit', atUs, do: { kind: 'set', key: 'unknownBy', value: 'failed' } }
}

function describePolicy({ retries, isKeyReused }: Variables): string {
  const key = isKeyReused ? 'the same idempotency key' : 'a new idempotency key'
  if (retries === 0) return 'After a timeout, it cancels the order without a retry or a refund.'
  return `After a timeout, it retries at most ${retries === 1 ? 'once' : 'twice'}, with ${key}. It never issues a refund.`
}

function explain(variables: Variables): string {
  const arrived = countAttempts(variables) - variables.losses.filter((lost) => lost === 'request').length
  if (arrived === 0)
    return 'No request reaches the bank, so nothing is charged. Payment cannot know that: a lost response would cause the same timeout.'
  if (arrived === 1)
    return 'Exactly one request reaches the bank, so there is no duplicate. A request that arrives is charged, whether or not its response gets back.'
  const rule = `The bank receives ${arrived} requests, and charges once per idempotency key.`
  return variables.isKeyReused
    ? `${rule} They share a key, so a repeat only gets the stored result.`
    : `${rule} Each has a new key, so each looks like a new purchase. A lost response does not undo a charge.`
}

export const payment: Family<Variables, TransactionsSystem> = {
  id: 'transactions/payment',
  version: 1,
  draw(random) {
    const retries = random.pick([0, 1, 1, 2, 2, 2])
    const length = random.integer(Math.max(1, retries), retries + 1)
    const losses = Array.from({ length }, () => random.pick(['request', 'response'] as const))
    return { retries, isKeyReused: random.pick([true, false]), losses }
  },
  build: (variables) => ({
    scenario: 'transactions/unknown-payment',
    change: {
      // The lock timeout also keeps Checkout from resending its own request in the meantime.
      settings: {
        ...FIXED_DELAYS,
        diskSyncUs: 1 * MS,
        providerTimeoutUs: TIMEOUT_MS * MS,
        lockTimeoutUs: 2_000 * MS,
      },
      rules: variables.isKeyReused ? [] : ['newKeyEachTry'],
      without: ['lost'],
      add: [...dropMessages(variables), limitRetries(variables.retries)],
    },
    askMs: attemptMs(0) + 4,
    endMs: attemptMs(countAttempts(variables)) + 50,
    given: `Payment asks the bank to charge Alice $40. ${describePolicy(variables)}`,
    script: Array.from({ length: countAttempts(variables) }, (_, i) => {
      const lost = variables.losses[i]
      return `${i === 0 ? 'First attempt' : 'Retry'}: ${lost === undefined ? 'nothing' : `the ${lost}`} is lost.`
    }),
    question: 'How many times is Alice charged?',
    options: TIMES,
    reason: explain(variables),
  }),
  premise: (story, variables) =>
    story.count('charges') === countAttempts(variables) &&
    story.count('outcomeUnknown') === variables.losses.length &&
    story.history[0]!.completedUs !== null,
  measure(story) {
    const [sent, charged] = [story.count('charges'), story.count('takes')]
    const received = charged + story.count('keyKnown')
    const fate = story.history[0]!.outcome === 'ok' ? 'succeeded' : 'was canceled'
    return {
      answer: TIMES[charged]!,
      says: `Payment sent ${pluralize(sent, 'request')}, and the bank received ${received}. Alice paid $${amountCharged(story, 'c1')}, and her order ${fate}.`,
      atUs: story.history[0]!.completedUs!,
    }
  },
}
