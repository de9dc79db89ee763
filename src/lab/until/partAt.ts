// Reaching into the state of a node by a path.

import type { Path } from './until.ts'

/** The part of a value under a path; undefined where there is none. */
export function partAt(value: unknown, path: Path): unknown {
  let part = value
  for (const key of path) {
    if (part === null || part === undefined) return undefined
    part = (part as Record<string | number, unknown>)[key]
  }
  return part
}
