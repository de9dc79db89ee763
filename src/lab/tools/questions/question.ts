// A generated question, as the page receives it.

import type { Unused } from '../../../kit/pictures/unused.ts'

export interface QuestionId {
  readonly family: string
  readonly seed: string
}

export interface Question extends QuestionId, Unused {
  readonly version: number
  /** A link to the run. Its story has the question, the options and the measured answer. */
  readonly link: string
  /** The same run without the question, at the moment of the answer. */
  readonly sandboxLink: string
  readonly script: readonly string[]
}
