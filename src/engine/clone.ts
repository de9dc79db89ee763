// Deep copies of JSON state for checkpoints. What is frozen is immutable and therefore shared: log entries and
// messages are frozen when they are written or sent, so a checkpoint of a long log copies references only.

export function clone<T>(value: T): T {
  if (!isMutable(value)) return value
  return (Array.isArray(value) ? mappedItems(value, clone) : mapped(value, clone)) as T
}

export function isMutable(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Object.isFrozen(value)
}

export function mapped(record: Record<string, unknown>, copy: (value: unknown) => unknown): unknown {
  const result: Record<string, unknown> = {}
  for (const key in record) {
    const value = record[key]
    result[key] = typeof value === 'object' ? copy(value) : value
  }
  return result
}

/** By `slice`, which copies a list of numbers in one piece. */
export function mappedItems(list: readonly unknown[], copy: (value: unknown) => unknown): unknown[] {
  const result = list.slice()
  for (let i = 0; i < result.length; i++) if (typeof result[i] === 'object') result[i] = copy(result[i])
  return result
}
