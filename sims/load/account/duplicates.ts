// Explains a redelivery or a duplicate by a fault of the node that held the write, which the ledger does not know about.

import { boxPlan, queuePlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  type NodeId,
} from '../../../src/kit/index.ts'
import { findDuplicate } from '../ledger/partitions.ts'
import { POISON_SIZE } from '../protocol/queue/messages.ts'
import { findNode, type View } from './waits.ts'

/** The writes that a resumed cache forwards normally commit within this time. */
const RESUME_BURST_US = 1_000_000

/** A healthy consumer finishes a job within this time, so a later halt is not what left the job unacknowledged. */
const HOLD_US = 250_000

export function describeRedelivery(
  { request, worker }: { readonly request: number; readonly worker: NodeId },
  queue: NodeId,
  view: View,
): AccountEvent {
  const order = findPoisonOrder(view, queue, request)
  if (order !== undefined)
    return {
      topic: 'poisonFails',
      fault: order,
      subject: queue,
      text: 'requeued a poison message',
      tally: (count) => `got no acknowledgment for ${formatDeliveries(count)} of a poison message`,
    }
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
    tally: (count) => `got no acknowledgment for ${formatDeliveries(count)} within the visibility timeout`,
    mechanism: `${cause}While such a job has attempts left, it is delivered again, which repeats any work already done, unless a late acknowledgment deletes it first.`,
  }
}

function formatDeliveries(count: number): string {
  return count === 1 ? 'a delivery' : `${formatThousands(count)} deliveries`
}

/** Returns the id of the intervention that sent this request, if it is a poison message. */
function findPoisonOrder(view: View, id: NodeId, request: number): string | undefined {
  const queue = findNode(view, id)
  const orders = view.interventions.filter(({ do: each }) => each.kind === 'tell' && each.order.isBroken)
  if (orders.length === 0 || queue.process !== 'queue') return undefined
  const poison = new Set(queue.disk.jobs.flatMap(({ n, size }) => (size === POISON_SIZE ? n : [])))
  return orders[[...poison].indexOf(request)]?.id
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

/** A cache that has just resumed from a long pause forwards the writes that its callers resent past it meanwhile. */
export function explainResumedCache(row: number, view: View): string | null {
  const duplicate = findDuplicate(view.truth.ledger.entries, view.nodes, row)
  if (duplicate === undefined) return null
  const wasPaused = (id: NodeId, agoUs: number) =>
    haltedStatusOf(faultsDuring(view, duplicate.atUs - agoUs), id) === 'paused'
  const cache = view.nodes.find(
    (node) =>
      node.process === 'cache' &&
      duplicate.explanation?.includes(`bypassed ${boxPlan(node).box} `) &&
      wasPaused(node.id, 2 * RESUME_BURST_US) &&
      wasPaused(node.id, RESUME_BURST_US) &&
      !wasPaused(node.id, 0),
  )
  return cache
    ? `${cache.id} was paused while it held the original, and forwarded it on resuming. Such a late write can overwrite newer data.`
    : null
}
