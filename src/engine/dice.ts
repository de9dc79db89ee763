// Versions of the random stream algorithm. Every saved run records the version that it used, and always replays with
// that version.

/** In version 1, streams with similar names produced correlated first values. */
export type DiceVersion = 1 | 2

export const LATEST_DICE: DiceVersion = 2
