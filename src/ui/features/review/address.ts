// Parses and builds the address of a question: `#/review/quorum/availability?seed=7&v=1`.

import { FAMILIES } from '../../../catalog/index.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { nearest } from '../../../kit/util/suggestions.ts'
import type { Question } from '../../../lab/tools/questions/question.ts'

export interface QuestionAddress {
  readonly family: string
  /** Null for a fresh question. */
  readonly seed: string | null
  /** Null for the current version. */
  readonly version: string | null
}

const MAX_SEED_LENGTH = 100

export function questionLink({ family, seed, version }: Question): string {
  return `#/review/${family}?seed=${encodeURIComponent(seed)}&v=${version}`
}

/** `path` is the part after `#/review`. */
export function parseQuestionAddress(path: string): Result<QuestionAddress> {
  const [name = '', ...rest] = path.split('?')
  const family = name.replace(/^\/+|\/+$/g, '').toLowerCase()
  const query = new URLSearchParams(rest.join('?'))
  const keys = [...query.keys()]
  const stray = keys.find((key, index) => !['seed', 'v'].includes(key) || keys.indexOf(key) !== index)
  const [seed, ids] = [query.get('seed'), FAMILIES.map(({ id }) => id)]
  const refuse = (error: string) => ({ ok: false, error }) as const
  if (!ids.includes(family))
    return refuse(`Unknown topic ${quoted(family)}. Did you mean ${quoted(nearest(family, ids, 1)[0]!)}?`)
  if (stray !== undefined) return refuse(`Unexpected ${quoted(stray)}. The link takes one seed and one v.`)
  if (seed === '' || (seed?.length ?? 0) > MAX_SEED_LENGTH)
    return refuse(`The seed must have 1 to ${MAX_SEED_LENGTH} characters, as in seed=7.`)
  return { ok: true, value: { family, seed, version: query.get('v') } }
}
