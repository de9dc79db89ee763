// The hash ring with virtual nodes. Karger et al., "Consistent Hashing and Random Trees", STOC 1997; virtual nodes as
// in DeCandia et al., "Dynamo", SOSP 2007, §4.2.
//
// Each node has many tokens on the ring, at hashes of the node's name. A key belongs to the node with the first token
// at or after the key's hash. A joining node takes the arcs that end at its tokens, and no other keys move. With n
// nodes and v tokens per node, the standard deviation of the nodes' shares of the ring is sqrt((n - 1) / (nv + 1))
// times the mean share.

import { mix32, murmur3 } from './hash.ts'
import {
  assertMembers,
  type Member,
  type Placement,
  type PlacementOptions,
  type Scheme,
} from './placement.ts'
import {
  firstAtOrAfter,
  MAX_MEMBERS,
  mergeTokens,
  packToken,
  renumberTokens,
  sharesOf,
  type Tokens,
  tokensFromPacked,
  walkRing,
} from './tokens.ts'

/** A placement on a ring. It exposes its tokens so that the ring can be drawn. */
export interface Ring extends Placement {
  readonly tokens: Tokens
  readonly options: Pick<PlacementOptions, 'tokens' | 'salt'>
}

export const ring: Scheme = {
  id: 'ring',
  title: 'Hash ring with virtual nodes',
  paper: 'Karger et al., STOC 1997; Dynamo, SOSP 2007, §4.2',
  moves: 'least',
  isWeighted: true,
  deal: null,
  place: (members, options, _deal, before) => placeOnRing(members, options, before),
}

/** Builds the ring. As an optimization it reuses the tokens in `before`, which does not change the result. */
export function placeOnRing(
  members: readonly Member[],
  options: PlacementOptions,
  before?: Placement | null,
): Ring {
  assertMembers(members)
  if (members.length > MAX_MEMBERS) throw new Error(`a ring has at most ${MAX_MEMBERS} nodes`)
  const { tokens: count, salt } = options
  const tokens = isReusableRing(before, options)
    ? updateTokens(before, members, options)
    : buildAllTokens(members, options)
  return ringOf(members, tokens, { tokens: count, salt })
}

export function ringOf(members: readonly Member[], tokens: Tokens, options: Ring['options']): Ring {
  return {
    members,
    tokens,
    options,
    owner: (hash) => tokens.of[firstAtOrAfter(tokens, hash)]!,
    preference: (hash) => walkRing(tokens, firstAtOrAfter(tokens, hash), members.length),
  }
}

export function isRing(placement: Placement): placement is Ring {
  return 'tokens' in placement
}

function isReusableRing(
  before: Placement | null | undefined,
  { tokens, salt }: PlacementOptions,
): before is Ring {
  return before != null && isRing(before) && before.options.tokens === tokens && before.options.salt === salt
}

function buildAllTokens(members: readonly Member[], options: PlacementOptions): Tokens {
  return tokensOf(
    members,
    members.map((_, index) => index),
    options,
  )
}

/**
 * Updates the ring incrementally, by removing the tokens of members that left and merging in the tokens of new members.
 */
function updateTokens(before: Ring, members: readonly Member[], options: PlacementOptions): Tokens {
  const isKept = (a: Member, b: Member) => a.id === b.id && a.weight === b.weight
  const newIndex = before.members.map((was) => members.findIndex((member) => isKept(member, was)))
  const isInOrder = newIndex
    .filter((index) => index >= 0)
    .every((index, i, kept) => index > (kept[i - 1] ?? -1))
  if (!isInOrder) return buildAllTokens(members, options)
  const came = members.map((_, index) => index).filter((index) => !newIndex.includes(index))
  const left = newIndex.every((index, i) => index === i)
    ? before.tokens
    : renumberTokens(before.tokens, newIndex)
  return came.length === 0 ? left : mergeTokens(left, tokensOf(members, came, options))
}

/**
 * Generates the tokens of the given members. Each id is hashed twice, so that no two nodes share a sequence of tokens.
 */
function tokensOf(
  members: readonly Member[],
  indices: readonly number[],
  { tokens, salt }: PlacementOptions,
): Tokens {
  const counts = indices.map((index) => pointsOf(members[index]!.weight, tokens))
  const order = new Float64Array(counts.reduce((sum, count) => sum + count, 0))
  let next = 0
  indices.forEach((index, which) => {
    const { id } = members[index]!
    const a = murmur3(id, salt ^ 0x2545f491)
    const b = murmur3(id, salt ^ 0x5bd1e995)
    for (let i = 0; i < counts[which]!; i++) order[next++] = packToken(mix32(a ^ mix32(b + i)), index)
  })
  return tokensFromPacked(order)
}

function pointsOf(weight: number, tokens: number): number {
  return Math.max(1, Math.round(tokens * weight))
}

/** The exact fraction of the ring that each member owns. */
export function ringShares({ tokens, members }: Ring): readonly number[] {
  return sharesOf(tokens, members.length)
}
