// Stores sorted tokens on a ring of size 2^32, and finds the first token at or after a hash. An index divides the ring
// into equal buckets of about two tokens each, so that a lookup starts close to its result.

/** Parallel arrays: `at` is each token's position, and `of` is the index of its member. */
export interface Tokens {
  readonly at: Uint32Array
  readonly of: Uint16Array
  /** For each bucket, the index of the first token in or after that bucket. */
  readonly firstIn: Int32Array
  /** `hash >>> shift` is the hash's bucket. */
  readonly shift: number
}

export interface Point {
  readonly at: number
  readonly of: number
}

/**
 * The maximum number of members. With more, a position and a member index could not be packed exactly into one double.
 */
export const MAX_MEMBERS = 65_536
const CIRCLE = 4_294_967_296

/** Sorts by position. Ties go to the member with the lower index. */
export function sortedTokens(points: readonly Point[]): Tokens {
  return tokensFromPacked(Float64Array.from(points, ({ at, of }) => packToken(at, of)))
}

/** Packs a position and a member index into one exact number, which sorts by position and then by member. */
export function packToken(at: number, of: number): number {
  return at * MAX_MEMBERS + of
}

/** Builds tokens from packed numbers in any order. Sorts `order` in place. */
export function tokensFromPacked(order: Float64Array): Tokens {
  order.sort()
  const at = new Uint32Array(order.length)
  const of = new Uint16Array(order.length)
  for (let i = 0; i < order.length; i++) {
    at[i] = Math.floor(order[i]! / MAX_MEMBERS)
    of[i] = order[i]! % MAX_MEMBERS
  }
  return { at, of, ...buildBucketIndex(at) }
}

function buildBucketIndex(at: Uint32Array): Pick<Tokens, 'firstIn' | 'shift'> {
  let bits = 1
  while (bits < 20 && 2 << bits < at.length) bits++
  const shift = 32 - bits
  const firstIn = new Int32Array(1 << bits)
  for (let stretch = 0, i = 0; stretch < firstIn.length; stretch++) {
    while (i < at.length && at[i]! >>> shift < stretch) i++
    firstIn[stretch] = i
  }
  return { firstIn, shift }
}

/** The index of the first token at or after the hash, wrapping around. */
export function firstAtOrAfter({ at, firstIn, shift }: Tokens, hash: number): number {
  let i = firstIn[hash >>> shift]!
  while (i < at.length && at[i]! < hash) i++
  return i === at.length ? 0 : i
}

/** Merges two sorted sets of tokens without sorting again. */
export function mergeTokens(tokens: Tokens, more: Tokens): Tokens {
  const count = tokens.at.length + more.at.length
  const at = new Uint32Array(count)
  const of = new Uint16Array(count)
  let [i, j] = [0, 0]
  for (let k = 0; k < count; k++) {
    const isOld = j === more.at.length || (i < tokens.at.length && isBefore(tokens, i, more, j))
    const from = isOld ? tokens : more
    const index = isOld ? i++ : j++
    at[k] = from.at[index]!
    of[k] = from.of[index]!
  }
  return { at, of, ...buildBucketIndex(at) }
}

function isBefore(a: Tokens, i: number, b: Tokens, j: number): boolean {
  return a.at[i] === b.at[j] ? a.of[i]! < b.of[j]! : a.at[i]! < b.at[j]!
}

/** Remaps each token's member through `newIndex`, and drops the tokens of members that map to -1. */
export function renumberTokens(tokens: Tokens, newIndex: readonly number[]): Tokens {
  const at = new Uint32Array(tokens.at.length)
  const of = new Uint16Array(tokens.of.length)
  let count = 0
  for (let i = 0; i < tokens.at.length; i++) {
    const index = newIndex[tokens.of[i]!]!
    if (index < 0) continue
    at[count] = tokens.at[i]!
    of[count++] = index
  }
  const left = at.subarray(0, count)
  return { at: left, of: of.subarray(0, count), ...buildBucketIndex(left) }
}

/**
 * Returns the fraction of the ring that each member owns, based on the total length of the arcs that end at that
 * member's tokens.
 */
export function sharesOf({ at, of }: Tokens, members: number): number[] {
  const lengths = new Array<number>(members).fill(0)
  for (let i = 0; i < at.length; i++) {
    const before = i === 0 ? at[at.length - 1]! - CIRCLE : at[i - 1]!
    lengths[of[i]!]! += at[i]! - before
  }
  return lengths.map((length) => length / CIRCLE)
}

/** The distinct members in clockwise order, starting at token `from`. */
export function walkRing({ of }: Tokens, from: number, members: number): readonly number[] {
  const met: number[] = []
  const isMet = new Uint8Array(members)
  for (let step = 0; step < of.length && met.length < members; step++) {
    const member = of[(from + step) % of.length]!
    if (isMet[member] === 1) continue
    isMet[member] = 1
    met.push(member)
  }
  return met
}
