// How grading proceeds: the previous run first, then the search, with errors and hidden state reported by line.

import { expect, test, vi } from 'vitest'
import { SYSTEMS } from '../../../../src/app/systems.ts'
import { gradeCode } from '../../../../src/lab/tools/pool/gradeCode.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import { classOf } from '../vm/running.ts'
import { exerciseOf, grade, NAMES } from './grading.ts'
import { expectReplay } from './replay.ts'

vi.setConfig({ testTimeout: 60_000 })

test.each(NAMES)('the starter of %s breaks a stated requirement', async (name) => {
  const { starter, requirements } = exerciseOf(name)
  const { found } = await grade(name, starter)
  expect(requirements.map(({ id }) => id)).toContain(found?.failure.id)
  await expectReplay(found!)
})

test('the previous failing run is tried first, and shown unchanged', async () => {
  const { starter } = exerciseOf('broadcast')
  const first = (await grade('broadcast', starter)).found!
  const again = (await grade('broadcast', `${starter}// edited`, first.document)).found!
  expect([first.tried.runs > 1, again.tried.runs]).toEqual([true, 1])
  expect(again.document).toEqual({ ...first.document, code: { api: 1, source: `${starter}// edited` } })
})

const COUNTER = 'const next = (() => { let n = 0; return () => ++n })()'

test.each([
  ['onGenerate', 3, 'onGenerate(request) { this.reply(request, next()) }'],
  [
    'onGenerate',
    3,
    'disk = {}; onGenerate(request) { this.disk.at = this.now; this.save(); this.reply(request, next()) }',
  ],
  [
    'tick',
    4,
    "start() { this.tick() }\ntick() { this.n = next(); this.after(20, 'tick') }\nonGenerate(r) { this.reply(r, this.n) }",
  ],
])('state hidden in a closure is traced to %s', async (method, line, members) => {
  expect(await grade('unique-ids', classOf(members, COUNTER))).toMatchObject({
    verdict: 'failed',
    found: null,
    problem: { line, message: expect.stringMatching(`^${method} behaves differently`) },
  })
})

test.each([
  ['onEcho(request) { ) }', 'Syntax error'],
  ['onEcho(request) { request.body.text }', 'onEcho on n1'],
  ['onEcho(request) { for (;;); }', 'onEcho on n1'],
])('“%s” fails with its line', async (members, text) => {
  const { problem, found } = await grade('echo', classOf(members))
  expect(problem).toEqual({ line: 3, message: expect.stringContaining(text) })
  await expectReplay(found!)
})

test('only a finished search is a pass', async () => {
  const { id: exercise, solution: source } = exerciseOf('echo')
  const controller = new AbortController()
  const control = { signal: controller.signal, onProgress: () => controller.abort() }
  expect((await gradeCode([createLocalRunner(SYSTEMS)], { exercise, source }, control)).verdict).toBe(
    'cancelled',
  )
  expect((await grade('echo', source)).verdict).toBe('passed')
})

test('an unknown exercise is a bad request', async () => {
  await expect(grade('brodcast', '')).rejects.toThrow('try code/broadcast')
})
