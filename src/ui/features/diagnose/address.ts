// Parses and builds incident URLs: `#/diagnose/raft?seed=7&v=2`. A link with a seed and no `v` is version 1.

import { findSeedProblem, MAX_SEED_LENGTH } from '../../../document/seed.ts'
import { drawOne } from '../../../kit/chaos/random.ts'
import type { Result } from '../../../kit/util/result.ts'
import { nearest } from '../../../kit/util/suggestions.ts'
import type { IncidentVersion } from '../../../lab/tools/diagnose/incident.ts'

export interface IncidentAddress {
  readonly system: string
  readonly seed: string | null
  readonly version: IncidentVersion
}

/** In place of a system's id, lets the seed choose the system. */
export const ANY_SYSTEM = 'any'
/** The systems that a seed chooses from. Released links depend on this list. Repeats even out the causes. */
const ROTATION = [
  'load',
  'load',
  'load',
  'load',
  'raft',
  'replication',
  'quorum',
  'quorum',
  'hashing',
  'multileader',
  'multileader',
  'transactions',
  'isolation',
  'events',
  'leases',
  'paxos',
  'gossip',
]
const VERSION_1_DEFAULT_SYSTEM = 'raft'
const MAX_QUOTED_LENGTH = 40

const quote = (text: string): string =>
  `“${text.slice(0, MAX_QUOTED_LENGTH)}${text.length > MAX_QUOTED_LENGTH ? '…' : ''}”`

/** Parses an incident's URL. `path` is the part after `#/diagnose`. */
export function parseIncidentAddress(path: string, systems: readonly string[]): Result<IncidentAddress> {
  const [name = '', ...rest] = path.split('?')
  const query = new URLSearchParams(rest.join('?'))
  const unknownKey = [...query.keys()].find((key) => key !== 'seed' && key !== 'v')
  const [seed = null, ...moreSeeds] = query.getAll('seed')
  const named = name.replace(/^\/+|\/+$/g, '').toLowerCase()
  const implied = seed === null || named === ANY_SYSTEM ? '2' : '1'
  const version = query.has('v') ? query.getAll('v').join() : implied
  const system = named || (version === '1' ? VERSION_1_DEFAULT_SYSTEM : ANY_SYSTEM)
  const refuse = (error: string) => ({ ok: false, error }) as const
  if (version !== '1' && version !== '2')
    return refuse(`Unknown link version ${quote(version)}. Use v=1 or v=2.`)
  if (system !== ANY_SYSTEM && !systems.includes(system))
    return refuse(`Unknown system ${quote(system)}. Did you mean ${quote(nearest(system, systems, 1)[0]!)}?`)
  if (unknownKey !== undefined)
    return refuse(`Unknown part of the link: ${quote(unknownKey)}. Did you mean “seed”?`)
  if (moreSeeds.length > 0) return refuse('The link has more than one seed. Keep one of them.')
  const seedProblem = findSeedProblem(seed)
  if (seedProblem !== null) return refuse(seedProblem)
  return { ok: true, value: { system, seed, version: version === '1' ? 1 : 2 } }
}

export function resolveSystem(system: string, seed: string): string {
  return system === ANY_SYSTEM ? drawOne(seed, 'incident system', ROTATION)! : system
}

export function incidentLink(system: string, seed: string): string {
  return `#/diagnose/${system}?seed=${encodeURIComponent(seed)}&v=2`
}

/** Increments the seed's trailing number, so that two people can work through the same sequence of incidents. */
export function nextSeed(seed: string): string {
  return seed.replace(/\d{0,9}$/, (digits) => String(Number(digits) + 1)).slice(-MAX_SEED_LENGTH)
}
