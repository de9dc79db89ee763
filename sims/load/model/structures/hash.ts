// 32-bit hash functions, for values that must look random but be identical wherever they are computed.

const TWO_32 = 4294967296

/** The MurmurHash3 finalizer: every bit of `x` flips about half of the result's bits. */
export function mix(x: number): number {
  let h = x | 0
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b)
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35)
  return (h ^ (h >>> 16)) >>> 0
}

/** Maps 32 bits to a number in [0, 1). */
export function unit(bits: number): number {
  return bits / TWO_32
}

export function hashOf(text: string): number {
  let h = 0x811c9dc5 | 0
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193)
  return mix(h)
}
