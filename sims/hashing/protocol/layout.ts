// Key ownership. A layout maps keys to nodes using a placement scheme. A view (cluster map) is the layout of one epoch,
// plus the previous layout during rebalancing. Views are immutable: the directory creates them, and nodes pass them on
// in messages.

import type { NodeId } from '../../../src/kit/index.ts'
import {
  allKeys,
  firstRecent,
  type PartitionBy,
  partitionText,
  postName,
  type QueryBy,
  regionOfUser,
} from './keys.ts'
import { copiesOf, type FailureDomainLevel } from './placement/copies.ts'
import { murmur3 } from './placement/hash.ts'
import { type Moves, movesOf } from './placement/measure.ts'
import type {
  Member,
  PartitionAssignment,
  Placement,
  PlacementOptions,
  SchemeId,
} from './placement/placement.ts'
import { rangeOf } from './placement/ranges.ts'
import { schemeOf } from './placement/schemes.ts'

/** The number of replicas that must respond to a read or a write. */
export type Policy = 'one' | 'majority' | 'all'

export interface Layout {
  readonly scheme: SchemeId
  readonly members: readonly Member[]
  readonly tokens: number
  readonly parts: number
  readonly epsilon: number
  readonly salt: number
  readonly starts: readonly string[]
  readonly deal: PartitionAssignment | null
  readonly copies: number
  /** Whether replicas are placed in different failure domains, as far as the number of domains allows. */
  readonly isSpread: boolean
  /** The level at which replicas must be in different failure domains. Defaults to 'host'. */
  readonly apart?: FailureDomainLevel
  readonly writes: Policy
  readonly reads: Policy
  readonly partitionBy: PartitionBy
  readonly posts: number
  /** An explicit list of keys to store. If omitted, the keys are generated from the number of posts. */
  readonly keys?: readonly string[]
}

export function keysOf({ keys, posts }: Layout): readonly string[] {
  return keys ?? allKeys(posts)
}

export interface View {
  /** Epochs start at 1. A view with a higher epoch supersedes all views with lower epochs. */
  readonly epoch: number
  readonly now: Layout
  /** The previous layout while a rebalancing is in progress, otherwise null. */
  readonly was: Layout | null
  /** The cluster's initial layout, which determines where the initial data is stored. */
  readonly origin: Layout
}

/** The size of the Maglev lookup table: a prime that is at least 100 times the number of nodes. */
const MAGLEV_ENTRIES = 2_039

export function optionsOf({ tokens, parts, epsilon, salt, starts }: Layout): PlacementOptions {
  return { tokens, parts, epsilon, salt, starts, tableSize: MAGLEV_ENTRIES }
}

// Layouts are immutable, so results derived from them are memoized. These caches are not simulation state: they affect
// only speed.
const PLACEMENTS = new WeakMap<Layout, Placement>()
const OWNERS = new WeakMap<Layout, Map<string, readonly NodeId[]>>()

export function placementOf(layout: Layout): Placement {
  let placement = PLACEMENTS.get(layout)
  if (placement === undefined) {
    placement = schemeOf(layout.scheme).place(layout.members, optionsOf(layout), layout.deal)
    PLACEMENTS.set(layout, placement)
  }
  return placement
}

/** The replicas of a key, primary first. */
export function ownersOf(layout: Layout, key: string): readonly NodeId[] {
  const known = OWNERS.get(layout)?.get(key)
  if (known !== undefined) return known
  const owners = placedOwners(layout, key)
  OWNERS.set(layout, (OWNERS.get(layout) ?? new Map<string, readonly NodeId[]>()).set(key, owners))
  return owners
}

function placedOwners(layout: Layout, key: string): readonly NodeId[] {
  const text = placedText(layout, key)
  const apart = layout.isSpread ? (layout.apart ?? 'host') : null
  const copies = copiesOf(placementOf(layout), hashOf(layout, text), text, layout.copies, apart)
  return copies.map((index) => layout.members[index]!.id)
}

/**
 * The partition key that determines where `key` is placed. An explicitly listed key or a salted key is its own
 * partition key.
 */
export function placedText({ partitionBy, posts, keys }: Layout, key: string): string {
  return keys !== undefined || key.includes('~') ? key : partitionText(key, partitionBy, posts)
}

export function hashOf({ salt }: Layout, text: string): number {
  return murmur3(text, salt)
}

/** Whether the node is a replica of the key in the current layout or, during rebalancing, the previous one. */
export function isOwner({ now, was }: View, node: NodeId, key: string): boolean {
  return ownersOf(now, key).includes(node) || (was !== null && ownersOf(was, key).includes(node))
}

/** The replicas of the key in the current and the previous layout, without duplicates. */
export function allOwners({ now, was }: View, key: string): readonly NodeId[] {
  const owners = ownersOf(now, key)
  if (was === null) return owners
  return [...owners, ...ownersOf(was, key).filter((node) => !owners.includes(node))]
}

/**
 * Counts the keys whose primary differs between two layouts, regardless of which setting or membership change caused
 * the difference.
 */
export function movesOfLayouts(before: Layout, now: Layout): Moves {
  const keys = keysOf(now)
  return movesOf(
    keys.length,
    (i) => ownersOf(before, keys[i]!)[0]!,
    (i) => ownersOf(now, keys[i]!)[0]!,
  )
}

export function isMember({ members }: Layout, node: NodeId): boolean {
  // The observer calls this after every event, and V8 does not optimize `some` on a frozen array.
  for (let i = 0; i < members.length; i++) if (members[i]!.id === node) return true
  return false
}

// Quorums.

export function quorumSizeOf(policy: Policy, copies: number): number {
  if (policy === 'one') return 1
  return policy === 'all' ? copies : Math.floor(copies / 2) + 1
}

/** The effective replication factor: the configured one, capped at the number of members. */
export function copiesIn({ copies, members }: Layout): number {
  return Math.min(copies, members.length)
}

/** Whether every read quorum intersects every write quorum, and any two write quorums intersect. */
export function hasOverlappingQuorums(layout: Layout): boolean {
  const copies = copiesIn(layout)
  const writes = quorumSizeOf(layout.writes, copies)
  return quorumSizeOf(layout.reads, copies) + writes > copies && 2 * writes > copies
}

/**
 * The size of the fencing quorum: the number of a key's previous replicas that must reply to a new replica in the new
 * epoch. Any set of this size intersects every old read and write quorum, so together the replicas in the set hold
 * every acknowledged write. Those replicas also reject requests from the old epoch, so no more quorums can form in the
 * old epoch.
 */
export function fencingQuorumOf(was: Layout): number {
  const copies = copiesIn(was)
  return copies - Math.min(quorumSizeOf(was.writes, copies), quorumSizeOf(was.reads, copies)) + 1
}

/**
 * Whether a key's existing replicas must also catch up, and not just its new replicas. This is needed if the old write
 * quorum tolerated more stale replicas than the new write quorum does.
 */
function mustAllCatchUp(was: Layout, now: Layout): boolean {
  const lacking = (layout: Layout) => copiesIn(layout) - quorumSizeOf(layout.writes, copiesIn(layout))
  return lacking(was) > lacking(now)
}

// Queries over many keys.

/**
 * Whether the layout has enough information to locate keys. False for a client's copy under the directory scheme,
 * because that copy lacks the partition table.
 */
export function canLocateKeys({ deal }: Layout): boolean {
  return deal === null || deal.owners.length > 0
}

/** Returns the nodes that must be queried to cover all matching keys. */
export function nodesFor(layout: Layout, query: QueryBy, of: string): readonly NodeId[] {
  const everyone = layout.members.map(({ id }) => id)
  if (!canLocateKeys(layout)) return everyone
  if (query === 'user' && layout.partitionBy === 'user') return [firstOwner(layout, of)]
  // The client can derive a user's region from the user id.
  if (query === 'user' && layout.partitionBy === 'region') return [firstOwner(layout, regionOfUser(of))]
  if (query === 'user') return everyone
  if (layout.partitionBy === 'day') return [firstOwner(layout, lastDay(layout))]
  if (layout.scheme !== 'ranges' || layout.partitionBy !== 'post') return everyone
  const { owners, starts = [''] } = layout.deal ?? { owners: everyone }
  const from = rangeOf(postName(firstRecent(layout.posts)), starts)
  return [...new Set(owners.slice(from))]
}

function firstOwner(layout: Layout, text: string): NodeId {
  return layout.members[placementOf(layout).owner(hashOf(layout, text), text)]!.id
}

function lastDay({ posts }: Layout): string {
  return partitionText(postName(posts - 1), 'day', posts)
}

/** A deeply frozen copy. Parts that are already frozen are shared. */
export function deepFrozenCopy<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  if (Array.isArray(value)) return Object.freeze(value.map(deepFrozenCopy)) as T
  const parts = Object.entries(value).map(([key, part]) => [key, deepFrozenCopy(part)])
  return Object.freeze(Object.fromEntries(parts)) as T
}

/** Whether this node takes over any of the store's initial keys. */
export function isOwedKeys(was: Layout, now: Layout, id: NodeId): boolean {
  return keysOf(now).some((key) => takesOver(was, now, id, key))
}

export function takesOver(was: Layout, now: Layout, id: NodeId, key: string): boolean {
  return ownersOf(now, key).includes(id) && (mustAllCatchUp(was, now) || !ownersOf(was, key).includes(id))
}
