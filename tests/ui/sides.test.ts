// Side by side, menus, Heal all and Next read both runs, which a trigger can leave with different faults.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { listLines } from '../../src/lab/explain/account/picture.ts'
import type { Lab } from '../../src/lab/remote/lab.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { actionsOn, canHeal } from '../../src/ui/actions/faults.ts'
import { fetchChoices } from '../../src/ui/features/sandbox/useTools.ts'
import { play } from '../practice/play.ts'

async function open(link: string, moves: string): Promise<Lab> {
  const lab = createLocalLab(SIMS)
  await lab.open(link)
  await play(lab, moves)
  return lab
}

/** k1 is down on the first side, and k2 on the second. */
const openCrashed = () => open('#/transactions/versus?dice=2&t=3000ms', 'trigger afterVotes, at 7500')

test.each([
  ['k1', false, 'restart'],
  ['k1', true, 'crash'],
  ['k2', false, 'crash'],
  ['k2', true, 'restart'],
])(
  '%s, second side %s: the Crash tool and X mean %s, and a restart is on offer',
  async (id, isCompared, kind) => {
    const lab = await openCrashed()
    const target = { kind: 'node', id, ...(isCompared && { isCompared }) }
    const choices = await fetchChoices({ lab }, target, 30_000)
    expect(choices.find(({ tool }) => tool === 'crash').does.commands).toEqual([{ kind, node: id }])
    expect(choices.flatMap(({ does }) => does.commands)).toContainEqual({ kind: 'restart', node: id })
    const actions = actionsOn({ lab }, target, [])
    expect(actions.find(({ keys }) => keys.includes('x')).id).toBe(`node.${kind}.${id}`)
    expect(actions.filter(({ group }) => group === 'Heal and undo')).toHaveLength(1)
  },
)

test('Heal all is available until both sides are healed', async () => {
  const lab = await openCrashed()
  expect(canHeal(await lab.inject({ kind: 'restart', node: 'k1' }))).toBe(true)
  const healed = await lab.inject({ kind: 'heal' })
  expect([canHeal(healed), healed.compare.frame.faults]).toEqual([false, []])
})

test('the faults of a compared branch are not offered for repair', async () => {
  const lab = await open('raft/sandbox', 'at 3000, at 2000, n1 crash, at 2500')
  const { id } = lab.getState().branches.find(({ isCurrent }) => isCurrent)
  await lab.branch('main')
  await lab.seek({ us: 2_500_000 })
  const state = await lab.compare({ branch: id })
  expect([state.compare.frame.faults.length, canHeal(state)]).toEqual([1, false])
})

test('Next and Back stop at the harms of the second side', async () => {
  const lab = await open('#/replication/versus?dice=2&t=3000ms', 'trigger afterAck, at 9000')
  const harms = listLines(await lab.comparedAccount()).filter(({ topic }) => topic === 'lostWrites')
  expect(harms).toHaveLength(1)
  for (const step of [-1, 1] as const) {
    const stopsUs: number[] = []
    await lab.seek({ us: step === 1 ? 3_000_000 : 9_000_000 })
    for (
      let next = await lab.findKeyEvent(step);
      next && next.atUs < 9_000_000;
      next = await lab.findKeyEvent(step)
    ) {
      expect(stopsUs.push(next.atUs), 'it never gets stuck').toBeLessThan(100)
      await lab.seek({ row: next.row, us: next.atUs })
    }
    expect(stopsUs).toContain(harms[0].atUs)
  }
})
