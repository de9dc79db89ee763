// The crash points of two-phase commit, from which scenarios and tests are generated. Times are measured from the
// client's request, with 10 ms per message, 1 ms per forced write and 4 ms per send of the outcome.

import type { Settings } from '../../../../src/kit/index.ts'
import { MS } from '../../../../src/kit/index.ts'
import type { Outcome } from '../state.ts'

export interface CrashPoint {
  readonly id: string
  /** The name of the crash point, such as "after yes". */
  readonly title: string
  /** The node that crashes. 'participant' means the second participant. */
  readonly who: 'coordinator' | 'participant'
  readonly afterUs: number
  /** The outcome under presumed abort, once the crashed node has restarted. */
  readonly outcome: Outcome
  /** Which participants are in doubt while the crashed node is down. */
  readonly inDoubt: 'nobody' | 'itself' | 'others' | 'all'
}

export const CRASH_POINT_SETTINGS: Settings = {
  latencyMinUs: 10 * MS,
  latencyMaxUs: 10 * MS,
  diskSyncUs: 1 * MS,
  sendGapUs: 4 * MS,
}

export const CRASH_POINTS: readonly CrashPoint[] = [
  {
    ...{ id: 'before-vote', title: 'before the vote', who: 'participant' },
    ...{ afterUs: 41_500, outcome: 'abort', inDoubt: 'nobody' },
  },
  {
    ...{ id: 'after-yes', title: 'after yes', who: 'participant' },
    ...{ afterUs: 42_500, outcome: 'commit', inDoubt: 'itself' },
  },
  {
    ...{ id: 'before-decision', title: 'before the decision is logged', who: 'coordinator' },
    ...{ afterUs: 52_500, outcome: 'abort', inDoubt: 'all' },
  },
  {
    ...{ id: 'after-decision', title: 'after it is logged', who: 'coordinator' },
    ...{ afterUs: 55_000, outcome: 'commit', inDoubt: 'all' },
  },
  {
    ...{ id: 'between-sends', title: 'between two sends', who: 'coordinator' },
    ...{ afterUs: 59_000, outcome: 'commit', inDoubt: 'others' },
  },
  {
    ...{ id: 'before-ack', title: 'before an ack', who: 'participant' },
    ...{ afterUs: 71_500, outcome: 'commit', inDoubt: 'itself' },
  },
]
