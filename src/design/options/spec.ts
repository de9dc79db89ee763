// Types and helpers for declaring options. docs/extending.md has the recipe for a new one.

import type { Json } from '../../kit/index.ts'
import type { ReplicationMode } from '../database.ts'
import type { Options, OptionValue } from '../design.ts'
import type { Kind } from '../kinds.ts'
import { MAX_TOTAL_RATE } from '../limits.ts'
import type { OptionPlans } from '../plan.ts'

/** A 'time' is a duration in µs, a 'rate' is per second, and a 'share' is a fraction from 0 to 1. */
export type NumberType = 'count' | 'time' | 'rate' | 'share'
export type OptionType = NumberType | 'switch' | 'choice' | 'region'

export interface Choice {
  readonly value: string | boolean
  readonly title: string
  readonly help: string
  readonly spellings: readonly string[]
}

/** By option, what it must be: on (true), not set (false), or one of these choices. */
export type Requirement = Readonly<Record<string, boolean | readonly string[]>>

/** What must be true of a component or call, apart from its options. `sims/load/compile/idleOptions.ts` checks it. */
export type Situation =
  | 'jobQueue'
  | 'eventLog'
  | 'calls'
  | 'managedCallee'
  | 'affectedCall'
  | 'checkedCaller'
  | 'actionFlow'
  | 'interchangeableTargets'
  | 'queueDownstream'
  | 'ownWorkload'
  | 'awaitedCall'
  | 'requestCall'

interface Facts {
  readonly kinds: readonly Kind[]
  readonly min: number
  readonly max: number
  /** The name in design text, if the key is unclear without its unit. */
  readonly name?: string
  /** Design text names the choices after their titles, because their stored values are not the standard terms. */
  readonly isNamedByTitle?: true
  /**
   * A value, or a function of the options that the design states. A kind can override it. Unless declared, a switch is
   * off, a choice option has its first choice, and a number is unset.
   */
  readonly default?: OptionValue | ((stated: Options) => OptionValue)
  /** The field that receives the value, by plan. Without one, the compiler must read the option itself. */
  readonly plan?: { readonly [Target in keyof OptionPlans]?: keyof OptionPlans[Target] }
  readonly toPlanValue?: (value: OptionValue) => Json
  /** Processes read the plan field anew each time, so a running design can change it without a restart. */
  readonly isLive?: true
  /** The option has an effect only if one of these is met. Otherwise setting it causes a warning. */
  readonly needs?: readonly Requirement[]
  /** The option has an effect only in this situation. Elsewhere setting it causes a warning. */
  readonly situation?: Situation
  /** The property panel shows the option as soon as one that it needs is turned on. */
  readonly isShownWithNeeds?: true
  /** The component kinds for which this is a basic option. The property panel shows basic options first. */
  readonly basicFor?: readonly Kind[]
  /** The replication modes that support this option. Other modes refuse it. */
  readonly modes?: readonly ReplicationMode[]
  /** The word for the value 0, if that turns the feature off. */
  readonly zero?: 'none' | 'unlimited'
  /** True if the value is divided by N when the design runs at 1:N scale. `max` then applies to the scaled value. */
  readonly isSliced?: true
  /** Ways to write the option in free text without a number, and the value that they imply. */
  readonly bare?: readonly [spellings: string, value: number]
  /** Free-text spellings whose number must be converted. For example, "90% reads" means 10% writes. */
  readonly derived?: readonly [spellings: string, convert: (value: number) => number, reported?: 'assumed']
}

export interface OptionSpec extends Facts {
  readonly key: string
  readonly title: string
  readonly help: string
  readonly type: OptionType
  /** The values of a choice option. An on/off switch has two values: on, then off. */
  readonly choices: readonly Choice[]
  /** The spellings of a number or region, and of the value 0. Messages use the first. */
  readonly spellings: readonly string[]
  readonly zeroSpellings: readonly string[]
  /** Whether free text recognizes the spellings. It is read by grammar 2, which is frozen. */
  readonly isInGrammar2: boolean
}

/** For a value or "on", then for 0 or "off". Alternatives are separated by "|", and "#" stands for the number. */
type Wording = readonly [on: string, off?: string]

interface Extras extends Partial<Facts> {
  /** How messages and diagrams state the option, if its title does not read well. */
  readonly phrases?: Wording
  /** Phrases that grammar 2 also reads. A new option has none. */
  readonly spellings?: Wording
}

type Declared = Omit<OptionSpec, 'kinds'> & Partial<Pick<OptionSpec, 'kinds'>>

const BOUNDS = { min: 0, max: 1_000_000_000 }
const BASE = { ...BOUNDS, choices: [], spellings: [], zeroSpellings: [] }
export const FROM_ONE = { min: 1, max: 10_000 }
/** For requests in progress at once. One managed node can have those of the largest load for a second. */
export const CONCURRENCY_BOUNDS = { min: 1, max: MAX_TOTAL_RATE }

const toNoun = (title: string): string => title.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase())

export function numberOption(
  key: string,
  title: string,
  type: NumberType | 'region',
  help: string,
  { phrases, spellings, ...facts }: Extras = {},
): Declared {
  const max = { share: 1, time: 31 * 86_400_000_000 }[type as string] ?? BOUNDS.max
  const noun = toNoun(title)
  const [on, off = `${facts.zero === 'unlimited' ? 'unlimited' : 'no'} ${noun}`] = spellings ??
    phrases ?? [`${noun} #`]
  const wording = { spellings: on.split('|'), zeroSpellings: facts.zero ? off.split('|') : [] }
  return { key, title, help, type, ...BASE, max, ...wording, isInGrammar2: spellings !== undefined, ...facts }
}

export function choiceOption(
  key: string,
  title: string,
  rows: readonly (readonly [value: string, title: string, help: string, spellings?: string])[],
  facts: Partial<Facts> = {},
): Declared {
  const choices = rows.map(([value, name, help, spellings]) => ({
    value,
    title: name,
    help,
    spellings: spellings?.split('|') ?? [],
  }))
  const isInGrammar2 = choices.some(({ spellings }) => spellings.length > 0)
  return {
    key,
    title,
    help: '',
    type: 'choice',
    ...BASE,
    choices,
    isInGrammar2,
    default: rows[0]![0],
    ...facts,
  }
}

export function switchOption(
  key: string,
  title: string,
  help: string,
  { phrases, spellings, ...facts }: Extras = {},
): Declared {
  const [on, off = `no ${on.split('|')[0]}`] = spellings ?? phrases ?? [toNoun(title)]
  const choices = [
    { value: true, title: 'On', help, spellings: on.split('|') },
    { value: false, title: 'Off', help, spellings: off.split('|') },
  ]
  const isInGrammar2 = spellings !== undefined
  return { key, title, help, type: 'switch', ...BASE, choices, isInGrammar2, default: false, ...facts }
}

export function forKinds(kinds: readonly Kind[], options: readonly Declared[]): readonly OptionSpec[] {
  return options.map((option) => ({ kinds, ...option }))
}

export function defaultOf(spec: OptionSpec, stated: Options = {}): OptionValue | undefined {
  return typeof spec.default === 'function' ? spec.default(stated) : spec.default
}

/** The defaults of these options, where they have one. `overrides` take precedence. */
export function defaultsOf(
  specs: readonly OptionSpec[],
  stated: Options = {},
  overrides: Options = {},
): Options {
  const defaults: Record<string, OptionValue> = {}
  for (const spec of specs) {
    const value = overrides[spec.key] ?? defaultOf(spec, stated)
    if (value !== undefined) defaults[spec.key] = value
  }
  return defaults
}

/** Validates a value for an option. Returns the kind of error, or null if the value is valid. */
export function checkValue(spec: OptionSpec, value: OptionValue): 'type' | 'range' | null {
  if (spec.type === 'region') return typeof value === 'string' ? null : 'type'
  if (spec.choices.length > 0) return spec.choices.some((choice) => choice.value === value) ? null : 'type'
  const isWhole = spec.type === 'count' || spec.type === 'time'
  if (typeof value !== 'number' || !Number.isFinite(value) || (isWhole && !Number.isInteger(value)))
    return 'type'
  if (value === 0 && spec.zero !== undefined) return null
  return value >= spec.min && value <= Math.max(spec.max, spec.isSliced ? BOUNDS.max : 0) ? null : 'range'
}
