// Defines the settings under which each guarantee applies. For example, async replication gives no durability across a
// failover, and replica reads give no freshness. Each function returns the reason why its guarantee does not apply, or
// null if it does.

import type { ReplicationSettings } from './settings.ts'

/**
 * Why an acknowledged write might not survive a crash that leaves the disks intact. null if durability is guaranteed.
 */
export function whyNotDurable(settings: ReplicationSettings): string | null {
  const { whenCutOff, conflicts } = settings
  if (whenCutOff === 'answer' && conflicts === 'lastWriter')
    return 'last write wins drops one of two conflicting writes'
  return whyLogsMayDiverge(settings)
}

/** Why replicas might commit different entries at the same index. null if their logs cannot diverge. */
export function whyLogsMayDiverge(settings: ReplicationSettings): string | null {
  const { protocol, acks, semiSyncTimeoutUs, failover } = settings
  if (protocol === 'chain') return null
  if (acks === 'none') return 'writes are acknowledged before another replica has them'
  if (semiSyncTimeoutUs > 0) return 'the primary may fall back to asynchronous'
  if (acks === 'all' || failover === 'caughtUp') return null
  return failover === 'fastest'
    ? 'the first replica that answers is promoted, even if it lacks writes'
    : 'manual failover can promote a replica that lacks writes'
}

/** Returns why clients might not all observe the same history, or null if they are guaranteed to. */
export function whyNotOneHistory(settings: ReplicationSettings): string | null {
  const { whenCutOff } = settings
  if (whenCutOff === 'answer') return 'a replica that is cut off still answers'
  return whyNotDurable(settings)
}

/** Why a read at the default consistency level might be stale. null if such reads are always fresh. */
export function whyNotFresh(settings: ReplicationSettings): string | null {
  const { reads } = settings
  return reads === 'anywhere'
    ? 'the nearest replica answers reads, even if it is behind'
    : whyNotOneHistory(settings)
}

export function whyNoSession(settings: ReplicationSettings): string | null {
  const { reads, session } = settings
  if (reads === 'anywhere' && session === 'none') return 'reads carry no session token'
  return whyNotOneHistory(settings)
}

export function whyNotExactlyOnce(settings: ReplicationSettings): string | null {
  const { whenCutOff } = settings
  return whenCutOff === 'answer' ? 'both sides of a partition may accept the same write' : null
}
