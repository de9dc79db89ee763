// Records why a caller sent a request again, so that the observer can name the cause of a duplicate write.

import type { Ctx } from '../../system.ts'
import { addReceipt, type Receipts, type RequestId } from '../requests/receipts.ts'
import { isWrite } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'

/**
 * `timeout` and `error` mean that the request was retried. `fallback` means that it bypassed an inline cache, and
 * `redirect` that it was sent to a new leader.
 */
export type ResendCause = 'timeout' | 'error' | 'hedge' | 'fallback' | 'redirect'

export interface Resend extends RequestId {
  readonly kind: 'resent'
  readonly callee: string
  readonly cause: ResendCause
  readonly isWrite: boolean
  /** For a redirect, the server that the call had gone to, and the one that it goes to now. */
  readonly route: readonly [previous: string, next: string] | null
}

/** Cache flushes are skipped, because repeating one is harmless. */
export function recordResend(
  resends: Receipts<Resend>,
  { n, size, about }: Job,
  callee: string,
  cause: ResendCause,
  ctx: Pick<Ctx<object>, 'now'>,
  route: Resend['route'] = null,
): void {
  if (n === 0) return
  // Any later hop of a flow may write.
  const mayWrite = isWrite(about) || about?.tags?.flow !== undefined
  addReceipt(resends, { kind: 'resent', n, size, callee, cause, isWrite: mayWrite, route }, ctx)
}
