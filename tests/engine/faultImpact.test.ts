// A listener is told of every thing that the impact of a fault counts, and of nothing else; and listening changes nothing.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { FaultListener } from '../../src/engine/faultImpact.ts'
import type { FaultImpact } from '../../src/engine/intervention.ts'
import { interventions } from './arbitrary.ts'
import { pingWorld } from './pingSystem.ts'

const END_US = 200_000

test('what is told adds up to what is counted', async () => {
  let told = 0
  await fc.assert(
    fc.property(interventions(END_US), (list) => {
      const seen: Record<string, FaultImpact> = {}
      const add = (fault: string, what: keyof FaultImpact, amount: number) => {
        seen[fault] ??= { messages: 0, timers: 0, writes: 0 }
        seen[fault][what] += amount
        told++
      }
      const faultListener: FaultListener = {
        message: (fault, id) => {
          expect(id).toBeGreaterThanOrEqual(0)
          add(fault, 'messages', 1)
        },
        unsent: (fault) => add(fault, 'messages', 1),
        timer: (fault, node, name) => {
          expect(node.timers.map((timer) => timer.name)).toContain(name)
          add(fault, 'timers', 1)
        },
        writes: (fault, _, amount) => add(fault, 'writes', amount),
      }
      const heard = pingWorld({ interventions: list }, { faultListener })
      heard.advanceTo(END_US)
      const alone = pingWorld({ interventions: list })
      alone.advanceTo(END_US)
      expect(heard.fingerprint()).toBe(alone.fingerprint())
      expect(heard.faultImpacts).toEqual(alone.faultImpacts)
      const counted = Object.entries(alone.faultImpacts).filter(([, impact]) =>
        Object.values(impact).some((count) => count > 0),
      )
      expect(seen).toEqual(Object.fromEntries(counted))
    }),
    { numRuns: 300 },
  )
  expect(told).toBeGreaterThan(1000)
})
