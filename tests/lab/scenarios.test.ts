// What the lab promises of a scenario: exact seeks, links that restore, sentences for all that happens.

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { afterEach, beforeAll, describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { createWorld } from '../../src/engine/world.ts'
import { startSettings, worldSpec } from '../../src/kit/system/worldSpec.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { createDefaultSession } from '../../src/lab/session/defaultSession.ts'
import type { Session } from '../../src/lab/session/session.ts'
import { someStories, tries } from '../effort.ts'
import { isStory } from '../isStory.ts'

const some = SIMS.flatMap(({ scenarios }) => someStories(scenarios.filter(isStory), 0))
const all = SIMS.flatMap((sim) =>
  sim.scenarios.filter(isStory).map((scenario) => [scenario.id, { sim, scenario }] as const),
)

const MOMENTS = 12
/** Runs under load have many more, all of the same few kinds. */
const MAX_TOLD = 5_000

/** Shared by the tests of one story, so that its stock run is recorded once. */
let session: Session

/** As it travels to the page: columns go as their bytes. */
function sizeOf(frame: object): number {
  let bytes = 0
  const rest = JSON.stringify(frame, (_, value: unknown) => {
    if (!ArrayBuffer.isView(value)) return value
    bytes += value.byteLength
    return null
  })
  return rest.length + bytes
}

describe.each(all)('%s', (_id, place) => {
  const { sim, scenario } = place

  beforeAll(() => {
    session = createDefaultSession(SIMS, place)
  })

  afterEach(() => {
    while (session.state.canUndo) session.undo()
  })

  test('seeks equal fresh runs to there', async () => {
    const settings = startSettings(sim, scenario, {})
    const fresh = createWorld(
      worldSpec(sim, scenario, scenario.seed, settings, scenario.rules, scenario.interventions),
    )
    const prints = [fresh.fingerprint()]
    while (prints.length <= session.state.frame.rows && fresh.step()) prints.push(fresh.fingerprint())
    await fc.assert(
      fc.property(fc.integer({ min: -1, max: session.state.frame.rows - 1 }), (row) => {
        session.seek({ row })
        expect(session.fingerprint()).toBe(prints[row + 1])
      }),
      { numRuns: tries(20), seed: 1 },
    )
  })

  test('every event has a sentence of at most 25 words, and a cause that came before it', () => {
    for (const line of session.feed(0, Math.min(session.state.frame.rows, MAX_TOLD))) {
      for (const text of [line.text, ...line.also]) {
        assert.doesNotMatch(text, /\{|undefined|\[object|[.!]$/)
        assert.ok(text.split(' ').length <= 25, text)
      }
      assert.ok((line.cause ?? -1) < line.row, `${line.cause ?? -1}`)
    }
  })

  test('Next alone goes from the opening through every beat to the end', () => {
    session.seek({ to: 'opening' })
    const { beats, endUs } = session.state.run
    const openedAt = session.state.frame.row
    const told: string[] = []
    for (let n = 0; n <= beats.length; n++) {
      const { row } = session.state.frame
      session.seek({ by: 'beat', step: 1 })
      if (session.state.say !== null && session.state.frame.row > row) told.push(session.state.say)
    }
    expect(told).toEqual(beats.filter(({ row }) => row > openedAt).map(({ say }) => say))
    expect(session.state.frame.atUs).toBe(endUs)
  })

  test('the story can be told whatever of it is left out', () => {
    const ids = scenario.interventions.map(({ id }) => id)
    for (const without of [ids, ids.slice(0, ids.length / 2), ids.slice(ids.length / 2)]) {
      session.setInterventions([], without)
      session.seek({ to: 'end' })
      expect(session.state.trouble).toBeNull()
    }
  })

  test('moments from its start to its end can be drawn, and are plain data', () => {
    const apart = Math.max(10, Math.ceil(session.state.frame.rows / MOMENTS))
    for (let row = -1; row < session.state.frame.rows; row += apart) {
      session.seek({ row })
      const { frame } = session.state
      assert.deepEqual(structuredClone(frame), frame)
      assert.ok(sizeOf(frame) < 110_000, `${sizeOf(frame)}`)
    }
  })

  test.runIf(some.includes(scenario))('a moment broken by hand comes back from its link', async () => {
    session.seek({ us: Math.floor(scenario.durationUs / 3) })
    const items = [...(await session.menu(null)), ...(await session.menu(scenario.topology[0]!.id))]
    const max = scenario.sim === 'load' ? 2 : 6
    for (const { command } of items.slice(0, max)) session.inject(command)
    session.seek({ us: Math.floor(scenario.durationUs / 2) })
    const { frame, trouble } = session.state
    expect(trouble).toBeNull()
    const other = createLocalLab(SIMS)
    const restored = await other.open(await session.link())
    expect([restored.trouble, restored.frame.row, restored.frame.fingerprint]).toEqual([
      null,
      frame.row,
      frame.fingerprint,
    ])
  })
})
