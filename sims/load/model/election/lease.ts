// A server's view of the lease that its component uses for leader election.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Ask } from '../requests/messages.ts'
import { type Leadership, noLeadership } from './leadership.ts'

export interface Lease extends Leadership {
  /**
   * The last lease value that this server saw in the store, or -1 if unknown. The value encodes the lease holder, whose
   * index is the value modulo the server count. `seenUs` is when the value was first seen.
   */
  seen: number
  seenUs: number
  /** The highest lease value that this server has seen or proposed. */
  highest: number
  proposed: number
  proposedUs: number
  validUntilUs: number
  /** The fencing token of this server's current or last term. */
  token: number
  /** The number of database calls made for the lease. They do not count as requests. */
  calls: number
}

/** Servers stagger their first attempts by this interval, so that the first server normally wins the first election. */
const STAGGER_US = 100_000

export function startLease({ election }: BoxPlan, ctx: LoadCtx): Lease {
  ctx.setTimer('renew', election!.members.indexOf(ctx.id) * STAGGER_US)
  // A server that restarts reads the lease first, so that it never proposes the same lease value twice.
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
