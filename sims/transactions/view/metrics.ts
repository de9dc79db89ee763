// Transaction metrics: commits and aborts, time spent in doubt and waiting for locks, client latency, and forced writes
// per transaction.

import {
  count,
  duration,
  harm,
  latencyPercentile,
  type Metric,
  responseTimesOf,
} from '../../../src/kit/index.ts'
import { rowTime } from '../../../src/kit/metrics/metric.ts'
import { auditRequests } from '../observer/effects.ts'
import { cardsOf, hasUnreconciledCharge } from '../observer/payments.ts'
import { longestPartialTime } from '../observer/sagas.ts'
import { longestOf, spentUs } from '../observer/spans.ts'
import { openSpans, oversold } from '../observer/truth.ts'
import { isAnswered } from '../protocol/requests.ts'
import { isProvider, isSagaIn } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { truth, nowUs, history, settings } = view
  const { committed, aborted, begun, conflicts, forced } = truth
  const parted = truth.ledger.harms.parted.count
  const isSaga = isSagaIn(settings)
  const audits = history.filter(({ f, outcome }) => f === 'audit' && outcome === 'ok')
  const orders = responseTimesOf(
    history.filter(({ f }) => f !== 'audit'),
    nowUs,
    isAnswered,
  )
  const { lost } = auditRequests(view)
  return [
    { ...count('committed', committed, committed + aborted), insteadOf: 'writes answered' },
    // Sagas do not guarantee a correct audit total while a transfer is in progress.
    {
      ...count('wrong audit totals', truth.wrong.length, audits.length),
      isBroken: !isSaga && truth.wrong.length > 0,
      insteadOf: 'stale reads',
    },
    { ...count(isSaga ? 'sagas that failed' : 'aborted', aborted), insteadOf: 'acknowledged writes lost' },
    ...(lost.count > 0
      ? [{ ...harm('acknowledged commits lost', lost.count), kind: 'lostWrites' as const }]
      : []),
    ...(isSaga ? [] : [harm('inconsistent outcomes', parted)]),
    harm('oversold items', oversold(truth)),
    ...(view.nodes.some(isProvider) ? chargeMetrics(view) : []),
    longest('longest in doubt', longestOf(truth, 'doubts', nowUs)),
    rowTime('rows × time in doubt', spentUs(truth, 'doubts', nowUs)),
    longest('longest partly committed', longestPartialTime(truth, nowUs)),
    longest('longest wait for a lock', longestOf(truth, 'waits', nowUs)),
    rowTime('rows × time locked', spentUs(truth, 'locks', nowUs)),
    { ...latencyPercentile('latency p99', 0.99, orders), insteadOf: 'slowest write' },
    latencyPercentile('latency p50', 0.5, orders),
    ...(isSaga ? [] : [count('aborted in conflict', conflicts)]),
    count('forced writes per transaction', begun === 0 ? null : forced / begun),
  ]
}

function longest(title: string, { us, isOpen }: { readonly us: number; readonly isOpen: boolean }): Metric {
  return isOpen ? { ...duration(title, us), isSoFar: true } : duration(title, us)
}

/** Payment metrics: amounts charged versus recorded, double charges, and charges with an unknown outcome. */
function chargeMetrics({ truth, nowUs, nodes }: PictureView): readonly Metric[] {
  const cards = cardsOf(truth, nodes)
  const sum = (of: 'paid' | 'booked') => cards.reduce((total, card) => total + card[of], 0)
  return [
    count('charges unresolved', openSpans(truth).filter(({ kind }) => kind === 'unknown').length),
    harm('double charges', truth.ledger.harms.doubleCharge.count),
    {
      ...count('charged amount recorded', sum('booked'), sum('paid')),
      isBroken: hasUnreconciledCharge(truth, nodes),
    },
    longest('longest unresolved charge', longestOf(truth, 'unknown', nowUs)),
  ]
}
