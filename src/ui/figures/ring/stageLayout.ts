// Decides how the ring and the node cards share the stage, and which nodes get a card.

import type { ClusterPicture } from '../../../kit/pictures/picture.ts'
import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'
import type { Size } from '../shared/geometry.ts'
import { planStage } from '../stage/plan.ts'
import { hasNamedKeys } from './namedKeys.ts'
import { isRebalance } from './ringGeometry.ts'

/** `single` shows either the ring or the cards, with a control to switch between them. `alone` has no cards. */
export type RingLayout =
  { readonly kind: 'beside' | 'above'; readonly ringPx: number } | { readonly kind: 'single' | 'alone' }

export interface LayoutNeeds {
  /** Set in the sandbox, where tools act on the cards, so the cards take priority over the ring. */
  readonly prefersCards: boolean
  /** Set if a lesson's step is about a part of a card, which the smallest cards leave out. */
  readonly needsCardParts?: boolean
  readonly isLarge: boolean
  /** Half a stage is too small to share between the ring and the cards. */
  readonly isCompared?: boolean
}

const MIN_BESIDE_WIDTH_PX = 720
const MIN_ABOVE_HEIGHT_PX = 480
const ABOVE_SHARE = 0.42
const RING_WIDTH = { minPx: 300, share: 0.38, perHeight: 1.1 }

export function hasNoCards({ nodes }: ClusterPicture): boolean {
  return nodes.every(({ isUnused }) => isUnused)
}

export function chooseRingLayout(
  ring: RingPicture,
  cluster: ClusterPicture,
  size: Size,
  needs: LayoutNeeds,
): RingLayout {
  if (hasNoCards(cluster)) return { kind: 'alone' }
  if (needs.isCompared) return { kind: 'single' }
  const { width, height } = size
  const isNamed = hasNamedKeys(ring)
  if (width < MIN_BESIDE_WIDTH_PX) {
    return height < MIN_ABOVE_HEIGHT_PX || needs.needsCardParts
      ? { kind: 'single' }
      : { kind: 'above', ringPx: Math.round(height * ABOVE_SHARE) }
  }
  // If there are too many keys to name, load bars go beside the ring, so the ring's pane needs more width.
  const usefulPx = height * RING_WIDTH.perHeight * (isNamed ? 1 : 2)
  const widePx = Math.round(Math.max(RING_WIDTH.minPx, Math.min(width * RING_WIDTH.share, usefulPx)))
  if (!isNamed) return { kind: 'beside', ringPx: widePx }
  // Prefer a ring width that leaves room for full-size cards, because smaller cards do not list the node's keys.
  // Partition walls are ignored here, so that a partition does not change the layout.
  const keepsFullCards = (ringPx: number) =>
    planStage(
      { ...cluster, walls: [] },
      { width: width - ringPx, height },
      { isLarge: needs.isLarge, isStill: false },
    ).density === 'full'
  const ringPx = [widePx, RING_WIDTH.minPx].find(keepsFullCards)
  if (ringPx === undefined && needs.prefersCards && keepsFullCards(0)) return { kind: 'single' }
  return { kind: 'beside', ringPx: ringPx ?? widePx }
}

/**
 * Removes the cards of idle spare nodes. A spare node keeps its card while it has a fault, or if keys were moved off it
 * in the latest rebalance.
 */
export function withoutIdleSpares(cluster: ClusterPicture, ring: RingPicture): ClusterPicture {
  const involved = ring.nodes.filter(
    ({ isMember, keysBefore }) => isMember || (isRebalance(ring) && keysBefore),
  )
  const nodes = cluster.nodes.filter(
    ({ id, isOutside, status, badges }) =>
      !isOutside || status !== 'up' || badges.length > 0 || involved.some((node) => node.id === id),
  )
  const { map } = cluster
  const isShown = ({ id }: { readonly id: string }) => nodes.some((node) => node.id === id)
  return { ...cluster, nodes, ...(map && { map: { ...map, nodes: map.nodes.filter(isShown) } }) }
}
