// One line of a day's plan.

import type { Evidence } from './topics.ts'

export type Reason =
  | { readonly kind: 'missed'; readonly topic: string; readonly miss: Evidence }
  /** `title` names a lesson or a chapter. */
  | { readonly kind: 'applies'; readonly title: string }

export interface Assignment {
  readonly kind: 'lesson' | 'puzzle' | 'challenge' | 'mock'
  readonly id: string
  readonly title: string
  readonly link: string
  readonly minutes: number
  readonly reason?: Reason
}

export type Item =
  | { readonly kind: 'placement'; readonly minutes: number }
  | { readonly kind: 'review'; readonly minutes: number; readonly families: readonly string[] }
  | Assignment

/** Estimates. A lesson's includes its closing question. */
export const MINUTES = { question: 1, placement: 10, lesson: 5, puzzle: 6, challenge: 15, mock: 15 } as const

export function sumMinutes(items: readonly Item[]): number {
  return items.reduce((sum, { minutes }) => sum + minutes, 0)
}

/** The minutes of a day that are still free. */
export class Budget {
  minutes: number

  constructor(minutes: number) {
    this.minutes = minutes
  }

  /** Takes the first items that fit, at most `limit` of them. */
  take<T extends Item>(items: readonly T[], limit: number): T[] {
    const taken: T[] = []
    for (const item of items)
      if (taken.length < limit && item.minutes <= this.minutes) {
        taken.push(item)
        this.minutes -= item.minutes
      }
    return taken
  }
}
