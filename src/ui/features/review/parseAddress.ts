// Reads an address under `#/review`, or says what is wrong with it.

import { findFamily } from '../../../catalog/families.ts'
import { FAMILIES } from '../../../catalog/index.ts'
import { findSeedProblem } from '../../../document/seed.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { nearest } from '../../../kit/util/suggestions.ts'
import type { Round } from '../../state/study/address.ts'

interface ReviewAddress {
  readonly round: Round
  /** Null for a fresh question. */
  readonly seed: string | null
  /** Null for the family's current version. */
  readonly version: string | null
}

/** `path` is the part after `#/review`. */
export function parseReviewAddress(path: string): Result<ReviewAddress> {
  const [written = '', ...rest] = path.split('?')
  const name = written.replace(/^\/+|\/+$/g, '').toLowerCase()
  const query = new URLSearchParams(rest.join('?'))
  const [round, seed, keys] = [parseRound(name), query.get('seed'), [...query.keys()]]
  const refuse = (error: string) => ({ ok: false, error }) as const
  if (round === null) {
    const [similar] = nearest(
      name,
      FAMILIES.map(({ id }) => id),
      1,
    )
    return refuse(`Unknown topic ${quoted(name)}. Did you mean ${quoted(similar!)}?`)
  }
  const allowed = round.kind === 'topic' ? ['seed', 'v'] : []
  const stray = keys.find((key, index) => !allowed.includes(key) || keys.indexOf(key) !== index)
  if (stray !== undefined)
    return refuse(`Unexpected ${quoted(stray)}. A link to a topic takes one seed and one v.`)
  const seedProblem = findSeedProblem(seed)
  if (seedProblem !== null) return refuse(seedProblem)
  return { ok: true, value: { round, seed, version: query.get('v') } }
}

function parseRound(name: string): Round | null {
  const kind = name || 'mixed'
  if (kind === 'today' || kind === 'placement' || kind === 'mixed') return { kind }
  if (FAMILIES.some(({ id }) => id === name)) return { kind: 'topic', family: name }
  const lesson = /^lesson\/(.+)/.exec(name)?.[1]
  return lesson !== undefined && findFamily(lesson) ? { kind: 'lesson', lesson } : null
}
