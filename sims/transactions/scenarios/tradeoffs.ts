// The columns and rows that several trade-off tables share.

import { count, duration, operation } from '../../../src/kit/index.ts'
import type { TradeoffSide } from '../../../src/kit/story/tradeoff.ts'
import { longestPartialTime } from '../observer/sagas.ts'
import { longestOf } from '../observer/spans.ts'
import type { SpanKind } from '../observer/truth.ts'
import type { Measure, NoteCode } from '../system.ts'
import { tookUs, valueAt } from './cluster.ts'
import { amountCharged } from './paid.ts'

export const TWO_PHASE: TradeoffSide = {
  name: 'Two-phase commit (2PC)',
  chooseWhen: 'Changes must be atomic, and you can afford to block during a failure.',
  systems: 'MySQL XA, PostgreSQL prepared transactions',
}

export const SAGA: TradeoffSide = {
  name: 'Saga',
  chooseWhen: 'Services must stay available, and each step has a compensating action.',
  systems: 'Temporal, AWS Step Functions',
}

const longest =
  (title: string, kind: SpanKind): Measure =>
  ({ truth, endUs }) =>
    duration(title, longestOf(truth, kind, endUs).us)

export const longestLock = longest('Longest lock held', 'locks')
export const longestLockWait = longest('Longest lock wait', 'waits')
export const longestInDoubt = longest('Longest time in doubt', 'doubts')

/**
 * How long a partial result was visible. It is 0 for atomic commit protocols, because their locks hide the fact that
 * participants commit at different times.
 */
export const halfFinished: Measure = ({ truth, endUs }) =>
  duration('Partial result visible', truth.sagaNames.length === 0 ? 0 : longestPartialTime(truth, endUs).us)

export const confirmedRequests: Measure = (_, outcome) =>
  count('Requests confirmed', outcome.succeeded, outcome.requests)
export const splitDecisions: Measure = ({ truth }) =>
  count('Transactions both committed and aborted', truth.ledger.harms.parted.count)
export const chargedToClient: Measure = (story) => count('Charged to c1 ($)', amountCharged(story, 'c1'))

export function latencyOf(client: string, name = client): Measure {
  return (story) => duration(`Latency for ${name}`, tookUs(operation(story, client)))
}

export function occurrences(title: string, code: NoteCode): Measure {
  return (story) => count(title, story.count(code))
}

export function finalValue(title: string, site: string, key: string): Measure {
  return (story) => count(title, valueAt(story, site, key))
}

export const itemsLeft = finalValue('Items left in stock', 'stock', 'item')
export const cardBalance = finalValue('Left on c1’s card ($)', 'card', 'c1')
export const revenue = finalValue('Recorded by the shop ($)', 'card', 'shop')
