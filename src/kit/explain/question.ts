// "Why not?" questions about events that did not happen. A system answers each question from the protocol's rules and
// the current state, with one sentence and the supporting facts. Answers are computed, not scripted for a particular
// run.

import type { Operation } from '../../engine/observer.ts'
import type { NodeId } from '../../engine/process.ts'
import { milliseconds } from '../system/words.ts'

/**
 * A true statement about the current state. `holds` is true if it describes a precondition of the expected event that
 * is met, and false if it describes an obstacle.
 */
export interface Fact {
  readonly text: string
  readonly holds: boolean
}

export interface WhyNotQuestion {
  /** The same question has the same id in every frame. */
  readonly id: string
  /** The question text: "Why is entry 4 not committed?" */
  readonly ask: string
  readonly about: { readonly node?: NodeId; readonly operation?: number; readonly index?: number }
  readonly answer: {
    /** One sentence of at most 25 words, without a full stop. */
    readonly say: string
    readonly facts: readonly Fact[]
    /** The rule or paper section that applies, such as "§5.4.2"; null if there is none. */
    readonly rule: string | null
  }
}

/** Returns one question for each pending operation, in invocation order. */
export function noAnswerQuestions(
  history: readonly Operation[],
  answer: (operation: Operation) => WhyNotQuestion['answer'],
): readonly WhyNotQuestion[] {
  const pending = history.filter(({ outcome }) => outcome === 'pending')
  return pending.map((operation) => {
    const { id, client, invokedUs } = operation
    const isOneOfMany = pending.some((each) => each.id !== id && each.client === client)
    return {
      id: `answer ${id}`,
      ask: `Why hasn’t ${client} received a reply${isOneOfMany ? ` to the request from ${milliseconds(invokedUs)} ms` : ''}?`,
      about: { node: client, operation: id },
      answer: answer(operation),
    }
  })
}
