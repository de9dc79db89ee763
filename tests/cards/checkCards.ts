// Under random faults, every value on every card must equal the node's state. The page asks for brief frames while it
// plays with Inspect closed and for full ones otherwise, so both must have the same cards.

import assert from 'node:assert/strict'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { stockDocument } from '../../src/document/document.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { Settings } from '../../src/kit/engineTypes.ts'
import type { PictureView, Sim } from '../../src/kit/system/sim.ts'
import { startSettings } from '../../src/kit/system/worldSpec.ts'
import { chaosFor } from '../../src/lab/batch/trial.ts'
import { pictureView } from '../../src/lab/frame/clusterOf.ts'
import type { Frame } from '../../src/lab/frame.ts'
import { Recording } from '../../src/lab/session/recording.ts'
import { cardSize } from '../../src/ui/figures/stage/cardSize.ts'
import { tries } from '../effort.ts'
import { checkCard, type Oracle } from './oracle.ts'

const FAULTS_UNTIL_US = 6_000_000
const MOMENTS = 30

export interface Case {
  readonly scenario: string
  readonly settings?: Settings
}

/** For what a figure draws besides the cards. */
type FrameCheck = (frame: Frame, view: PictureView) => void

export function testCards(sim: Sim, oracle: Oracle, cases: readonly Case[], checkFrame?: FrameCheck): void {
  test.each(cases)(
    'the cards of $scenario show the nodes’ state under random faults, with $settings',
    (each) => {
      const moments = fc.array(fc.integer({ min: 0, max: 999 }), { minLength: MOMENTS, maxLength: MOMENTS })
      let parts = 0
      fc.assert(
        fc.property(fc.nat(99_999), moments, (seed, permilles) => {
          parts += checkRun(sim, oracle, each, String(seed), permilles, checkFrame)
        }),
        { numRuns: tries(8), endOnFailure: true, unbiased: true },
      )
      expect(parts).toBeGreaterThan(0)
    },
  )
}

/** Returns how many parts it checked. */
function checkRun(
  sim: Sim,
  oracle: Oracle,
  { scenario: id, settings = {} }: Case,
  seed: string,
  permilles: number[],
  checkFrame?: FrameCheck,
): number {
  const scenario = sim.scenarios.find((each) => each.id === id)!
  const start = startSettings(sim, scenario, settings)
  const added = chaosFor(
    sim,
    scenario.topology,
    start,
    null,
    seed,
    Math.min(FAULTS_UNTIL_US, scenario.durationUs),
  )
  const document = { ...stockDocument({ sim, scenario }), seed, settings, added }
  const recording = new Recording({ sim, scenario }, document)
  recording.extendTo(scenario.durationUs)
  const { trace, spec } = recording.timeline
  // The truth comes from a world of its own, which never seeks.
  const world = createWorld(spec)
  const sizes = new Map<string, unknown>()
  let parts = 0
  for (const row of permilles.map((n) => Math.floor((n * trace.rows) / 1000)).sort((a, b) => a - b)) {
    while (world.rows <= row) world.step()
    const view = pictureView(world, null)
    const [brief, full] = [true, false].map(
      (isBrief) => recording.frame({ row, us: trace.atUs(row) }, isBrief).cluster.nodes,
    )
    assert.deepEqual(brief, full, `row ${row}: brief and full frames differ`)
    checkFrame?.(recording.frame({ row, us: trace.atUs(row) }, true), view)
    for (const card of full!) {
      const node = view.nodes.find((each) => each.id === card.id)!
      checkCard(card, oracle(node, view))
      const key = JSON.stringify([card.id, world.settings])
      assert.deepEqual(
        cardSize(card, 'full'),
        sizes.get(key) ?? cardSize(card, 'full'),
        `${card.id} changed size`,
      )
      sizes.set(key, cardSize(card, 'full'))
      parts += card.parts?.length ?? 0
    }
  }
  return parts
}
