// Reports the optional and asynchronous calls that a server gave up on.

import { boxPlan } from '../../../src/design/plan.ts'
import { type AccountEvent, formatThousands, type NodeId, pluralize } from '../../../src/kit/index.ts'
import { listAwaited } from '../ledger/design.ts'
import type { FailureReason } from '../parts/messages.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import { isServer } from '../parts/roles.ts'
import { classifyJob, indexCallers } from '../view/occupancy.ts'
import { explainError } from './failures.ts'
import { findNode, type View } from './waits.ts'

export function describeDrop(
  { box, why }: { readonly box: string; readonly why: string },
  node: NodeId,
  view: View,
): AccountEvent {
  const servers = view.nodes.filter((each) => boxPlan(each).box === box)
  const path = [
    findNode(view, node),
    ...new Set(servers.flatMap((each) => listAwaited(each, view.nodes, NO_FLOW))),
  ]
  const reason = explainError(view, path, why as FailureReason, 0)
  return {
    topic: `drops ${box}`,
    subject: node,
    text: `dropped asynchronous calls to ${box}`,
    tally: (count) => `dropped ${pluralize(count, 'asynchronous call')} to ${box}`,
    mechanism: `${why === 'timeout' ? 'The first timed out. ' : reason ? `The first failed: ${reason}. ` : ''}Nothing stores a fire-and-forget call that has failed, and the request that made it gets no error.`,
  }
}

/** A degraded response saves a request only if its caller is still waiting. */
export function describeSkip(
  { request, box }: { readonly request: number; readonly box: string },
  node: NodeId,
  view: View,
): AccountEvent {
  const isAwaited = isStillAwaited(view, node, request)
  const reason = isAwaited
    ? ', because that optional call failed'
    : ', but only after the caller had given up'
  return {
    topic: `skips ${box} ${isAwaited}`,
    subject: node,
    text: `went on without ${box}`,
    tally: (count) =>
      `went on without ${box} ${count === 1 ? 'once' : `${formatThousands(count)} times`}${reason}`,
    mechanism: isAwaited
      ? 'Such a degraded response counts as a success if it arrives in time.'
      : `The caller’s timeout had passed while the request was queued or waited for ${box}, so going on did not save those attempts.`,
  }
}

/** The request may have ended in this event, and then its reply is in flight. */
function isStillAwaited(view: View, id: NodeId, request: number): boolean {
  const node = findNode(view, id)
  const job = isServer(node) ? node.memory?.jobs.list.find((each) => each?.n === request) : undefined
  if (job) return classifyJob(indexCallers(view), job) !== 'abandoned'
  return view.nodes.some(
    ({ id: other, memory }) =>
      other !== id &&
      memory !== null &&
      'tries' in memory &&
      memory.jobs.list.some((open) => open?.n === request),
  )
}
