// Decides whether a database deduplicates a write by its idempotency key.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { LoadCtx } from '../calls/callState.ts'

/** `job` is set if a queue's job caused the write. A cache flush has request number 0, and no key. */
export function usesIdempotencyKey(ctx: LoadCtx, request: number, job: number | undefined): boolean {
  return boxPlan(ctx).dedupe === 'requests' && request > 0 && !(job !== undefined && ctx.broken.noJobKey)
}
