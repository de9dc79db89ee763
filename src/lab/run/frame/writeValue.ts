// Gives a write from the menu a value that tells it apart from other writes.

import type { World } from '../../../engine/world.ts'
import type { Order } from '../../../kit/engineTypes.ts'

/** The workload's values count up from 1, as the menu's do. It reaches an offset value only about 100 writes later. */
const WORKLOAD_OFFSET = 100

export function withDistinctValue(order: Order, { settings, interventions }: World): Order {
  if (order.name !== 'write' || typeof order.value !== 'number' || !settings.workloadEveryUs) return order
  // A write that waits in its client's queue is not in the history yet.
  const taken = new Set(interventions.map(({ do: each }) => each.kind === 'tell' && each.order.value))
  let value = order.value + WORKLOAD_OFFSET
  while (taken.has(value)) value++
  return { ...order, value }
}
