// Defers a computation until its result is first needed.

/** Returns a function that calls `compute` on first use, and returns the same value from then on. */
export function once<T>(compute: () => T): () => T {
  let result: { readonly value: T } | undefined
  return () => {
    result ??= { value: compute() }
    return result.value
  }
}
