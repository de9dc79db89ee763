// What is written beside an arrow says what it is, and no card covers it.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { CHALLENGES } from '../../sims/load/grade/challenges/index.ts'
import { type Board, EMPTY_CANVAS } from '../../src/design/canvas.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { SHOP } from '../../src/ui/features/design/flows/shop.ts'
import { arrange } from '../../src/ui/figures/board/arrange.ts'
import { placeNote, routeArrows } from '../../src/ui/figures/board/arrows.ts'
import { listLinks } from '../../src/ui/figures/board/items.ts'
import { type Box, overlap } from '../../src/ui/figures/shared/geometry.ts'
import { LARGE_DESIGN } from '../bench/largeDesign.ts'
import { boardOf } from '../design/text/boards.ts'
import { EVERY_SIM } from '../sims/everySim.ts'

const LARGE = boardOf(LARGE_DESIGN)
const POLICIES = { timeoutUs: 500_000, retries: 3, breakerThreshold: 5 }

function withPolicies({ design, canvas }: Board): Board {
  const connections = design.connections.map((each) => ({ ...each, options: POLICIES }))
  return { design: { ...design, connections }, canvas }
}

function draw(board: Board, isNarrow = false) {
  const { cards, notes } = arrange(board, isNarrow)
  const isCovered = (box: Box) => [...cards, ...notes].some((card) => overlap(card, box) > 0)
  return { arrows: routeArrows(listLinks(board.design), cards, notes), isCovered }
}

async function listExamples(): Promise<[string, Board][]> {
  const lab = createLocalLab(EVERY_SIM)
  await lab.open('#/load/shop')
  const examples: [string, Board][] = [['shop', SHOP]]
  for (const id of Object.keys(CHALLENGES)) {
    const design = await lab.resolveDesign((await lab.challenge(id))!.answers[0]!.line)
    if (!design.ok) throw new Error(design.error)
    examples.push([id, { design: design.value, canvas: EMPTY_CANVAS }])
  }
  return examples
}

test('every example shows all of its policies in full, beside its cards', async () => {
  const examples = await listExamples()
  for (const [name, board] of [...examples, ['large', LARGE] as const])
    for (const isNarrow of [false, true]) {
      const { arrows, isCovered } = draw(board, isNarrow)
      for (const arrow of arrows) {
        const { key, label, policies } = arrow
        const words = (lines: readonly string[] = []) => lines.join(' ').match(/\w+/g)
        expect.soft(words(label?.lines), `${name}: ${key}`).toEqual(words(policies))
        expect.soft(label !== null && isCovered(label), `${name}: ${key}`).toBe(false)
        expect.soft(isCovered(placeNote(arrow, ['1,400/s'])), `${name}: the rate on ${key}`).toBe(false)
      }
    }
})

test('no card covers a label, however tightly the cards are placed', async () => {
  const cells = Array.from({ length: 24 }, (_, i) => ({ x: (i % 6) * 170, y: Math.floor(i / 6) * 100 }))
  const { design } = withPolicies(LARGE)
  const property = fc.property(fc.shuffledSubarray(cells, { minLength: 20, maxLength: 20 }), (points) => {
    const positions = Object.fromEntries(points.map((at, i) => [design.components[i]!.name, at]))
    const { arrows, isCovered } = draw({ design, canvas: { ...EMPTY_CANVAS, positions } })
    expect(arrows.filter(({ label }) => label !== null && isCovered(label))).toEqual([])
  })
  await fc.assert(property, { seed: 1, numRuns: 10 })
})
