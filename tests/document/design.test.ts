// Designs and canvases in links and run files.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sim } from '../../sims/load/sim.ts'
import { EMPTY_CANVAS } from '../../src/design/canvas.ts'
import {
  findPlace,
  readDocument,
  stockDocument,
  withCanvas,
  withTopology,
} from '../../src/document/document.ts'
import { readRun, writeFile, writeLink } from '../../src/document/links/link.ts'
import { canvas, design, openLab } from './shop.ts'

const stockOf = (id: string) => stockDocument(findPlace([sim], id)!)
const stock = stockOf('load/own')
const shop = withCanvas(withTopology(stock, { design }), canvas)
const legacy = withTopology(stock, { line: 'users -> api', grammar: 2 })

test.each([
  ['a design and its canvas', 10, 9, shop],
  ['a design alone', 10, 9, withCanvas(shop)],
  ['a canvas on the stock design', 7, 6, withCanvas(stockOf('load/sandbox'), canvas)],
  ['a canvas on free text', 7, 6, withCanvas(legacy, canvas)],
  ['a design in a challenge', 10, 9, withTopology(stockOf('load/url-shortener'), { design })],
])('%s survives a version %i link and a version %i file', async (_, linkVersion, fileVersion, document) => {
  const link = await writeLink(document, [sim])
  expect([document.v, link.slice(link.lastIndexOf('&'))]).toEqual([fileVersion, `&v=${linkVersion}`])
  for (const text of [link, writeFile(document)])
    expect(await readRun(text, [sim])).toEqual({ document, problem: null })
})

test('an empty canvas leaves an older document as it was', async () => {
  expect(writeFile(withCanvas(legacy, EMPTY_CANVAS))).toBe(writeFile(legacy))
  expect(await writeLink(legacy, [sim])).toBe('#/load/own?line=users%20-%3E%20api&grammar=2&dice=2&v=6')
})

test.each([7, 'x', { ...canvas, notes: [{}] }, { ...canvas, positions: { api: { x: 1e30, y: 0 } } }])(
  'the canvas %j is reported and dropped, and the run and its branches open',
  async (bad) => {
    const branches = [
      { name: 'main', parent: null, madeUs: 0, document: legacy },
      { name: 'Edit', parent: 0, madeUs: 0, document: withCanvas(shop) },
    ]
    const family = { branches, shown: 1, beside: null }
    const link = await writeLink({ ...shop, canvas: bad as never }, [sim], { family })
    expect(await readRun(link, [sim])).toEqual({
      document: withCanvas(shop),
      problem: expect.stringContaining('canvas'),
      family,
    })
  },
)

test.each([
  ['text', 'users -> api', /design/],
  ['a later version', { ...design, version: 6 }, /version/],
  ['a missing component', { ...design, components: design.components.slice(1) }, /shoppers/],
  [
    'too many servers',
    {
      ...design,
      components: design.components.map((each) => (each.name === 'api' ? { ...each, count: 500_000 } : each)),
    },
    /servers|nodes/,
  ],
])('a design with %s is reported, and the scenario opens', (_, bad, message) => {
  expect(readDocument({ ...stock, v: 6, design: bad }, [sim])).toEqual({
    document: stock,
    problem: expect.stringMatching(message),
    isSubstitute: true,
  })
})

test('a lesson takes no design, and a design excludes a line', () => {
  expect(readDocument({ ...stockOf('load'), design }, [sim]).problem).toContain('does not accept a design')
  expect(readDocument({ ...shop, line: 'users -> api' }, [sim])).toEqual({
    document: shop,
    problem: expect.stringContaining('both a design and a line'),
  })
})

// Users keep links and files like these, so they must never be recorded again.
test.each(['shop-v7.link.txt', 'shop-v6.run.json'])('the released %s opens the same run', async (name) => {
  const lab = await openLab(readFileSync(`tests/document/testdata/${name}`, 'utf8'))
  expect(lab.getState()).toMatchObject({ trouble: null, board: { design, canvas } })
  expect(await lab.fingerprint()).toBe('e7657d402d9a4e51')
})
