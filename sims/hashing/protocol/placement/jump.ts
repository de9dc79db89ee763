// Jump consistent hash. Lamping and Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014.
//
// A pseudorandom sequence seeded by the key gives the cluster sizes at which the key would jump to the newly added
// bucket. The last jump below the current size determines the key's bucket. The algorithm needs no memory and balances
// almost perfectly, and a join moves 1/(n+1) of the keys. But buckets are numbered, so only the last node can join or
// leave cheaply: removing one in the middle renumbers all later ones.

import { mix32 } from './hash.ts'
import { assertMembers, rotatedIndices, type Scheme } from './placement.ts'

export const jump: Scheme = {
  id: 'jump',
  title: 'Jump hash',
  paper: 'Lamping and Veach, 2014',
  moves: 'atEnd',
  isWeighted: false,
  deal: null,
  place(members) {
    assertMembers(members)
    const { length } = members
    return {
      members,
      owner: (hash) => jumpHash(0, hash, length),
      preference(hash) {
        // The paper does not cover replicas. Each additional replica is placed by rehashing the key, skipping nodes
        // that were already chosen.
        const places: number[] = []
        for (let copy = 0, key = hash; places.length < length && copy < 8 * length; copy++) {
          const place = jumpHash(0, key, length)
          if (!places.includes(place)) places.push(place)
          key = mix32(key + 1)
        }
        const others = rotatedIndices(places[0]!, length).filter((place) => !places.includes(place))
        return [...places, ...others]
      },
    }
  },
}

/**
 * Returns the bucket of a 64-bit key, which is passed as two 32-bit halves. This is the algorithm in figure 1 of the
 * paper.
 */
export function jumpHash(high: number, low: number, buckets: number): number {
  let [hi, lo] = [high >>> 0, low >>> 0]
  let bucket = -1
  let next = 0
  while (next < buckets) {
    bucket = next
    // Computes key * 2862933555777941757 + 1 using 32-bit halves. The low halves are multiplied in full, and the cross
    // terms are added to the high half of the result.
    const product = timesPlusOne(lo)
    hi = (product.carry + Math.imul(hi, LOW) + Math.imul(lo, HIGH)) >>> 0
    lo = product.low
    next = Math.floor((bucket + 1) * (2_147_483_648 / ((hi >>> 1) + 1)))
  }
  return bucket
}

/** The high and low 32-bit halves of the multiplier 2862933555777941757. */
const HIGH = 0x27bb2ee6
const LOW = 0x87b0b0fd
const LOW_TOP = LOW >>> 16
const LOW_END = LOW & 0xffff
const product = { low: 0, carry: 0 }

/** Computes `lo * LOW + 1` as 64 bits, from 16-bit partial products, which are exact in a double. */
function timesPlusOne(lo: number): { readonly low: number; readonly carry: number } {
  const [top, end] = [lo >>> 16, lo & 0xffff]
  const ends = end * LOW_END + 1
  const middle = top * LOW_END + (ends >>> 16)
  const across = end * LOW_TOP + (middle & 0xffff)
  product.low = ((across << 16) | (ends & 0xffff)) >>> 0
  product.carry = top * LOW_TOP + Math.floor(middle / 65_536) + Math.floor(across / 65_536)
  return product
}
