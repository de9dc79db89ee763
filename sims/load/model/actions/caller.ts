// The caller's side of a data step: what it sends, and how the reply changes the request's remaining steps.

import { ACTIONS } from '../../../../src/design/actions.ts'
import { boxPlan } from '../../../../src/design/plan.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { type Hop, hopsOf } from '../calls/hops.ts'
import type { Answer, RequestMetadata, Tags } from '../requests/messages.ts'
import { type Job, updateData } from '../servers/jobs.ts'
import { hashOf } from '../structures/hash.ts'
import { type DataMemory, dataStateOf, report } from './events.ts'
import { takeLeasedId } from './ids.ts'
import { accessOfStep, collect, keyOfStep, reactTo, subjectKey } from './logic.ts'

/** The key that a hop sends. Undefined if the request has no action, or a cache only passes its key on. */
export function rowKeyOf(
  about: RequestMetadata | null,
  { data: step, relaysAccess }: Hop,
): number | undefined {
  const data = about?.tags?.data
  if (data === undefined || relaysAccess) return undefined
  return step === undefined ? subjectKey(data) : keyOfStep(data, step)
}

export function jobRowKeyOf(job: Job, hop: Hop): number | undefined {
  return job.hasAction ? rowKeyOf(job.about, hop) : undefined
}

/** Replaces the operation that reached this node with the hop's own. */
export function withStep(about: RequestMetadata, { data: step, relaysAccess }: Hop): RequestMetadata {
  if (about.tags?.data === undefined || relaysAccess) return about
  const { access: _, ...tags } = about.tags
  const access = step && accessOfStep(tags.data!, step, keyOfStep(tags.data!, step))
  const fansOut = step?.operation === 'publish' && step.count > 1
  const own: Tags = Object.assign(tags, access && { access }, fansOut && { fansOut })
  return { ...about, tags: own, ...(fansOut && { jobs: step.count }) }
}

/** A lease belongs to its server, so a store must not mistake another server's for a retry of it. */
export function leaseLineage({ atUs, about }: Job, { data }: Hop, ctx: LoadCtx): number {
  return data?.operation === 'id' ? hashOf(`${ctx.id} ${atUs} ${about!.tags!.data!.conflicts}`) : 0
}

/** A decided request goes on only to tell a user who is not waiting for a response. A charge that was found is not repeated. */
export function isDecided({ about, hasAction }: Job, { leadsToPush, data: step }: Hop): boolean {
  if (!hasAction) return false
  if (step?.isAtProvider && about?.tags?.data?.wasFoundCharged) return true
  if (about?.tags?.data?.verdict === undefined) return false
  return !leadsToPush || (about.job ?? about.tags.branch) === undefined
}

export function onDataReply(memory: DataMemory, job: Job, hop: Hop, reply: Answer, ctx: LoadCtx): void {
  const data = job.about!.tags!.data!
  const step = hop.data
  if (job.isDetached || (reply.missedUs !== undefined && !hop.isCacheOnly)) return
  if (step === undefined)
    return void updateData(job, ACTIONS[data.action].writes ? (reply.data ?? {}) : collect(reply.row, data))
  if (step.operation === 'id' && reply.row !== undefined) {
    const last = Number(reply.row.value)
    dataStateOf(memory).ranges[hop.box] = { next: last - step.rangeSize + 1, last }
    return void takeLeasedId(memory, job, hop.box, ctx)
  }
  const reaction = reactTo(reply, data, step)
  if (reaction === 'conflict') return onConflict(memory, job, hop, ctx)
  if (reaction.verdict === 'declined') ctx.note('declines', job.n)
  updateData(job, reaction)
  if (reaction.verdict === 'confirmed') reportStop(memory, job, hop, ctx)
}

function reportStop(memory: DataMemory, job: Job, hop: Hop, ctx: LoadCtx): void {
  const skipped = hopsOf(job, ctx)
    .filter((each) => each.step > hop.step && isDecided(job, each))
    .map(({ box }) => box)
  if (skipped.length > 0) report(memory, { kind: 'stopped', ...identifyStep(job, hop), skipped }, ctx)
}

function identifyStep({ about }: Job, { box, data }: Hop) {
  return { data: about!.tags!.data!, callee: box, operation: data!.operation }
}

function onConflict(memory: DataMemory, job: Job, hop: Hop, ctx: LoadCtx): void {
  const conflicts = (job.about!.tags!.data!.conflicts ?? 0) + 1
  const step = findRetryStep(job, hop, ctx)
  if (step === undefined || conflicts >= hop.data!.attempts) {
    job.why ||= 'conflict'
    const canRetry = step !== undefined
    report(memory, { kind: 'gaveUp', ...identifyStep(job, hop), attempts: conflicts, canRetry }, ctx)
    return
  }
  updateData(job, { conflicts })
  ctx.note('conflicts', job.n, conflicts + 1)
  job.step = step - 1
  // The next read must reach the database, or it could find the same stale copy.
  job.cacheBits = 0
}

/** The step that read the row or made its id. Step 0 also repeats this server's own id generator. */
function findRetryStep(job: Job, { data, step }: Hop, ctx: LoadCtx): number | undefined {
  const needsRead = data!.operation === 'update'
  const steps = hopsOf(job, ctx)
    .filter((each) => each.step < step && (needsRead ? each.data?.operation === 'read' : each.leadsToId))
    .map((each) => each.step)
  if (steps.length > 0) return Math.max(...steps)
  return !needsRead && boxPlan(ctx).generators?.[job.leg] ? 0 : undefined
}
