// The whiteboard's geometry and its pure edits.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Board, type Canvas, EMPTY_CANVAS, type Group } from '../../src/design/canvas.ts'
import { copyItems, pasteItems, placeMembers } from '../../src/design/canvasEdits.ts'
import { checkCanvas } from '../../src/design/canvasSchema.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { arrange, tidy, toCanvas } from '../../src/ui/figures/board/arrange.ts'
import { routeArrows } from '../../src/ui/figures/board/arrows.ts'
import { listLinks } from '../../src/ui/figures/board/items.ts'
import { dropItems, insertCard, moveItems, withBoxes } from '../../src/ui/figures/board/moves.ts'
import { containsBox, isFree } from '../../src/ui/figures/board/space.ts'
import { measureLines, wrapText } from '../../src/ui/figures/board/text.ts'
import { type Box, centre, inflateBox, meetsBox } from '../../src/ui/figures/shared/geometry.ts'
import { LARGE_DESIGN } from '../bench/largeDesign.ts'
import { boardOf, SHOP } from '../design/text/boards.ts'

const LARGE = boardOf(LARGE_DESIGN)
const CHAIN = boardOf(
  'design 3\nu: users @ 0,0\napi: service * 2 @ 200,0\ndb: database @ 400,0\nu -> api -> db',
)
const SEEDED = { seed: 1, numRuns: 40 }

const withCanvas = ({ design }: Board, canvas: Partial<Canvas>): Board => ({
  design,
  canvas: { ...EMPTY_CANVAS, ...canvas },
})
const group = (kind: Group['kind'], label: string, members: string): Group => ({
  kind,
  label,
  members: members.split(' '),
})
const areApart = (boxes: readonly Box[]) => boxes.every((box, i) => isFree(box, boxes.slice(0, i)))
const placeLarge = (points: readonly { x: number; y: number }[]) =>
  withCanvas(LARGE, {
    positions: Object.fromEntries(points.map((at, i) => [LARGE.design.components[i]!.name, at])),
  })

test('cards never overlap, and storing an arrangement moves nothing', async () => {
  const points = fc.array(fc.record({ x: fc.nat(500), y: fc.nat(300) }), { maxLength: 20, size: 'max' })
  const property = fc.property(points, (some) => {
    const arranged = arrange(placeLarge(some))
    const canvas = toCanvas(arranged)
    expect(areApart(arranged.cards)).toBe(true)
    expect(checkCanvas(canvas).ok).toBe(true)
    expect(toCanvas(arrange(withCanvas(LARGE, canvas)))).toEqual(canvas)
  })
  await fc.assert(property, SEEDED)
})

test('only boxes without a position are placed', () => {
  const positions = { u: { x: 5, y: 300 }, api: { x: -200, y: 7 } }
  expect(toCanvas(arrange(withCanvas(CHAIN, { positions }))).positions).toMatchObject(positions)
})

test.each([
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
])('an arrow toward (%i, %i) leaves by that side', (x, y) => {
  const { cards } = arrange(
    withCanvas(CHAIN, { positions: { u: { x: 0, y: 0 }, api: { x: 300 * x, y: 300 * y } } }),
  )
  expect(routeArrows(listLinks(CHAIN.design), cards.slice(0, 2), [])[0]!.path.start.side).toEqual({ x, y })
})

test('arrows avoid the boxes of any arrangement with room between them', async () => {
  const cells = Array.from({ length: 30 }, (_, i) => ({ x: (i % 6) * 200, y: Math.floor(i / 6) * 130 }))
  const property = fc.property(fc.shuffledSubarray(cells, { minLength: 20, maxLength: 20 }), (points) => {
    const { cards } = arrange(placeLarge(points))
    const crossing = routeArrows(listLinks(LARGE.design), cards, []).filter(({ way }) =>
      way.points
        .slice(1)
        .some((to, i) => cards.some((card) => meetsBox({ from: way.points[i]!, to }, inflateBox(card, -1)))),
    )
    expect(crossing.map(({ key }) => key)).toEqual([])
  })
  await fc.assert(property, SEEDED)
})

test('a drag routes only the arrows of the moved box', () => {
  const [arranged, links] = [arrange(LARGE), listLinks(LARGE.design)]
  const settled = routeArrows(links, arranged.cards, [])
  const { cards } = withBoxes(arranged, moveItems(arranged, ['component lb'], { x: 3, y: 9 }))
  const changed = routeArrows(links, cards, [], settled).filter((arrow) => !settled.includes(arrow))
  expect(changed.map(({ key }) => key)).toEqual(['call shoppers lb', 'call lb gateway'])
})

test('a box dropped on another slides off, and an inserted box gets room', () => {
  const arranged = arrange(CHAIN)
  const [u, api] = arranged.cards
  const dropped = dropItems(arranged, moveItems(arranged, [u!.key], { x: 200, y: 0 }))
  expect(dropped.cards[1]).toBe(api)
  const inserted = insertCard(arranged, { ...api!, name: 'new' }, [u!, api!], { x: 100, y: 0 })
  expect(inserted.cards.map((card) => centre(card).y)).toEqual([0, 0, 0, 0])
  expect([dropped.cards, inserted.cards].map(areApart)).toEqual([true, true])
})

test.each([false, true])('Tidy keeps the members and nesting of groups (narrow: %s)', (isNarrow) => {
  const groups = [
    group('region', 'us', 'catalog search redis products index'),
    group('zone', 'a', 'search index'),
    group('group', 'Vendors', 'payments email'),
  ]
  const canvas = tidy(withCanvas(LARGE, { groups, notes: [{ text: 'x' }] }), isNarrow)
  expect(canvas.groups).toMatchObject(groups)
  const { frames, cards, notes } = arrange(withCanvas(LARGE, canvas))
  expect(containsBox(frames[0]!, frames[1]!)).toBe(true)
  expect(areApart([...cards, ...notes])).toBe(true)
})

test('a frame says how many of its servers run there, and placing a region fills its zones', () => {
  const groups = [group('region', 'us', 'api db'), group('zone', 'left', 'api'), group('zone', 'right', 'db')]
  const place = (index: number) => {
    const placed = placeMembers(CHAIN.design, groups, groups[index]!)
    if (!placed.ok) throw new Error(placed.error)
    return { design: placed.value, canvas: { ...CHAIN.canvas, groups } }
  }
  expect(arrange(place(1)).frames.map(({ status }) => status)).toEqual([
    '2 of 3 run here',
    'servers run here',
    'drawing only',
  ])
  expect(arrange(place(0)).frames.some(({ canPlace }) => canPlace)).toBe(false)
  const emptied = {
    ...place(1),
    canvas: {
      ...CHAIN.canvas,
      groups: [{ ...groups[1]!, members: [], bounds: { x: 900, y: 900, width: 200, height: 100 } }],
    },
  }
  expect(arrange(emptied).frames[0]!.status).toBe('hosts 1 drawn outside')
  expect(place(0).design.distances).toMatchObject([{ us: 2_000 }])
})

test('a pasted copy gets free names, and keeps its connections, flows and notes', () => {
  const board = boardOf(SHOP)
  const components = board.design.components.map(({ name }) => name)
  const { design, canvas } = pasteItems(board, copyItems(board, { components, notes: [0], groups: [] }), {
    x: 0,
    y: 500,
  })
  expect(checkDesign(design)).toMatchObject({ ok: true })
  expect(design.connections).toHaveLength(2 * board.design.connections.length)
  expect(design.flows!.at(-1)).toMatchObject({ name: 'buy 2', from: 'shoppers-2' })
  expect(canvas.positions['api-2']!.y).toBe(canvas.positions.api!.y + 500)
  expect(canvas.notes).toHaveLength(2)
})

test.each(['Order fulfillment and returns', '注文'.repeat(20), 'x'.repeat(90)])(
  'wrapping keeps all of “%s”',
  (text) => {
    const lines = wrapText(text, 120)
    expect(measureLines(lines)).toBeLessThanOrEqual(120)
    expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''))
  },
)
