// What a run consists of, apart from the playhead: for noticing that it was edited, and for knowing it again.

import type { RunDocument } from '../../../document/document.ts'
import type { LabState } from '../../../lab/session/state.ts'

export function documentOf({ tree }: LabState): RunDocument | undefined {
  return tree?.versions[tree.at]?.branches.find(({ id }) => id === tree.current)?.document
}

/** Equal for equal runs with equal stories. */
export function contentOf(state: LabState): string {
  return JSON.stringify([documentOf(state), state.story], withSortedKeys)
}

/** A run that was read from a link has its fields in another order. */
function withSortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}
