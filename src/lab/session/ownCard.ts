// What the page shows of a scenario when another story is told over it, or when its question is open for a candidate.

import type { OwnStory } from '../../document/ownStory.ts'
import type { ScenarioCard } from './state.ts'

const STEPS_A_MINUTE = 3

export function ownCard(card: ScenarioCard, story: OwnStory | null, isCurtained: boolean): ScenarioCard {
  if (story === null && !isCurtained) return card
  // These speak of how the scenario's own story ends.
  const silent = { ...card, blurb: '', contrast: null, beside: null, design: null }
  if (story === null) return silent
  const question = story.question?.text.trim() ?? ''
  return {
    ...silent,
    title: story.title.trim() || opening(story) || 'Untitled story',
    question: question || 'What happens?',
    minutes: 1 + Math.ceil(story.steps.length / STEPS_A_MINUTE),
  }
}

/** The first thing that is said, which gives nothing away. */
function opening({ question, steps: [first] }: OwnStory): string {
  const isAskedFirst = question !== null && (first === undefined || question.at.us <= first.at.us)
  return ((isAskedFirst ? question.text : first?.say) ?? '').trim()
}
