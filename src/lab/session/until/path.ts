// Paths to fields in a node's state.

/** A sequence of keys and indexes, such as ['disk', 'log', 3, 'term'], ['memory', 'role'] or ['status']. */
export type Path = readonly (string | number)[]

export function pathText(path: Path): string {
  return path.map((key, i) => (typeof key === 'number' ? `[${key}]` : i === 0 ? key : `.${key}`)).join('')
}
