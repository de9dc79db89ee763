// Deep health checks: before a server passes a health check, it checks the dependencies that its requests wait for.

import { boxPlan, type CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Alive, Check } from '../requests/messages.ts'

export interface DeepCheckMemory {
  /** Each caller's latest health check, and the callees that have not responded yet. It fails if they never do. */
  deepChecks?: Record<NodeId, { readonly round: number; silent: string[] }>
}

/** A request survives the loss of a cache that has an origin, and of an optional or asynchronous callee. */
function isRequired({ optional, asyncMode, cache }: CallPlan): boolean {
  return !optional && asyncMode === undefined && cache === undefined
}

/**
 * Dependencies are checked with the negated round. That keeps their replies apart from those to the server's own
 * health checks, and marks the check as shallow, so that services that call each other do not check each other forever.
 */
export function serveHealthCheck(
  memory: DeepCheckMemory,
  from: NodeId,
  { round }: Check,
  ctx: LoadCtx,
): void {
  const { checksDependencies, calls } = boxPlan(ctx)
  const isDeep = checksDependencies && round > 0
  const silent = isDeep ? Object.keys(calls).filter((box) => isRequired(calls[box]!)) : []
  if (silent.length === 0) return ctx.send(from, { type: 'Alive', round })
  memory.deepChecks ??= {}
  memory.deepChecks[from] = { round, silent }
  for (const id of silent.flatMap((box) => calls[box]!.to)) ctx.send(id, { type: 'Check', round: -round })
}

/** A dependency counts as healthy as soon as one of its servers responds. */
export function onDependencyAlive(
  { deepChecks = {} }: DeepCheckMemory,
  from: NodeId,
  { round }: Alive,
  ctx: LoadCtx,
): void {
  const { calls } = boxPlan(ctx)
  for (const [caller, check] of Object.entries(deepChecks)) {
    if (check.round !== -round) continue
    check.silent = check.silent.filter((box) => !calls[box]!.to.includes(from))
    if (check.silent.length > 0) continue
    delete deepChecks[caller]
    ctx.send(caller, { type: 'Alive', round: check.round })
  }
}
