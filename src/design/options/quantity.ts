// Splits the text of an option into words and quantities ("10k rps", "1.5 s", "90%"), and writes quantities back.

import { parseSmallNumber, SMALL_NUMBER } from '../../kit/topology/grammar.ts'
import { memoize } from '../../kit/util/memoize.ts'
import { S } from '../../kit/util/time.ts'
import type { NumberType } from './spec.ts'

export interface Quantity {
  /** A plain 'number' can be a count or a fraction. No option accepts 'bytes'. */
  readonly type: 'number' | 'time' | 'rate' | 'share' | 'bytes'
  readonly value: number
}

export type Token = string | Quantity

const TIME_UNITS: readonly (readonly [pattern: string, us: number])[] = [
  ['us|µs|μs|microseconds?', 1],
  ['ms|msecs?|millis|milliseconds?', 1_000],
  ['s|secs?|seconds?', S],
  ['m|mins?|minutes?', 60 * S],
  ['h|hrs?|hours?', 3_600 * S],
  ['d|days?', 86_400 * S],
]
const SCALES: Readonly<Record<string, number>> = {
  k: 1e3,
  m: 1e6,
  b: 1e9,
  thousand: 1e3,
  million: 1e6,
  billion: 1e9,
}

const END = String.raw`(?![\p{L}\p{N}])`
const TIME = `(?:${TIME_UNITS.map(([pattern]) => pattern).join('|')})${END}`
const DIGITS = String.raw`\d{1,3}(?:[,_]\d{3})+(?!\d)|\d+(?:\.\d+)?|\.\d+`
const SCALE = 'thousand|million|billion|k|m|b'
const RATE_NOUNS =
  'requests?|reqs?|r|queries|ops|calls|events|messages|msgs?|jobs|transactions|tx|users|clicks|orders|uploads|(?<operation>reads|writes)'
const PER = String.raw`(?:(?:${RATE_NOUNS})\s*)?(?:/|per\s|an?\s)\s*(?<period>${TIME})`
const QUANTITY = new RegExp(
  String.raw`(?<digits>${DIGITS})\s*(?:(?<percent>%|percent)|(?<bytes>[kmgt]i?b${END})|` +
    String.raw`(?<rateScale>${SCALE})?\s*(?:(?<perSecond>[rqtw]ps${END})|(?<perMinute>[rq]pm${END})|${PER})|` +
    `(?<time>${TIME})|(?<scale>${SCALE})${END}|(?=x?${END}))`,
  'iuy',
)
const WORD = /[\p{L}\p{N}]+|[^\s=:_~'"`.-]/uy
const SPELLED_NUMBER = new RegExp(`^(?:${SMALL_NUMBER})$`)

function unitUs(unit: string): number {
  return TIME_UNITS.find(([pattern]) => new RegExp(`^(?:${pattern})$`, 'iu').test(unit))![1]
}

/** Removes the rounding error of a decimal product, so that "1.1k" is 1100. */
function removeRoundingError(value: number): number {
  return Number(value.toPrecision(14))
}

function quantityOf(groups: Readonly<Record<string, string | undefined>>, isCounted: boolean): Token[] {
  const { digits, percent, bytes, rateScale, perSecond, perMinute, period, operation, time, scale } = groups
  // "5m" is five minutes, but "5M" and "5m users" are five million.
  const isMillions = time === 'M' || (time === 'm' && isCounted)
  const factor = SCALES[(rateScale ?? scale ?? (isMillions ? 'm' : '')).toLowerCase()] ?? 1
  const value = removeRoundingError(Number(digits!.replace(/[,_]/g, '')) * factor)
  if (percent) return [{ type: 'share', value: removeRoundingError(value / 100) }]
  if (bytes) return [{ type: 'bytes', value }]
  if (time && !isMillions) return [{ type: 'time', value: Math.round(value * unitUs(time)) }]
  if (!(perSecond || perMinute || period)) return [{ type: 'number', value }]
  const seconds = perSecond ? 1 : perMinute ? 60 : unitUs(period!) / S
  const rate: Quantity = { type: 'rate', value: value / seconds }
  const word = perSecond?.toLowerCase() === 'wps' ? 'writes' : operation
  return word === undefined ? [rate] : [rate, stem(word)]
}

/** Converts a word to its lowercase singular, so that "1 worker" and "8 Workers" match the same spelling. */
function stem(word: string): string {
  const lower = word.toLowerCase()
  return lower.length < 4 ? lower : lower.replace(/ies$/, 'y').replace(/([^s])s$/, '$1')
}

const MAX_CACHED_TEXTS = 500

/** Cached, because the parser tries the same text against the options of several component kinds. */
export const tokenize = memoize(readTokens, MAX_CACHED_TEXTS)

function readTokens(text: string): readonly Token[] {
  const spaced = text
    // Spell out a minus sign, which would otherwise be skipped like a hyphen.
    .replace(/(^|[\s=:])-(?=\d)/g, '$1minus ')
    .replace(/(\p{Ll}{2})(\p{Lu}\p{Ll}|TTL)/gu, '$1 $2')
    .replace(/\b([nrwx]|rf)(?=\d)/gi, '$1 ')
    .replace(
      /(\d ?(?:[uµm]?s|secs?)) ?(?:each$|(?:\/|per) ?(?:job|req(?:uest)?|query|message|msg|document|image|file|item|event|call|page|video|task)$)/i,
      '$1',
    )
    .replace(/\b(?:about|around|roughly|approx\w*\.?) (?=\d)/gi, '')
    .replace(
      /([a-z])(?:_(ms|us|s|secs?|seconds)|(Ms))\s*[=:]\s*([\d.]+)/g,
      (_, last, unit, camel, digits) => `${last} ${digits}${unit ?? camel.toLowerCase()}`,
    )
    .replace(/(\d)\.(?=[a-z])/g, '$1')
    .replace(/\bw\/ /gi, 'with ')
    .replace(/(\d |max[ _])conns?\b/gi, '$1connections')
    .replace(/\beach (?=instance|server|node|pod)/i, 'per ')
    .replace(/^(\d+) of them$/i, '$1')
    .replace(/\b(?:once|twice)$/i, (word) => (/once/i.test(word) ? '1 time' : '2 times'))
    .replace(/\b([rqt]ps)\s*[=:]\s*([\d.,_]+[km]?)/gi, '$2 $1')
  const tokens: Token[] = []
  for (let at = 0; at < spaced.length;) {
    QUANTITY.lastIndex = WORD.lastIndex = at
    const quantity = QUANTITY.exec(spaced)
    const [word = ''] = quantity ?? WORD.exec(spaced) ?? []
    at += Math.max(1, word.length)
    const isCounted = /^\s*(?:dau|mau|user|key|entr|item|daily)/i.test(spaced.slice(at, at + 10))
    if (quantity !== null) tokens.push(...quantityOf(quantity.groups!, isCounted))
    else if (word !== '') tokens.push(stem(word))
  }
  return tokens
}

/** True if the text is only a rate with no keyword, such as "500 rps". */
export function isBareRate(text: string): boolean {
  const [first, ...rest] = tokenize(text)
  return rest.length === 0 && typeof first === 'object' && first.type === 'rate'
}

/**
 * Converts number words to quantities, as in "two replicas". This is separate from `tokenize` because the "two" in "two
 * choices" must stay a word.
 */
export function withSpelledNumbers(tokens: readonly Token[]): Token[] {
  const isNumber = (token: Token): token is string => typeof token === 'string' && SPELLED_NUMBER.test(token)
  return tokens.map((token) => (isNumber(token) ? { type: 'number', value: parseSmallNumber(token) } : token))
}

/** Formats a quantity so that `tokenize` parses the text back to exactly `value`. */
export function formatQuantity(type: NumberType, value: number): string {
  if (type === 'count') return abbreviate(value)
  if (type === 'share') return `${decimal(removeRoundingError(value * 100))}%`
  if (type === 'rate') return formatRate(value)
  const units = [
    ['h', 3_600 * S],
    ['min', 60 * S],
    ['s', S],
  ] as const
  const [unit, us] = units.find(([, each]) => value >= each && value % each === 0) ?? ['ms', 1_000]
  return value > 0 && value < 1_000 ? `${value}us` : `${value / us}${unit}`
}

function formatRate(perS: number): string {
  const periods = [
    ['s', 1],
    ['min', 60],
    ['h', 3_600],
    ['day', 86_400],
  ] as const
  const isShort = (value: number) => Number(value.toFixed(3)) === value
  const whole = periods.find(([, seconds]) => Math.round(perS * seconds) / seconds === perS)
  if (isShort(perS) || whole === undefined) return `${abbreviate(perS)} req/s`
  return `${Math.round(perS * whole[1])} req/${whole[0]}`
}

/** A row of six or more zeros is hard to read, so a round number of millions or billions gets a suffix. */
function abbreviate(value: number): string {
  const [suffix, scale] = value >= 1e9 ? ['B', 1e9] : ['M', 1e6]
  return value >= scale && value % (scale / 100) === 0 ? `${value / scale}${suffix}` : decimal(value)
}

function decimal(value: number): string {
  return String(value).includes('e') ? value.toFixed(20).replace(/0+$/, '') : String(value)
}
