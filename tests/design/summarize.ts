// Writes a stored design in one short line of free text, for assertions.

import type { Design, Options } from '../../src/design/design.ts'
import { withOldCapacity } from '../../src/design/migrate.ts'
import type { LabState } from '../../src/lab/session/state.ts'
import { serializeDesign } from './printGrammar2.ts'

/** Omits the empty workload and the old default capacities that a conversion from stored free text writes out. */
export function summarize(design: Design): string {
  const components = design.components.map((component) => {
    const implied: Options = { keys: 0, writes: 0, ...withOldCapacity({ ...component, options: {} }).options }
    const stated = Object.entries(component.options).filter(([key, value]) => value !== implied[key])
    return { ...component, options: Object.fromEntries(stated) }
  })
  return serializeDesign({ ...design, components: sortByCalls({ ...design, components }) })
}

/** Lists callers before their callees, so that the text does not depend on the order in which they were added. */
function sortByCalls({ components, connections }: Design): Design['components'] {
  const names = new Set<string>()
  const visit = (name: string) => {
    if (names.has(name)) return
    names.add(name)
    for (const { from, to } of connections) if (from === name) visit(to)
  }
  const roots = components.filter(({ name }) => !connections.some(({ to }) => to === name))
  for (const { name } of [...roots, ...components]) visit(name)
  return [...names].map((name) => components.find((component) => component.name === name)!)
}

export function summarizeRunning({ board, line }: Pick<LabState, 'board' | 'line'>): string {
  return board.design === null ? (line?.text ?? '') : summarize(board.design)
}
