// Helpers that locate the events at which a lesson's steps occur.

import type { NoteCode, SystemTypes } from '../../engine/systemTypes.ts'
import type { Beat, Story, StoryNote } from './scenario.ts'

/**
 * Returns the first note with this code and these field values, or null. `wanted.node` restricts the search to one
 * node.
 */
export function findNote<S extends SystemTypes, Code extends NoteCode<S>>(
  story: Story<S>,
  code: Code,
  wanted: Partial<NoInfer<S['notes'][Code]['fields']> & { readonly node: string }> = {},
): StoryNote<S, Code> | null {
  return story.first(code, ({ node, fields }) => {
    const actual: Readonly<Record<string, unknown>> = { ...fields, node }
    return Object.entries(wanted).every(([name, value]) => actual[name] === value)
  })
}

export function forChangedRuns<S extends SystemTypes>(beats: readonly Beat<S>[]): Beat<S>[] {
  return beats.map((beat) => ({ ...beat, isForChangedRuns: true }))
}
