// The way to a field in the state of a node.

/** Keys and indexes from a node's state on: disk, log, 3, term; memory, role; status. */
export type Path = readonly (string | number)[]

export function pathText(path: Path): string {
  return path.map((key, i) => (typeof key === 'number' ? `[${key}]` : i === 0 ? key : `.${key}`)).join('')
}
