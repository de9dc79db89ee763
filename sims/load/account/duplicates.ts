// Explains a duplicate by a fault of the consumer that held the job, which the ledger does not know about.

import { faultsDuring, haltedStatusOf } from '../../../src/kit/index.ts'
import { findDuplicate } from '../ledger/partitions.ts'
import { findNode, type View } from './waits.ts'

export function explainPausedConsumer(row: number, view: View): string | null {
  const {
    consumers = [],
    acceptedUs = 0,
    atUs,
  } = findDuplicate(view.truth.ledger.entries, view.nodes, row) ?? {}
  const past = faultsDuring(view, acceptedUs, atUs)
  const paused = consumers.find(
    (id) => findNode(view, id).process === 'worker' && haltedStatusOf(past, id) === 'paused',
  )
  return paused
    ? `${paused} was paused while it held jobs, so they were delivered again, and both deliveries wrote them.`
    : null
}
