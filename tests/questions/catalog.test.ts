// The catalog that the study plan reads agrees with the systems, and covers the course.

import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { availability } from '../../sims/quorum/questions/availability.ts'
import { SYSTEMS } from '../../src/app/systems.ts'
import { CHALLENGE_TITLES } from '../../src/catalog/challenges.ts'
import { CHAPTERS, CORE_LESSONS } from '../../src/catalog/course.ts'
import { findFamily, listFamilies } from '../../src/catalog/families.ts'
import { LESSONS_BY_IMPORTANCE } from '../../src/catalog/importance.ts'
import { FAMILIES } from '../../src/catalog/index.ts'
import { PUZZLES } from '../../src/catalog/puzzles.ts'
import { chooseDraw, generateQuestion } from '../../src/lab/tools/questions/generate.ts'

const ids = FAMILIES.map(({ id }) => id).sort()

test('the catalog lists every family, and each has been through the checks', async () => {
  const families = await Promise.all((await SYSTEMS.all()).map((sim) => sim.families?.() ?? []))
  expect(
    families
      .flat()
      .map(({ id }) => id)
      .sort(),
  ).toEqual(ids)
  const folder = 'tests/questions/__snapshots__'
  const pinned = readdirSync(folder)
    .map((name) => readFileSync(`${folder}/${name}`, 'utf8'))
    .join()
  expect(ids.filter((id) => !pinned.includes(`\`${id} >`))).toEqual([])
})

test('every core lesson ends with a question, and chapters 1 to 7 teach enough families for a placement', () => {
  expect(CORE_LESSONS.filter((id) => findFamily(id) === undefined)).toEqual([])
  expect(
    CHAPTERS.flatMap(listFamilies)
      .map(({ id }) => id)
      .sort(),
  ).toEqual(ids)
  for (const chapter of CHAPTERS.slice(0, 7))
    expect(listFamilies(chapter).length, chapter.title).toBeGreaterThan(2)
})

test('the plan refers only to core lessons and to challenges that exist', async () => {
  const named = [
    ...LESSONS_BY_IMPORTANCE,
    ...PUZZLES.map(({ lesson }) => lesson),
    ...FAMILIES.flatMap(({ lessons }) => lessons),
  ]
  expect(named.filter((id) => !CORE_LESSONS.includes(id))).toEqual([])
  const load = (await SYSTEMS.all()).find(({ id }) => id === 'load')!
  const challenges = load.scenarios.filter(({ id }) => id in load.challenges!)
  expect(CHALLENGE_TITLES).toEqual(Object.fromEntries(challenges.map(({ id, title }) => [id, title])))
})

test('a family and a seed always give the same question, and an unknown family gives an error', async () => {
  const generate = (family, seed) => generateQuestion(SYSTEMS, { family, seed })
  const question = await generate('quorum/availability', '7')
  expect(question.ok).toBe(true)
  expect(await generate('quorum/availability', '7')).toEqual(question)
  expect(await generate('quorum/availability', '8')).not.toEqual(question)
  expect((await generate('quorum/nothing', '7')).ok).toBe(false)
})

test('a draw whose answer is luck is never asked', async () => {
  const coin = ({ history }) => ({ answer: history[0].completedUs % 2 ? 'Both' : 'Neither', says: '' })
  expect(await chooseDraw(SYSTEMS, { ...availability, measure: coin }, '1')).toBeNull()
})
