// Cuts that are offered: each once, and a leader is spoken of only where there is one.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { findPlace } from '../../src/document/document.ts'
import { createDefaultSession } from '../../src/lab/session/defaultSession.ts'
import { cutShapes } from '../../src/ui/actions/cuts.ts'
import { fieldValue } from '../../src/ui/base/format.ts'

test.each([
  ['raft/two-leaders', true],
  ['transactions/three-phase', false],
  ['hashing/node-joins', false],
])('%s: no cut twice under two names', (id, hasLeader) => {
  const { state } = createDefaultSession(SIMS, findPlace(SIMS, id)!)
  const shapes = cutShapes(state)
  const cuts = shapes.map(({ links }) => links.map(String).sort().join())
  expect([shapes.length > 3, new Set(cuts).size]).toEqual([true, cuts.length])
  expect(cuts).not.toContain('')
  expect(shapes.some(({ title }) => title.startsWith('Leader'))).toBe(hasLeader)
})

test('a moment that there is none of is none', () => {
  expect([fieldValue('memory.tickUs', -1), fieldValue('memory.tickUs', 1500)]).toEqual(['none', '1.5 ms'])
})
