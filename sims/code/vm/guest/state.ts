// Runs inside QuickJS: converts a node's fields to JSON and back. Each function in this folder is passed to the sandbox as
// source text, so it may refer only to its own parameters.

export type Data = Record<string, unknown>
type Tagged = Data & {
  $ref?: number
  $constant?: number
  $value?: string
  $set?: unknown[]
  $map?: unknown[][]
  $object?: [string, unknown][]
}

/**
 * An object that occurs twice, or that is one of the program's constants, becomes a reference, so that it keeps its
 * identity. A value that JSON cannot hold is an error if `isStrict` is set.
 */
export function encodeFields(node: Data, constants: readonly object[], isStrict: boolean): Data {
  const seen = new Map<object, number>()
  const indexes = new Map(constants.map((each, i) => [each, i]))
  // Views cannot look up a constant, so a small one is also copied.
  const copy = (constant: object) => {
    try {
      const json = JSON.stringify(constant)
      return json.length <= 500 ? JSON.parse(json) : undefined
    } catch {
      return undefined
    }
  }
  const reject = (field: string, what: string) => {
    if (!isStrict) return { $value: 'undefined' }
    throw new Error(
      `The field “${field}” holds ${what}, which a checkpoint cannot store. Use methods, plain objects, arrays, Set and Map`,
    )
  }
  function encode(value: unknown, field: string, depth: number): unknown {
    const type = typeof value
    if (value === null || type === 'string' || type === 'boolean' || Number.isFinite(value)) return value
    if (type === 'number' || type === 'undefined') return { $value: String(value) }
    if (type !== 'object') return reject(field, `a ${type}`)
    if (depth > 32) return reject(field, 'data nested more than 32 levels deep')
    if (indexes.has(value!)) return { $constant: indexes.get(value!), $copy: copy(value!) }
    if (seen.has(value!)) return { $ref: seen.get(value!) }
    seen.set(value!, seen.size)
    return encodeObject(value!, field, (item) => encode(item, field, depth + 1))
  }
  function encodeObject(value: object, field: string, inner: (item: unknown) => unknown): unknown {
    if (Array.isArray(value)) return encodeArray(value, field, inner)
    if (value instanceof Set) return { $set: Array.from(value, inner) }
    if (value instanceof Map) return { $map: Array.from(value, (entry) => entry.map(inner)) }
    if ((Object.getPrototypeOf(value) ?? Object.prototype) !== Object.prototype)
      return reject(field, 'an instance of a class, or an iterator')
    return encodeRecord(value as Data, inner)
  }
  // Most objects are records of scalars, so this loop avoids a call for each of those.
  function encodeRecord(record: Data, inner: (item: unknown) => unknown): unknown {
    const encoded: Data = Object.create(null)
    let isReserved = false
    for (const key in record) {
      const item = record[key]
      // A key that starts with "$" would read as a tag.
      isReserved ||= key < '%' || key === '__proto__'
      encoded[key] = typeof item === 'string' || Number.isFinite(item) ? item : inner(item)
    }
    return isReserved ? { $object: Object.entries(encoded) } : encoded
  }
  function encodeArray(list: unknown[], field: string, inner: (item: unknown) => unknown): unknown {
    if (!(Number(Object.keys(list).pop() ?? 0) >= 0))
      return reject(field, 'an array with keys that are not indexes')
    return Array.from(list, (item, i) => (i in list ? inner(item) : { $value: 'empty' }))
  }
  return Object.fromEntries(Object.entries(node).map(([field, value]) => [field, encode(value, field, 0)]))
}

export function decodeFields(fields: Data, constants: readonly object[]): Data {
  const seen: object[] = []
  function fill<T extends object, Item>(
    target: T,
    items: Item[],
    add: (target: T, item: Item) => unknown,
  ): T {
    seen.push(target)
    for (const item of items) add(target, item)
    return target
  }
  function decode(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value))
      return fill([] as unknown[], value, (list, item) =>
        item?.$value === 'empty' ? list.length++ : list.push(decode(item)),
      )
    const { $ref, $constant, $value, $set, $map, $object } = value as Tagged
    if ($constant !== undefined) return constants[$constant]
    if ($ref !== undefined) return seen[$ref]
    if ($value) return $value === 'undefined' ? undefined : Number($value)
    if ($set) return fill(new Set(), $set, (set, item) => set.add(decode(item)))
    if ($map) return fill(new Map(), $map, (map, [key, item]) => map.set(decode(key), decode(item)))
    return fill({}, $object ?? Object.entries(value), (object, [key, item]) =>
      Object.defineProperty(object, key, {
        value: decode(item),
        enumerable: true,
        writable: true,
        configurable: true,
      }),
    )
  }
  return Object.fromEntries(Object.entries(fields).map(([field, value]) => [field, decode(value)]))
}

/** Remembers each field's value or size. The returned function describes what has changed since. */
export function watchFields(node: Data): () => string {
  const isObject = (value: unknown): value is Data => typeof value === 'object' && value !== null
  const measure = (value: unknown) => {
    if (!isObject(value)) return value
    if (Array.isArray(value)) return [value.length]
    return [value instanceof Set || value instanceof Map ? value.size : Object.keys(value).length]
  }
  // Only the first changes are described, so the role comes first.
  const list = (): Data => Object.assign({ role: undefined }, node.disk, node, { disk: 0 })
  const before = list()
  for (const name in before) before[name] = measure(before[name])
  const describe = (name: string, from: unknown, to: unknown) => {
    if (!Array.isArray(to)) return `${name} becomes ${String(to).slice(0, 30)}`
    if (!Array.isArray(from)) return `${name} is set`
    return to[0] !== from[0] && `${name} ${to[0] > from[0] ? 'grows' : 'shrinks'} from ${from[0]} to ${to[0]}`
  }
  return () => {
    const [after, changes] = [list(), [] as string[]]
    for (const name in after) {
      const change =
        !Object.is(after[name], before[name]) && describe(name, before[name], measure(after[name]))
      if (change) changes.push(change)
    }
    return changes.slice(0, 3).join(', ')
  }
}
