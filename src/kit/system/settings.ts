// Derives the type of a system's settings from their specs.

import type { SettingSpec } from './sim.ts'

export type NumberSpec<Key extends string> = SettingSpec<Key> & { readonly type: 'time' | 'share' | 'count' }

type ValueOf<Spec> = Spec extends { readonly choices: readonly { readonly value: infer Value }[] }
  ? Value
  : Spec extends { readonly type: 'switch' }
    ? boolean
    : number

/** One field per spec. A choice is the union of the values that it offers. */
export type SettingsFrom<List extends readonly SettingSpec[]> = {
  readonly [Spec in List[number] as Spec['key']]: ValueOf<Spec>
}

/** The values that random runs draw from, for some of the settings. */
export type Swarm<Values> = { readonly [Key in keyof Values]?: readonly Values[Key][] }

type KeyWithBadDefault<Spec> = Spec extends SettingSpec
  ? Spec['default'] extends ValueOf<Spec>
    ? never
    : Spec['key']
  : never

/** No list has the field `defaultIsNotOffered`, so the compiler's error names the setting. */
type ValidDefaults<Spec> = [KeyWithBadDefault<Spec>] extends [never]
  ? unknown
  : { readonly defaultIsNotOffered: KeyWithBadDefault<Spec> }

/** Keeps keys and choices as types, and checks that the default of a choice is offered. */
export function defineSettings<const List extends readonly SettingSpec[]>(
  specs: List & NoInfer<ValidDefaults<List[number]>>,
): readonly List[number][] {
  return specs
}

export function defaultsOf<List extends readonly SettingSpec[]>(specs: List): SettingsFrom<List> {
  return Object.fromEntries(specs.map((spec) => [spec.key, spec.default])) as SettingsFrom<List>
}
