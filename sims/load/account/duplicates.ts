// Explains a redelivery or a duplicate by a fault of the consumer that held the job, which the ledger does not know about.

import { queuePlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  type NodeId,
} from '../../../src/kit/index.ts'
import { findDuplicate } from '../ledger/partitions.ts'
import { findNode, type View } from './waits.ts'

/** A healthy consumer finishes a job within this time, so a later halt is not what left the job unacknowledged. */
const HOLD_US = 250_000

export function describeRedelivery(view: View, queue: NodeId, worker: NodeId): AccountEvent {
  const deliveredUs = view.nowUs - queuePlan(findNode(view, queue)).visibleUs
  const halt = faultsDuring(view, deliveredUs, deliveredUs + HOLD_US).faults.find(
    (fault) => haltedStatusOf({ faults: [fault] }, worker) !== null,
  )
  const cause = halt
    ? `Those jobs had gone to ${worker}, which was ${haltedStatusOf({ faults: [halt] }, worker)} before it could finish them. `
    : ''
  return {
    ...(halt && { topic: `visibleAgain ${halt.id}`, fault: halt.id }),
    subject: queue,
    text: 'requeued jobs after their visibility timeout',
    tally: (count) =>
      `got no acknowledgment for ${count === 1 ? 'a delivery' : `${formatThousands(count)} deliveries`} within the visibility timeout`,
    mechanism: `${cause}While such a job has attempts left, it is delivered again, which repeats any work already done.`,
  }
}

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
    ? `${paused} was paused while it held jobs, so they were delivered again, and both deliveries wrote them. Without fencing, such a late write can also overwrite newer data.`
    : null
}
