// Fallback compression for browsers without native support, such as Safari before 16.4. Loaded only on demand.

import { deflateSync, inflateSync } from 'fflate'

export function deflate(bytes: Uint8Array): Uint8Array {
  return deflateSync(bytes)
}

/** Returns null if the output exceeds `mostBytes`. Throws if the data is not valid deflate. */
export function inflate(bytes: Uint8Array, mostBytes: number): Uint8Array | null {
  const plain = inflateSync(bytes, { out: new Uint8Array(mostBytes + 1) })
  return plain.length > mostBytes ? null : plain
}
