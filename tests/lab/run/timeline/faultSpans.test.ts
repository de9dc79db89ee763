// What is broken at a moment is the same wherever it is shown: in the overview, on the lanes, and in the list of faults.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { findPlace } from '../../../../src/document/document.ts'
import type { Command, Intervention } from '../../../../src/kit/engineTypes.ts'
import { faultSpans } from '../../../../src/lab/run/timeline/faultSpans.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'

const list = (...commands: readonly Command[]): readonly Intervention[] =>
  commands.map((command, i) => ({ id: `i${i}`, atUs: 100_000 * (i + 1), do: command }))
const n1 = { node: 'n1' } as const

test.each([
  [
    'a crash ends a pause',
    list({ kind: 'pause', ...n1 }, { kind: 'crash', ...n1 }, { kind: 'restart', ...n1 }),
  ],
  [
    'who is down cannot be paused',
    list({ kind: 'crash', ...n1 }, { kind: 'pause', ...n1 }, { kind: 'restart', ...n1 }),
  ],
  ['nor crash again', list({ kind: 'crash', ...n1 }, { kind: 'crash', ...n1 }, { kind: 'restart', ...n1 })],
  ['a heal ends all', list({ kind: 'pause', ...n1 }, { kind: 'heal' })],
])('%s, and then nothing is broken', (_, interventions) => {
  const session = createDefaultSession(SIMS, findPlace(SIMS, 'raft/first-election')!)
  session.setInterventions(interventions)
  session.seek({ us: 500_000 })
  expect(session.state.frame.faults).toEqual([])
  expect(session.state.run.faultSpans.filter(({ untilUs }) => untilUs === null)).toEqual([])
  const lane = session.state.frame.lanes.findLast(({ node }) => node === 'n1')
  expect(lane?.style).not.toMatch(/down|paused/)
})

test('a fault makes way for another in its place', () => {
  const slow = (syncUs: number): Command => ({ kind: 'slowDisk', ...n1, syncUs })
  expect(
    faultSpans(findPlace(SIMS, 'raft/own'), list(slow(1), slow(2)), 1_000_000).map(({ untilUs }) => untilUs),
  ).toEqual([200_000, null])
})
