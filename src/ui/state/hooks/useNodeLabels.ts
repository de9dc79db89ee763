// Replaces node ids in event text with the labels that a lesson's stage shows.

import { useLabPart } from '../workspace.ts'

/** Returns a function that replaces "c1" with "Alice", and "c1.2" with "Alice’s request 2". */
export function useNodeLabels(): (text: string) => string {
  const nodes = useLabPart(({ frame }) => frame.cluster.nodes)
  return (text) =>
    text.replace(/(\w+)(?:\.(\d+))?/g, (match, word: string, request?: string) => {
      const label = nodes.find(({ id }) => id === word)?.label
      if (label === undefined) return match
      return request === undefined ? label : `${label}’s request ${request}`
    })
}
