// The options of a request flow. Its workload replaces the options of the same name on the flow's users.

import { ACTIONS, type ActionId } from '../actions.ts'
import { USERS_OPTIONS } from './servers.ts'
import { choiceOption, forKinds, type OptionSpec } from './spec.ts'

export const FLOW_DEFAULTS = { rate: 100, writes: 0, keys: 100, newKeys: false } as const

const ACTION = choiceOption('action', 'Action', [
  ['none', 'None', 'Requests read or write a key, but carry no data', 'off'],
  ...Object.entries(ACTIONS).map(([id, { title, help }]) => [id, title, help, title] as const),
])

export const FLOW_OPTIONS: readonly OptionSpec[] = [
  ...Object.entries(FLOW_DEFAULTS).map(([key, value]) => {
    const { needs: _, situation: __, ...spec } = USERS_OPTIONS.find((each) => each.key === key)!
    return { ...spec, default: value }
  }),
  ...forKinds(['users'], [ACTION]),
]

/** Whether requests draw their subject from the flow's keys. Other actions have a fixed population. */
export function drawsKeys(action: ActionId | undefined): boolean {
  return action === undefined || action === 'count' || action === 'send-message'
}

/** The options that have an effect on a flow with this action. */
export function flowOptions(action: ActionId | undefined): readonly OptionSpec[] {
  return FLOW_OPTIONS.filter(({ key }) =>
    key === 'writes' || key === 'newKeys' ? !action : key !== 'keys' || drawsKeys(action),
  )
}
