// Raises the state size limit of long runs according to Node's heap size.

import { getHeapStatistics } from 'node:v8'
import { setStateCeiling } from '../engine/stateSize.ts'

/**
 * The fraction of the heap that a run's state may use. The rest leaves room for a second copy of the state, and for
 * garbage.
 */
const STATE_SHARE_OF_HEAP = 1 / 3

export function allowLongRuns(): void {
  setStateCeiling(getHeapStatistics().heap_size_limit * STATE_SHARE_OF_HEAP)
}
