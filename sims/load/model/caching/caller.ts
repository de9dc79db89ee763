// The caller's side of caching. With a lookaside cache, the caller reads the cache first. On a miss it reads the origin
// and fills the cache, and after a write it invalidates the key. With an inline cache, the caller contacts the origin
// only while the cache is down.

import type { Keyspace } from '../../../../src/design/flowPlan.ts'
import { keyIn } from '../../../../src/design/rowKeys.ts'
import { jobRowKeyOf } from '../actions/caller.ts'
import type { CallAttempt } from '../calls/attempts.ts'
import { type Call, type LoadCtx, plansOf } from '../calls/callState.ts'
import { route } from '../calls/choose.ts'
import { type Hop, hopsOf, isWriteHop, setCacheBit } from '../calls/hops.ts'
import type { Answer, FailureReason, RequestMetadata } from '../requests/messages.ts'
import type { Job } from '../servers/jobs.ts'

/** Returns the request metadata with its key translated into the callee's cache keyspace, if the callee has one. */
export function cacheKeyOf(about: RequestMetadata | null, hop: Hop): RequestMetadata | null {
  const keyspace = hop.keyspace ?? hop.cache?.keyspace
  if (keyspace === undefined || about?.key === undefined) return about
  return { ...about, key: keyIn(keyspace, about.key) }
}

/**
 * Returns the error to report for a finished call, or '' if the caller can bypass the cache. A timeout from a healthy
 * inline cache is still reported as an error. Such a timeout means that the origin is slow, and calling the origin
 * directly would double the origin's load.
 */
export function onCacheEnd(
  job: Job,
  { box }: Call,
  hop: Hop,
  why: FailureReason,
  isDown: boolean,
  ctx: LoadCtx,
): FailureReason {
  const { cache } = hop
  if (cache === undefined || why === '') return why
  if (cache.mode === 'inline' && (!isDown || why === 'pool')) return why
  if (cache.mode === 'inline') setCacheBit(job, hop)
  ctx.note('bypasses', job.n, box)
  return ''
}

export function involvesCache({ cache, unlessHit, invalidates }: Hop): boolean {
  return cache?.mode === 'lookaside' || unlessHit !== undefined || invalidates !== undefined
}

/**
 * Handles a successful reply from a lookaside cache or its origin. A reply from the cache is recorded as a hit or a
 * miss. A reply from the origin fills or invalidates the cache.
 */
export function updateCaches(
  job: Job,
  calls: readonly Call[],
  one: CallAttempt,
  answer: Answer,
  ctx: LoadCtx,
): void {
  const hops = hopsOf(job, ctx)
  const { cache, unlessHit, invalidates, to, data } = hops[one.hop]!
  if (cache?.mode === 'lookaside') {
    const { missedUs, version } = answer
    if (missedUs !== undefined)
      job.misses = [...(job.misses ?? []), { hop: one.hop, server: to[one.server]!, missedUs }]
    if (version === undefined) return
    setCacheBit(job, hops[one.hop]!)
  }
  if ((unlessHit ?? invalidates) === undefined) return
  // A read that missed no cache has nothing to fill.
  if (job.misses === null && !isWriteHop(job, hops[one.hop]!)) return
  const key = jobRowKeyOf(job, hops[one.hop]!) ?? job.about?.key
  if (key === undefined) return
  const { version = 0, ageUs = 0, row } = answer
  const writes = isWriteHop(job, hops[one.hop]!)
  if (writes && invalidates !== undefined) {
    for (const { box, keyspace } of invalidates)
      invalidate(calls.find((call) => call.box === box)!, keyspace, key, version, ctx)
    return
  }
  hops.forEach((hop, index) => {
    if (((hop.cache?.bit ?? 0) & (unlessHit ?? 0)) === 0 || hop.data?.item !== data?.item) return
    const keyspace = hop.keyspace ?? hop.cache!.keyspace
    const miss = job.misses?.findLast((each) => each.hop === index)
    if (writes) invalidate(calls[hop.call]!, keyspace, key, version, ctx)
    else if (miss !== undefined)
      ctx.send(miss.server, {
        type: 'Fill',
        key: keyIn(keyspace, key),
        version,
        missedUs: miss.missedUs,
        ageUs,
        ...(row && { row }),
      })
  })
}

/**
 * Invalidates the key only on the cache servers that this caller reads from. Caches in other regions keep their copy
 * until it expires.
 */
function invalidate(
  call: Call,
  keyspace: Keyspace | undefined,
  key: number,
  version: number,
  ctx: LoadCtx,
): void {
  const plan = plansOf(ctx)[call.box]!
  if (plan.skipsInvalidation) return
  const servers = plan.choose === 'key' ? [route(call, plan, key, ctx)] : call.usable
  for (const server of servers)
    if (server >= 0) ctx.send(plan.to[server]!, { type: 'Invalidate', key: keyIn(keyspace, key), version })
}
