// What is not promised under some settings, and why.

import type { Settings } from '../../src/kit/index.ts'
import type { RaftSettings } from './settings.ts'

export function whyMayStall({ lossProbability }: Settings): string | null {
  return Number(lossProbability) > 0 ? 'messages get lost' : null
}

export function whyMayStay({ checkQuorum }: Settings): string | null {
  return checkQuorum === true ? null : 'CheckQuorum is off'
}

/** §5.6: votes must come back well within an election timeout, and well within the range from which that is drawn. */
export function whyMayNotElect(settings: Settings): string | null {
  const { electionMinUs, electionMaxUs, latencyMaxUs, diskSyncUs } = settings as unknown as RaftSettings
  const isTimely = Math.min(electionMinUs, electionMaxUs - electionMinUs) >= 4 * (latencyMaxUs + diskSyncUs)
  return whyMayStall(settings) ?? (isTimely ? null : 'votes take too long for these election timeouts')
}
