// Explains why certain settings waive a liveness guarantee.

import type { RaftSettings } from './settings.ts'

export function whyMayStall({ lossProbability }: RaftSettings): string | null {
  return Number(lossProbability) > 0 ? 'messages get lost' : null
}

export function whyMayNotStepDown({ checkQuorum }: RaftSettings): string | null {
  return checkQuorum === true ? null : 'CheckQuorum is off'
}

/**
 * Explains why these settings may prevent an election, or returns null. By §5.6, the round-trip time of a vote request
 * must be well below both the election timeout and the width of its random range.
 */
export function whyMayNotElect(settings: RaftSettings): string | null {
  const { electionMinUs, electionMaxUs, latencyMaxUs, diskSyncUs } = settings
  const isTimely = Math.min(electionMinUs, electionMaxUs - electionMinUs) >= 4 * (latencyMaxUs + diskSyncUs)
  return whyMayStall(settings) ?? (isTimely ? null : 'votes take too long for these election timeouts')
}
