// Helpers for declaring a system's guarantees, and the rule switches that break those guarantees.

import { compileSentence, type SignatureOf } from './notes.ts'
import type { InvariantSpec, RuleSwitch } from './sim.ts'

type Guarantee<Id, Names, Values> = Omit<InvariantSpec<Values>, 'id' | 'fields'> & {
  readonly id: Id
  readonly fields: Names
}
type Guarantees = readonly Guarantee<string, readonly string[], never>[]

/**
 * The types of the values that each guarantee's violations report. As in notes, a field is a number unless `Fields`
 * gives it another type.
 */
export type GuaranteesOf<List extends Guarantees, Fields> = {
  readonly [G in List[number] as G['id']]: SignatureOf<G['fields'], Fields>
}

/** The type of the settings that a guarantee's `unless` function reads. */
type SettingsRead<G> = G extends { readonly unless: (settings: infer Values) => unknown } ? Values : unknown
type Compiled<G> = G extends Guarantees[number] ? Guarantee<G['id'], G['fields'], SettingsRead<G>> : never

/** Compiles a system's guarantees. Each `broken` template refers to its `fields` by name. */
export function defineGuarantees<const List extends Guarantees>(
  list: List,
): readonly Compiled<List[number]>[] {
  return list.map((guarantee) => {
    const fields: readonly string[] = guarantee.fields.map((name) => name.replace('?', ''))
    const broken = compileSentence(guarantee.id, fields, guarantee.broken)
    return { ...guarantee, fields, broken } as Compiled<List[number]>
  })
}

/**
 * Preserves the rule ids as literal types. `defineSim` checks that each rule names a declared guarantee that is
 * violated when the rule is off.
 */
export function defineRules<const Id extends string, const Breaks extends string>(
  rules: readonly RuleSwitch<Id, Breaks>[],
): readonly RuleSwitch<Id, Breaks>[] {
  return rules
}
