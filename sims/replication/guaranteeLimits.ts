// What the settings promise. Acknowledgement after none promises nothing about a failover; reads anywhere promise nothing
// about their age. Each answer says why not, or null: it is promised.

import type { ReplicationSettings } from './settings.ts'

/** An acknowledged write survives any crash that leaves the disks. */
export function whyNotDurable(settings: ReplicationSettings): string | null {
  const { whenCutOff, conflicts } = settings
  if (whenCutOff === 'answer' && conflicts === 'lastWriter')
    return 'last write wins drops one of two conflicting writes'
  return whyLogsMayPart(settings)
}

/** What one replica knows to be committed is what all come to hold. */
export function whyLogsMayPart(settings: ReplicationSettings): string | null {
  const { protocol, acks, semiSyncTimeoutUs, failover } = settings
  if (protocol === 'chain') return null
  if (acks === 'none') return 'writes are acknowledged before another replica has them'
  if (semiSyncTimeoutUs > 0) return 'the primary may fall back to asynchronous'
  if (acks === 'all' || failover === 'caughtUp') return null
  return failover === 'fastest'
    ? 'the first replica that answers is promoted, even if it lacks writes'
    : 'manual failover can promote a replica that lacks writes'
}

/** There is one history that everybody sees. */
export function whyNotOneHistory(settings: ReplicationSettings): string | null {
  const { whenCutOff } = settings
  if (whenCutOff === 'answer') return 'a replica that is cut off still answers'
  return whyNotDurable(settings)
}

/** Also of reads that ask for no more than the settings say. */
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

export function whyNotOnce(settings: ReplicationSettings): string | null {
  const { whenCutOff } = settings
  return whenCutOff === 'answer' ? 'both sides of a partition may accept the same write' : null
}
