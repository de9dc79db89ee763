// Tracks the highlighted item of a placement figure. In order of priority, that is the hovered item, the item with
// keyboard focus, or the pinned key.

import { useCallback, useState } from 'react'
import type { PlacementProps } from './Ring.tsx'
import {
  countOf,
  positionAfterKey,
  positionOf,
  type RingItem,
  type RingItemKind,
  ringItemAt,
} from './ringItems.ts'

interface Place {
  readonly kind: RingItemKind
  readonly place: number
}

export interface Pointing {
  readonly lit: RingItem | null
  /** The position of the keyboard focus, and the number of items of the same kind as the focused item. */
  readonly here: Place & { readonly thing: RingItem; readonly count: number }
  readonly hover: (thing: RingItem | null) => void
  readonly setFocus: (hasFocus: boolean) => void
  /** Handles a key press. Returns true if the key was used. */
  readonly press: (name: string) => boolean
  readonly pick: (thing: RingItem | null) => void
  readonly menu: (thing: RingItem | null, at: { readonly x: number; readonly y: number }) => boolean
}

export function usePointing({ model, pinned, onPin, onSelect, onMenu, selected }: PlacementProps): Pointing {
  const [hovered, setHovered] = useState<RingItem | null>(null)
  const [hasFocus, setFocus] = useState(false)
  const [asked, setAsked] = useState<Place>({ kind: 'node', place: 0 })
  const count = countOf(model, asked.kind)
  // Clamp the stored position, because the placement may have changed.
  const place: Place =
    count === 0 ? { kind: 'node', place: 0 } : { ...asked, place: Math.min(asked.place, count - 1) }
  const thing = ringItemAt(model, place.kind, place.place)
  const pinnedIndex = model.picture.keys.findIndex(({ key }) => key === pinned)
  const pin: RingItem | null = pinnedIndex < 0 ? null : { kind: 'key', index: pinnedIndex }
  const isHoveredHere = hovered !== null && hovered.index < countOf(model, hovered.kind)
  const ownerOf = (of: RingItem): string | null => {
    const { nodes, arcs } = model.picture
    const index = of.kind === 'node' ? of.index : (arcs?.owner[of.index] ?? -1)
    return of.kind === 'key' ? null : (nodes[index]?.id ?? null)
  }
  const pick = (picked: RingItem | null) => {
    if (picked === null) return
    setAsked({ kind: picked.kind, place: positionOf(model, picked) })
    if (picked.kind === 'key') {
      const { key } = model.picture.keys[picked.index]!
      onPin(key === pinned ? null : key)
      return
    }
    const id = ownerOf(picked)
    onSelect(id === selected ? null : id)
  }
  return {
    lit: isHoveredHere ? hovered : hasFocus ? thing : pin,
    here: { ...place, thing, count: Math.max(1, count) },
    hover: useCallback((next: RingItem | null) => {
      setHovered((old) => (old?.kind === next?.kind && old?.index === next?.index ? old : next))
    }, []),
    setFocus,
    press(name) {
      if (name === 'Enter' || name === ' ') {
        pick(thing)
        return true
      }
      const next = positionAfterKey(model, name, place)
      if (next === null) return false
      setHovered(null)
      setAsked(next)
      return true
    },
    pick,
    menu(of, at) {
      const id = of === null ? null : ownerOf(of)
      if (id !== null) onMenu(id, at)
      return id !== null
    },
  }
}
