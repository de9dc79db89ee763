// Keyboard shortcuts for the intervention list: Left and Right shift the time, and Alt with Up or Down changes the
// order.

import type { InterventionEdit } from '../../../lab/run/document/interventionEdits.ts'
import type { ListedIntervention } from '../../../lab/run/frame.ts'

export const FINE_US = 1_000
export const COARSE_US = 10_000

type Pressed = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'altKey' | 'ctrlKey' | 'metaKey'>

/**
 * Returns the edit for a key press, applied to the selection or else to the focused row. Reordering always applies to
 * the focused row. Returns null for unbound keys.
 */
export function editForKey(
  { key, shiftKey, altKey, ctrlKey, metaKey }: Pressed,
  line: string | null,
  selected: readonly Pick<ListedIntervention, 'id'>[],
): InterventionEdit | null {
  if (ctrlKey || metaKey || line === null) return null
  if (altKey) return orderForKey(key, line)
  const ids = selected.length > 0 ? selected.map(({ id }) => id) : [line]
  const us = shiftKey ? COARSE_US : FINE_US
  if (key === 'ArrowLeft') return { kind: 'move', ids, byUs: -us }
  if (key === 'ArrowRight') return { kind: 'move', ids, byUs: us }
  return key === 'Delete' || key === 'Backspace' ? { kind: 'delete', ids } : null
}

function orderForKey(key: string, id: string): InterventionEdit | null {
  if (key === 'ArrowUp') return { kind: 'earlier', id }
  return key === 'ArrowDown' ? { kind: 'later', id } : null
}
