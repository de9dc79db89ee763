// The checks that every family of generated questions must pass.

import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { SYSTEMS } from '../../src/app/systems.ts'
import { readRun } from '../../src/document/links/link.ts'
import { createRandomSource } from '../../src/kit/chaos/random.ts'
import { chooseDraw, indexOfAnswer, toQuestion } from '../../src/lab/tools/questions/generate.ts'
import { runDraw } from '../../src/lab/tools/questions/runs.ts'
import { IS_LONG, IS_NIGHTLY, tries } from '../effort.ts'
import { RAW_TEXT } from '../experiments/experiment.ts'

const SEEDS = Array.from({ length: IS_LONG ? tries(30) : 2 }, (_, i) => String(i + 1))
const MAX_EVENTS = 250_000
const MAX_WORDS = { given: 45, question: 25, says: 30, reason: 45 }

async function generate(family, seed) {
  let events = 0
  const draw = await chooseDraw(SYSTEMS, family, seed, (...args) => {
    const run = runDraw(...args)
    events += run.events
    return run
  })
  expect(draw, `seed ${seed} gives a question`).not.toBeNull()
  return { ...draw!, events }
}

function readText({ given, script = [], question, options }) {
  return [given, ...script, question, ...options].join('\n')
}

/** The stage shows the nodes, and what has happened to them before the question. */
function readShown(setup) {
  const past = (setup.change.add ?? []).filter(({ atUs }) => atUs <= setup.askMs * 1000)
  const faults = past.filter(({ do: { kind } }) => ['crash', 'pause', 'cut'].includes(kind))
  return JSON.stringify([readText(setup), faults.map((each) => each.do)])
}

/** `rule` answers from the variables alone, as a textbook would. It shares no code with the family. */
export function checkFamily(family, rule) {
  describe(family.id, () => {
    const cache = new Map()
    const drawOf = (seed) => cache.get(seed) ?? cache.set(seed, generate(family, seed)).get(seed)
    const drawAll = () => Promise.all(SEEDS.map(drawOf))

    test('every answer agrees with the textbook rule', { timeout: 300_000 }, async () => {
      for (const { variables, measured, setup } of await drawAll()) {
        expect(setup.options).toContain(measured.answer)
        expect(measured.answer, `${JSON.stringify(variables)}: ${measured.says}`).toBe(rule(variables))
      }
    })

    test('a released link replays the same question; a change needs a new version', async () => {
      const draw = await drawOf('1')
      const random = createRandomSource('1', 'pinned')
      const builds = Array.from({ length: 50 }, () => family.build(family.draw(random)))
      const runs = builds.map(({ scenario, topology, change, options }) => [
        scenario,
        topology,
        change,
        options,
      ])
      const hash = createHash('sha256').update(JSON.stringify(runs)).digest('hex').slice(0, 12)
      expect(`${runDraw(draw).fingerprint} ${hash}`).toMatchSnapshot(`v${family.version}`)
    })

    test('every question is a valid run, short, and cheap to generate', async () => {
      for (const draw of await drawAll()) {
        const { setup, measured, events } = draw
        const { document, problem } = await readRun((await toQuestion(draw)).link, [draw.place.sim])
        expect(problem).toBeNull()
        expect(runDraw({ ...draw, document }).fingerprint).toBe(runDraw(draw).fingerprint)
        expect(events).toBeLessThanOrEqual(MAX_EVENTS)
        expect(new Set(setup.options).size).toBe(setup.options.length)
        expect(measured.atUs ?? setup.endMs * 1000).toBeGreaterThan(setup.askMs * 1000)
        for (const [part, max] of Object.entries(MAX_WORDS)) {
          const text = { ...setup, ...measured }[part]
          expect(text).not.toMatch(RAW_TEXT)
          expect(text.match(/[\p{L}\p{N}]\S*/gu).length, text).toBeLessThanOrEqual(max)
        }
      }
    })

    test('every variable is in the question or on the stage', async () => {
      const draws = await drawAll()
      for (const { variables, setup } of draws)
        for (const other of draws)
          for (const key of Object.keys(variables)) {
            const changed = { ...variables, [key]: other.variables[key] }
            if (rule(changed) !== rule(variables))
              expect(readShown(family.build(changed)), key).not.toBe(readShown(setup))
          }
    })

    test.runIf(IS_NIGHTLY)('questions vary, and no answer is a good guess', async () => {
      const draws = await drawAll()
      expect(new Set(draws.map(({ setup }) => readShown(setup))).size).toBeGreaterThanOrEqual(15)
      const counts = Object.values(Object.groupBy(draws, indexOfAnswer)).map((each) => each!.length)
      const equalShare = draws.reduce((sum, { setup }) => sum + 1 / setup.options.length, 0) / draws.length
      expect(Math.max(...counts) / draws.length, String(counts)).toBeLessThanOrEqual(equalShare + 0.2)
    })

    test.runIf(IS_NIGHTLY)('answers hold on 50 more seeds', { timeout: 900_000 }, async () => {
      for (const draw of await drawAll())
        for (let i = 0; i < 50; i++)
          expect(runDraw(draw, `check ${i}`).measured?.answer, JSON.stringify(draw.variables)).toBe(
            draw.measured.answer,
          )
    })
  })
}
