// The jobs that make asynchronous calls. Each makes one call, with the connection's timeout, retries and breaker, and
// nothing waits for it.

import { boxPlan } from '../../../../src/design/plan.ts'
import { branchId } from '../requests/branches.ts'
import type { CallFailure } from '../requests/causes.ts'
import type { RequestMetadata } from '../requests/messages.ts'
import { addReceipt } from '../requests/receipts.ts'
import { flowOf, isWrite } from '../requests/requestMetadata.ts'
import { addJob, type Job, newJob, removeJob } from '../servers/jobs.ts'
import { hashOf, mix } from '../structures/hash.ts'
import type { LoadCtx } from './callState.ts'
import type { Hop } from './hops.ts'
import type { CallerMemory } from './transmit.ts'

/** The size of a server's send buffer for one fire-and-forget connection. Further calls are dropped. */
export const MAX_DETACHED = 1_000

export function addDetachedJob({ jobs, calls }: CallerMemory, hop: Hop, job: Job): number {
  job.isDetached = true
  jobs.detached++
  calls[hop.call]!.detached!.open++
  return addJob(jobs, job)
}

/** Copies a request for a fire-and-forget call. The copy has neither its deadline nor its queue job. */
export function forkJob({ n, size, about }: Job, hop: Hop, ctx: LoadCtx): Job {
  const { key, user, jobs, tags } = about ?? {}
  const branch = branchId(
    mix(tags?.lineage ?? 0) ^ (hop.pathId ?? hashOf(`${boxPlan(ctx).box}>${hop.box}`)),
    'forget',
  )
  const isJobEffect = about?.job !== undefined && isWrite(about)
  const forked: RequestMetadata = {
    tags: { ...tags, lineage: branch, branch, ...(isJobEffect && { operation: 'write' }) },
    ...(key !== undefined && { key, writes: isWrite(about) }),
    ...(user !== undefined && { user }),
    ...(jobs !== undefined && { jobs }),
  }
  return newJob({ n, size, about: Object.freeze(forked), atUs: ctx.now() })
}

export function endDetachedJob(
  { jobs, calls }: CallerMemory,
  at: number,
  hop: Hop,
  failure: CallFailure | null,
  ctx: LoadCtx,
): void {
  const { n, size, about } = jobs.list[at]!
  const detached = calls[hop.call]!.detached!
  removeJob(jobs, at)
  jobs.detached--
  detached.open--
  if (hop.asyncMode === 'changes') detached.ended.push({ job: at, isOk: failure === null })
  else if (failure !== null) {
    const flow = flowOf(about)
    detached.dropped[flow] = (detached.dropped[flow] ?? 0) + 1
    addReceipt(detached.drops, { n, size, flow: flowOf(about), cause: failure.cause }, ctx)
    ctx.note('drops', n, hop.box, failure.why)
  }
}
