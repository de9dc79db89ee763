// Any diagram imports as a valid design that compiles, and damaged input never throws or hangs.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { compileDesign } from '../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { checkCanvas } from '../../../src/design/canvasSchema.ts'
import type { Imported } from '../../../src/design/import/imported.ts'
import { checkDesign } from '../../../src/design/schema.ts'
import { IS_NIGHTLY } from '../../effort.ts'
import { need } from '../designs.ts'
import {
  ARCHITECTURE,
  arrow,
  box,
  C4,
  compress,
  drawio,
  excalidraw,
  MODEL,
  SHOP,
  SKETCH,
  SYNTAX,
} from './samples.ts'

const TIMEOUT_MS = 300_000
const DIAGRAMS = { seed: 4, numRuns: IS_NIGHTLY ? 2_000 : 150 }
const MUTATIONS = { seed: 4, numRuns: IS_NIGHTLY ? 10_000 : 250 }
const LABELS =
  'Users|Browser|Web app|CDN|nginx|Gateway|Rate limiter|API x2|API1|Server 1|Server 2|Worker|Redis|Postgres|Replica|MongoDB|Cassandra|S3|Kafka|Queue|DLQ|Stripe|Grafana|constructor|数据库|?'.split(
    '|',
  )
const TOKENS = [
  '',
  '"',
  '[',
  ')',
  '{',
  '<',
  '&',
  '\n',
  '-->',
  '|',
  'end',
  '-',
  '9',
  '1e999',
  'null',
  '__proto__',
  '%',
  '\ud83d',
  ' x0',
]

const anyLabels = fc.array(fc.constantFrom(...LABELS), { minLength: 7, maxLength: 7 })
const anyStroke = fc.constantFrom(
  '-->',
  '-->',
  '-.->',
  '<-->',
  '---',
  '-->|reads|',
  '-->|3 retries|',
  '-->|replication|',
)
const anyEdges = fc.array(fc.tuple(fc.nat(6), anyStroke, fc.nat(6)), { minLength: 1, maxLength: 12 })

function expectValid({ board }: Imported): void {
  need(checkDesign(board.design))
  need(checkCanvas(board.canvas))
}

test('any flowchart compiles without repair, and each shape is accounted for', {
  timeout: TIMEOUT_MS,
}, async () => {
  const property = fc.property(anyLabels, anyEdges, (labels, edges) => {
    const lines = [
      ...labels.map((label, i) => `n${i}["${label}"]`),
      ...edges.map(([a, stroke, b]) => `n${a} ${stroke} n${b}`),
    ]
    const imported = need(importDesign(`graph TD\n${lines.join('\n')}`))
    const notices = imported.notices.map(({ text }) => text).join()
    const { design } = imported.board
    expectValid(imported)
    if (design.components.some(({ kind }) => kind !== 'users')) need(compileDesign(design).nodes)
    expect(notices).not.toContain('Fixed so that')
    for (const { hops } of design.flows ?? []) expect(hops.length).toBeLessThan(4 * design.connections.length)
    labels.forEach((label, i) => {
      if (!imported.guesses.kinds.some(({ id }) => id === `n${i}`)) expect(notices).toContain(`“${label}”`)
    })
  })
  await fc.assert(property, DIAGRAMS)
})

test('boxes never overlap, however they were drawn', { timeout: TIMEOUT_MS }, async () => {
  const property = fc.property(fc.array(fc.tuple(fc.nat(500), fc.nat(500)), { minLength: 2 }), (corners) => {
    const boxes = corners.map(([x, y], i) => box(`n${i}`, x, y, { label: { text: 'API' } }))
    const imported = need(
      importDesign(excalidraw(...boxes, ...boxes.slice(1).map(({ id }) => arrow('n0', id)))),
    )
    const centers = Object.values(imported.board.canvas.positions)
    expect(centers).toHaveLength(boxes.length + 1)
    expect(
      centers.filter((a) =>
        centers.some((b) => a !== b && Math.abs(a.x - b.x) < 160 && Math.abs(a.y - b.y) < 70),
      ),
    ).toEqual([])
  })
  await fc.assert(property, DIAGRAMS)
})

test.each([
  ['Mermaid', [SHOP, ...SYNTAX.map(([source]) => `graph TD\n${source}`)]],
  ['architecture and C4', [ARCHITECTURE, C4]],
  ['Excalidraw', [SKETCH]],
  ['draw.io', [MODEL, drawio(MODEL), drawio(compress(MODEL))]],
  [
    'free text',
    ['users (50/s) -> lb -> api x3 -[2 retries]-> postgres (2 replicas); api -> kafka -> worker'],
  ],
])('mutated %s gives a valid board or an error', { timeout: TIMEOUT_MS }, async (_, samples) => {
  const anyEdit = fc.tuple(fc.noBias(fc.nat()), fc.nat(3), fc.constantFrom(...TOKENS))
  let accepted = 0
  const property = fc.property(
    fc.constantFrom(...samples),
    fc.array(anyEdit, { minLength: 1, maxLength: 3 }),
    (sample, edits) => {
      const text = edits.reduce(
        (old, [at, cut, token]) => old.slice(0, at % old.length) + token + old.slice((at % old.length) + cut),
        sample,
      )
      const result = importDesign(text)
      if (result.ok) expectValid(result.value)
      else expect(result.error).toMatch(/\w/)
      accepted += Number(result.ok)
    },
  )
  await fc.assert(property, MUTATIONS)
  expect(accepted).toBeGreaterThan(MUTATIONS.numRuns / 20)
})
