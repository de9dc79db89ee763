// Compares a storage node's disk with the node's cluster map, to find which keys the node holds, its role for each key,
// and which keys are missing.

import type { NodeId } from '../../../src/kit/index.ts'
import { keysOf, type Layout, ownersOf, type View } from '../protocol/layout.ts'
import { type Disk, isNewer, type Rec } from '../protocol/state.ts'
import type { NodeView, PictureView } from '../system.ts'

/**
 * The states of a key's copy, most urgent first. A `leftover` is still on a node's disk although that node's cluster
 * map assigns the key to other nodes.
 */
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
  /** During rebalancing, the node that is sending the key (`from`) or receiving it (`to`). */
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
    // A key is lost if no disk has it, but the initial keys are also on no disk until they are loaded. So additionally
    // require that a write to the key was acknowledged, or that the observer has already recorded some key loss.
    isLost: (key) =>
      (truth.firstKeyLoss !== null || Object.hasOwn(truth.acked, key)) &&
      disks.length > 0 &&
      disks.every(({ data }) => !Object.hasOwn(data, key)),
  }
}

/**
 * Returns the directory's cluster map. If the directory has lost its disk, returns the newest map on any storage node.
 */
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
  // If the key had several previous owners, any of those owners may send the key, so `from` is omitted.
  const [from, ...others] = ownersOf(was, key)
  return { key, state: 'incoming', ...(others.length === 0 && { from: from! }) }
}

function ownersOnlyIn(layout: Layout, other: Layout, key: string): NodeId[] {
  return ownersOf(layout, key).filter((id) => !ownersOf(other, key).includes(id))
}
