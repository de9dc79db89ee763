// The comparison at the end of a lesson, with one column for the lesson's run and one for its variant. Authors
// supply the text, and every number is measured.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { Measure, Row, Story } from './scenario.ts'

export interface Tradeoff<S extends SystemTypes = AnySystem> {
  /** The comparison's conclusion, such as "2PC blocks. A saga exposes partial results." */
  readonly title: string
  /** The two columns: first the lesson's own run, then the variant. */
  readonly sides: readonly [TradeoffSide, TradeoffSide]
  /** The figures below each side. Default: the first three outcome metrics that differ between the two runs. */
  readonly rows?: readonly Measure<S>[]
  /** Returns the trace row of the event that each column's picture shows. Default: the row of the story's last step. */
  readonly pictureAt?: (story: Story<S>) => Row | null
  /** Small print below the comparison, such as its source. */
  readonly note?: string
}

export interface TradeoffSide {
  /** The column heading, such as "Async" or "Two-phase commit (2PC)". */
  readonly name: string
  /** What this side does, in a few words: "a write needs a majority". */
  readonly summary?: string
  /**
   * When to choose this side of the trade-off. Omit the field if the variant only removes a safety rule, which is never
   * a sensible choice.
   */
  readonly chooseWhen?: string
  /** Real systems that work this way, checked against their documentation. */
  readonly systems?: string
}
