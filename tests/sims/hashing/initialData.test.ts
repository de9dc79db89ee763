// The keys that the store is created with.

import { expect, test } from 'vitest'
import { crash, diskOf, misplaced, restart, runOf } from './running.ts'

test.each([0.001, 1, 2, 4, 8])('they survive a plain crash at %d ms, during start-up', (ms) => {
  const run = runOf({}, [
    [ms, crash('n2')],
    [50, restart('n2')],
  ])
  run.until(300)
  expect([misplaced(run), run.world.violations]).toEqual([[], []])
})

test('a replacement disk does not get them', () => {
  const run = runOf({}, [
    [0.001, { kind: 'crash', node: 'n2', loseDisk: true }],
    [50, restart('n2')],
  ])
  run.until(300)
  expect(diskOf(run, 'n2').data).toEqual({})
})
