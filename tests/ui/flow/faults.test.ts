// Every fault of a link that carries traffic is drawn and labeled.

import { expect, test } from 'vitest'
import type { FlowPicture } from '../../../src/kit/pictures/flowPicture.ts'
import type { LinkPicture } from '../../../src/kit/pictures/picture.ts'
import { markFaults } from '../../../src/ui/figures/flow/faults.ts'
import { buildGraph } from '../../../src/ui/figures/flow/graph.ts'
import { layOut } from '../../../src/ui/figures/flow/layout.ts'
import { areaOutside, boxAt, centre, overlap } from '../../../src/ui/figures/shared/geometry.ts'
import { aDatabase, aFlow } from './systems.ts'

const FLOW: FlowPicture = {
  ...aFlow(['users'], ['api1', 'api2'], ['db1', 'db2', 'db3']),
  databases: [aDatabase('db1')],
}
const DESKTOP = { width: 1040, height: 660 }
const PHONE = { width: 390, height: 400 }

const link = (
  a: string,
  b: string,
  cut: LinkPicture['cut'],
  disturbed: string | null = null,
): LinkPicture => ({ a, b, cut, disturbed })

function draw(links: readonly LinkPicture[], room = DESKTOP) {
  const layout = layOut(buildGraph(FLOW), room, 1)
  const area = boxAt(centre(layout.bounds), room.width / layout.zoom, room.height / layout.zoom)
  return { layout, area, marks: markFaults(layout, links, FLOW.databases!, area) }
}

test.each([
  [link('users', 'api1', 'both'), 'users – api1 cut', false],
  [link('api1', 'users', 'forth'), 'api1 → users cut', false],
  [link('api2', 'db1', 'none', 'loss 30%'), 'api2 – db1 loss 30%', true],
  [link('db1', 'db2', 'back', 'latency 200 ms'), 'db2 → db1 cut, latency 200 ms', false],
  [link('db2', 'db3', 'both'), 'db2 – db3 cut', true],
])('%o is labeled “%s”, and needs a wire of its own: %s', (fault, text, hasOwnWire) => {
  expect(draw([fault]).marks.map((mark) => [mark.text, mark.wires.length > 0])).toEqual([[text, hasOwnWire]])
})

test('a one-way cut faces the direction that it blocks, whichever end the link names first', () => {
  const cuts = [link('users', 'api1', 'forth'), link('api1', 'users', 'forth')].map(
    (each) => draw([each]).marks[0]!.cut,
  )
  expect(cuts).toEqual(['forth', 'back'])
})

test('equal faults on one route share a wire, and different ones do not', () => {
  const cuts = ['db1', 'db2', 'db3'].map((db) => link('api1', db, 'both'))
  const { marks } = draw([...cuts, link('api2', 'db3', 'none', 'loss 5%')])
  expect(marks.map(({ text }) => text)).toEqual(['api1 – db cut', 'api2 – db3 loss 5%'])
  expect(marks[0]!.at).not.toEqual(marks[1]!.at)
  expect(draw([link('api1', 'db1', 'both'), link('api2', 'db2', 'both')]).marks[0]!.text).toBe(
    '2 of 6 links: cut',
  )
})

test('servers that never talk get no wire', () => {
  expect(draw([link('api1', 'api2', 'both'), link('users', 'db1', 'both')]).marks).toEqual([])
})

test.each([DESKTOP, PHONE])(
  'labels stay visible and cover neither components nor each other in %o',
  (room) => {
    const links = [
      link('users', 'api1', 'both'),
      link('api2', 'db1', 'none', 'loss 30%'),
      link('db1', 'db2', 'both'),
      link('db1', 'db3', 'forth'),
      link('db2', 'db3', 'both'),
    ]
    const { layout, area, marks } = draw(links, room)
    const labels = marks.map(({ label }) => label!)
    expect(labels).toHaveLength(links.length)
    labels.forEach((label, i) => {
      expect(areaOutside(label, area)).toBeCloseTo(0)
      for (const other of [...layout.components, ...labels.slice(i + 1)])
        expect(overlap(label, other)).toBe(0)
    })
  },
)
