// Types and helpers for declaring options. An option's spellings are separated by "|", with the standard spelling
// first, and "#" stands for the option's numeric value.

import type { ReplicationMode } from '../database.ts'
import type { OptionValue } from '../design.ts'
import type { Kind } from '../kinds.ts'

/** A 'time' is a duration in µs, a 'rate' is per second, and a 'share' is a fraction from 0 to 1. */
export type NumberType = 'count' | 'time' | 'rate' | 'share'
export type OptionType = NumberType | 'switch' | 'choice' | 'region'

export interface Choice {
  readonly value: string | boolean
  readonly title: string
  readonly help: string
  /** Empty for a choice that is newer than the frozen grammar 2 reader. */
  readonly spellings: readonly string[]
}

export interface OptionSpec {
  readonly key: string
  readonly title: string
  readonly help: string
  readonly type: OptionType
  readonly kinds: readonly Kind[]
  /** Accepted spellings. Used only by number and region options. */
  readonly spellings: readonly string[]
  /** The values of a choice option. An on/off switch has two values: on, then off. */
  readonly choices: readonly Choice[]
  readonly min: number
  readonly max: number
  /** The component kinds for which this is a basic option. The property panel shows basic options first. */
  readonly basicFor?: readonly Kind[]
  /** The replication modes that support this option. */
  readonly modes?: readonly ReplicationMode[]
  /** The title and spellings of the value 0, for options where 0 turns the feature off. */
  readonly zero?: readonly [title: 'none' | 'unlimited', spellings: string]
  /** Ways to write the option without a number, and the value that they imply. */
  readonly bare?: readonly [spellings: string, value: number]
  /**
   * Spellings whose number must be converted, and the conversion function. For example, "90% reads" means 10% writes.
   */
  readonly derived?: readonly [spellings: string, convert: (value: number) => number, reported?: 'assumed']
  /** True if the value is divided by N when the design runs at 1:N scale. `max` then applies to the scaled value. */
  readonly isSliced?: true
  /** Marks an option that the frozen grammar 2 reader must not recognize. Every new option needs it. */
  readonly since?: 3 | 4 | 5
}

type Extras = Partial<Omit<OptionSpec, 'key' | 'title' | 'help' | 'type' | 'spellings' | 'choices'>>
type Declared = Omit<OptionSpec, 'kinds'> & Extras

const BOUNDS = { min: 0, max: 1_000_000_000 }
export const FROM_ONE = { min: 1, max: 10_000 }

export function numberOption(
  key: string,
  title: string,
  type: NumberType | 'region',
  spellings: string,
  help: string,
  extras: Extras = {},
): Declared {
  const max = { share: 1, time: 31 * 86_400_000_000 }[type as string] ?? BOUNDS.max
  return { key, title, help, type, spellings: spellings.split('|'), choices: [], ...BOUNDS, max, ...extras }
}

export function choiceOption(
  key: string,
  title: string,
  choices: readonly (readonly [value: string, title: string, spellings: string, help: string])[],
  extras: Extras = {},
): Declared {
  const all = choices.map(([value, name, spellings, help]) => ({
    value,
    title: name,
    help,
    spellings: spellings === '' ? [] : spellings.split('|'),
  }))
  return { key, title, help: '', type: 'choice', spellings: [], choices: all, ...BOUNDS, ...extras }
}

/** Declares an on/off option. The `off` spelling defaults to "no" followed by the standard `on` spelling. */
export function switchOption(
  key: string,
  title: string,
  [on, off = `no ${on.split('|')[0]}`]: readonly [on: string, off?: string],
  help: string,
  extras: Extras = {},
): Declared {
  const choices = [
    { value: true, title: 'On', help, spellings: on.split('|') },
    { value: false, title: 'Off', help, spellings: off.split('|') },
  ]
  return { key, title, help, type: 'switch', spellings: [], choices, ...BOUNDS, ...extras }
}

export function forKinds(kinds: readonly Kind[], options: readonly Declared[]): readonly OptionSpec[] {
  return options.map((option) => ({ kinds, ...option }))
}

/** Validates a value for an option. Returns the kind of error, or null if the value is valid. */
export function checkValue(spec: OptionSpec, value: OptionValue): 'type' | 'range' | null {
  if (spec.type === 'region') return typeof value === 'string' ? null : 'type'
  if (spec.choices.length > 0) return spec.choices.some((choice) => choice.value === value) ? null : 'type'
  const isWhole = spec.type === 'count' || spec.type === 'time'
  if (typeof value !== 'number' || !Number.isFinite(value) || (isWhole && !Number.isInteger(value)))
    return 'type'
  if (value === 0 && spec.zero !== undefined) return null
  return value >= spec.min && value <= (spec.isSliced ? BOUNDS.max : spec.max) ? null : 'range'
}
