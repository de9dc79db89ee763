// Measures how far wrapped text has made cards taller than planned, so that arrows still end at their edges.

import { type RefCallback, useMemo, useState } from 'react'
import type { Growth } from './plan.ts'

export type CardRef = RefCallback<HTMLElement>

export function useCardGrowth(): readonly [Growth, CardRef] {
  const [growthPx, setGrowthPx] = useState<Growth>({})
  const observe = useMemo<CardRef>(() => {
    const measure = (card: HTMLElement) => {
      const key = `${card.dataset.node} ${card.dataset.density}`
      const px = Math.max(0, card.offsetHeight - Number.parseFloat(card.style.minHeight))
      setGrowthPx((old) => ((old[key] ?? 0) === px ? old : { ...old, [key]: px }))
    }
    return (card) => {
      if (card === null) return
      const observer = new ResizeObserver(() => measure(card))
      observer.observe(card)
      return () => observer.disconnect()
    }
  }, [])
  return [growthPx, observe]
}
