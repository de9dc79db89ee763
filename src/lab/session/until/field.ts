// Reads, validates and lists the fields of a node's state by path. Shared by the run-until search and its dialog.

import type { NodeView } from '../../../kit/engineTypes.ts'
import { quoted } from '../../../kit/util/result.ts'
import { type Path, pathText } from './path.ts'
import type { ComparisonValue, FieldUntil } from './until.ts'

/** The valid first segments of a field path. */
const ROOTS = ['status', 'disk', 'memory', 'timers'] as const
/** The maximum nesting depth of the fields that the user can choose from. For a list, only its length can be chosen. */
const MAX_FIELD_DEPTH = 3

export function valueAtPath(value: unknown, path: Path): unknown {
  let part = value
  for (const key of path) {
    if (part === null || part === undefined) return undefined
    part = (part as Record<string | number, unknown>)[key]
  }
  return part
}

/** True if the field's value satisfies the comparison. A missing value is treated as null. */
export function satisfiesComparison(
  { sign, value }: Pick<FieldUntil, 'sign' | 'value'>,
  part: unknown,
): boolean {
  const is = (part ?? null) as ComparisonValue
  if (sign === '=') return is === value
  if (sign === '≠') return is !== value
  if (typeof is !== 'number' || typeof value !== 'number') return false
  return sign === '>' ? is > value : is < value
}

/** Validates a field condition against the current `nodes`. Returns an error message, or null if it is valid. */
export function fieldProblem(
  until: FieldUntil,
  nodes: readonly Pick<NodeView, 'id' | 'process' | 'disk' | 'memory'>[],
): string | null {
  const { node: id, path, sign } = until
  const node = nodes.find((each) => each.id === id)
  if (node === undefined) return `unknown node: ${quoted(id)}; try ${nodes.map((each) => each.id).join(', ')}`
  const root = path[0]
  if (!ROOTS.some((each) => each === root))
    return `${id} has no ${quoted(root)}; try status, disk.… or memory.…`
  if (root === 'timers') return path.length === 2 && sign === 'changes' ? null : 'a timer can only change'
  if (root === 'status') return path.length === 1 ? null : `status has no ${quoted(path[1])}`
  // A crashed node has no memory, so validate against another node that runs the same kind of process.
  const model =
    node[root as 'memory'] !== null
      ? node
      : nodes.find((each) => each.process === node.process && each.memory !== null)
  return model === undefined ? null : partProblem(until, model[root as 'memory'])
}

/** Validates a path into `state`. The top-level field must exist, but deeper entries may be absent at this moment. */
function partProblem({ node, path, sign, value }: FieldUntil, state: unknown): string | null {
  const first = path[1]
  const name = pathText(path)
  if (first === undefined)
    return sign === 'changes' ? null : `${name} of ${node} is a record: name a field of it`
  if (!(first in (state as object)))
    return `${node} has no ${pathText(path.slice(0, 2))}; try ${Object.keys(state as object).join(', ')}`
  for (let depth = 2; depth < path.length; depth++) {
    const whole = valueAtPath(state, path.slice(1, depth))
    if (whole === null || whole === undefined) return null
    const isLength = path[depth] === 'length' && Array.isArray(whole)
    if (typeof whole !== 'object' || (Array.isArray(whole) && typeof path[depth] !== 'number' && !isLength))
      return `${pathText(path.slice(0, depth))} of ${node} is ${kindOf(whole)}: it has no ${quoted(path[depth])}`
  }
  return valueProblem(`${name} of ${node}`, valueAtPath(state, path.slice(1)), sign, value)
}

function valueProblem(
  name: string,
  is: unknown,
  sign: FieldUntil['sign'],
  value: ComparisonValue,
): string | null {
  if (sign === 'changes' || is === null || is === undefined) return null
  if (typeof is === 'object') return `${name} is ${kindOf(is)}: name a part of it, or wait until it changes`
  if (value === null || typeof is === typeof value) return null
  return `${name} is ${kindOf(is)}, ${String(is)}: it cannot be ${quoted(value)}`
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'object') return 'a record'
  return { number: 'a number', boolean: 'a switch' }[typeof value as string] ?? 'a word'
}

/** Lists the path of every field of a node that the user can search on. */
export function fieldsOf({ disk, memory }: Pick<NodeView, 'disk' | 'memory'>): readonly Path[] {
  return [['status'], ...partsOf(disk, ['disk']), ...partsOf(memory, ['memory'])]
}

function partsOf(value: unknown, path: Path): readonly Path[] {
  if (Array.isArray(value)) return [[...path, 'length']]
  if (typeof value !== 'object' || value === null) return path.length > 1 ? [path] : []
  if (path.length > MAX_FIELD_DEPTH) return []
  return Object.entries(value).flatMap(([key, part]) => partsOf(part, [...path, key]))
}
