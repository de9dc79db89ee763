// Commands that compare the current run with another branch, or with a copy that differs in one setting or rule.

import { settingText } from '../../kit/system/settingText.ts'
import type { RuleSwitch, SettingSpec } from '../../kit/system/sim.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

type Value = number | boolean | string

/** Lists every available comparison: branches (starting with the main branch), then settings, then rules. */
export function compareActions(workspace: Workspace): readonly Action[] {
  const { sim, branches } = workspace.lab.getState()
  return [
    ...branches.filter(({ isCurrent }) => !isCurrent).map(({ id, name }) => withBranch(workspace, id, name)),
    ...sim.settings.flatMap((spec) => compareSetting(workspace, spec)),
    ...sim.rules.map((rule) => compareRule(workspace, rule)),
  ]
}

/**
 * Lists comparisons with other values of a setting: all alternatives for a choice, or half and double the value for a
 * number.
 */
export function compareSetting(workspace: Workspace, spec: SettingSpec): readonly Action[] {
  const { frame } = workspace.lab.getState()
  const now = frame.settings[spec.key] ?? spec.default
  return otherValues(spec, now).map(([value, says]) => {
    const name = `“${spec.title}” ${says}`
    return comparisonAction(workspace, `${spec.key}.${value}`, name, {
      name,
      settings: { [spec.key]: value },
    })
  })
}

/** Returns the action that compares the run with a copy in which this rule is toggled. */
export function compareRule(workspace: Workspace, { id, title }: RuleSwitch): Action {
  const { brokenRules } = workspace.lab.getState().frame
  const isBroken = brokenRules.includes(id)
  const broken = isBroken ? brokenRules.filter((each) => each !== id) : [...brokenRules, id]
  const name = isBroken ? `the rule back on: ${title}` : `a rule left out: ${title}`
  return comparisonAction(workspace, `rule.${id}`, name, { name, broken })
}

function otherValues(spec: SettingSpec, now: Value): readonly (readonly [Value, string])[] {
  if (spec.type === 'switch') return [[now !== true, settingText(spec, now !== true)]]
  if (spec.type === 'choice')
    return spec.choices.filter(({ value }) => value !== now).map(({ value, title }) => [value, title])
  const whole = (value: number) => (spec.type === 'share' ? value : Math.round(value))
  const within = (value: number) => Math.min(Math.max(whole(value), spec.min), spec.max)
  const some = now === 0 ? [0.1 * spec.max] : [Number(now) / 2, Number(now) * 2]
  return [...new Set(some.map(within))]
    .filter((value) => value !== now)
    .map((value) => [value, settingText(spec, value)])
}

function withBranch(workspace: Workspace, id: string, name: string): Action {
  return comparisonAction(workspace, id, `the branch ${name}`, { branch: id })
}

function comparisonAction(
  { lab, player }: Workspace,
  id: string,
  name: string,
  against: Parameters<Workspace['lab']['compare']>[0],
): Action {
  return action({
    id: `compare.${id}`,
    title: `Compare with ${name}`,
    group: 'Explore',
    run: () => {
      player.pause()
      void lab.compare(against)
    },
  })
}
