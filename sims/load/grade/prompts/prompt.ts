// The type of a system design interview prompt.

import type { Interview } from '../../../../src/kit/story/scenario.ts'

export interface Prompt extends Partial<Pick<Interview, 'asks'>> {
  readonly id: string
  /** The prompt's title, such as "Design a URL shortener". */
  readonly title: string
  readonly blurb: string
  /** Retires the prompt in favor of the action prompt with this id. A retired prompt has no grader. */
  readonly successor?: string
  /** The design that this prompt's challenge starts from, as design text without its header. */
  readonly design: string
  /** The design before the challenge had a real product's size. Stored runs without a design of their own still run it. */
  readonly formerDesign?: string
  /** The previously released grammar 1 version of the design, kept so that old links still work. */
  readonly lineInGrammar1?: string
}
