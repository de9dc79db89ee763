// Sends versions from a coordinator to the key's home replicas, which may include the coordinator itself, and to
// fallback nodes.

import type { NodeId } from '../../../src/kit/index.ts'
import type { WriteReason } from './messages.ts'
import { persist, type QuorumCtx, type Request, type State, summarizeVersions } from './state.ts'
import { store, storeHint } from './store.ts'
import type { Version } from './versions.ts'

/**
 * Sends the request's versions to each node in `nodes` that has not acknowledged them yet. If the coordinator is in
 * `nodes`, it stores the versions directly.
 */
export function sendWrites(
  state: State,
  request: Request,
  nodes: readonly NodeId[],
  why: WriteReason,
  ctx: QuorumCtx,
): void {
  const missing = nodes.filter((node) => !Object.hasOwn(request.stored, node))
  for (const node of missing) if (node !== ctx.id) sendWrite(request, node, request.versions, why, null, ctx)
  if (!missing.includes(ctx.id)) return
  store(state, request.key, request.versions, why, ctx.id, ctx)
  persist(ctx)
  request.stored[ctx.id] = true
}

export function sendWrite(
  { id, key }: Request,
  to: NodeId,
  versions: readonly Version[],
  why: WriteReason,
  hintFor: NodeId | null,
  ctx: QuorumCtx,
): void {
  ctx.send(to, { type: 'Write', request: id, key, why, hintFor, ...summarizeVersions(versions), versions })
}

/** Asks a fallback node to store the write as a hint for `owner` (§4.6). */
export function sendHint(
  state: State,
  request: Request,
  owner: NodeId,
  standIn: NodeId,
  ctx: QuorumCtx,
): void {
  const { key, versions } = request
  ctx.note('sendsHint', owner, standIn, key)
  if (standIn !== ctx.id) return sendWrite(request, standIn, versions, 'put', owner, ctx)
  storeHint(state, owner, key, versions, ctx)
  persist(ctx)
  request.kept[owner] = true
}
