// Compares a store's disk with its cluster map: which keys it has and in what role, and which it should have but lacks.

import type { NodeId } from '../../../src/kit/index.ts'
import { keysOf, type Layout, ownersOf, type View } from '../protocol/layout.ts'
import { type Disk, isNewer, type Rec } from '../protocol/state.ts'
import type { NodeView, PictureView } from '../system.ts'

/** Ordered by how much each needs attention. A `leftover` is on a disk whose map assigns it to other nodes. */
export const COPY_STATES = [
  'lost',
  'missing',
  'incoming',
  'stale',
  'outgoing',
  'primary',
  'replica',
  'leftover',
] as const
export type CopyState = (typeof COPY_STATES)[number]

export interface Copy {
  readonly key: string
  readonly state: CopyState
  /** During rebalancing: the node that the key comes from, or goes to. */
  readonly from?: NodeId
  readonly to?: NodeId
}

/** Facts from the observer that no single node can know. */
export interface Verdicts {
  /** The latest cluster map, which says what a wiped disk should hold. Null if no disk was wiped. */
  readonly mapForWiped: View | null
  /** The latest acknowledged write of each key. */
  readonly acked: Readonly<Record<string, { readonly rec: Rec }>>
  isLost(key: string): boolean
}

export const NO_VERDICTS: Verdicts = { mapForWiped: null, acked: {}, isLost: () => false }

export function verdictsOf({ nodes, truth }: PictureView): Verdicts {
  const disks = nodes.flatMap((node) => (node.process === 'store' ? [node.disk] : []))
  return {
    mapForWiped: truth.wipes > 0 ? latestMap(nodes) : null,
    acked: truth.acked,
    // While the initial keys are being loaded, they are on no disk either.
    isLost: (key) =>
      (truth.firstKeyLoss !== null || Object.hasOwn(truth.acked, key)) &&
      disks.length > 0 &&
      disks.every(({ data }) => !Object.hasOwn(data, key)),
  }
}

/** The directory's map, or the newest one on a store if the directory has lost its disk. */
export function latestMap(nodes: readonly NodeView[]): View | null {
  const maps = nodes.flatMap((node) =>
    node.process === 'directory' || node.process === 'store' ? (node.disk.view ?? []) : [],
  )
  return maps.reduce<View | null>((best, map) => (best === null || map.epoch > best.epoch ? map : best), null)
}

export function listCopies(id: NodeId, { view, data }: Disk, verdicts: Verdicts): Copy[] {
  const map = view ?? verdicts.mapForWiped
  if (map === null) return []
  const keys = new Set([...keysOf(map.now), ...Object.keys(data), ...Object.keys(verdicts.acked)])
  const copies: Copy[] = []
  for (const key of keys) {
    if (Object.hasOwn(data, key)) copies.push(describeHeld(id, key, data[key]!, map, verdicts))
    else if (ownersOf(map.now, key).includes(id)) copies.push(describeAbsent(id, key, map, verdicts))
  }
  return copies
}

function describeHeld(id: NodeId, key: string, rec: Rec, { now, was }: View, { acked }: Verdicts): Copy {
  const isLeaving = was !== null && !ownersOf(now, key).includes(id)
  const rank = ownersOf(isLeaving ? was : now, key).indexOf(id)
  const role = rank < 0 ? 'leftover' : isLeaving ? 'outgoing' : rank === 0 ? 'primary' : 'replica'
  const to = isLeaving ? ownersOnlyIn(now, was, key)[0] : undefined
  const state = isNewer(acked[key]?.rec ?? null, rec) ? 'stale' : role
  return { key, state, ...(to !== undefined && { to }) }
}

function describeAbsent(id: NodeId, key: string, { was }: View, verdicts: Verdicts): Copy {
  if (verdicts.isLost(key)) return { key, state: 'lost' }
  if (was === null || ownersOf(was, key).includes(id)) return { key, state: 'missing' }
  // Any of several former owners may send the key.
  const [from, ...others] = ownersOf(was, key)
  return { key, state: 'incoming', ...(others.length === 0 && { from: from! }) }
}

function ownersOnlyIn(layout: Layout, other: Layout, key: string): NodeId[] {
  return ownersOf(layout, key).filter((id) => !ownersOf(other, key).includes(id))
}
