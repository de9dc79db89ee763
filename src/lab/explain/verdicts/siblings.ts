// Finds the reads that returned several concurrent writes, either as siblings or as a merged value. The checkers model
// one value per key, and would mistake such a result for a value that was never written.

import type { History } from '../../../check/history.ts'
import { textOf, type Value } from '../../../check/values.ts'

export function findSiblingReads(history: History, held: Readonly<Record<string, Value>>): History {
  const composite = history.filter(
    ({ f, output }) => f === 'read' && typeof output === 'object' && output !== null,
  )
  if (composite.length === 0) return []
  const writes = history.filter(({ f }) => f === 'write').map(({ key, input }) => [key, input] as const)
  const written = [...Object.entries(held), ...writes]
  const nameOf = (key: string, value: Value) => `${key} ${textOf(value)}`
  const wholes = new Set(written.map(([key, value]) => nameOf(key, value)))
  const parts = new Set(written.flatMap(([key, value]) => listLeaves(value).map((leaf) => nameOf(key, leaf))))
  // Exclude lists that were built by appends, because the checkers already model them.
  const lists = new Set(history.filter(({ f }) => f === 'append').map(({ key }) => key))
  return composite.filter(
    ({ key, output }) =>
      !(lists.has(key) && Array.isArray(output)) &&
      !wholes.has(nameOf(key, output)) &&
      (lists.has(key) || listLeaves(output).every((leaf) => parts.has(nameOf(key, leaf)))),
  )
}

function listLeaves(value: Value): readonly Value[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listLeaves) : [value]
}
