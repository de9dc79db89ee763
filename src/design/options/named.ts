// Reads an option that is written by its design text name or its title, as in "deep-health-check" or "failover time 5s".
// The wordings are derived from the specs, so a new option needs no change here.

import { memoize } from '../../kit/util/memoize.ts'
import { choiceName, optionName } from '../text/vocabulary.ts'
import { type Match, matchOptions } from './match.ts'
import type { Choice, OptionSpec } from './spec.ts'

function spellChoice(spec: OptionSpec, choice: Choice, names: readonly string[]): string[] {
  const values = [choiceName(spec, choice), choice.title, String(choice.value)]
  const settings = names.flatMap((name) => values.map((value) => `${name}=${value}`))
  if (spec.type !== 'switch') return settings
  return [...names.map((name) => (choice.value ? name : `no ${name}`)), ...settings]
}

/** The option with its names as spellings. One that grammar 2 lacks also keeps the phrases that messages use. */
const withNames = memoize((spec: OptionSpec): OptionSpec => {
  const { bare: _bare, derived: _derived, ...facts } = spec
  const names = [optionName(spec), spec.title.replace(/ \(.*/, '')]
  const own = (spellings: readonly string[]) => (spec.isInGrammar2 ? [] : spellings)
  const zeros = spec.zero ? names.flatMap((name) => [`${name}=${spec.zero}`, `${name}=off`]) : []
  return {
    ...facts,
    isInGrammar2: true,
    spellings: spec.choices.length > 0 ? [] : [...names.map((name) => `${name} #`), ...own(spec.spellings)],
    zeroSpellings: [...zeros, ...own(spec.zeroSpellings)],
    choices: spec.choices.map((choice) => ({
      ...choice,
      spellings: [...spellChoice(spec, choice, names), ...own(choice.spellings)],
    })),
  }
})

const namedSpecs = memoize((specs: readonly OptionSpec[]) => specs.map(withNames))

/** Returns null unless the whole phrase is one option. The value is not checked against the option's range. */
export function matchNamedOption(phrase: string, specs: readonly OptionSpec[]): Match | null {
  const named = namedSpecs(specs)
  const [match, ...others] = matchOptions(phrase, named) ?? []
  return match && others.length === 0 ? { spec: specs[named.indexOf(match.spec)]!, value: match.value } : null
}

/** A design text name outranks the words of free text, in which "concurrency limit 50" means threads. */
export function isDesignTextName(phrase: string, spec: OptionSpec): boolean {
  return /[=-]/.test(phrase) && phrase.split(/[=: ]/)[0]!.toLowerCase() === optionName(spec)
}
