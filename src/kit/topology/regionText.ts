// Recognizes common region names, and parses the latency between two regions.

import type { Distance } from './topology.ts'

const ZONE = /^(?:az|zone|rack)(?:[-_ ]?[a-f\d]+)?$|^[a-z]{2}-[a-z]+-?\d-?[a-f]$/i
const PLACES =
  'us|usa|eu|uk|ap|sa|na|apac|emea|east|west|north|south|central|europe|asia|america|africa|australia|india|japan|china|' +
  'brazil|canada|germany|ireland|virginia|ohio|oregon|california|frankfurt|dublin|london|paris|amsterdam|stockholm|' +
  'tokyo|seoul|singapore|sydney|mumbai|sao|nyc|sf|sfo|new[-_ ]york'
const REGION = new RegExp(
  `^(?:${PLACES})(?:[-_ ]?(?:east|west|north|south|central|coast|paulo|${PLACES}))*(?:[-_ ]?\\d)?$|` +
    '^(?:region|dc|datacenter|site)(?:[-_ ]?[a-f\\d])?$|^\\w+[-_ ](?:region|dc)$',
  'i',
)

/**
 * True for names that are recognized as regions even without brackets. Any other name can be made a region with the
 * `name[…]` syntax.
 */
export function isRegionName(name: string): boolean {
  return REGION.test(name) || ZONE.test(name)
}

/** True for a generated zone name, as created by "multi-az" or "3 zones". Such a zone is in no particular region. */
export function isUnnamedZone(name: string): boolean {
  return /^zone-[a-i]$/.test(name)
}

export const BETWEEN_ZONES_US = 2_000

/** Returns the default one-way latency between two regions, for use when the text does not specify a latency. */
export function defaultDistanceUs(a: string, b: string, betweenRegionsUs: number): number {
  const regionOf = (zone: string) => /^[a-z]{2}-[a-z]+-?\d/i.exec(zone)?.[0]
  return ZONE.test(a) && ZONE.test(b) && regionOf(a) === regionOf(b) ? BETWEEN_ZONES_US : betweenRegionsUs
}

const QUALIFIER = String.raw`(?:\b(?:rtt|round[- ]trip|ping|one[- ]way|latency|delay|cross[- ]region|inter[- ]region)\b[\s:=]*)*`
/** A pattern for "80ms", "80 ms RTT" or "latency: 40ms". */
export const LATENCY = String.raw`${QUALIFIER}\d+(?:\.\d+)?(?:us| ?(?:µs|ms|s))\b *${QUALIFIER.replace('\\s', ' ')}`

/** Parses a latency as a one-way time in µs. A round-trip time is halved. */
export function parseLatencyUs(text: string): number {
  const [, number, unit] = /(\d+(?:\.\d+)?)(us| ?(?:µs|ms|s)\b)/i.exec(text)!
  const us = Number(number) * ({ s: 1_000_000, ms: 1_000 }[unit!.trim().toLowerCase()] ?? 1)
  return Math.round(/rtt|round|ping/i.test(text) ? us / 2 : us)
}

const NAME = String.raw`\p{L}[\p{L}\p{N}_-]*?`
const LINK = `(?: *(?:<-+>|<=>|↔|-+>|→|--+|–|—|/) *| +(?:to|and|-) +| +)`
const PAIR = `(?<a>${NAME})(?:${LINK}(?<b>${NAME}))?`
const DISTANCE_FORMS = [
  String.raw`(?:(?:latency|rtt|ping) +)?(?:between +|from +)?${PAIR}(?: +is +| *[:=(] *| +)${LATENCY}\)?`,
  `${LATENCY}(?:between|from) +${PAIR}`,
  `(?<a>${NAME}) *<?-+ *${LATENCY}-+>? *(?<b>${NAME})`,
].map((form) => new RegExp(`^${form}$`, 'iu'))

/**
 * Parses a latency between two regions: "us <-> eu 80ms rtt", "us-eu: 40ms", "40ms between us and eu". Returns null
 * unless the text names two of `regions`.
 */
export function parseDistance(text: string, regions: readonly string[]): Distance | null {
  if (text.length > 120) return null
  const find = (name = '') => regions.find((region) => region.toLowerCase() === name.toLowerCase())
  for (const form of DISTANCE_FORMS) {
    const { a, b } = form.exec(text)?.groups ?? {}
    if (a === undefined) continue
    const splits = [...a.matchAll(/-/g)].map(({ index }) => [a.slice(0, index), a.slice(index + 1)])
    for (const [first, second] of (b === undefined ? splits : [[a, b]]).map((pair) => pair.map(find)))
      if (first && second) return { between: [first, second], us: parseLatencyUs(text.replace(a, '')) }
  }
  return null
}

/** Returns every unordered pair of regions, in list order. */
export function pairsOf(regions: readonly string[]): (readonly [string, string])[] {
  return regions.flatMap((a, i) => regions.slice(i + 1).map((b) => [a, b] as const))
}
