// Replaces node ids in event text with the labels that a lesson's stage shows.

import { labelNodes } from '../nodeLabels.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

/** Returns a function that replaces "c1" with "Alice", and "c1.2" with "Alice’s request 2". */
export function useNodeLabels(): (text: string) => string {
  const { lab } = useWorkspace()
  // Renders again when a label changes, and not with every frame.
  useLabPart(({ frame }) => frame.cluster.nodes.map(({ label }) => label).join())
  const state = lab.getState()
  return (text) => labelNodes(state, text)
}
