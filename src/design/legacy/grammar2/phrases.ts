// Rewrites compound phrases in a component's brackets as plain options.

import { parseSmallNumber, SMALL_NUMBER } from '../../../kit/topology/grammar.ts'
import { isCacheKind, isRouterKind, type Kind } from '../../kinds.ts'
import { tokenize } from '../../options/quantity.ts'

const PAIR = /^(?:active[- /](?:passive|standby)|ha(?: pair)?|high(?:ly)? availab\w+)$/i
const REPLICA = '(?:replica|standby|follower|secondar(?:y|ie)|slave)'
const REPLICA_PHRASE = new RegExp(
  `(?:\\b(${SMALL_NUMBER}) ?x? )?\\b((?:(?:a?sync(?:hronous)?|semi-?sync|read|hot)[ -])*)${REPLICA}(s?)(?![\\w=:]| (?:lag|reads))`,
  'gi',
)

export function rephrase(text: string, kind: Kind): string {
  if (kind === 'users') return rephraseMix(text)
  if (isCacheKind(kind) || isRouterKind(kind))
    return rephraseLatency(
      text.replace(RANGE, averageRange).replace(/(hash\w*) (?:on|by) (?!key)\w+$/i, '$1'),
      kind,
    )
  if (kind === 'service')
    return text
      .replace(RANGE, averageRange)
      .replace(/^(\d+) ?\+ ?(\d+)$/, (_, active, spare) => `x${Number(active) + Number(spare)}`)
      .replace(/^0?1 ?(?:-|\.\.) ?(\d+)$/, 'x$1')
      .replace(/^single[- ]threaded$/i, '1 worker')
      .replace(
        /^(?:(?:auto-? ?scal\w*|hpa|asg|scales?)[ :=]*)?(?:from )?(\d+) ?(?:-|–|\.\.|to) ?(\d+)(?: (?:server|instance|replica|pod)s)?$/i,
        'min $1 + max $2',
      )
  if (kind !== 'store') return text
  return text
    .replace(/(replicas?) (?:per shard|each)$/i, '$1')
    .replace(RANGE, averageRange)
    .replace(/^sharded (?:x ?(\d+)|(\d+) ?x)$/i, '$1$2 shards')
    .replace(/^(?:(\d+)[- ](?:node|member) )?replica ?set$/i, (_, nodes) =>
      nodes ? `${Math.max(0, nodes - 1)} replicas` : 'replicas',
    )
    .replace(PAIR, '1 replica')
    .replace(/\breader(s?)\b/i, 'read replica$1')
    .replace(/(shard(?:ed|s)|partitioned) (?:by|on) [a-z_ ]+$/i, '$1')
    .replace(/^(read[ _-]?replicas?) ?[=:] ?(\d+)$/i, '$2 read replicas')
    .replace(/(primary|master|leader)[-/]/i, '$1 ')
    .replace(REPLICA_PHRASE, (_, count, adjectives: string, plural) => {
      const others = adjectives.replace(/hot[ -]/i, '').replace(/read[ -]/i, 'replica reads ')
      return `${count ? `${parseSmallNumber(count)} replicas` : plural ? 'replicated' : '1 replica'} + ${others}`
    })
}

/** Matches a range such as "10-20ms". Only a mean can be configured, so a range is replaced by its midpoint. */
const RANGE = /^((?:latency|takes|hit(?: rat\w+)?)?[ :=~]*)([\d.]+) ?(?:-|–|to) ?([\d.]+) ?(m?s\b|%)/i

function averageRange(_: string, word: string, low: string, high: string, unit: string): string {
  return `${word}${Number(((Number(low) + Number(high)) / 2).toFixed(6))}${unit}`
}

/**
 * On a cache, a bare duration up to this limit is read as a latency rather than a TTL, as in "redis (2ms)". No real TTL
 * is this short.
 */
const MAX_CACHE_LATENCY_US = 20_000

function rephraseLatency(text: string, kind: Kind): string {
  const [time, ...rest] = tokenize(text)
  const isTime = rest.length === 0 && typeof time === 'object' && time.type === 'time'
  return isTime && (isRouterKind(kind) || time.value <= MAX_CACHE_LATENCY_US) ? `latency ${text}` : text
}

/**
 * Rewrites workload phrases as plain options. For example, "100:1 read/write" and "read-heavy" become a percentage of
 * writes.
 */
export function rephraseMix(text: string): string {
  const [, first, second] = /(\d+) ?[:/] ?(\d+)/.exec(text) ?? []
  if (
    first !== undefined &&
    /^[\d:/= ]*(?:r|reads?)[ :/-]*(?:to[ -])?(?:w|writes?)(?: ratio| mix)?[\d:/= ]*$/i.test(text)
  )
    return `${((100 * Number(second)) / (Number(first) + Number(second))).toFixed(2)}% writes`
  return text
    .replace(
      /^([\d.]+ ?[km]) (?:cars|vehicles|devices|sensors|phones|players|riders|drivers|customers|subscribers|accounts)$/i,
      '$1 users',
    )
    .replace(/^(?!health|check)(?:\w+ ){1,2}(?=every )/i, '')
    .replace(/read[- ]heavy/i, '5% writes')
    .replace(/write[- ]heavy/i, '80% writes')
    .replace(/^read[- ]only$/i, '0% writes')
}
