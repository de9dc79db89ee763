// Clock labels reach the full diagram, follow edits of the run, and never cover each other.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/multileader/sim.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { RunColumns } from '../../../src/lab/run/diagram/columns.ts'
import { SIZES } from '../../../src/ui/figures/shared/sizes.ts'
import { placeClocks } from '../../../src/ui/figures/timePane/clocks.ts'

test('the diagram drops the clocks of events that an edit removed', async () => {
  const lab = createLocalLab([sim])
  await lab.open('multileader/concurrent')
  await lab.predict('skip')
  const columns = new RunColumns()
  const listWrites = async () => {
    await lab.seek({ to: 'end' })
    columns.add(await lab.diagram(columns.have))
    return columns.clocks.filter(({ isLocal }) => isLocal).map(({ text }) => text)
  }
  expect(await listWrites()).toEqual([
    'x=1 L1 [1,0]',
    'x=2 L2 [1,1]',
    'x=3 L3 [2,1]',
    'x=4 L3 [1,2]',
    'x=5 L4 [3,2]',
  ])
  await lab.seek({ us: 240_000 })
  await lab.inject({ kind: 'crash', node: 'US' })
  expect(await listWrites()).toEqual(['x=1 L1 [1,0]', 'x=2 L2 [1,1]', 'x=3 L3 [2,1]', 'x=5 L4 [3,1]'])
})

test('crowded labels give way to the latest writes, on both sides of the lane and left of the needle', () => {
  const clocks = [true, true, true, false].map((isLocal, row) => ({
    row,
    atUs: row,
    node: 'EU',
    text: 'L1 [1,0]',
    isLocal,
  }))
  const plot = { right: 100, middleY: 60, locate: ({ row }: { row: number }) => ({ x: 90 + row, y: 40 }) }
  const views = placeClocks(clocks, plot, SIZES)
  expect(views.map(({ clock, textAt }) => [clock.row, textAt.y < 40, textAt.x < 42])).toEqual([
    [2, true, true],
    [1, false, true],
  ])
})
