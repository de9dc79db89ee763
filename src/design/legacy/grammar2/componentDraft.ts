// The intermediate form of a component while its text is being parsed.

import type { Notice } from '../../../kit/topology/grammar.ts'
import type { OptionValue } from '../../design.ts'
import type { Setting, Site } from './brackets.ts'
import type { Mention } from './draft.ts'

export interface ComponentDraft {
  readonly name: string
  readonly mention: Mention
  readonly options: Record<string, OptionValue>
  readonly settings: readonly Setting[]
  readonly sites: readonly Site[]
  /** The server count, if the text gives one for all regions together. */
  count: number | null
  readonly notices: Notice[]
}

export function countServers(sites: readonly Site[]): number {
  return sites.reduce((sum, { count }) => sum + (count ?? 1), 0)
}

export function takeOptions<Key extends string>(
  options: Record<string, OptionValue>,
  ...keys: Key[]
): Partial<Record<Key, number>> {
  const taken = keys.filter((key) => key in options).map((key) => [key, Number(options[key])])
  for (const key of keys) delete options[key]
  return Object.fromEntries(taken)
}
