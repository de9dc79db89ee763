// Derives the type of a system's settings from their specs.

import type { SettingSpec } from './sim.ts'

export type NumberSpec<Key extends string> = SettingSpec<Key> & { readonly type: 'time' | 'share' | 'count' }

type ValueOf<Spec> = Spec extends { readonly choices: readonly { readonly value: infer Value }[] }
  ? Value
  : Spec extends { readonly type: 'switch' }
    ? boolean
    : number

/** The settings type, with one field per spec. The type of a choice setting is the union of its values. */
export type SettingsFrom<List extends readonly SettingSpec[]> = {
  readonly [Spec in List[number] as Spec['key']]: ValueOf<Spec>
}

/** The candidate values of each setting in a chaos run. Settings may be omitted. */
export type Swarm<Values> = { readonly [Key in keyof Values]?: readonly Values[Key][] }

type KeyWithBadDefault<Spec> = Spec extends SettingSpec
  ? Spec['default'] extends ValueOf<Spec>
    ? never
    : Spec['key']
  : never

/**
 * Causes a compile error if a setting's default is not one of its choices. In that case the type requires a nonexistent
 * field, `defaultIsNotOffered`, so that the compiler's error message names the setting.
 */
type ValidDefaults<Spec> = [KeyWithBadDefault<Spec>] extends [never]
  ? unknown
  : { readonly defaultIsNotOffered: KeyWithBadDefault<Spec> }

/**
 * Preserves the keys and choices as literal types, and checks that the default of each choice setting is one of its
 * choices.
 */
export function defineSettings<const List extends readonly SettingSpec[]>(
  specs: List & NoInfer<ValidDefaults<List[number]>>,
): readonly List[number][] {
  return specs
}

export function defaultsOf<List extends readonly SettingSpec[]>(specs: List): SettingsFrom<List> {
  return Object.fromEntries(specs.map((spec) => [spec.key, spec.default])) as SettingsFrom<List>
}
