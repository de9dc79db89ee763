// Implements three ways to deduplicate a retried request. Based on Helland 2007.
// 1. The idempotency key is stored before the work begins, and the result is added later. A retry receives that result.
// 2. The key is checked first but stored only at the end, so two concurrent attempts can both run.
// 3. A unique constraint rejects the second attempt, but can report only that the id already exists.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Order } from '../messages.ts'
import type { SiteCtx, State } from '../state.ts'
import { post } from './siteLog.ts'

/** Whether the request is a duplicate and must not be started. Replies to the client if a reply is available. */
export function isRepeated(state: State, from: NodeId, { request }: Order, ctx: SiteCtx): boolean {
  const known = state.memory.requests[request]
  if (known === undefined || ctx.broken.noRequestKey === true) return false
  const { outcome } = known
  const { recognises } = ctx.settings
  if (recognises === 'check' && outcome === null) {
    ctx.note('findsNothing', from, request)
    return false
  }
  if (recognises === 'unique') {
    ctx.note('nameTaken', from, request)
    post(state, from, { type: 'Answer', request, outcome: 'abort', why: 'duplicate', values: [] }, ctx)
    return true
  }
  ctx.note('orderAgain', from, request, outcome ?? 'underWay')
  if (outcome !== null) replyToClient(state, from, request, ctx)
  return true
}

/** Sends the request's outcome to the client. Does nothing until the outcome is known and on disk. */
export function replyToClient(state: State, client: NodeId, request: string, ctx: SiteCtx): void {
  const { tx, outcome, why, values } = state.memory.requests[request]!
  const transaction = state.memory.deals[tx]
  if (outcome === null || transaction?.phase === 'decides') return
  post(state, client, { type: 'Answer', request, outcome, why, values }, ctx)
}

/**
 * Returns an unused transaction id for the request. The transaction id is the request id, plus a suffix if the
 * coordinator has restarted or the request has been attempted before.
 */
export function freshName({ disk, memory }: State, request: string): string {
  const base = disk.epoch === 1 ? request : `${request}@${disk.epoch}`
  const known = memory.requests[request]
  return known === undefined ? base : `${known.tx}+`
}
