// Which nodes a stroke cuts off.

import { expect, test } from 'vitest'
import { findSide } from '../../../src/ui/figures/stage/stroke.ts'

const at = (x: number, y: number) => ({ x, y })
const NODES = [
  { id: 'c1', at: at(0, 200), isClient: true },
  { id: 'n1', at: at(200, 200), isClient: false },
  { id: 'n2', at: at(400, 100), isClient: false },
  { id: 'n3', at: at(400, 300), isClient: false },
]

function arc(x: number, y: number, radius: number, turns: number) {
  const angles = Array.from({ length: 21 }, (_, i) => (i / 20) * turns * 2 * Math.PI)
  return angles.map((angle) => at(x + radius * Math.cos(angle), y + radius * Math.sin(angle)))
}

test.each([
  ['a short swipe, which is extended', [at(300, 170), at(300, 230)], ['c1', 'n1']],
  ['a horizontal swipe', [at(350, 150), at(450, 150)], ['n2']],
  ['a bent swipe', [at(450, 180), at(330, 180), at(330, 0)], ['n2']],
  ['a swipe between the client and the servers', [at(100, 100), at(100, 300)], ['c1']],
  ['a loop', arc(200, 200, 60, 1), ['n1']],
  ['a loop that is left open', arc(200, 200, 60, 0.75), ['n1']],
  ['a loop that overshoots', arc(200, 200, 60, 1.3), ['n1']],
  ['a loop around the majority', arc(400, 200, 150, 1), ['n2', 'n3']],
  ['a slip during a click', [at(300, 200), at(300, 220)], []],
  ['a swipe past all nodes', [at(600, 0), at(600, 400)], []],
  ['a loop around all nodes', arc(200, 200, 500, 1), []],
  ['a loop around nothing', arc(300, 200, 30, 1), []],
  ['a loop around nothing that overshoots', arc(300, 200, 30, 1.1), []],
])('%s', (_, stroke, expected) => {
  expect(findSide(stroke, NODES).nodes).toEqual(expected)
  expect(findSide([...stroke].reverse(), NODES).nodes).toEqual(expected)
})
