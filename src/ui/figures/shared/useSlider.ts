// Makes a time-based figure act as a slider: click, drag or use the keyboard to seek.

import { type KeyboardEvent, type RefObject, useRef } from 'react'
import { useDrag } from '../../base/useDrag.ts'

export interface SliderInput {
  readonly atUs: number
  readonly endUs: number
  /** The time step of one arrow key press. */
  readonly stepUs: number
  /** Returns the time at `x` pixels from the left edge. */
  readonly timeAt: (x: number) => number
  readonly onSeek: (us: number) => void
}

export function useSlider(
  ref: RefObject<HTMLElement | null>,
  { atUs, endUs, stepUs, timeAt, onSeek }: SliderInput,
) {
  // Seeking can scroll the axis, so the whole drag uses the scale from when the drag started.
  const dragScale = useRef(timeAt)
  useDrag(ref, {
    start({ x }) {
      dragScale.current = timeAt
      onSeek(timeAt(x))
    },
    move: ({ x }) => onSeek(dragScale.current(x)),
  })
  return {
    onKeyDown(event: KeyboardEvent) {
      if (event.ctrlKey || event.metaKey || event.altKey) return
      const us = timeAfterKey(event.key, atUs, endUs, stepUs)
      if (us === null) return
      event.preventDefault()
      event.stopPropagation()
      onSeek(us)
    },
  }
}

/**
 * Returns the time that a key seeks to, or null for other keys. Page Up and Page Down are not handled, because
 * presentation clickers use them.
 */
function timeAfterKey(key: string, atUs: number, endUs: number, stepUs: number): number | null {
  const clamp = (us: number) => Math.max(0, Math.min(endUs, Math.round(us)))
  switch (key) {
    case 'ArrowRight':
    case 'ArrowUp':
      return clamp(atUs + stepUs)
    case 'ArrowLeft':
    case 'ArrowDown':
      return clamp(atUs - stepUs)
    case 'Home':
      return 0
    case 'End':
      return clamp(endUs)
    default:
      return null
  }
}
