// Matches the text of an option against the spellings in the catalog, and writes an option in its standard spelling.

import { group } from 'd3-array'
import { nearest } from '../../kit/util/suggestions.ts'
import type { OptionValue } from '../design.ts'
import { formatQuantity, type Quantity, type Token, tokenize, withSpelledNumbers } from './quantity.ts'
import type { NumberType, OptionSpec } from './spec.ts'

export interface Match {
  readonly spec: OptionSpec
  readonly value: OptionValue
  /** Set if the value is an estimate or a default, not a value stated in the text. */
  readonly isAssumed?: true
}

interface Form {
  readonly spelling: string
  readonly words: readonly string[]
  readonly exact: string
  readonly loose: string
  /** Builds the match for the given quantity. Returns null if the quantity has the wrong unit. */
  readonly read: (quantity: Quantity | undefined) => Match | null
}

const FILLERS = new Set(
  'of at after every each a an the is to from for on interval strategy algorithm algo policy mode'.split(' '),
)
const CONNECTORS = new Set(['+', '&', '/', 'x', '×', '*', 'with', 'and', 'plus', 'each', 'per shard'])
const MAX_TOKENS = 16

const wordOf = (token: Token): string => (typeof token === 'string' ? token : '#')
const looseKey = (words: readonly string[]): string =>
  words
    .filter((word) => !FILLERS.has(word))
    .sort()
    .join(' ')

function defineForm(spelling: string, read: Form['read']): Form {
  const words = tokenize(spelling).map((token) => (typeof token === 'string' ? token : `#${token.value}`))
  return { spelling, words, exact: words.join(' '), loose: looseKey(words), read }
}

/**
 * Returns the quantity's value for this option, or null if the unit does not fit. A unitless number is always accepted
 * as a count. The number is accepted as a fraction or a per-second rate only if it comes with a keyword.
 */
function valueFor({ type }: OptionSpec, spelling: string, { type: unit, value }: Quantity): number | null {
  if (unit !== 'number') return unit === type ? value : null
  if (type === 'count') return value
  return (type === 'share' && spelling !== '#') || (type === 'rate' && /^(?!max)\w.* #$/.test(spelling))
    ? value
    : null
}

const formsBySpec = new WeakMap<OptionSpec, readonly Form[]>()

function formsOf(spec: OptionSpec): readonly Form[] {
  if (!spec.isInGrammar2) return []
  const known = formsBySpec.get(spec)
  if (known !== undefined) return known
  const fixed = (spellings: readonly string[], match: Omit<Match, 'spec'>) =>
    spellings.map((spelling) => defineForm(spelling, () => ({ spec, ...match })))
  const numeric = (spellings: readonly string[], convert = (value: number) => value, reported?: 'assumed') =>
    spellings.map((spelling) =>
      defineForm(spelling, (quantity) => {
        const value = quantity === undefined ? null : valueFor(spec, spelling, quantity)
        return value === null ? null : { spec, value: convert(value), ...(reported && { isAssumed: true }) }
      }),
    )
  const { bare, derived } = spec
  const forms = [
    ...(spec.type === 'region' ? [] : numeric(spec.spellings)),
    ...spec.choices.flatMap(({ spellings, value }) => fixed(spellings, { value })),
    ...fixed(spec.zeroSpellings, { value: 0 }),
    ...(bare ? fixed(bare[0].split('|'), { value: bare[1], isAssumed: true }) : []),
    ...(derived ? numeric(derived[0].split('|'), derived[1], derived[2]) : []),
  ]
  formsBySpec.set(spec, forms)
  return forms
}

/** The forms of a list of options, by their exact and their loose wording. */
type FormIndex = Readonly<Record<'exact' | 'loose', ReadonlyMap<string, readonly Form[]>>>

const indexesBySpecs = new WeakMap<readonly OptionSpec[], FormIndex>()

function indexForms(specs: readonly OptionSpec[]): FormIndex {
  const known = indexesBySpecs.get(specs)
  if (known !== undefined) return known
  const forms = specs.flatMap(formsOf)
  const looseForms = forms.filter(({ words, loose }) =>
    words.length === 1 ? loose !== '#' : loose.includes(' '),
  )
  const index = {
    exact: group(forms, ({ exact }) => exact),
    loose: group(looseForms, ({ loose }) => loose),
  }
  indexesBySpecs.set(specs, index)
  return index
}

/**
 * Matches the tokens as one phrase. Exact wording takes priority over a match that ignores word order and filler words,
 * so that "breaker at 1" and "breaker of 1" stay distinct.
 */
function matchPhrase(tokens: readonly Token[], forms: FormIndex): Match | null {
  const quantities = tokens.filter((token) => typeof token !== 'string')
  if (quantities.length > 1) return null
  const words = tokens.map(wordOf)
  const [exact, loose] = [words.join(' '), looseKey(words)]
  const literal = exact.replace('#', `#${quantities[0]?.value}`)
  for (const candidates of [forms.exact.get(literal), forms.exact.get(exact), forms.loose.get(loose)])
    for (const form of candidates ?? []) {
      const match = form.read(quantities[0])
      if (match !== null) return match
    }
  return null
}

/**
 * Splits the tokens into the fewest matching phrases, or returns null. Examples: "primary + 2 replicas", "N=3 R=2 W=2",
 * "3 retries with backoff".
 */
function matchSequence(tokens: readonly Token[], forms: FormIndex): Match[] | null {
  const best: (Match[] | null)[] = [[]]
  for (let end = 1; end <= tokens.length; end++) {
    best[end] = CONNECTORS.has(wordOf(tokens[end - 1]!)) ? best[end - 1]! : null
    for (let start = 0; start < end; start++) {
      const before = best[start]
      if (!before || (best[end] && best[end]!.length <= before.length + 1)) continue
      const phrase = tokens.slice(start, end)
      const match = isLoneQuantity(phrase) && tokens.length > 1 ? null : matchPhrase(phrase, forms)
      if (match !== null) best[end] = [...before, match]
    }
  }
  return best[tokens.length]?.length ? best[tokens.length]! : null
}

/**
 * True if the phrase is a single quantity other than a rate. Such a quantity probably belongs to the neighboring words:
 * the duration in "retry 100ms" is not a service time.
 */
function isLoneQuantity([first, ...rest]: readonly Token[]): boolean {
  return rest.length === 0 && typeof first !== 'string' && first!.type !== 'rate'
}

/** Parses the text as one option or a sequence of options from `specs`. Returns null if it does not match. */
export function matchOptions(text: string, specs: readonly OptionSpec[]): Match[] | null {
  const tokens = tokenize(text)
  if (tokens.length === 0 || tokens.length > MAX_TOKENS) return null
  const forms = indexForms(specs)
  const whole = matchPhrase(tokens, forms)
  if (whole !== null) return [whole]
  return matchSequence(tokens, forms) ?? matchSequence(withSpelledNumbers(tokens), forms)
}

const UNIT_GUESSES: Readonly<Record<string, (value: number) => string>> = {
  time: (value) => `${value}${value >= 100 && value % 60 !== 0 ? 'ms' : 's'}`,
  rate: (value) => `${value} req/s`,
  share: (value) => `${value}%`,
}

/**
 * Suggests a valid option that is spelled almost like this text, or that differs only by a missing unit. Returns null
 * if there is none.
 */
export function suggestOption(text: string, specs: readonly OptionSpec[]): string | null {
  const tokens = tokenize(text)
  const quantity = tokens.find((token) => typeof token !== 'string')
  const typed = looseKey(tokens.map(wordOf))
  if (!specs.some((spec) => formsOf(spec).some(({ loose }) => isClose(typed, loose)))) return null
  const candidates = specs.flatMap((spec) =>
    formsOf(spec).flatMap((form) => {
      const unitOf = /^(?:service|latency)Us$/.test(spec.key)
        ? (value: number) => `${value}ms`
        : UNIT_GUESSES[spec.type]
      const guess = quantity?.type === 'number' ? unitOf?.(quantity.value) : undefined
      const match = form.read(quantity)
      const isNumeric = form.words.includes('#')
      if (isNumeric !== (quantity !== undefined)) return []
      if (match !== null) return [{ key: form.loose, text: formatOption(spec, match.value) }]
      return guess === undefined ? [] : [{ key: form.loose, text: form.spelling.replace('#', guess) }]
    }),
  )
  const [key] = nearest(
    typed,
    candidates.map((candidate) => candidate.key),
    1,
  )
  return key !== undefined && isClose(typed, key) ? candidates.find((one) => one.key === key)!.text : null
}

/** True if the two strings share at least 75% of their characters, in any order. */
function isClose(a: string, b: string): boolean {
  const needed = 0.75 * Math.max(a.length, b.length)
  if (Math.min(a.length, b.length) < needed) return false
  const left = [...b]
  let shared = 0
  for (const letter of a) {
    const at = left.indexOf(letter)
    if (at < 0) continue
    left[at] = ''
    shared++
  }
  return shared >= needed
}

/** Formats a value without its option name: "500ms", "Round robin", "unlimited". */
export function formatValue(spec: Pick<OptionSpec, 'type' | 'choices' | 'zero'>, value: OptionValue): string {
  if (typeof value !== 'number')
    return spec.choices.find((choice) => choice.value === value)?.title ?? String(value)
  return value === 0 && spec.zero ? spec.zero : formatQuantity(spec.type as NumberType, value)
}

/** Formats an option in its standard spelling, which `matchOptions` parses back to the same value. */
export function formatOption(spec: OptionSpec, value: OptionValue, formatAmount = formatQuantity): string {
  const choice = spec.choices.find((each) => each.value === value)
  if (choice !== undefined) return choice.spellings[0] ?? choice.title
  if (value === 0 && spec.zero) return spec.zeroSpellings[0]!
  const amount = typeof value === 'number' ? formatAmount(spec.type as NumberType, value) : String(value)
  const spelling = spec.spellings[0]!
  const isSingular = value === 1 && spec.type === 'count'
  return (isSingular ? spelling.replace(/(#.*)ies$/, '$1y').replace(/(#.*)s$/, '$1') : spelling).replace(
    '#',
    amount,
  )
}
