// The vocabulary for node kinds, roles and settings in cluster text (grammar 2).

import type { Settings } from '../../engine/process.ts'
import { ParseError } from '../topology/grammar.ts'
import type { ClusterKit } from './cluster.ts'

export interface Meaning {
  readonly kind: string
  /**
   * Generic words such as "nodes" have the role `any`. In a phrase such as "5 nodes", the count may be a total that
   * includes nodes of other roles.
   */
  readonly role: 'any' | 'primary' | 'replica' | 'shard' | 'spare' | 'other'
}

const ROLES: readonly (readonly [RegExp, Meaning['role']])[] = [
  [/^(?:node|server|member|machine|instance|host|voter|peer)$/, 'any'],
  [/^(?:primary|master|leader)$/, 'primary'],
  [/^(?:replica|follower|secondary|slave|standby|backup|copy)$/, 'replica'],
  [/^(?:shard|partition)$/, 'shard'],
  [/^spare$/, 'spare'],
]

/** The kind and role implied by a name such as "n3", "Clients", "slave-2" or "read models". Null if it implies none. */
export function meaningOf(name: string, { kinds, aliases = {}, hasPrimary }: ClusterKit): Meaning | null {
  const word = name
    .toLowerCase()
    .replace(/[-_ ]?\d+$/, '')
    .replaceAll('-', ' ')
  const forms = [word, ...(word.length > 3 ? [word.replace(/ies$/, 'y').replace(/s$/, '')] : [])]
  // Also try the last word of names such as "pg-primary" and "web-client".
  if (/-(?:primary|master|client)$/i.test(name)) forms.push(word.split(' ').at(-1)!)
  const role = ROLES.find(([pattern]) => forms.some((form) => pattern.test(form)))?.[1]
  const alias = Object.keys(aliases).find((each) => forms.includes(each))
  const kind = kinds.find(({ name: id, prefix, title, isClient }) =>
    [id, prefix, title.toLowerCase(), ...(isClient ? ['user', 'app'] : [])].some((each) =>
      forms.includes(each),
    ),
  )
  if (alias !== undefined) return { kind: aliases[alias]!, role: 'other' }
  // "master" is the id of the failover manager, but users who write "master" mean the primary.
  if (kind !== undefined && kind !== kinds[0] && !(hasPrimary && role === 'primary'))
    return { kind: kind.name, role: 'other' }
  return role === undefined && kind === undefined ? null : { kind: kinds[0]!.name, role: role ?? 'other' }
}

function patternOf(pattern: string): RegExp {
  return new RegExp(`(^|[\\s,;(])(${pattern.replace('#', '(\\d+)')})(?![\\w:*-])`, 'gi')
}

export interface ExtractedSettings {
  /** The input text, with the setting phrases replaced by spaces. */
  readonly rest: string
  readonly phrases: readonly string[]
  readonly settings: Settings
}

/** Extracts settings from phrases in the text, such as "W=2" or "semi-sync". */
export function extractSettings(text: string, kit: ClusterKit): ExtractedSettings {
  const phrases: string[] = []
  const settings: Record<string, Settings[string]> = {}
  let rest = text
  for (const { pattern, key, value, max = 0 } of kit.phrases ?? [])
    rest = rest.replace(
      patternOf(pattern),
      (all: string, before: string, phrase: string, ...more: unknown[]) => {
        const from = Number(more.at(-2)) + before.length
        const span = { from, to: from + phrase.length }
        const found = value ?? Number(more[0])
        if (value === undefined && (Number(found) < 1 || Number(found) > max))
          throw new ParseError(`“${phrase}” must be between 1 and ${max}`, span, '')
        if ((settings[key] ?? found) !== found)
          throw new ParseError(`“${phrase}” contradicts another part of the line`, span, '')
        settings[key] = found
        phrases.push(phrase)
        return before.padEnd(all.length)
      },
    )
  return { rest, phrases, settings }
}
