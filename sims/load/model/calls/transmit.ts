// Builds and sends the request message of an open call.

import { boxPlan, type CallPlan } from '../../../../src/design/plan.ts'
import { keyIn, keyOutside } from '../../../../src/design/rowKeys.ts'
import { jobRowKeyOf, leaseLineage, withStep } from '../actions/caller.ts'
import type { DataMemory } from '../actions/events.ts'
import { cacheKeyOf } from '../caching/caller.ts'
import { assignSequence, streamIndexOf } from '../kafka/client.ts'
import { buildSharedLimitRequest, type SharedLimitRequest } from '../limits/limits.ts'
import { jobEpoch, stamp } from '../requests/epochs.ts'
import { tagsAfter } from '../requests/flowTags.ts'
import { ASK_LAYOUT } from '../requests/layouts.ts'
import type { Ask, RequestMetadata } from '../requests/messages.ts'
import { isWrite, NO_FLOW, withMetadata } from '../requests/requestMetadata.ts'
import type { FleetMemory } from '../sampling/weight.ts'
import type { Job, Jobs } from '../servers/jobs.ts'
import type { Entry } from '../structures/agenda.ts'
import { hashOf } from '../structures/hash.ts'
import type { CallAttempt, CallAttempts } from './attempts.ts'
import type { Call, LoadCtx } from './callState.ts'
import { type Hop, hopsOf, isWriteHop } from './hops.ts'
import { connectionOf } from './roles.ts'

export interface CallerMemory extends DataMemory, FleetMemory {
  jobs: Jobs
  tries: CallAttempts
  calls: Call[]
  /**
   * Scheduled retries and hedges. For a retry, `of` is the job and `what` encodes the hop and the attempt number. For
   * a hedge, `of` is the call number.
   */
  agenda: Entry[]
}

/**
 * Returns the routing key for a request. Requests to a shared rate limit counter are routed by the limit key, so that
 * all requests with the same limit key reach the shard that holds their counter.
 */
export function routingKey(job: Job, plan: Hop, ctx: LoadCtx): number {
  const limit = sharedLimit(job, plan, ctx)
  return limit === null ? (jobRowKeyOf(job, plan) ?? originKeyOf(job, plan) ?? job.size) : hashOf(limit.whose)
}

function sharedLimit({ about, from }: Job, { counts }: CallPlan, ctx: LoadCtx): SharedLimitRequest | null {
  return counts && from !== null && boxPlan(ctx).limit > 0
    ? buildSharedLimitRequest(boxPlan(ctx), about, from)
    : null
}

/** The request's key, outside the keyspace that it has in a cache. */
function originKeyOf({ about }: Job, { ownKeyspaces }: Hop): number | undefined {
  if (about?.key === undefined || about.tags === undefined) return about?.key
  return keyOutside(about.key, ownKeyspaces)
}

export function hopOf({ jobs }: CallerMemory, one: CallAttempt, ctx: LoadCtx): Hop {
  return hopsOf(jobs.list[one.job]!, ctx)[one.hop]!
}

/** The metadata that the callee receives. In a flow, the hop sets the operation and extends the lineage. */
export function metadataFor(job: Job, hop: Hop, ctx: LoadCtx, server = 0): RequestMetadata | null {
  const { about } = job
  if (about === null || job.leg === NO_FLOW) return cacheKeyOf(about, hop)
  const key = jobRowKeyOf(job, hop) ?? originKeyOf(job, hop)
  const pathId = (hop.pathId ?? 0) + leaseLineage(job, hop, ctx)
  const tags = tagsAfter(about.tags!, { pathId, operation: hop.operation, leg: hop.legs?.[server] })
  const { user, job: id, jobs, $meta } = about
  const writes = key === undefined ? about.writes : isWriteHop(job, hop)
  const own = {
    key: key === undefined ? key : keyIn(hop.keyspace, key),
    writes,
    user,
    job: id,
    jobs,
    tags,
    $meta,
  }
  return job.hasAction ? withStep(own as RequestMetadata, hop) : (own as RequestMetadata)
}

export function transmit(memory: CallerMemory, one: CallAttempt, ctx: LoadCtx): void {
  const call = memory.calls[one.call]!
  const plan = hopOf(memory, one, ctx)
  const job = memory.jobs.list[one.job]!
  const nowUs = ctx.now()
  // Attempt numbers propagate: an upstream retry counts as a retry in every downstream call too.
  const nth = one.number + job.try - 1
  const health = call.servers[one.server]!
  health.active++
  health.asked += batchOf(job, plan)?.length ?? 1
  if (nth > 1) health.again++
  const leftUs = !plan.deadline ? 0 : Math.min(one.dueUs, job.dueUs || one.dueUs) - nowUs
  const plain: Ask = { type: 'Ask', n: job.n, c: one.c, try: nth, size: job.size, leftUs }
  // A server that acts as a rate limit counter must not read or write the request's key, or apply the request's job.
  const isCount = plan.counts && (job.about?.key !== undefined || job.about?.job !== undefined)
  const about = isCount ? flowTagOf(job) : metadataFor(job, plan, ctx, one.server)
  const request = stamp(withMetadata(plain, about, nowUs), memory.tries.bootUs, jobEpoch(about))
  const mayHaveExtras = plan.counts || plan.takesBatches || call.driver !== null || call.producers !== null
  const extras = mayHaveExtras ? extrasOf(memory, one, about, ctx) : null
  if (extras === null) ctx.send(plan.to[one.server]!, request, ASK_LAYOUT)
  else ctx.send(plan.to[one.server]!, { ...request, ...extras })
}

/** The fields that only a shared counter, a queue, a replicated database or Kafka needs. */
function extrasOf(
  memory: CallerMemory,
  one: CallAttempt,
  about: RequestMetadata | null,
  ctx: LoadCtx,
): Partial<Ask> | null {
  const [call, job, plan] = [memory.calls[one.call]!, memory.jobs.list[one.job]!, hopOf(memory, one, ctx)]
  const batch = batchOf(job, plan)
  const extra =
    sharedLimit(job, plan, ctx) ??
    (batch && { batch }) ??
    (call.driver !== null && (isWrite(about) || about?.tags?.swap !== undefined)
      ? { connection: connectionOf(call.driver, one.c) }
      : null)
  const producer = call.producers?.[streamIndexOf(plan, plan.to[one.server])]
  if (producer === undefined) return extra
  return { ...extra, produce: assignSequence(producer, memory.tries, one, routingKey(job, plan, ctx)) }
}

function batchOf({ about }: Job, { takesBatches }: Hop): Ask['batch'] {
  return takesBatches && (about as Partial<Ask>).batch
}

function flowTagOf({ about }: Job): RequestMetadata | null {
  return about?.tags?.flow === undefined ? null : { tags: { flow: about.tags.flow } }
}
