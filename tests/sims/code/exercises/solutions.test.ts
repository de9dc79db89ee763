// Grading separates right from wrong: references and other correct solutions pass, and plausible mistakes fail.

import { expect, test } from 'vitest'
import { SYSTEMS } from '../../../../src/app/systems.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import { requestSearch } from '../../../../src/lab/tools/pool/requestSearch.ts'
import { CORRECT } from './correct.ts'
import { documentOf, exerciseOf, grade, NAMES } from './grading.ts'
import { expectReplay } from './replay.ts'
import { WRONG } from './wrong.ts'

const SLOW = { timeout: 240_000 }

test.each(NAMES)('the reference solution of %s passes', SLOW, async (name) => {
  const { solution, grading } = exerciseOf(name)
  const { verdict, text, tried } = await grade(name, solution)
  expect(verdict, text).toBe('passed')
  expect(tried!.events).toBeGreaterThanOrEqual(grading.events)
})

test.each(CORRECT)('%s: a solution that %s survives a short search', SLOW, async (name, _, source) => {
  const subject = { document: documentOf(name, source) }
  const result = await requestSearch([createLocalRunner(SYSTEMS)], { subject, budget: 25_000 })
  expect(result.found && result.failure.text).toBe(false)
})

test.each(WRONG)('$exercise: a solution that $mistake fails', SLOW, async ({ exercise, source, breaks }) => {
  const { found, text } = await grade(exercise, source)
  expect(breaks, text).toContain(found?.failure.id)
  expect(text).toMatch(/\bn\d/)
  await expectReplay(found!)
})
