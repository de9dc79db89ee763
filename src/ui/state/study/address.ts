// The addresses under `#/review`. A question has its own, `#/review/quorum/availability?seed=7&v=1`, and the others
// start a round of questions.

import type { Question } from '../../../lab/tools/questions/question.ts'

/** What decides the next question. */
export type Round =
  | { readonly kind: 'today' | 'placement' | 'mixed' }
  | { readonly kind: 'topic'; readonly family: string }
  | { readonly kind: 'lesson'; readonly lesson: string }

export function roundLink(round: Round): string {
  if (round.kind === 'lesson') return `#/review/lesson/${round.lesson}`
  return `#/review/${round.kind === 'topic' ? round.family : round.kind}`
}

export function questionLink({ family, seed, version }: Question): string {
  return `#/review/${family}?seed=${encodeURIComponent(seed)}&v=${version}`
}
