// A task that asks for a changed option can be solved with an entry of the page's menus.

import { expect, it } from 'vitest'
import { practice } from '../../sims/load/lessons/practice.ts'
import { SIMS } from '../../src/app/registry.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { LOAD } from './solutions/load.ts'

it.each(practice.filter(({ allowed }) => allowed.options))('$id', async ({ id, scenario }) => {
  const solution = LOAD[`load/${id}`]!.add![0]!.do
  if (solution.kind !== 'plan') throw new Error(`The solution of ${id} changes no option`)
  const lab = createLocalLab(SIMS)
  await lab.open(scenario)
  await lab.practise(id)
  const options = (await lab.menu(solution.nodes[0]!)).filter(({ command }) => command.kind === 'plan')
  for (const { command } of options) {
    await lab.inject(command)
    const { parts, excess, controls } = (await lab.practice()).current!
    if (controls.hasOptions && excess === null && parts.every(({ met }) => met !== null)) return
    await lab.undo()
  }
  expect.fail(`None of these solves it: ${options.map(({ title }) => title).join(', ')}`)
})
