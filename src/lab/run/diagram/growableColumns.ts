// Growable columns: typed arrays with spare capacity, so that appending to a long run copies only the new values.

type Numbers = Float64Array | Float32Array | Int32Array | Uint8Array
type Columns<T> = { readonly [K in keyof T]: Numbers }

/** The initial capacity of a column. The capacity doubles whenever the column is full. */
const INITIAL_CAPACITY = 1024

/**
 * Writes `more` into each column at index `from`, growing the arrays as needed. The returned arrays may have spare
 * capacity.
 */
export function appendColumns<T extends Columns<T>>(columns: T, from: number, more: T): T {
  const keys = Object.keys(columns) as (keyof T)[]
  const length = from + (keys[0] === undefined ? 0 : more[keys[0]].length)
  const next = keys.map((key) => {
    const column = ensureCapacity(columns[key], length, from)
    column.set(more[key], from)
    return [key, column]
  })
  return Object.fromEntries(next) as T
}

function ensureCapacity<N extends Numbers>(column: N, length: number, kept: number): N {
  if (column.length >= length) return column
  const room = Math.max(INITIAL_CAPACITY, length, column.length * 2)
  const wider = new (column.constructor as new (length: number) => N)(room)
  wider.set(column.subarray(0, kept))
  return wider
}
