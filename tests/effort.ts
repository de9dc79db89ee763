// Sampling for tests that loop over stories, seeds or random examples. They take a fixed quarter, and everything with
// NIGHTLY=1. suites.ts lists the files of each suite.

export const IS_NIGHTLY = process.env.NIGHTLY === '1'
export const IS_LONG = IS_NIGHTLY || process.env.LONG === '1'

const PARTS = 4

/** The number of seeds or random examples to try: `count` with NIGHTLY=1, otherwise a quarter of it, rounded up. */
export function tries(count: number): number {
  return IS_NIGHTLY ? count : Math.ceil(count / PARTS)
}

/**
 * Samples one system's stories: the first, and every fourth starting at index `quarter`. Tests choose different
 * quarters, so that they do not all sample the same stories.
 */
export function someStories<T>(stories: readonly T[], quarter: 0 | 1 | 2 | 3): readonly T[] {
  return stories.filter((_, i) => IS_NIGHTLY || i === 0 || i % PARTS === quarter)
}

/** Every fourth case, or all with NIGHTLY=1. A loop over screens passes its index as `turn`, so that each case still runs on one. */
export function someCases<T>(cases: readonly T[], turn = 0): readonly T[] {
  return cases.filter((_, i) => IS_NIGHTLY || i % PARTS === turn % PARTS)
}
