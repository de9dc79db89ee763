// Finds the keys that are no longer on any storage node's disk.

import { keysOf, type Layout } from '../protocol/layout.ts'
import type { NodeView } from '../system.ts'

export function listLostKeys(nodes: readonly NodeView[], layout: Layout): string[] {
  const stores = nodes.filter((node) => node.process === 'store')
  return keysOf(layout).filter((key) => stores.every(({ disk }) => !(key in disk.data)))
}
