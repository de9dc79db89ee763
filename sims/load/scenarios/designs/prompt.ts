// The shape of an interview prompt.

import type { Design } from '../../../../src/kit/story/scenario.ts'

export interface Prompt extends Design {
  readonly id: string
  /** For example "Design a URL shortener". */
  readonly title: string
  readonly blurb: string
  /** The starting design of its challenge, in grammar 2. */
  readonly line: string
  /** The previously released design in grammar 1, which old links still open. */
  readonly lineInGrammar1?: string
}
