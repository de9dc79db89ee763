// The settings and schemes under which a guarantee does not apply, and why.

import { quorumSizeOf } from './protocol/layout.ts'
import { schemeOf } from './protocol/placement/schemes.ts'
import type { StoreSettings } from './settings.ts'

/**
 * With this many tokens per node, a node's share of the ring would have to be eight standard deviations above the mean
 * to reach twice its fair share.
 */
export const FAIR_TOKENS = 64

type Unless = (settings: StoreSettings) => string | null

export const whyNotFresh: Unless = (settings) => {
  const { copies, reads, writes, meanwhile, clientCacheUs } = settings
  const [r, w] = [quorumSizeOf(reads, copies), quorumSizeOf(writes, copies)]
  if (r + w <= copies || 2 * w <= copies) return `of ${copies} replicas, a read asks ${r} and a write ${w}`
  if (meanwhile === 'miss') return 'reads do not find keys that are moving'
  return clientCacheUs > 0 ? 'clients may read from their own cache' : null
}

export const whyNotLeast: Unless = (settings) => {
  const { moves, title } = schemeOf(settings.scheme)
  return moves === 'least' ? null : `${title} does not guarantee it`
}

export const whyNotFair: Unless = (settings) => {
  const { scheme, tokens } = settings
  if (scheme !== 'ring') return 'only a plain ring guarantees it'
  return tokens < FAIR_TOKENS ? `it takes ${FAIR_TOKENS} virtual nodes per node` : null
}

export const whyNoLoadLimit: Unless = (settings) =>
  settings.scheme === 'bounded' ? null : 'this scheme has no load limit'

export const whyNotApart: Unless = (settings) => {
  const { copies, isSpread } = settings
  if (copies < 2) return 'there is only one replica'
  return isSpread ? null : 'separate failure domains are off'
}
