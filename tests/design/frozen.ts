// Nodes and links for tests that write a design or cluster in grammar 2.

import { readNodes } from '../../sims/load/compile/legacy/read.ts'
import type { Design } from '../../src/design/design.ts'

export function designNodes(text: string) {
  const nodes = readNodes(text, 2)
  if (!nodes.ok) throw new Error(`${text}: ${nodes.error}`)
  return nodes.value
}

/** The design without the corrections of version 4 to generic components, which grammar 2 runs do not get. */
export function asReleased({ version: _, ...design }: Design): Design {
  return design
}

export function lineLink(scenario: string, line: string) {
  return `#/${scenario}?line=${encodeURIComponent(line)}&grammar=2&dice=2&v=6`
}
