// A replacement for `{ ...a, ...b }`, for objects that are read on every event. If a spread is followed by new fields,
// V8 gives each result its own hidden class, which slows down all code that reads those objects. Objects created by
// this module share a hidden class.

export function mergeWithSharedShape<A extends object, B extends object>(a: A, b: B): A & B {
  return Object.fromEntries([...Object.entries(a), ...Object.entries(b)]) as A & B
}
