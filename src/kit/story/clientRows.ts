// Rows of the trade-off table, for systems whose clients read and write keys.

import { count, duration } from '../metrics/metric.ts'
import type { Measure, Story } from './scenario.ts'

const readCount = ({ history }: Story) => history.filter(({ f }) => f === 'read').length

export const clientRows = {
  staleReads: (story, outcome) => count('Stale reads', outcome.staleReads, readCount(story)),
  conflictingReads: (story, outcome) =>
    count('Reads that return a conflict', outcome.conflictingReads, readCount(story)),
  lostWrites: (_, outcome) => count('Acknowledged writes lost', outcome.lostWrites),
  failures: (_, outcome) => count('Failed requests', outcome.failed, outcome.requests),
} satisfies Record<string, Measure>

/**
 * A table row that shows the latency of a client's nth request, counted from 0. A request that did not succeed has no
 * latency.
 */
export function requestLatencyRow(title: string, client: string, nth = 0): Measure {
  return ({ history }) => {
    const request = history.filter((one) => one.client === client)[nth]
    return request?.outcome === 'ok'
      ? duration(title, request.completedUs! - request.invokedUs)
      : { ...duration(title, null), none: 'not completed' }
  }
}
