// The course: its order, Continue, and progress that carries over from retired lessons.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CHAPTERS, CORE_LESSONS } from '../../src/catalog/course.ts'
import { CATALOGS, currentLessonId, LESSON_TOPICS } from '../../src/catalog/index.ts'
import { SYLLABUS } from '../../src/catalog/syllabus.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { findStepAfter, findStepToResume, STEPS } from '../../src/ui/features/course/steps.ts'
import {
  carryOver,
  EMPTY_PROGRESS,
  type Progress,
  parse,
  recordOutcome,
  recordTask,
  serialize,
} from '../../src/ui/state/progress/progress.ts'

const CURRENT = SIMS.flatMap(({ scenarios }) => scenarios)
  .filter(({ isRetired }) => !isRetired)
  .map(({ id }) => id)
const FIRST_PUZZLE = 'replication/acked-and-lost:lose-a-write'

function afterLessons(count: number): Progress {
  return CORE_LESSONS.slice(0, count).reduce((all, id) => recordOutcome(all, id, 'played'), EMPTY_PROGRESS)
}

test('the course covers every system with current lessons, each named once in the syllabus', () => {
  expect(CURRENT).toEqual(expect.arrayContaining(CORE_LESSONS))
  expect([...SYLLABUS.keys()].sort()).toEqual([...CORE_LESSONS].sort())
  expect(new Set(CORE_LESSONS.map((id) => id.split('/')[0]))).toEqual(
    new Set(LESSON_TOPICS.map(({ system }) => system)),
  )
})

test('no lesson comes before the one that it builds on', () => {
  const place = (id: string) => CORE_LESSONS.indexOf(currentLessonId(id))
  const lessons = SIMS.flatMap(({ scenarios }) => scenarios).filter(({ id }) => CORE_LESSONS.includes(id))
  expect(lessons.filter(({ id, after = id }) => place(id) < place(after)).map(({ id }) => id)).toEqual([])
})

test.each(CHAPTERS)('$title leads through its capstone to the next chapter', async (chapter) => {
  const { scenario, puzzle } = chapter.capstone
  const task = findStepAfter(chapter.lessons.at(-1)!)!
  expect(task.link).toContain(scenario)
  expect(findStepAfter(task.id)?.id).toBe(CHAPTERS[CHAPTERS.indexOf(chapter) + 1]?.lessons[0])
  const lab = createLocalLab(SIMS)
  await lab.open(scenario)
  if (puzzle === undefined) expect((await lab.challenge())?.id).toBe(scenario)
  else expect((await lab.practice())?.tasks.map(({ id }) => id)).toContain(puzzle)
})

test('a retired lesson has a current successor, and a lesson outside the course has no next step', () => {
  for (const id of CATALOGS.flatMap(({ successors = {} }) => Object.keys(successors))) {
    expect(CURRENT).not.toContain(id)
    expect(CURRENT).toContain(currentLessonId(id))
  }
  const retired = SIMS.flatMap(({ scenarios }) => scenarios).filter((one) => one.isRetired && !one.interview)
  expect(retired.filter(({ id }) => currentLessonId(id) === id).map(({ id }) => id)).toEqual([])
  expect(findStepAfter('raft/intro')?.id).toBe(CORE_LESSONS[1])
  expect(findStepAfter('raft/figure-8')).toBeNull()
})

test('Continue opens the first unfinished step, and defers skipped tasks', () => {
  const resume = (progress: Progress) => findStepToResume(progress)?.id
  expect(resume(EMPTY_PROGRESS)).toBe(CORE_LESSONS[0])
  expect(resume(afterLessons(5))).toBe(FIRST_PUZZLE)
  expect(resume(recordTask(afterLessons(5), FIRST_PUZZLE))).toBe(CORE_LESSONS[5])
  expect(resume(afterLessons(6))).toBe(CORE_LESSONS[6])
  const all = afterLessons(CORE_LESSONS.length)
  const tasks = STEPS.filter(({ kind }) => kind !== 'lesson').map(({ id }) => id)
  expect(resume(recordTask(all, tasks.at(-1)!))).toBe(FIRST_PUZZLE)
  expect(resume({ ...all, tasks })).toBeUndefined()
})

test.each([
  [{ old: 'right' }, 'right'],
  [{ old: 'right', new: 'played' }, 'right'],
  [{ new: 'wrong', old: 'right' }, 'wrong'],
] as const)('the progress %j carries over as "%s"', (stories, outcome) => {
  expect(carryOver({ course: null, stories }, () => 'new').stories).toEqual({ new: outcome })
})

test('solved tasks survive later lessons and a round trip through a file', () => {
  const progress = recordOutcome(recordTask(EMPTY_PROGRESS, FIRST_PUZZLE), 'raft/intro', 'right')
  expect(parse(serialize(progress))?.tasks).toEqual([FIRST_PUZZLE])
  expect(parse('{"netsplit":"progress","version":1,"tasks":[7,"a/b"]}')?.tasks).toEqual(['a/b'])
})

test('a solved task still counts after its chapter gets a new one', () => {
  const solved = STEPS.filter(({ kind, id }) => kind !== 'lesson' && id !== 'load/charges').map(
    ({ id }) => id,
  )
  const progress = { ...afterLessons(CORE_LESSONS.length), tasks: solved }
  expect(findStepToResume(progress)?.id).toBe('load/charges')
  expect(findStepToResume(recordTask(progress, 'load/payments'))).toBeNull()
})
