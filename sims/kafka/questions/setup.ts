// The setup that this system's questions share.

import { MS } from '../../../src/kit/index.ts'
import { TIMING } from '../scenarios/common.ts'
import { PARTITIONS } from '../system.ts'

/** No background traffic, and short sessions, so that failures are detected without dead time. */
export const QUIET = {
  ...TIMING,
  workloadEveryUs: 0,
  heartbeatUs: 100 * MS,
  brokerSessionUs: 250 * MS,
  consumerSessionUs: 250 * MS,
}

/** For questions that are not about replication. */
export const UNREPLICATED = { replicationFactor: 1, minInsyncReplicas: 1 }

export const WATERMARK_PARTS = PARTITIONS.map((partition) => `${partition} high watermark`)
