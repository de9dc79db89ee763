// Computes a task's progress at the playhead. The lab knows the outcome of the whole run, but the user sees only what
// has happened so far.

import type { PartPicture } from '../../../lab/session/practice/picture.ts'

export type MetCondition = NonNullable<PartPicture['met']>

export interface Progress {
  readonly done: readonly MetCondition[]
  /** The first unmet condition, or null if all are met. */
  readonly missing: string | null
  /**
   * The seek target: the next event that satisfies a part of the goal, or else the end of the run. Null if already at
   * the end.
   */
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
