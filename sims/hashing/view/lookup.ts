// Explains how a layout finds a key's node: in general, and for the request in progress.

import type { RingPicture } from '../../../src/kit/index.ts'
import { hashOf, type Layout, ownersOf, placementOf } from '../layout.ts'
import { isRing } from '../placement/ring.ts'
import { schemeOf } from '../placement/schemes.ts'
import type { PictureView } from '../system.ts'

const MAX_LISTED_RANGES = 6

export function describeRule(
  { scheme, members, tokens, deal }: Layout,
  before: Layout | null,
): readonly [string, string] {
  if (scheme === 'modulo') {
    const was = before?.scheme === scheme ? before.members.length : members.length
    return [
      `hash(key) mod ${members.length}${was === members.length ? '' : ` (was mod ${was})`}`,
      members.map(({ id }, i) => `${i}→${id}`).join(', '),
    ]
  }
  if (scheme === 'ring')
    return ['Hash ring', tokens === 1 ? 'One position per node' : `${tokens} virtual nodes each`]
  if (deal?.starts !== undefined && deal.starts.length <= MAX_LISTED_RANGES)
    return [
      'Key ranges',
      deal.starts.map((start, i) => `from ${start || 'the start'} → ${deal.owners[i]}`).join('\n'),
    ]
  return [schemeOf(scheme).title, deal === null ? '' : `${deal.owners.length} partitions`]
}

/** Only for named keys: under a generated workload, lookups change too fast to read. */
export function describeLookup({ history }: PictureView, layout: Layout): Pick<RingPicture, 'lookup'> {
  const request = history.at(-1)
  const key = request?.outcome === 'pending' ? (layout.keys?.indexOf(request.key) ?? -1) : -1
  const steps = key < 0 ? null : lookupSteps(layout, request!.key)
  return steps === null ? {} : { lookup: { key, steps } }
}

function lookupSteps(layout: Layout, key: string): readonly [string, string] | null {
  const [hash, [owner], { length }] = [hashOf(layout, key), ownersOf(layout, key), layout.members]
  if (layout.scheme === 'modulo')
    return [`hash("${key}") = ${hash}`, `${hash} mod ${length} = ${hash % length} → node ${owner}`]
  if (!isRing(placementOf(layout))) return null
  return [`hash("${key}") = ${Math.floor((360 * hash) / 4_294_967_296)}°`, `Next node clockwise: ${owner}`]
}
