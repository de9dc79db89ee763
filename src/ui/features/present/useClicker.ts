// Handles presentation clicker keys. They are captured before any widget, so they work regardless of focus.

import { useEffect } from 'react'
import { keyName } from '../../base/keys.ts'
import type { Move } from './messages.ts'

export type ClickerKeys = Readonly<Record<string, 'next' | 'back'>>

export const PAGE_KEYS: ClickerKeys = { PageDown: 'next', PageUp: 'back' }

export function useClicker(keys: ClickerKeys, onMove: (move: Move) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const kind = keys[keyName(event)]
      if (kind === undefined || document.activeElement?.closest('[role=dialog],[role=menu]')) return
      event.preventDefault()
      event.stopPropagation()
      // Ignore key repeat, so that holding the button does not skip the question.
      if (!event.repeat) onMove({ kind })
    }
    addEventListener('keydown', onKey, true)
    return () => removeEventListener('keydown', onKey, true)
  }, [keys, onMove])
}
