// Explains a duplicate by a fault of the consumer that held the job, which the ledger does not know about.

import { faultsDuring, haltedStatusOf } from '../../../src/kit/index.ts'
import { findDuplicate } from '../ledger/partitions.ts'
import type { View } from './waits.ts'

/** A resumed consumer has finished the jobs that it held within this time. */
const RESUMED_US = 1_000_000

export function explainResumedConsumer(row: number, view: View): string | null {
  const { consumer, acceptedUs, atUs } = findDuplicate(view.truth.ledger.entries, view.nodes, row) ?? {}
  if (consumer === undefined) return null
  const then = faultsDuring(view, atUs! - RESUMED_US, atUs!)
  const heldJob = { faults: then.faults.filter(({ sinceUs }) => sinceUs >= acceptedUs!) }
  return haltedStatusOf(heldJob, consumer) === 'paused'
    ? `${consumer} was paused while it held jobs, which another consumer then processed. When it resumed, it finished them too.`
    : null
}
