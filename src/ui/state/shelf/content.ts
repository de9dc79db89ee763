// The content of a run, excluding the playhead. Used to detect edits and to recognize a saved run.

import type { RunDocument } from '../../../document/document.ts'
import type { LabState } from '../../../lab/session/state.ts'

export function documentOf({ tree }: LabState): RunDocument | undefined {
  return tree?.versions[tree.at]?.branches.find(({ id }) => id === tree.current)?.document
}

/** A canonical string that is equal for identical runs with identical stories. */
export function contentOf(state: LabState): string {
  return JSON.stringify([documentOf(state), state.story], withSortedKeys)
}

/** A JSON replacer that sorts keys, because a run parsed from a link has its fields in a different order. */
function withSortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}
