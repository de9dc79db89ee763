// Explains a duplicate write in terms of the retries, hedged requests and fallbacks that callers recorded for the same
// request, or of the queue that delivered its job again.

import { boxPlan, queuePlan } from '../../../../src/design/plan.ts'
import type { Resend, ResendCause } from '../../model/calls/resends.ts'
import type { NodeView } from '../../system.ts'
import type { analyze } from './analysis.ts'

type Design = ReturnType<typeof analyze>

export interface RecordedResend extends Pick<Resend, 'callee' | 'cause'> {
  readonly caller: NodeView
}

/** A job that took effect twice. */
interface Redelivery {
  readonly queue: NodeView
  /** The times to the second effect, from the job's arrival and from the first effect. */
  readonly ageUs: number
  readonly gapUs: number
  readonly wasFinished: boolean
  readonly hasQueueCrashed: boolean
}

/** Two effects that are closer than this may be copies of one message. */
const MIN_REDELIVERY_GAP_US = 100_000
const ACTIONS: Readonly<Record<ResendCause, (callee: string) => string>> = {
  timeout: (callee) => `retried the call to ${callee} after a timeout`,
  error: (callee) => `retried the call to ${callee} after an error`,
  hedge: (callee) => `sent a hedged request to ${callee}`,
  fallback: (callee) => `bypassed ${callee} and resent a write, but ${callee} forwarded the original too`,
  redirect: (callee) => `resent the write to the new leader of ${callee}`,
}

/** Explains why a write was duplicated. `receiver` is the store or queue that accepted it twice. */
export function explainDuplicate(
  resends: readonly RecordedResend[],
  receiver: NodeView,
  design: Design,
): string {
  const { box } = boxPlan(receiver)
  const onPath = resends.filter((resend) => leadsTo(resend, box, design))
  // An attempt that got an error or a redirect usually had no effect, so the retry that followed it is blamed for the
  // duplicate only as a last resort.
  const uncertain = onPath.filter(({ cause }) => cause !== 'error' && cause !== 'redirect')
  // One explanation stands for many duplicates, so it names the component and not the server.
  const last = uncertain.at(-1) ?? onPath.at(-1)
  const cause = last
    ? `${boxPlan(last.caller).box} ${ACTIONS[last.cause](last.callee)}`
    : 'The network duplicated the request'
  return `${cause}. ${box} did not deduplicate it.`
}

export function explainRedelivery(
  redelivery: Redelivery,
  resends: readonly RecordedResend[],
  receiver: NodeView,
  design: Design,
): string {
  const { queue, wasFinished } = redelivery
  const reason = findRedeliveryReason(redelivery)
  const own = resends.filter(
    (resend) =>
      design.downstream(design.nodes.indexOf(queue)).includes(resend.caller) &&
      leadsTo(resend, boxPlan(receiver).box, design),
  )
  if (own.length > 0 && (reason === null || (queue.process !== 'queue' && !wasFinished)))
    return explainDuplicate(own, receiver, design)
  return `${reason ?? 'Delivery is at least once, and the job arrived twice'}. ${boxPlan(receiver).box} did not deduplicate it.`
}

function findRedeliveryReason({
  queue,
  ageUs,
  gapUs,
  wasFinished,
  hasQueueCrashed,
}: Redelivery): string | null {
  if (queue.process === 'queue') {
    if (hasQueueCrashed)
      return `${queue.id} had no record of the job’s acknowledgment, so it delivered the job again`
    return ageUs < queuePlan(queue).visibleUs
      ? null
      : 'The job was not acknowledged within its visibility timeout, and delivery is at least once'
  }
  if (gapUs < MIN_REDELIVERY_GAP_US) return null
  if (hasQueueCrashed && wasFinished && queue.process === 'log')
    return `Consumers could not commit their offsets while ${queue.id} was down, so they read the record again`
  return wasFinished
    ? 'A rebalance resumed the partition at its last committed offset, so the record was processed again'
    : 'The record’s write took effect, but its consumer did not finish, so it was processed again'
}

function leadsTo({ caller, callee }: RecordedResend, box: string, design: Design): boolean {
  const targets = boxPlan(caller).calls[callee]?.to ?? []
  return design.nodes.some(
    (target, i) =>
      targets.includes(target.id) &&
      [target, ...design.downstream(i)].some((node) => boxPlan(node).box === box),
  )
}
