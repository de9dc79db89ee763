// Picks the setting whose rerun helps most.

import { DATA_HARMS } from '../../../kit/outcome/outcome.ts'
import { isRequestHarm } from './harms.ts'
import { type Totals, VIOLATION } from './picture.ts'
import { type Measured, MIN_COST_RATIO } from './totals.ts'

/**
 * Returns the index of the best rerun. One must lower a harm without raising a worse one, and by more than a shift in
 * timing can. If none does, the first is shown, for its trade-off. A rerun is null if it exceeded the size limit.
 */
export function findBestSetting(own: Measured, reruns: readonly (Measured | null)[]): number {
  const occurred = [own, ...reruns].flatMap((each) => each?.harms.map(({ topic }) => topic) ?? [])
  const topics = [
    ...new Set([
      VIOLATION,
      ...DATA_HARMS,
      ...occurred.filter((topic) => !isRequestHarm(topic)),
      'outageMs',
      ...occurred,
    ]),
  ]
  const isBetter = (a: Totals, b: Totals) => {
    const exceeds = (x: Totals, y: Totals, topic: string) =>
      (x[topic] ?? 0) > MIN_COST_RATIO * (y[topic] ?? 0)
    const topic = topics.find((each) => exceeds(a, b, each) || exceeds(b, a, each))
    return topic !== undefined && exceeds(b, a, topic)
  }
  let [best, totals] = [0, own.sinceFault]
  for (const [i, rerun] of reruns.entries())
    if (rerun !== null && isBetter(rerun.sinceFault, totals)) [best, totals] = [i, rerun.sinceFault]
  return best
}
