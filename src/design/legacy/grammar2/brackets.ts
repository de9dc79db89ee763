// Interprets the text in a component's brackets or on an arrow: options, placements and kind names.

import {
  type Notice,
  note,
  ParseError,
  parseSmallNumber,
  SMALL_NUMBER,
  warning,
} from '../../../kit/topology/grammar.ts'
import { isRegionName } from '../../../kit/topology/regionText.ts'
import { nameProblem } from '../../../kit/topology/topology.ts'
import { quoted } from '../../../kit/util/result.ts'
import type { OptionValue } from '../../design.ts'
import { KINDS, type Kind, nounOf } from '../../kinds.ts'
import { isProduct, kindOfName, parseKind } from '../../kindWords.ts'
import { CALL_OPTIONS, CONSUMER_OPTIONS } from '../../options/calls.ts'
import { optionsOfKind } from '../../options/catalog.ts'
import { formatOption, formatValue, type Match, matchOptions, suggestOption } from '../../options/match.ts'
import { isBareRate, tokenize } from '../../options/quantity.ts'
import { checkValue, type OptionSpec } from '../../options/spec.ts'
import type { Fragment } from './fragment.ts'
import { rephrase } from './phrases.ts'
import { SHORTHANDS, UNMODELED } from './shorthands.ts'

export interface Setting extends Match {
  readonly source: Fragment
  /** For a call option, whether it applies to incoming or outgoing calls. Set only if the text says which. */
  readonly direction?: 'incoming' | 'outgoing'
}

export interface Site {
  readonly region: string
  /** Number of servers in this region; null if the component's servers are spread over its regions automatically. */
  readonly count: number | null
  readonly role: 'primary' | 'replica' | null
}

export interface Bracket {
  readonly settings: Setting[]
  readonly sites: Site[]
  readonly notices: Notice[]
}

const MAX_OPTION_LENGTH = 120
const MAX_REGIONS = 9

const specsByKind = new Map(
  KINDS.map(({ kind }) => {
    const own = [...optionsOfKind(kind), ...SHORTHANDS.filter(({ kinds }) => kinds.includes(kind))]
    return [kind, [...own, ...CALL_OPTIONS, ...(kind === 'service' ? CONSUMER_OPTIONS : [])]] as const
  }),
)

export function specFor(kind: Kind, key: string): OptionSpec {
  return specsByKind.get(kind)!.find((spec) => spec.key === key)!
}

/** Parses a component's bracket options. Throws at the first option that this kind does not support. */
export function parseBracket(options: readonly Fragment[], name: string, kind: Kind): Bracket {
  const bracket: Bracket = { settings: [], sites: [], notices: [] }
  for (const source of options) {
    const text = source.text.replace(/\s+/g, ' ')
    if (text.length > MAX_OPTION_LENGTH)
      throw new ParseError(`“${quoted(text)}” is too long for an option`, source, '')
    const isKnown =
      parseOption(text, source, kind, bracket) ||
      parseKind(text) !== null ||
      parseUnmodeled(text, name, kind, bracket) ||
      parseWithRemark(text, source, name, kind, bracket)
    if (isKnown) continue
    if (!isDescription(text)) throw unknownOption(source, name, kind)
    bracket.notices.push(warning(`“${text}” on ${name} is ignored: it is not an option.`, name))
  }
  bracket.settings.forEach(checkRange)
  return bracket
}

/**
 * Parses an option that has descriptive words before or after it, such as "1500 rps during exams", "Tomcat 200 threads"
 * or "bcrypt 250ms", and warns that those words are ignored. A bare duration followed by words, as in "80ms away", is
 * rejected because the words change the duration's meaning. Returns true on success.
 */
function parseWithRemark(
  text: string,
  source: Fragment,
  name: string,
  kind: Kind,
  bracket: Bracket,
): boolean {
  const specs = specsByKind.get(kind)!
  const words = text.split(' ')
  const cut = (at: number) => [words.slice(0, at).join(' '), words.slice(at).join(' ')] as const
  const remarksLast = words
    .slice(1)
    .map((_, i) => cut(words.length - i - 1))
    .filter(([option]) => tokenize(option).length > 1 || /ps|\/|per/i.test(option))
  const remarksFirst = words
    .slice(1)
    .map((_, i) => cut(i + 1))
    .map(([remark, option]) => [option, remark] as const)
  for (const [option, remark] of [...remarksLast, ...remarksFirst]) {
    const isQuantity =
      /\d/.test(option) &&
      !/^[\d.]+%?$/.test(option) &&
      (kind === 'service' || kind === 'store' || !/^[\d.]+ ?\w?s$/.test(option))
    const matches = isQuantity ? matchOptions(option, specs) : null
    if (
      matches === null ||
      !isDescription(remark) ||
      CHANGES_MEANING.test(remark) ||
      suggestOption(text, specs) !== null
    )
      continue
    bracket.settings.push(...matches.map((match) => ({ ...match, source })))
    const reading = matches
      .map(({ spec, value }) => (spec.key === 'count' ? `x${value}` : formatOption(spec, value)))
      .join(', ')
    bracket.notices.push({
      ...warning(`“${text}” on ${name} is read as “${reading}”. The other words are ignored.`, name),
      option: matches[0]!.spec.key,
    })
    return true
  }
  return false
}

const CHANGES_MEANING =
  /\b(?:no|not|never|per|each|total|reads?|writes?|min|max|avg|average|less|more|over|under|every|after|rtt|ping|network)\b/i
const ALL_SPECS = [...new Set([...specsByKind.values()].flat())]

/**
 * True for purely descriptive text, such as "long polling" or "images". Such text matches no option of any component
 * kind and is not a misspelled option.
 */
export function isDescription(text: string): boolean {
  return (
    /^\p{L}[\p{L} /'’.!?-]+$/u.test(text) &&
    [text, `${text} 1`, `${text} 1s`].every((words) => matchOptions(words, ALL_SPECS) === null) &&
    suggestOption(text, ALL_SPECS) === null
  )
}

function parseOption(text: string, source: Fragment, kind: Kind, bracket: Bracket): boolean {
  const [, direction, rest = text] = /^(incoming|outgoing) (.+)/i.exec(text) ?? []
  const specs = direction === undefined ? specsByKind.get(kind)! : CALL_OPTIONS
  const matches = matchOptions(rephrase(rest, kind), specs) ?? matchOptions(rest, specs)
  const directed = direction && { direction: direction.toLowerCase() as 'incoming' | 'outgoing' }
  if (matches !== null) bracket.settings.push(...matches.map((match) => ({ ...match, source, ...directed })))
  if (matches !== null || parsePlacement(text, source, kind, bracket)) return true
  const parts = text.split(/ ?\+ ?| and | with /)
  return parts.length > 1 && parts.every((part) => parseOption(part, source, kind, bracket))
}

const REGION_NAME = String.raw`[\p{L}_][\p{L}\p{N}_]*(?:-[\p{L}\p{N}_]+)*`
const SITE = new RegExp(
  String.raw`^(?:(.*?) ?(?:\bin |@ ?|\bacross |\bregions? ?[=:] ?))?(${REGION_NAME}(?:(?: and | ?[/&] ?)${REGION_NAME})*)$`,
  'iu',
)
const NOT_A_PLACE =
  /memory$|\bin (?:parallel|sequence|series|order|batch(?:es)?|background|process|total|front)$/i
const SPREAD = new RegExp(
  `^(?:(.*?) ?\\b(?:in|across|over) )?(${SMALL_NUMBER}|multi)[ -](az|zone|availability zone|region|dc|data ?center)s?$`,
  'i',
)

/**
 * Parses a placement such as "in eu", "2 in us", "primary in eu", "us-east-1" or "across 3 zones". Returns true on
 * success.
 */
function parsePlacement(text: string, source: Fragment, kind: Kind, bracket: Bracket): boolean {
  const spread = SPREAD.exec(text)
  const site = spread ?? SITE.exec(text)
  if (site === null || NOT_A_PLACE.test(text)) return false
  const regions =
    spread === null ? site[2]!.split(/ and | ?[/&] ?/) : numberRegions(spread[2]!, spread[3]!, source)
  const head = site[1] ?? ''
  if (regions.some(isProduct)) return false
  if (spread === null && site[1] === undefined && !regions.every(isRegionName)) return false
  const problem = regions.map(nameProblem).find((found) => found !== null)
  if (problem) throw new ParseError(problem, source, '')
  if (kind === 'store' && /^(?:failover )?manager$/i.test(head)) {
    bracket.settings.push({ spec: specFor(kind, 'managerRegion'), value: regions[0]!, source })
    return true
  }
  if (/^[1-9]\d*$/.test(head) && regions.length === 1) {
    bracket.sites.push({ region: regions[0]!, count: Number(head), role: null })
    return true
  }
  const inner: Bracket = { settings: [], sites: [], notices: [] }
  if (head !== '' && ((/\+| and /.test(head) && kind !== 'store') || !parseOption(head, source, kind, inner)))
    return false
  if (inner.sites.length > 0) return false
  const amount = (...keys: string[]) =>
    inner.settings
      .filter(({ spec }) => keys.includes(spec.key))
      .reduce((sum, { value }) => sum + Number(value), 0)
  const count = regions.length === 1 ? amount('count', 'nodes', 'primary', 'replicas') : 0
  const role = amount('primary') > 0 ? 'primary' : amount('replicas') > 0 ? 'replica' : null
  if (role === 'replica' && regions.length > 1)
    bracket.sites.push(
      ...regions.map(
        (region): Site => ({ region, count: Math.ceil(amount('replicas') / regions.length), role }),
      ),
    )
  else bracket.sites.push(...regions.map((region): Site => ({ region, count: count || null, role })))
  bracket.settings.push(
    ...inner.settings.filter(({ spec }) => count === 0 || !['count', 'nodes'].includes(spec.key)),
  )
  return true
}

function numberRegions(amount: string, unit: string, source: Fragment): string[] {
  const isZone = /az|zone/i.test(unit)
  const count = /multi/i.test(amount) ? 2 : parseSmallNumber(amount)
  if (count < 1 || count > MAX_REGIONS)
    throw new ParseError(`A component can span 1 to ${MAX_REGIONS} regions`, source, '3 regions')
  return Array.from({ length: count }, (_, i) => (isZone ? `zone-${'abcdefghi'[i]}` : `region-${i + 1}`))
}

function parseUnmodeled(text: string, name: string, kind: Kind, { notices }: Bracket): boolean {
  const found = UNMODELED.find(({ pattern, kinds }) => kinds.includes(kind) && pattern.test(text))
  if (found?.reason)
    notices.push({
      ...warning(`“${text}” on ${name} is ignored: ${found.reason}.`, name),
      ...(found.code && { code: found.code, option: text }),
    })
  return found !== undefined
}

export function checkRange({ spec, value, source }: Setting): void {
  const problem = checkValue(spec, value)
  if (problem === null) return
  const [min, max] = [spec.min, spec.max].map((limit) => formatOption(spec, limit))
  const nearest = formatOption(spec, Math.min(spec.max, Math.max(spec.min, Math.round(Number(value)) || 0)))
  const demand = problem === 'type' ? 'be a whole number' : `be between “${min}” and “${max}”`
  const isShorthand = SHORTHANDS.includes(spec)
  throw new ParseError(
    `“${quoted(source.text)}” must ${isShorthand ? `be a whole number from ${formatValue(spec, spec.min)}` : demand}`,
    source,
    nearest,
  )
}

function unknownOption(source: Fragment, name: string, kind: Kind): ParseError {
  const text = quoted(source.text)
  const owners = KINDS.filter(
    (other) => matchOptions(rephrase(source.text, other.kind), optionsOfKind(other.kind)) !== null,
  )
  // Many component kinds support the generic server options. Suggest another kind only if at most two kinds support
  // this option.
  const owner = owners.length < 3 ? owners[0] : undefined
  if (owner !== undefined && !/^[\d.]+$/.test(text)) {
    const subject = owner.kind === 'users' ? 'users' : `a ${nounOf(owner.kind)}`
    const own = kind === 'users' ? 'generates the load' : `is read as a ${nounOf(kind)}`
    return new ParseError(
      `“${text}” is an option of ${subject}, but ${name} ${own}. Remove it, or write ${name}:${owner.kind}`.replace(
        'a event',
        'an event',
      ),
      source,
      '',
    )
  }
  return unknownAmong(
    source,
    name,
    specsByKind.get(kind)!.filter((spec) => !SHORTHANDS.includes(spec)),
    kind,
  )
}

export function unknownAmong(
  source: Fragment,
  subject: string,
  specs: readonly OptionSpec[],
  kind: Kind,
): ParseError {
  const suggestion = suggestOption(source.text, specs)
  const basic = specs.filter(({ basicFor }) => basicFor?.includes(kind)).slice(0, 4)
  const examples = (basic.length > 0 ? basic : specs).map(
    (spec) => `“${formatOption(spec, exampleOf(spec))}”`,
  )
  const advice =
    suggestion === null ? `Options include ${examples.join(', ')}` : `Did you mean “${suggestion}”?`
  return new ParseError(
    `Unknown option “${quoted(source.text)}” for ${subject}. ${advice}`,
    source,
    suggestion ?? '',
  )
}

const EXAMPLES: Readonly<Record<string, number>> = { count: 3, time: 500_000, rate: 500, share: 0.1 }

function exampleOf({ type, choices }: OptionSpec): Setting['value'] {
  return EXAMPLES[type] ?? choices.at(type === 'choice' ? 1 : 0)!.value
}

/**
 * Merges settings into an options record. If an option is set twice, the later value wins, but an explicit value always
 * overrides a value that the parser assumed.
 */
export function collectOptions(
  settings: readonly Setting[],
  name: string,
  notices: Notice[],
): Record<string, OptionValue> {
  const options: Record<string, OptionValue> = {}
  const isExplicit = (key: string) => settings.some(({ spec, isAssumed }) => spec.key === key && !isAssumed)
  for (const { spec, value, source, isAssumed } of settings) {
    if (isAssumed && isExplicit(spec.key)) continue
    if (spec.key === 'capacity' && isBareRate(source.text))
      notices.push(note(`“${source.text}” on ${name} is read as the capacity of one server.`, name))
    if (spec.key === 'rateLimit' && kindOfName(name) === 'balancer' && isBareRate(source.text))
      notices.push(
        note(`“${source.text}” on ${name} is read as a rate limit. Give the load to the users.`, name),
      )
    if (isAssumed && spec.key !== 'undelayed')
      notices.push(
        note(
          `“${source.text}” on ${name} is read as ${spec.key === 'serviceUs' ? 'a mean of ' : ''}“${formatOption(spec, value)}”.`,
          name,
        ),
      )
    const before = options[spec.key] ?? value
    if (before !== value)
      notices.push({
        ...warning(
          `${name} has both “${formatOption(spec, before)}” and “${formatOption(spec, value)}”. The second one applies.`,
          name,
        ),
        option: spec.key,
      })
    options[spec.key] = value
  }
  return options
}
