// The shape of an interview prompt.

import type { Design } from '../../../../src/kit/story/scenario.ts'

export interface Prompt extends Design {
  readonly id: string
  /** For example "Design a URL shortener". */
  readonly title: string
  readonly blurb: string
  /** The starting design of the prompt's challenge, in grammar 2. */
  readonly line: string
  /** The previously released grammar 1 version of the design, kept so that old links still work. */
  readonly lineInGrammar1?: string
}
