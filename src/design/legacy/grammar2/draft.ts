// The intermediate form produced by the plain text and Mermaid parsers: names and arrows with their source positions,
// not yet interpreted.

import type { Notice } from '../../../kit/topology/grammar.ts'
import type { Distance, Span } from '../../../kit/topology/topology.ts'
import type { Kind } from '../../kinds.ts'
import type { Fragment } from './fragment.ts'

/** One place in the text that names a component. */
export interface Mention extends Span {
  readonly name: string
  /** Mentions with the same key are one component. */
  readonly key: string
  readonly count: number | null
  /** True if the count precedes the name, as in "3 servers", and false for "servers x3". */
  readonly isCountFirst: boolean
  readonly options: readonly Fragment[]
  /** The kind written after a colon, as in "sessions:cache"; null if there is none. */
  readonly kind: Kind | null
  /** The kind that a Mermaid shape suggests. */
  readonly shape: Kind | null
  readonly region: string | null
}

export interface Arrow {
  readonly caller: Mention
  readonly callee: Mention
  /**
   * The arrow's position in the call order. Arrows that lead to one group of callees have equal `step` values, and
   * later groups have higher values.
   */
  readonly step: number
  readonly label: Fragment | null
  /** True for a label written as `-[…]->`, which must consist of options. Other labels can be prose. */
  readonly isStrict: boolean
}

export interface Draft {
  readonly mentions: Mention[]
  readonly arrows: Arrow[]
  readonly distances: (Distance & Span)[]
  readonly notices: Notice[]
  slice: number
}

export const MAX_MENTIONS = 1_000

export function emptyDraft(): Draft {
  return { mentions: [], arrows: [], distances: [], notices: [], slice: 1 }
}

export function addArrows(
  draft: Draft,
  callers: readonly Mention[],
  callees: readonly Mention[],
  arrow: Omit<Arrow, 'caller' | 'callee' | 'step'>,
): void {
  const step = draft.arrows.length
  for (const caller of callers)
    for (const callee of callees) draft.arrows.push({ ...arrow, caller, callee, step })
}
