// The narration of a conflict cites the clock that decides it, and says why the winner wins.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/multileader/sim.ts'
import { Timeline } from '../../../src/lab/run/timeline/timeline.ts'
import { renderNote } from '../../../src/lab/run/words/narrate.ts'
import { type Step, scriptedSpec, tell } from './running.ts'

/** What n1 says when both regions accept a write at the same instant, with n1's clock ahead by `offsetUs`. */
function narrateConflict(resolution: string, offsetUs: number, rules: string[] = []): string[] {
  const steps: Step[] = [
    [1, { kind: 'clock', node: 'n1', offsetUs, driftPpm: 0 }],
    [10, tell('c1', 'write', 1, 'x')],
    [10, tell('c2', 'write', 2, 'x')],
  ]
  const timeline = new Timeline(scriptedSpec({ resolution }, steps, rules))
  timeline.extendTo(100_000)
  const { trace } = timeline
  return Array.from({ length: trace.rows }, (_, row) => trace.notes(row))
    .flat()
    .filter(({ node }) => node === 'n1')
    .map((note) => renderNote(sim, note))
}

test('wall-clock times that differ by less than 1 ms are not a tie, and no other clock is cited', () => {
  expect(narrateConflict('wallClock', 200)).toEqual([
    'n1 accepts “x=1” with the timestamp 20 ms',
    'n1 discards x=2 and keeps x=1, because 20.000 ms is earlier than 20.200 ms',
    'n1 applies x=2 from n2',
  ])
})

test.each([
  ['wallClock', [], 'x=2 because the region name breaks the tie: n2 sorts after n1'],
  ['lamport', [], 'x=2 because the region name breaks the tie: n2 sorts after n1'],
  ['lamport', ['noTieBreak'], 'x=1 because it arrived first and there is no tie-break'],
])('a tie under %s with the switches %j says how it was broken', (resolution, rules, expected) => {
  expect(narrateConflict(resolution, 0, rules)[1]).toContain(`n1 keeps ${expected}`)
})
