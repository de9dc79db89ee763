// Sampling for tests that loop over stories, seeds or random examples. By default they take a fixed quarter; with
// LONG=1, as in CI, they take everything. slowFiles.ts lists the files that the default run skips altogether.

export const IS_LONG = process.env.LONG === '1'

const PARTS = 4

/** The number of seeds or random examples to try: `count` with LONG=1, otherwise a quarter of it, rounded up. */
export function tries(count: number): number {
  return IS_LONG ? count : Math.ceil(count / PARTS)
}

/**
 * Samples one system's stories: the first, and every fourth starting at index `quarter`. Tests choose different
 * quarters, so that they do not all sample the same stories.
 */
export function someStories<T>(stories: readonly T[], quarter: 0 | 1 | 2 | 3): readonly T[] {
  return stories.filter((_, i) => IS_LONG || i === 0 || i % PARTS === quarter)
}
