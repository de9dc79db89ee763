// A partition in a sampled run. A consumer processes one of its records at a time, and the crowd's records between
// two sampled ones take as long as those do.

import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'

export interface PartitionCrowd {
  /** When the crowd's records will have been processed. */
  doneUs: number
  meanCostUs: number
}

/** One slow record must not stall the partition long after the cause is gone. */
const MAX_COST_US = 2 * S
/** A sampled record may run this far ahead of the crowd, which absorbs the sample's random bursts. */
const LEAD = { records: 8, minUs: 100 * MS, maxUs: S }

/** Accounts for a record that took from `fromUs` to `nowUs`. Returns the time from which the next one may start. */
export function chargeRecord(crowd: PartitionCrowd, weight: number, fromUs: number, nowUs: number): number {
  const costUs = Math.min(MAX_COST_US, Math.round(weight * (nowUs - fromUs)))
  crowd.doneUs = Math.max(crowd.doneUs, fromUs) + costUs
  crowd.meanCostUs += (costUs - crowd.meanCostUs) / LEAD.records
  const leadUs = Math.min(LEAD.maxUs, Math.max(LEAD.minUs, LEAD.records * crowd.meanCostUs))
  return Math.round(crowd.doneUs - leadUs)
}
