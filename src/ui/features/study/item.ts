// One line of a day's plan.

import type { Evidence } from './topics.ts'

export type Reason =
  | { readonly kind: 'missed'; readonly topic: string; readonly miss: Evidence }
  /** `title` names a lesson or a chapter. */
  | { readonly kind: 'applies'; readonly title: string }

export type Item = { readonly minutes: number } & (
  | { readonly kind: 'placement' }
  | { readonly kind: 'review'; readonly families: readonly string[] }
  | {
      readonly kind: 'lesson' | 'puzzle' | 'challenge' | 'mock'
      readonly id: string
      readonly title: string
      readonly link: string
      readonly reason?: Reason
    }
)

/** Estimates. A lesson's includes its closing question. */
export const MINUTES = { question: 1, placement: 10, lesson: 5, puzzle: 6, challenge: 15, mock: 15 } as const

export function sumMinutes(items: readonly Item[]): number {
  return items.reduce((sum, { minutes }) => sum + minutes, 0)
}
