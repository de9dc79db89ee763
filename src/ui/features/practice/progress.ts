// How far a task is at a moment of its run. The lab knows what the whole run comes to; a learner is told only of what
// has happened.

import type { PartPicture } from '../../../lab/session/practice/picture.ts'

export type Met = NonNullable<PartPicture['met']>

export interface Progress {
  readonly done: readonly Met[]
  /** What is missing first; null once nothing is. */
  readonly missing: string | null
  /** Where to go on to: the next thing that the task waits for, or else the end. Null at the end. */
  readonly ahead: { readonly row: number } | { readonly to: 'end' } | null
}

export function progressAt(parts: readonly PartPicture[], row: number, isAtEnd: boolean): Progress {
  const isDone = ({ met }: PartPicture) => met !== null && met.row <= row
  const missing = parts.find((part) => !isDone(part))?.missing ?? null
  const coming = parts.flatMap(({ met }) => (met !== null && met.row > row ? [met.row] : []))
  const next = coming.length === 0 ? ({ to: 'end' } as const) : { row: Math.min(...coming) }
  return {
    done: parts.flatMap((part) => (part.met !== null && isDone(part) ? [part.met] : [])),
    missing,
    ahead: isAtEnd ? null : next,
  }
}
