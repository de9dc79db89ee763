// Timing settings and measurements shared by the gossip lessons.

import * as kit from '../../../src/kit/index.ts'
import { messageLoad } from '../observer/observer.ts'
import type { Measure, Scenario, Story } from '../system.ts'

export const LESSON = {
  sim: 'gossip',
  minutes: 3,
  seed: '1',
  rules: [],
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
} satisfies Partial<Scenario>

/** No full sync happens during a lesson, so all membership updates spread by gossip. */
export const TIMING = { ...kit.STEADY_LATENCY, syncEveryUs: 30_000 * kit.MS }

/** Starts the first protocol periods of n1, n2 and so on 20 ms apart, instead of at random offsets. */
export function staggerPeriods(size: number, firstMs: number): kit.Intervention[] {
  return Array.from({ length: size }, (_, i) => ({
    id: `n${i + 1}-period`,
    atUs: kit.MS,
    do: { kind: 'align', timer: 'period', nodes: [`n${i + 1}`], inUs: (firstMs + 20 * i) * kit.MS },
  }))
}

/** Forces n1 to probe `target`, instead of a randomly chosen member. */
export function probe(atMs: number, target: string): kit.Intervention {
  return kit.tell(`probe-${target}`, atMs, 'n1', { name: 'probe', target })
}

export const firstFalsePositive = (story: Story) => story.first('falsePositive')

export const loadRow: Measure = ({ truth }) => kit.count('Messages per member per period', messageLoad(truth))

export const falsePositivesRow: Measure = ({ truth }) =>
  kit.harm('Times a running member was declared dead', truth.falsePositives.count)

export function crashDelayRow(title: string, delay: 'detectedAfterUs' | 'spreadAfterUs'): Measure {
  return ({ truth }) => ({ ...kit.duration(title, truth.latestCrash?.[delay] ?? null), none: 'not yet' })
}
