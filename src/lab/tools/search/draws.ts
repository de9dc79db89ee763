// Random sampling helpers for the search. They use only exact arithmetic, so the results are the same in every browser.

import type { RandomSource } from '../../../kit/chaos/random.ts'

/** Draws a log-uniform integer: each doubling between the bounds is equally likely. */
export function drawLogUniform(dice: RandomSource, min: number, max: number): number {
  const lows = [Math.max(1, Math.floor(min))]
  while (2 * lows.at(-1)! < max) lows.push(2 * lows.at(-1)!)
  const low = dice.pick(lows)
  return dice.integer(low, Math.max(low, Math.min(2 * low, Math.floor(max))))
}

/** Draws a log-uniform duration, rounded to two significant digits for readability. */
export function drawRoundUs(dice: RandomSource, minUs: number, maxUs: number): number {
  return Number(drawLogUniform(dice, minUs, maxUs).toPrecision(2))
}

export function drawSome<T>(dice: RandomSource, items: readonly T[], count: number): T[] {
  const left = [...items]
  return Array.from(
    { length: Math.min(count, left.length) },
    () => left.splice(dice.integer(0, left.length - 1), 1)[0]!,
  )
}

/** Selects the usable ids among those that are currently offered. */
export type IdFilter = (offered: readonly string[]) => readonly string[]

/** Returns a filter that keeps a random `share` of all ids. Each id is decided when it is first offered. */
export function drawSubset(dice: RandomSource, share: number): IdFilter {
  const decided = new Map<string, boolean>()
  const isKept = (id: string) => {
    if (!decided.has(id)) decided.set(id, dice.unit() < share)
    return decided.get(id)!
  }
  return (offered) => offered.filter(isKept)
}

/** Returns a filter that keeps only one id, which it picks from the first ids that are offered. */
export function drawFavorite(dice: RandomSource): IdFilter {
  let favorite: string | undefined
  return (offered) => {
    favorite ??= dice.pick(offered)
    return offered.filter((id) => id === favorite)
  }
}

export function drawRunSeed(dice: RandomSource): string {
  return String(dice.integer(1, 99_999))
}
