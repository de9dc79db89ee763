// What a server knows about the lease of its component. See boxes/elected.ts.

import type { BoxPlan } from '../../../src/design/plan.ts'
import type { LoadCtx } from '../protocol/call/known.ts'
import { type Leadership, noLeadership } from './leadership.ts'
import type { Ask } from './messages.ts'

export interface Lease extends Leadership {
  /** The latest stored value (-1: unknown), and since when it has been known. Modulo the server count, it is the holder. */
  seen: number
  seenUs: number
  /** The highest value that it has seen or proposed. */
  highest: number
  proposed: number
  proposedUs: number
  validUntilUs: number
  /** Of its current or last term. */
  token: number
  /** Calls to the database for the lease. They are not requests. */
  calls: number
}

/** Servers try in their order, so the first one normally wins the first election. */
const STAGGER_US = 100_000

export function startLease({ election }: BoxPlan, ctx: LoadCtx): Lease {
  ctx.setTimer('renew', election!.members.indexOf(ctx.id) * STAGGER_US)
  // A server that restarts reads the lease first, so that it never proposes a value twice.
  const seen = ctx.now() === 0 ? 0 : -1
  return {
    ...noLeadership(),
    seen,
    seenUs: 0,
    highest: 0,
    proposed: -1,
    proposedUs: 0,
    validUntilUs: 0,
    token: 0,
    calls: 0,
  }
}

export function withToken(ask: Ask, { token }: Lease, { box, election }: BoxPlan): Ask {
  return election!.isFenced ? { ...ask, tags: { ...ask.tags, fence: { name: `${box} token`, token } } } : ask
}
