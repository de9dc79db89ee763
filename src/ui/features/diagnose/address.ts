// Parses and builds incident URLs: `#/diagnose/raft?seed=7`.

import type { Result } from '../../../kit/util/result.ts'
import { nearest } from '../../../kit/util/suggestions.ts'

export interface IncidentAddress {
  readonly system: string
  readonly seed: string | null
}

const DEFAULT_SYSTEM = 'raft'
const MAX_SEED_LENGTH = 100
const MAX_QUOTED_LENGTH = 40

const quote = (text: string): string =>
  `“${text.slice(0, MAX_QUOTED_LENGTH)}${text.length > MAX_QUOTED_LENGTH ? '…' : ''}”`

/** Parses an incident's URL. `path` is the part after `#/diagnose`. */
export function parseIncidentAddress(path: string, systems: readonly string[]): Result<IncidentAddress> {
  const [name = '', ...rest] = path.split('?')
  const system = name.replace(/^\/+|\/+$/g, '').toLowerCase() || DEFAULT_SYSTEM
  const query = new URLSearchParams(rest.join('?'))
  const unknownKey = [...query.keys()].find((key) => key !== 'seed')
  const [seed = null, ...moreSeeds] = query.getAll('seed')
  const refuse = (error: string) => ({ ok: false, error }) as const
  if (!systems.includes(system))
    return refuse(`Unknown system ${quote(system)}. Did you mean ${quote(nearest(system, systems, 1)[0]!)}?`)
  if (unknownKey !== undefined)
    return refuse(`Unknown part of the link: ${quote(unknownKey)}. Did you mean “seed”?`)
  if (moreSeeds.length > 0) return refuse('The link has more than one seed. Keep one of them.')
  if (seed !== null && (seed === '' || seed.length > MAX_SEED_LENGTH))
    return refuse(
      `The seed is ${quote(seed)}. It must have 1 to ${MAX_SEED_LENGTH} characters, as in seed=7.`,
    )
  return { ok: true, value: { system, seed } }
}

export function incidentLink(system: string, seed: string): string {
  return `#/diagnose/${system}?seed=${encodeURIComponent(seed)}`
}

/** Increments the seed's trailing number, so that two people can work through the same sequence of incidents. */
export function nextSeed(seed: string): string {
  return seed.replace(/\d{0,9}$/, (digits) => String(Number(digits) + 1)).slice(-MAX_SEED_LENGTH)
}
