// `{ ...a, ...b }` for what is read at every event. Where a spread is followed by new fields, V8 gives each result a hidden
// class of its own, and all code that reads them becomes slow. Records that are made here share theirs.

export function merged<A extends object, B extends object>(a: A, b: B): A & B {
  return Object.fromEntries([...Object.entries(a), ...Object.entries(b)]) as A & B
}
