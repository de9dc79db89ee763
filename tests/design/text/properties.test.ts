// Printing and parsing preserve every board, and no text crashes the parser.

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { resolveText } from '../../../sims/load/compile/legacy/resolve.ts'
import { EMPTY_CANVAS } from '../../../src/design/canvas.ts'
import { checkCanvas } from '../../../src/design/canvasSchema.ts'
import { isDesignText } from '../../../src/design/text/detect.ts'
import { parseBoard } from '../../../src/design/text/parse.ts'
import { printBoard } from '../../../src/design/text/print.ts'
import { IS_NIGHTLY } from '../../effort.ts'
import { anyBoard, boardOf, SHOP } from './boards.ts'

const SCALE = IS_NIGHTLY ? 10 : 1

test('printing and then parsing preserves generated boards', async () => {
  const property = fc.property(anyBoard, (board) => {
    const text = printBoard(board)
    expect(isDesignText(text)).toBe(true)
    expect(boardOf(text), text).toEqual(board)
  })
  await fc.assert(property, { seed: 1, numRuns: 300 * SCALE, endOnFailure: true })
}, 120_000)

test('printing and then parsing preserves every released design', () => {
  const released: { text: string }[] = JSON.parse(
    readFileSync('tests/design/testdata/released-designs.json', 'utf8'),
  ).designs
  const designs = released.map(({ text }) => resolveText(text)).flatMap((each) => (each.ok ? each.value : []))
  expect(designs.length).toBeGreaterThan(900)
  for (const design of designs) {
    const text = printBoard({ design, canvas: EMPTY_CANVAS })
    expect(boardOf(text).design, text).toEqual(design)
  }
}, 120_000)

test('mutated text gives either a board that can be stored or an error inside the text', async () => {
  const originals = (await fc.sample(anyBoard, { seed: 2, numRuns: 100 })).map(printBoard)
  const tokens = [
    ...'[](){}"\\,.:;=*@#+-%09 \n\r\0\ufeff\ud800é🛒',
    '',
    '->',
    '~>',
    'flow ',
    ' in ',
    'constructor',
    '1e999',
  ]
  const mutation = fc.noBias(
    fc.tuple(fc.nat(), fc.nat(4), fc.oneof(fc.constantFrom(...tokens), fc.nat(SHOP.length))),
  )
  let accepted = 0
  const original = fc.oneof(fc.constant(SHOP), fc.constantFrom(...originals))
  const property = fc.property(
    original,
    fc.array(mutation, { minLength: 1, maxLength: 3 }),
    (start, mutations) => {
      const text = mutations.reduce((old, [place, removed, piece]) => {
        const at = place % (old.length + 1)
        return (
          old.slice(0, at) +
          (typeof piece === 'string' ? piece : old.slice(piece, piece + (place % 30))) +
          old.slice(at + removed)
        )
      }, start)
      const reading = parseBoard(text)
      if (!reading.ok) {
        expect(0 <= reading.from && reading.from <= reading.to && reading.to <= text.length, text).toBe(true)
        return
      }
      accepted++
      const { design, canvas } = reading.value
      expect(checkCanvas(canvas).ok, text).toBe(true)
      expect(boardOf(printBoard(reading.value)), text).toEqual({ design, canvas })
    },
  )
  await fc.assert(property, { seed: 3, numRuns: 1_000 * SCALE, endOnFailure: true })
  expect(accepted).toBeGreaterThan(20 * SCALE)
}, 120_000)

test.each(['(', '[', '"', 'a', '1', 'a -> ', 'flow a from a {', 'x: service\n', 'a=1,', '\\'])(
  '100 kB of %j is refused',
  (piece) => {
    expect(parseBoard(SHOP + piece.repeat(100_000 / piece.length)).ok).toBe(false)
  },
)
