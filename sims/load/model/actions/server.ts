// The server's side of a request with an action: what its reply carries, and what it reports to the ledger.

import { ACTIONS } from '../../../../src/design/actions.ts'
import { boxPlan, cachePlan } from '../../../../src/design/plan.ts'
import { keyOutside } from '../../../../src/design/rowKeys.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Answer } from '../requests/messages.ts'
import type { Job } from '../servers/jobs.ts'
import { type DataMemory, report } from './events.ts'
import { unlessExpired } from './rows.ts'
import { describeAccess } from './wording.ts'

type ReplyFields = Pick<Answer, 'data' | 'row' | 'isRefused'>

/** Ends a request that succeeded on this server, and returns the fields to add to its reply. */
export function concludeAction(memory: DataMemory, job: Job, ctx: LoadCtx): ReplyFields {
  const { data, access } = job.about!.tags!
  if (boxPlan(ctx).effect === 'push') {
    report(memory, { kind: 'pushed', data: data! }, ctx)
    ctx.note('notifies', job.n)
  }
  if (access !== undefined) return concludeAccess(memory, job, ctx)
  if (ACTIONS[data!.action].writes) return { data: data! }
  // A result travels as a row, so that a cache in front of this server can keep it.
  const { value = unlessExpired(job.found?.row, ctx.wallNow())?.value } = data!
  return value === undefined ? {} : { row: { value, revision: 0, writer: 0 } }
}

function concludeAccess(memory: DataMemory, { n, about, found }: Job, ctx: LoadCtx): ReplyFields {
  const [data, access] = [about!.tags!.data!, about!.tags!.access!]
  const row = access.operation === 'read' ? unlessExpired(found?.row, ctx.wallNow()) : found?.row
  const key = keyOutside(about!.key!, cachePlan(ctx).keyspaces)
  const isRefused = found?.isRefused === true
  const event = { kind: 'accessed', data, key, access, result: row ?? null, isRefused } as const
  report(memory, event, ctx)
  ctx.note('accesses', n, describeAccess(event))
  return { ...(row && { row }), ...(isRefused && { isRefused }) }
}

export function concludeMiss(
  memory: DataMemory,
  about: Job['about'],
  isExpired: boolean,
  ctx: LoadCtx,
): void {
  const data = about?.tags?.data
  if (data === undefined) return
  const { keyspaces, ttlUs } = cachePlan(ctx)
  const key = keyOutside(about!.key!, keyspaces)
  report(memory, { kind: 'missed', data, key, ttlUs: isExpired ? ttlUs : null }, ctx)
}
