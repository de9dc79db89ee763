// The rule for a seed, in every kind of link and file.

import { quoted } from '../kit/util/result.ts'

export const MAX_SEED_LENGTH = 100

/** Returns null if the seed is valid or absent. */
export function findSeedProblem(seed: string | null): string | null {
  if (seed === null || (seed !== '' && seed.length <= MAX_SEED_LENGTH)) return null
  return `seed is ${seed === '' ? 'empty' : quoted(seed)}: it must have 1 to ${MAX_SEED_LENGTH} characters`
}
