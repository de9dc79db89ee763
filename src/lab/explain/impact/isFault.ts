// Decides which interventions count as faults for the impact list.

import { PERSISTENT } from '../../../engine/intervention.ts'
import type { Command } from '../../../kit/engineTypes.ts'

export function isFault({ kind }: Command): boolean {
  return PERSISTENT.has(kind) || kind === 'message' || kind === 'align'
}
