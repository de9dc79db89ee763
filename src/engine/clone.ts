// Deep copies of JSON state for checkpoints. Frozen values are immutable and are shared rather than copied. Log entries
// and messages are frozen when they are written or sent, so a checkpoint of a long log copies only references.

export function clone<T>(value: T): T {
  if (!isMutable(value)) return value
  return (Array.isArray(value) ? copyItems(value, clone) : copyFields(value, clone)) as T
}

export function isMutable(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Object.isFrozen(value)
}

/**
 * A spread keeps the record's hidden class. A copy that is built field by field gets another one, or becomes a hash
 * table, and a world restored from it runs up to a third slower.
 */
export function copyFields(record: Record<string, unknown>, copy: (value: unknown) => unknown): unknown {
  const result = { ...record }
  for (const key in result) {
    const value = result[key]
    if (typeof value === 'object') result[key] = copy(value)
  }
  return result
}

/**
 * Copies a list, applying `copy` to each item that is an object. The list is first copied with `slice`, which handles
 * numeric items in bulk.
 */
export function copyItems(list: readonly unknown[], copy: (value: unknown) => unknown): unknown[] {
  const result = list.slice()
  for (let i = 0; i < result.length; i++) if (typeof result[i] === 'object') result[i] = copy(result[i])
  return result
}
