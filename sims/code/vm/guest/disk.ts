// Runs inside QuickJS: omits the unchanged start of each log from a save, because JSON.stringify is slow there.

import type { Effect, Fields } from '../effects.ts'

/** A hash of all of a value's contents. NaN, which equals nothing, if it is too large or not plain data. */
export type Digest = (value: unknown) => number

/** A restarted or restored node is a new object, so its first save is complete. */
export function createSave(
  digest: Digest,
  emit: (effect: Effect) => void,
): (node: object, disk: Fields) => void {
  const MAX_TAIL = 6
  const NO_PREFIX = { length: 0, hash: 0 }
  const prefixesOf = new WeakMap<object, Map<string, typeof NO_PREFIX>>()
  return (node, whole) => {
    const [before, after] = [prefixesOf.get(node), new Map<string, typeof NO_PREFIX>()]
    const [disk, kept] = [
      Object.assign({}, whole) as Record<string, Fields[string]>,
      {} as Record<string, number>,
    ]
    for (const key in disk) {
      const log = disk[key]
      if (!Array.isArray(log) || log.length <= MAX_TAIL) continue
      const old = before?.get(key)
      const prefix = old && digest(log.slice(0, old.length)) === old.hash ? old : NO_PREFIX
      after.set(
        key,
        log.length - prefix.length > MAX_TAIL ? { length: log.length, hash: digest(log) } : prefix,
      )
      disk[key] = log.slice(prefix.length)
      kept[key] = prefix.length
    }
    emit({ kind: 'save', disk, kept })
    prefixesOf.set(node, after)
  }
}
