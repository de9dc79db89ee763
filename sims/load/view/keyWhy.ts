// Explains why a read missed the cache.

import { type CachePlan, cachePlan } from '../../../src/design/plan.ts'
import { nameKey } from '../../../src/design/rowKeys.ts'
import { formatThousands, milliseconds, type WhyNotQuestion } from '../../../src/kit/index.ts'
import type { MissReason } from '../model/caching/entries.ts'
import type { PictureNode } from '../system.ts'

export function whyMissed(node: PictureNode<'cache'>): readonly WhyNotQuestion[] {
  const { missed } = node.memory!
  if (missed === null) return []
  const say = REASONS[missed.why](node.id, nameKey(missed.key), cachePlan(node))
  return [
    {
      id: `missed ${node.id}`,
      ask: `Why was request ${missed.n} a miss at ${node.id}?`,
      about: { node: node.id },
      answer: {
        say,
        facts: [{ holds: false, text: `${node.id} had a valid entry for key ${nameKey(missed.key)}` }],
        rule: null,
      },
    },
  ]
}

const REASONS: Readonly<Record<MissReason, (node: string, key: string, plan: CachePlan) => string>> = {
  absent: (node, key, { size, sample }) =>
    size > 0
      ? `${node} keeps the ${sample ? formatThousands(size) : size} most recently used keys, and key ${key} was not among them`
      : `${node} had not cached key ${key} yet`,
  stale: (_, key, { ttlUs }) =>
    `The entry for key ${key} was older than its TTL of ${milliseconds(ttlUs)} ms`,
  written: (node, key) => `A write invalidated key ${key} in ${node}`,
  longTail: (node, _, { hitRate = 1 }) =>
    `${node} is set to hit ${Number((hitRate * 100).toFixed(2))}% of reads, and this was one of the others`,
}
