// What the exercises demand in single runs, and when they waive it.

import { describe, expect, test } from 'vitest'
import { CHAPTERS } from '../../../../src/catalog/course.ts'
import { EXERCISES } from '../../../../src/catalog/exercises.ts'
import { type RunDocument, scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { chaosFor, trial } from '../../../../src/lab/tools/batch/trial.ts'
import { runKnownAttempt } from '../../../../src/lab/tools/search/exercise.ts'
import { classifyCommand } from '../../../../src/lab/tools/search/moves.ts'
import { createSpace } from '../../../../src/lab/tools/search/space.ts'
import { tries } from '../../../effort.ts'
import { classOf } from '../vm/running.ts'
import { documentOf, exerciseOf, NAMES, SIMS } from './grading.ts'

function run(document: RunDocument) {
  const world = createWorld(specOfRun(scenarioOf(SIMS, document), document))
  world.advanceTo(5_000_000)
  return world
}

const listBroken = (document: RunDocument) => run(document).violations.map(({ invariant }) => invariant)
const at = (ms: number, command: Command) => ({ id: `at-${ms}`, atUs: ms * 1000, do: command })

test('the catalog lists every exercise under a chapter', () => {
  expect(EXERCISES.map(({ id }) => id)).toEqual(NAMES.map((name) => `code/${name}`))
  for (const { chapter } of EXERCISES) expect(CHAPTERS.map(({ title }) => title)).toContain(chapter)
})

test('the reference solutions are short', () => {
  expect(exerciseOf('broadcast').solution.split('\n').length).toBeLessThanOrEqual(32)
  expect(exerciseOf('kv-store').solution.split('\n').length).toBeLessThanOrEqual(150)
})

describe.each(NAMES)('%s', (name) => {
  const { requests, solution, faults } = exerciseOf(name)
  const document = documentOf(name, solution)
  const { sim, scenario } = scenarioOf(SIMS, document)

  test.each(['', 'this.refuse(request)'])('handlers that only do “%s” are unavailable', (body) => {
    const source = classOf(requests.map(({ signature }) => `${signature} { ${body} }`).join('\n'))
    expect(listBroken(documentOf(name, source))).toEqual(['available'])
  })

  test('a reply of the wrong type breaks a requirement', () => {
    const source = classOf(
      requests
        .map(({ signature }) => `${signature} { this.reply(request, { toString: 1, valueOf: 1 }) }`)
        .join('\n'),
    )
    expect(listBroken(documentOf(name, source))).not.toEqual([])
  })

  test('every request button gets an answer', () => {
    const added = sim.actions.map(({ id }, i) =>
      at(2000 + i, { kind: 'tell', node: 'c1', order: { name: id } }),
    )
    const { history } = run({ ...document, added, settings: { workloadEveryUs: 0 } })
    expect(new Set(history.filter(({ outcome }) => outcome === 'ok').map(({ f }) => f)).size).toBe(
      requests.length,
    )
  })

  test('the search and chaos sweeps use exactly the stated faults', () => {
    const stated = new Set(faults.map(({ id }) => id))
    const space = createSpace(SIMS, { subject: { document } })
    expect(space.ok && new Set(space.value.faults)).toEqual(stated)
    const drawn = Array.from({ length: 40 }, (_, i) =>
      chaosFor(sim, scenario.topology, {}, null, `${i}`, 8_000_000),
    )
    expect(
      new Set(drawn.flat().flatMap((each) => (each.do.kind === 'heal' ? [] : classifyCommand(each.do)))),
    ).toEqual(stated)
  })

  test('the reference survives chaos', { timeout: 60_000 }, () => {
    const options = { settings: {}, broken: [], isChaotic: true, endUs: scenario.durationUs }
    for (let seed = 1; seed <= tries(4); seed++)
      expect(trial(sim, scenario, `${seed}`, true, options)).toMatchObject({ violations: [], isStuck: false })
  })
})

test('a slower network waives the deadlines', () => {
  const world = run({
    ...documentOf('echo', exerciseOf('echo').solution),
    settings: { latencyMinUs: 400_000 },
  })
  expect([world.history[0]!.outcome, world.violations]).toEqual(['unknown', []])
})

test('a previous run cannot bring in a fault that the exercise excludes', () => {
  const document = documentOf('broadcast', exerciseOf('broadcast').solution)
  const added = [at(1000, { kind: 'crash', node: 'n2' }), at(1100, { kind: 'heal' })]
  const previous = { ...document, added, at: { us: 5_000_000, row: null } }
  const space = createSpace(SIMS, { subject: { document }, previous })
  expect(listBroken(previous)).toEqual(['delivery'])
  expect(space.ok && runKnownAttempt(space.value, 0, { runs: 0, events: 0 })).toBeNull()
})
