// A request that comes again under the same name, and three ways to know it. With an idempotency key the name is put down
// before anything is done, and with it what came of it: who asks again is told that. Whoever looks for the name first and puts it
// down when all is done lets two at once through, for neither finds the other. A unique constraint lets nobody through twice,
// but all it can say to the second is that the name is taken. After Helland 2007.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Order } from '../messages.ts'
import type { SiteCtx, State } from '../state.ts'
import { post } from './siteLog.ts'

/** Has this been asked before, so that nothing is to begin? Whoever asks is answered, if there is an answer. */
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
  if (outcome !== null) answer(state, from, request, ctx)
  return true
}

/** Once there is an outcome, and it is not still on its way to the disk. */
export function answer(state: State, client: NodeId, request: string, ctx: SiteCtx): void {
  const { tx, outcome, why, values } = state.memory.requests[request]!
  const transaction = state.memory.deals[tx]
  if (outcome === null || transaction?.phase === 'decides') return
  post(state, client, { type: 'Answer', request, outcome, why, values }, ctx)
}

/** The name of the request; if this coordinator has started before, or had to begin it again, one that was never used. */
export function freshName({ disk, memory }: State, request: string): string {
  const base = disk.epoch === 1 ? request : `${request}@${disk.epoch}`
  const known = memory.requests[request]
  return known === undefined ? base : `${known.tx}+`
}
