// Key placement (Dynamo §4.2, §4.3). Nodes form a ring in topology order, and a key is stored on the N nodes starting
// at the key's position. The remaining nodes are fallbacks for unreachable replicas (§4.6).

import type { NodeId } from '../../../src/kit/index.ts'

/** A deterministic 32-bit string hash. A single character hashes to its character code. */
export function hashOf(text: string): number {
  let hash = 0
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) >>> 0
  return hash
}

/**
 * The ring, rotated to start at the key's position. The first N nodes are the key's home replicas and the rest are
 * fallbacks.
 */
function ringFromKey(ring: readonly NodeId[], key: string): readonly NodeId[] {
  const place = hashOf(key) % ring.length
  return ring.map((_, i) => ring[(place + i) % ring.length]!)
}

/** The key's preference list, which consists of its home replicas (§4.3). */
export function preferenceList(ring: readonly NodeId[], key: string, copies: number): readonly NodeId[] {
  return ringFromKey(ring, key).slice(0, copies)
}

/** §4.6: the key's fallback nodes, in order of preference. */
export function fallbackNodesFor(ring: readonly NodeId[], key: string, copies: number): readonly NodeId[] {
  return ringFromKey(ring, key).slice(copies)
}
