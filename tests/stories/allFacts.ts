// The facts of every lesson, collected from the facts files in this folder.

import type { Facts, LessonFacts } from './facts.ts'

const FACTS: Facts = Object.assign(
  {},
  ...Object.values(import.meta.glob<Facts>('./*.facts.ts', { eager: true, import: 'facts' })),
)

export const LESSONS_WITH_FACTS: readonly string[] = Object.keys(FACTS)

/** A lesson that has no facts yet fails its own tests, and no others. */
export function factsOf(id: string): LessonFacts {
  return FACTS[id] ?? { steps: [] }
}
