// Rows of the trade-off table, for systems whose clients read and write keys.

import type { Operation } from '../../engine/observer.ts'
import { count, duration } from '../metrics/metric.ts'
import type { TradeoffRow } from './tradeoff.ts'

interface Run {
  readonly history: readonly Operation[]
}
type Row = TradeoffRow<Run>

const readCount = ({ history }: Run) => history.filter(({ f }) => f === 'read').length

export const clientRows = {
  staleReads: { measure: (run, outcome) => count('Stale reads', outcome.staleReads, readCount(run)) },
  conflictingReads: {
    measure: (run, outcome) =>
      count('Reads that return a conflict', outcome.conflictingReads, readCount(run)),
  },
  lostWrites: { measure: (_, outcome) => count('Acknowledged writes lost', outcome.lostWrites) },
  failures: { measure: (_, outcome) => count('Failed requests', outcome.failed, outcome.requests) },
} satisfies Record<string, Row>

/**
 * A table row that shows the latency of a client's nth request, counted from 0. A request that did not succeed has no
 * latency.
 */
export function requestLatencyRow(title: string, client: string, nth = 0): Row {
  return {
    measure({ history }) {
      const request = history.filter((one) => one.client === client)[nth]
      return request?.outcome === 'ok'
        ? duration(title, request.completedUs! - request.invokedUs)
        : { ...duration(title, null), none: 'not completed' }
    },
  }
}
