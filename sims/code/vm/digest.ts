// Hashes a value inside QuickJS through its binary serializer, which is about seven times as fast as its JSON.stringify.

import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core'

/** A larger log is saved whole, so that the limit on an event's output applies to all of it. */
const MAX_BYTES = 100_000

export function digestOf(context: QuickJSContext, value: QuickJSHandle): number {
  const encoded = context.encodeBinaryJSON(value)
  try {
    return context
      .getArrayBuffer(encoded)
      .consume(({ value: bytes }) => (bytes.length > MAX_BYTES ? Number.NaN : hash(bytes)))
  } catch {
    // The serializer rejects a Set, a Map and a cycle.
    return Number.NaN
  } finally {
    encoded.dispose()
  }
}

/** Two 32-bit hashes, combined into the 53 bits that a number holds exactly. */
function hash(bytes: Uint8Array): number {
  let [low, high] = [1, 2]
  for (let i = 0; i < bytes.length; i++) {
    low = Math.imul(low ^ (low >>> 15) ^ bytes[i]!, 0x9e3779b1)
    high = Math.imul(high ^ (high >>> 13) ^ bytes[i]!, 0x85ebca6b)
  }
  return (high >>> 11) * 0x1_0000_0000 + (low >>> 0)
}
