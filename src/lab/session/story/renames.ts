// Updates a story when a node or region is renamed, because the question's options are matched against the run by name.

import type { OwnStory } from '../../../document/ownStory.ts'
import { STORY_LIMITS } from '../../../document/storyLimits.ts'

export function applyRenamesToStory(story: OwnStory, renamed: Readonly<Record<string, string>>): OwnStory {
  const { question } = story
  if (question === null) return story
  const name = (old: string) => (Object.hasOwn(renamed, old) ? renamed[old]! : old)
  const options = question.options.map((text) => {
    const changed = text.replace(/[\p{L}\p{N}_-]+/gu, name)
    return changed.length > STORY_LIMITS.option ? text : changed
  })
  const { probe } = question
  const followed = probe?.kind === 'field' ? { ...probe, node: name(probe.node) } : probe
  return { ...story, question: { ...question, options, probe: followed } }
}
