// What a system offers to do to a node stands in its menu, as long as it would change something.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'

const S = 1_000_000

/** Shortly before the end of the run: little has to be run again. */
async function late() {
  const lab = createLocalLab(SIMS)
  await lab.open('load/slow-one')
  await lab.seek({ us: 12 * S })
  return lab
}

async function choose(lab: ReturnType<typeof createLocalLab>, node: string, title: RegExp) {
  const item = (await lab.menu(node)).find((one) => title.test(one.title))
  if (item === undefined) throw new Error(`assertion failed: ${title} is in the menu of ${node}`)
  await lab.inject(item.command)
}

const titles = async (lab: ReturnType<typeof createLocalLab>, node: string) =>
  (await lab.menu(node)).map(({ title }) => title)

describe('a box under load', () => {
  test('can be made slower once, and is as before when that is healed', async () => {
    const lab = await late()
    const plan = () => lab.getState().frame.nodes
    const before = JSON.stringify(plan())
    await choose(lab, 'api1', /five times slower/)
    expect(await titles(lab, 'api1')).not.toContain('Make it five times slower')
    await choose(lab, 'api1', /^Heal: api1 five times slower/)
    expect(await titles(lab, 'api1')).toContain('Make it five times slower')
    expect(JSON.stringify(plan())).toBe(before)
  })

  test('gets ten times as many users, and not a hundred times', async () => {
    const lab = await late()
    const asked = () => lab.getState().frame.metrics.find(({ title }) => title === 'requests so far')!
    const { amount: before } = asked()
    await choose(lab, 'users', /traffic tenfold/)
    expect(await titles(lab, 'users')).not.toContain('Increase traffic tenfold')
    expect((await titles(lab, 'users')).join()).not.toMatch(/sync/)
    await lab.seek({ us: 13 * S })
    expect(Number(asked().amount) - Number(before)).toBeGreaterThan(1_500)
  })

  test('is offered only the options that it does not have', async () => {
    const lab = await late()
    const [turns, two] = ['Use round robin', 'Use power of two choices']
    expect(await titles(lab, 'lb')).toContain(two)
    expect(await titles(lab, 'lb')).not.toContain(turns)
    await choose(lab, 'lb', /two choices/)
    expect(await titles(lab, 'lb')).toContain(turns)
    expect(await titles(lab, 'lb')).not.toContain(two)
  })
})
