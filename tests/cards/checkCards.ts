// Under random faults, every value on every card must equal the node's state. The page asks for brief frames while it
// plays with Inspect closed and for full ones otherwise, so both must have the same cards.

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { stockDocument } from '../../src/document/document.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import type { Settings } from '../../src/kit/engineTypes.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { startSettings } from '../../src/kit/system/worldSpec.ts'
import { pictureView } from '../../src/lab/run/frame/clusterOf.ts'
import { Recording } from '../../src/lab/run/recording/recording.ts'
import { chaosFor } from '../../src/lab/tools/batch/trial.ts'
import { cardSize } from '../../src/ui/figures/stage/cardSize.ts'
import { tries } from '../effort.ts'
import { checkCard, type Oracle } from './oracle.ts'

const FAULTS_UNTIL_US = 6_000_000
const MOMENTS = 30
const OPENING_US = 60_000_000

export interface Case {
  readonly scenario: string
  readonly settings?: Settings
}

export function testCards(sim: Sim, oracle: Oracle, cases: readonly Case[]): void {
  test.each(cases)(
    'the cards of $scenario show the nodes’ state under random faults, with $settings',
    async (each) => {
      const moments = fc.array(fc.integer({ min: 0, max: 999 }), { minLength: MOMENTS, maxLength: MOMENTS })
      let parts = 0
      await fc.assert(
        fc.property(fc.nat(99_999), moments, (seed, permilles) => {
          parts += checkRun(sim, oracle, each, String(seed), permilles)
        }),
        { numRuns: tries(8), endOnFailure: true, plugins: [fc.unbiased()] },
      )
      expect(parts).toBeGreaterThan(0)
    },
  )
}

/** Returns how many parts it checked. */
function checkRun(sim: Sim, oracle: Oracle, each: Case, seed: string, permilles: number[]): number {
  const sizes = new Map<string, unknown>()
  let parts = 0
  for (const { row, view, brief, full } of sampleMoments(sim, each, seed, permilles)) {
    assert.deepEqual(brief.cluster.nodes, full.cluster.nodes, `row ${row}: brief and full frames differ`)
    for (const card of full.cluster.nodes) {
      const node = view.nodes.find(({ id }) => id === card.id)!
      checkCard(card, oracle(node, view, card))
      const key = JSON.stringify([card.id, view.settings])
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

/** Moments of a run with random faults: the true state, and both kinds of frame. */
export function* sampleMoments(
  sim: Sim,
  { scenario: id, settings = {} }: Case,
  seed: string,
  permilles: number[],
) {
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
  for (const row of permilles.map((n) => Math.floor((n * trace.rows) / 1000)).sort((a, b) => a - b)) {
    while (world.rows <= row) world.step()
    const frame = (isBrief: boolean) => recording.frame({ row, us: trace.atUs(row) }, isBrief)
    yield { row, view: pictureView(world, null), brief: frame(true), full: frame(false) }
  }
}

/** The first minute of a scenario, if the user does nothing. */
export function openingRun(sim: Sim, id: string, seed: string): World {
  const scenario = sim.scenarios.find((each) => each.id === id)!
  const { spec } = new Recording({ sim, scenario }, { ...stockDocument({ sim, scenario }), seed }).timeline
  const world = createWorld(spec)
  while (world.nowUs < OPENING_US) world.step()
  return world
}
