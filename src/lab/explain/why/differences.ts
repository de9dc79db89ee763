// Describes the differences between two runs, and identifies the difference that made the runs diverge. The differences
// are found by comparing the run documents. The causal chain of the first diverging event then shows which difference
// is responsible.

import type { Place, RunDocument } from '../../../document/document.ts'
import { settingText } from '../../../kit/system/settingText.ts'
import { startSettings } from '../../../kit/system/worldSpec.ts'
import { interventionListOf } from '../../run/document/interventionList.ts'
import type { ListedIntervention } from '../../run/frame.ts'

export interface Difference {
  /** Id of the intervention that differs. Null for a setting, a rule, the seed or the random generator version. */
  readonly id: string | null
  /** The time at which the difference first has an effect, in µs. */
  readonly atUs: number
  /** A description of the difference, such as "Crash n1 is done only here". */
  readonly text: string
}

type Values = Readonly<Record<string, number | boolean | string>>

/** Lists all differences, earliest first. `there` is the name of the other run. */
export function differencesOf(
  place: Place,
  mine: RunDocument,
  other: RunDocument,
  there: string,
): readonly Difference[] {
  const start = [
    ...(mine.seed === other.seed ? [] : [`the seed is ${mine.seed} here, ${other.seed} there`]),
    ...(mine.dice === other.dice ? [] : [`the dice are of version ${mine.dice} here, ${other.dice} there`]),
    ...settingTexts(place, mine.settings, other.settings),
    ...ruleTexts(place, mine.broken, other.broken),
  ].map((text): Difference => ({ id: null, atUs: 0, text }))
  const interventions = interventionDifferences(enabled(place, mine), enabled(place, other), there)
  return [...start, ...interventions].sort((a, b) => a.atUs - b.atUs)
}

/**
 * Explains why two runs diverged. It blames the differing intervention whose id is in `roots`, or the earliest
 * difference if there is no such intervention. Returns '' if there are no differences.
 */
export function divergenceCauseText(
  differences: readonly Difference[],
  roots: readonly (string | null)[],
): string {
  const found = differences.find(({ id }) => id !== null && roots.includes(id)) ?? differences[0]
  if (found === undefined) return ''
  const more = differences.length - 1
  return `Because ${found.text}${more === 0 ? '' : `, and ${more} more ${more === 1 ? 'thing differs' : 'things differ'}`}`
}

function settingTexts({ sim, scenario }: Place, mine: Values, other: Values): string[] {
  const [here, there] = [startSettings(sim, scenario, mine), startSettings(sim, scenario, other)]
  return sim.settings
    .filter(({ key }) => here[key] !== there[key])
    .map((spec) => {
      const show = (values: typeof here) => settingText(spec, values[spec.key] ?? spec.default)
      return `“${spec.title}” is set to ${show(here)} here and to ${show(there)} there`
    })
}

function ruleTexts({ sim }: Place, mine: readonly string[], other: readonly string[]): string[] {
  return sim.rules
    .filter(({ id }) => mine.includes(id) !== other.includes(id))
    .map(({ id, title }) => `the rule change “${title}” is made ${mine.includes(id) ? 'here' : 'there'}`)
}

function enabled(place: Place, document: RunDocument): readonly ListedIntervention[] {
  return interventionListOf(place, document).filter(({ isDisabled }) => !isDisabled)
}

function interventionDifferences(
  mine: readonly ListedIntervention[],
  other: readonly ListedIntervention[],
  there: string,
): Difference[] {
  const doneOnly = (
    list: readonly ListedIntervention[],
    rest: readonly ListedIntervention[],
    where: string,
  ) =>
    list
      .filter((one) => !rest.some((each) => isSameIntervention(one, each)))
      .map(({ id, atUs, title }): Difference => ({ id, atUs, text: `“${title}” is done only ${where}` }))
  return doneOnly(mine, other, 'here').concat(doneOnly(other, mine, `in ${there}`))
}

function isSameIntervention(a: ListedIntervention, b: ListedIntervention): boolean {
  return (
    a.atUs === b.atUs && (a.after ?? 0) === (b.after ?? 0) && JSON.stringify(a.do) === JSON.stringify(b.do)
  )
}
