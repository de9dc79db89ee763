// Splits a sweep into shards for several machines, and merges the shards' results. The merged result is identical to
// the result of an unsharded sweep.

import * as v from 'valibot'
import { schemaErrorText } from '../document/schema.ts'
import { quoted } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'
import { combineAnswers, type Shard, type SweepAnswer } from './sweepAnswer.ts'

const MAX_SHARDS = 10_000

export function parseShard(text: string): Shard {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  if (index >= 1 && index <= count && count <= MAX_SHARDS) return { index, count }
  throw new BadInput(`--shard ${quoted(text)}: it must be i/n, like 2/8, with 1 ≤ i ≤ n ≤ ${MAX_SHARDS}`)
}

/**
 * Merges the results of all shards of one sweep, in any order. Throws if a shard is missing, repeated or from another
 * sweep.
 */
export function mergeSweeps(shards: readonly SweepAnswer[]): SweepAnswer {
  const first = shards[0]?.shard
  if (first === undefined || shards.some(({ shard }) => shard === undefined))
    throw new BadInput('only the results of a sweep with --shard can be merged')
  const seen = new Set<number>()
  for (const { index, count, sweep } of shards.map(({ shard }) => shard!)) {
    if (sweep !== first.sweep || count !== first.count)
      throw new BadInput(
        `shards ${first.index}/${first.count} and ${index}/${count} are from different sweeps: ` +
          'use the same target, seeds, options and number of shards',
      )
    if (seen.has(index)) throw new BadInput(`shard ${index}/${count} was given twice`)
    seen.add(index)
  }
  const missing = Array.from({ length: first.count }, (_, i) => i + 1).filter((index) => !seen.has(index))
  if (missing.length > 0)
    throw new BadInput(`missing shards: ${quoted(missing.join(', '))} of ${first.count}`)
  return combineAnswers(shards)
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const seed = v.pipe(v.string(), v.digits())
const link = v.nullable(v.string())
const optionalText = v.optional(v.string())

/**
 * The schema must list its fields in the same order as the printed JSON, because the parsed result has its fields in
 * schema order.
 */
const shardSchema = v.object({
  shard: v.object({ index: count, count: v.pipe(count, v.maxValue(MAX_SHARDS)), sweep: v.string() }),
  target: optionalText,
  guarantees: v.optional(v.array(v.string())),
  seeds: count,
  whole: v.boolean(),
  events: count,
  answered: count,
  harms: v.array(v.object({ kind: v.string(), title: v.string(), seeds: count, firstSeed: seed })),
  harmLinks: v.record(v.string(), link),
  violations: v.array(
    v.object({
      invariant: v.string(),
      seeds: count,
      firstSeed: seed,
      cluster: optionalText,
      sentence: v.string(),
      link,
      reproduce: optionalText,
    }),
  ),
  stuck: v.array(seed),
  stuckCluster: optionalText,
  stuckLink: v.optional(link),
  stuckReproduce: optionalText,
  truncated: count,
})

export function parseShardResult(file: string, text: string): SweepAnswer {
  const advice = 'Expected the output of `sweep --shard i/n --json`'
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new BadInput(`${file}: it is not JSON. ${advice}`)
  }
  const parsed = v.safeParse(shardSchema, value)
  if (!parsed.success) throw new BadInput(`${schemaErrorText(parsed.issues, file)}. ${advice}`)
  return parsed.output
}
