// The one obvious thing to press at a moment of a scenario.

import type { RunDocument } from '../../document/document.ts'
import type { NodeView } from '../../kit/engineTypes.ts'
import { withoutContrast } from '../run/document/contrast.ts'
import type { Recording } from '../run/recording/recording.ts'
import { NEXT } from '../run/words/next.ts'
import type { LabState } from './state.ts'

/** In a fresh run what its scenario says; once it has begun, the one obvious thing is to watch. */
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
