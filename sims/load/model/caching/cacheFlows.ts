// The role of a cache for one request. With flows, a cache can read its origin in one flow and only be looked up in
// another.

import { cachePlan } from '../../../../src/design/plan.ts'
import { type Access, applyAccess } from '../actions/rows.ts'
import { findAttempt } from '../calls/attempts.ts'
import { startDetached } from '../calls/call.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { forkJob } from '../calls/detached.ts'
import { hopsOf, ON_ARRIVAL } from '../calls/hops.ts'
import { needsCall } from '../calls/steps.ts'
import { type CallerMemory, hopOf } from '../calls/transmit.ts'
import type { Answer } from '../requests/messages.ts'
import type { Job } from '../servers/jobs.ts'
import { type Entries, entryOf, floorOf, isValid } from './entries.ts'

/** True if the cache makes no call for this request, and leaves a miss to its caller. */
export function isLookaside(job: Job, ctx: LoadCtx): boolean {
  const { hops, origins } = cachePlan(ctx)
  return hops === undefined
    ? origins !== undefined
    : hopsOf(job, ctx).every((hop) => hop.asyncMode !== undefined)
}

export function startArrivalHops(memory: CallerMemory, job: Job, ctx: LoadCtx): void {
  hopsOf(job, ctx).forEach((hop, index) => {
    if (hop.step === ON_ARRIVAL && needsCall(job, hop))
      startDetached(memory, forkJob(job, hop, ctx), index, ctx)
  })
}

/** The cache's own key for a reply from its origin. Undefined if the reply must not change the cache. */
export function keyOfReply(memory: CallerMemory, reply: Answer, ctx: LoadCtx): number | undefined {
  const one = findAttempt(memory.tries, reply.c)
  if (one !== null) {
    const { about, isDetached } = memory.jobs.list[one.job]!
    if (isDetached) return undefined
    if (reply.flow === undefined) return reply.key
    return hopOf(memory, one, ctx).isCacheOnly ? undefined : about!.key
  }
  // A late reply no longer says which hop or keyspace it belongs to.
  const { keyspaces, hops = [], calls } = cachePlan(ctx)
  const isAmbiguous =
    keyspaces !== undefined ||
    hops.some((own) => own.some((hop) => hop.keyspace ?? hop.isCacheOnly)) ||
    Object.values(calls).some((call) => call.asyncMode)
  return isAmbiguous ? undefined : reply.key
}

/** An operation is atomic on one cache server, as in Redis. A row that was evicted, lost or has expired starts over. */
export function applyToEntry(
  entries: Entries,
  key: number,
  access: Access,
  ctx: LoadCtx,
): NonNullable<Job['found']> {
  const entry = entryOf(entries, key)
  const stored = entry && isValid(entry, cachePlan(ctx).ttlUs, ctx.now()) ? entry.row : undefined
  const result = applyAccess(stored, access, ctx.wallNow())
  const row = result ?? stored
  return {
    version: floorOf(entries, key),
    asOfUs: ctx.now(),
    ...(row && { row }),
    ...(result === null && { isRefused: true }),
  }
}
