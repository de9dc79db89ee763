// Reports the optional calls that a server gave up on.

import { type AccountEvent, formatThousands, type NodeId } from '../../../src/kit/index.ts'
import { isServer } from '../parts/roles.ts'
import { classifyJob, indexCallers } from '../view/occupancy.ts'
import { findNode, type View } from './waits.ts'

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
