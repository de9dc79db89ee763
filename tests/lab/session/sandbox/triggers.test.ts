// A trigger waits for its own event in every run that it is replayed in.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import type { Lab } from '../../../../src/lab/remote/lab.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { tries } from '../../../effort.ts'
import { play } from '../../../practice/play.ts'
import { isSolved } from '../../../practice/solving.ts'

async function open(link: string, moves: string): Promise<Lab> {
  const lab = createLocalLab(SIMS)
  await lab.open(link)
  await play(lab, moves)
  return lab
}

const TRANSFERS = '#/transactions/versus?dice=2&t=3000ms'

test('a request leaves the second side’s trigger waiting for its event', async () => {
  const lab = await open(TRANSFERS, 'trigger afterVotes, at 3400, c2 audit, at 7500')
  const { frame, sides } = lab.getState().compare!
  expect(frame.faults).toHaveLength(1)
  expect(frame.faults[0]!.sinceUs).toBeGreaterThan(3_400_000)
  expect(sides[1].figures[1]!.isHarm, 'money is missing').toBe(true)
})

test.each(['afterVotes', 'afterYes'])('%s lets an audit finish', async (trigger) => {
  const lab = createLocalLab(SIMS)
  await lab.open('transactions/sandbox')
  await lab.setAtStart({ settings: { protocol: 'orchestrated', workloadEveryUs: 0 } })
  await play(lab, 'at 2000, c1 audit')
  expect((await lab.editSandbox({ kind: 'trigger', id: trigger })).frame.faults).toEqual([])
})

test('a trigger does not fire on a side where a later fault prevents its event', async () => {
  const lab = await open(TRANSFERS, 'trigger afterVotes, at 3400, cut k1, cut k2, at 7500')
  const { nodes } = lab.getState().compare!.frame.cluster
  expect(nodes.filter(({ status }) => status !== 'up')).toEqual([])
})

test.each([
  ['transactions', 'afterVotes', ['c2 audit', 'c1 transfer', 'heal', 'cut k2', 'trigger afterYes']],
  ['replication', 'afterAck', ['Alice write', 'Bob read', 'heal', 'cut n2', 'trigger afterAck']],
])('%s: no action changes the past of either side', async (system, trigger, moves) => {
  const step = fc.record({
    waitUs: fc.integer({ min: 1, max: 40 }).map((n) => n * 10_000),
    move: fc.constantFrom(...moves),
  })
  const steps = fc.array(step, { minLength: 1, maxLength: 3 })
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 50 }), steps, async (seed, steps) => {
    const lab = await open(`#/${system}/versus?seed=${seed}&dice=2&t=3000ms`, `trigger ${trigger}`)
    const readPast = async (us: number) => {
      const { frame, compare } = await lab.seek({ us })
      return [frame.fingerprint, compare!.frame.fingerprint]
    }
    for (const { waitUs, move } of steps) {
      const us = lab.getState().frame.atUs + waitUs
      const before = await readPast(us - 1)
      await lab.seek({ us })
      // A trigger whose event never comes is refused.
      await play(lab, move).catch(lab.dismiss)
      const { atUs } = lab.getState().frame
      expect(await readPast(us - 1)).toEqual(before)
      await lab.seek({ us: atUs })
    }
  })
  await fc.assert(property, { numRuns: tries(80) })
})

test.each([true, false])(
  'the lock holder is paused before its write, with checksClock %s',
  async (checksClock) => {
    const lab = createLocalLab(SIMS)
    await lab.open('leases/sandbox')
    await lab.setAtStart({ settings: { checksClock } })
    const { frame } = await play(lab, 'at 2000, trigger beforeWrite')
    const { id } = frame.cluster.nodes.find(({ status }) => status === 'paused')!
    expect(await lab.state(id)).toMatchObject({ memory: { phase: 'poised' } })
  },
)

test('the trigger solves the puzzle of the paused lock holder', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('leases/two-holders')
  await lab.practise('lose-an-update')
  await play(lab, 'trigger beforeWrite, at 900, w1 resume, at 1200')
  expect(isSolved((await lab.practice()).current)).toBe(true)
})
