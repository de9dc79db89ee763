// Chooses the primary action to offer at the playhead.

import type { RunDocument } from '../../document/document.ts'
import type { NodeView } from '../../kit/engineTypes.ts'
import { withoutContrast } from '../run/document/contrast.ts'
import type { Recording } from '../run/recording/recording.ts'
import { NEXT } from '../run/words/next.ts'
import type { LabState } from './state.ts'

/**
 * At the start of an unmodified story, returns the scenario's primary action. Otherwise returns the Next action, or
 * null if no step is left.
 */
export function nextActionOf(
  recording: Recording,
  document: RunDocument,
  row: number,
  nodes: () => readonly NodeView[],
): LabState['press'] {
  const { telling, place } = recording
  const { label, does } = place.scenario.press
  const { added } = withoutContrast(document, place.scenario)
  const isFresh = added.length === 0 && row <= telling.openingRow && telling.isPressTrue
  if (isFresh) return { label, does: does === 'next' ? does : does(nodes()) }
  const hasNext = recording.info().stops.some((stop) => stop.row > row)
  return hasNext ? { label: NEXT, does: 'next' } : null
}
