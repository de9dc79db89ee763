// The study plan, for learners who keep to it and for learners who do not.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { CHAPTERS, CORE_LESSONS } from '../../../src/catalog/course.ts'
import { findFamily, listFamilies } from '../../../src/catalog/families.ts'
import { LESSONS_BY_IMPORTANCE } from '../../../src/catalog/importance.ts'
import { FAMILIES } from '../../../src/catalog/index.ts'
import { createRandomSource } from '../../../src/kit/chaos/random.ts'
import { writeCalendar } from '../../../src/ui/features/study/calendar.ts'
import { describeItem } from '../../../src/ui/features/study/describe.ts'
import { sumMinutes } from '../../../src/ui/features/study/item.ts'
import { measureKnowledge } from '../../../src/ui/features/study/meters.ts'
import { isDone } from '../../../src/ui/features/study/planDay.ts'
import { findDueDay, listTopics } from '../../../src/ui/features/study/topics.ts'
import { toDate, toDay } from '../../../src/ui/state/study/days.ts'
import { tries } from '../../effort.ts'
import { RAW_TEXT } from '../../experiments/experiment.ts'
import { Learner, START } from './learner.ts'

const settings = fc.record({
  days: fc.option(fc.integer({ min: 0, max: 60 })),
  minutes: fc.integer({ min: 15, max: 120 }),
})
const day = fc.record({
  skipped: fc.constantFrom(0, 0, 0, 1, 4),
  change: fc.option(settings, { freq: 2 }).map((each) => (each && each.minutes % 4 === 0 ? each : null)),
  items: fc.constantFrom(1, 2, 99, 99),
})

/** The families with a wrong answer on their latest day of answers, read from the log alone. */
function listOpenMisses({ study: { log } }) {
  const latest = new Map()
  for (const { kind, id, missed, date, isCorrect = false } of log) {
    const lessons = kind === 'lesson' ? [id] : (missed ?? [])
    for (const family of FAMILIES.filter(
      (each) => each.id === id || each.lessons.some((one) => lessons.includes(one)),
    ))
      latest.set(family.id, {
        date,
        isMiss: !isCorrect || (latest.get(family.id)?.date === date && latest.get(family.id).isMiss),
      })
  }
  return [...latest].flatMap(([id, { isMiss }]) => (isMiss ? id : []))
}

test('whatever a learner does, each day fits, misses return, and nothing follows the interview', async () => {
  let returned = 0
  await fc.assert(
    fc.property(
      settings,
      fc.boolean(),
      fc.array(day, { minLength: 5, maxLength: 20 }),
      fc.nat(),
      (first, hasPlacement, days, seed) => {
        const learner = new Learner().setPlan(first.days, first.minutes, hasPlacement)
        const random = createRandomSource(String(seed), 'answers')
        for (const { skipped, change, items: limit } of days) {
          learner.today += skipped
          if (change) learner.setPlan(change.days, change.minutes, hasPlacement)
          const { interviewDate, minutesPerDay } = learner.study.plan
          const interviewDay = interviewDate === null ? null : toDay(interviewDate)
          const [misses, morning] = [listOpenMisses(learner), learner.plan()]
          expect(sumMinutes(morning)).toBeLessThanOrEqual(minutesPerDay)
          for (const topic of interviewDay === null ? [] : listTopics(learner))
            expect(findDueDay(topic, interviewDay) ?? 0).toBeLessThanOrEqual(interviewDay)
          const isOver = interviewDay !== null && learner.today > interviewDay
          expect(morning.length === 0).toBe(isOver)
          if (!isOver && misses.length <= minutesPerDay) {
            expect(learner.list('review')).toEqual(expect.arrayContaining(misses))
            returned += misses.length
          }
          const items = learner.doDay(() => random.unit() < 0.6, limit)
          expect(sumMinutes(items)).toBeLessThanOrEqual(minutesPerDay)
          expect(learner.plan(), 'the day stays the same while the learner works').toEqual(items)
          expect(items.slice(0, limit).filter((item) => !isDone(item, learner.study, learner.today))).toEqual(
            [],
          )
          for (const item of items)
            expect(JSON.stringify(describeItem(item, learner.study, learner.today))).not.toMatch(RAW_TEXT)
          learner.today++
        }
      },
    ),
    { seed: 92, numRuns: tries(100) },
  )
  expect(returned).toBeGreaterThan(500)
})

function follow(learner, days) {
  return Array.from({ length: days + 1 }, () => {
    const items = learner.doDay()
    learner.today++
    return items
  })
}

test.each([
  [7, 15],
  [7, 60],
  [14, 45],
  [21, 20],
  [42, 30],
  [60, 15],
])('in %i days of %i minutes, every studied topic comes back', (days, minutes) => {
  const learner = new Learner().setPlan(days, minutes)
  const plans = follow(learner, days)
  const taught = plans
    .slice(0, -1)
    .flat()
    .flatMap((item) => (item.kind === 'lesson' ? findFamily(item.id).id : []))
  expect(taught.length).toBeGreaterThan(5)
  expect(plans.flat().flatMap((item) => item.families ?? [])).toEqual(expect.arrayContaining(taught))
})

test('six weeks cover the course in their first two thirds, with exercises and mock interviews', () => {
  const plans = follow(new Learner().setPlan(42, 30), 42)
  const ids = (days, kind) => days.flat().flatMap((item) => (item.kind === kind ? item.id : []))
  expect(ids(plans.slice(0, 28), 'lesson').sort()).toEqual([...CORE_LESSONS].sort())
  expect(ids(plans, 'puzzle').length).toBeGreaterThan(10)
  expect(ids(plans, 'challenge').length).toBeGreaterThan(3)
  expect(new Set(ids(plans, 'mock')).size).toBe(6)
})

test('the night before has the most important lessons and a mock interview', () => {
  const learner = new Learner().setPlan(1, 90)
  const lessons = learner.list('lesson')
  expect(lessons.toSorted()).toEqual(LESSONS_BY_IMPORTANCE.slice(0, lessons.length).sort())
  expect(learner.list('mock')).toHaveLength(1)
  expect(sumMinutes(learner.plan())).toBeGreaterThan(80)
})

test('intervals double up to 16 days, shrink before the interview, and restart after a miss', () => {
  const [{ id }] = FAMILIES
  const gaps = (days, answers) => {
    const learner = new Learner().setPlan(days, 30)
    return answers.map((isCorrect) => {
      // Drilling on one day counts once.
      learner.answer(id, isCorrect).answer(id, true)
      const gap = findDueDay(listTopics(learner)[0], days && START + days) - learner.today
      learner.today += gap
      return gap
    })
  }
  expect(gaps(null, [true, true, true, true, true, false, true])).toEqual([2, 4, 8, 16, 16, 1, 2])
  expect(gaps(14, [true, true, true, true, true])).toEqual([2, 4, 4, 2, 1])
})

test('two right answers make a chapter optional, until one of its topics is missed', () => {
  const learner = new Learner().setPlan(null, 60, true)
  const known = listFamilies(CHAPTERS[0]).map(({ id }) => id)
  learner.playRound('placement', (id) => known.includes(id))
  expect(learner.study.log).toHaveLength(8)
  expect(learner.list('lesson')[0]).toBe(CHAPTERS[1].lessons[0])
  learner.today += 2
  expect(learner.list('review')).toEqual(expect.arrayContaining(known))
  expect(learner.list('placement')).toEqual([])
  learner.answer(known[1], false).today++
  expect(learner.list('lesson')[0]).toBe(listFamilies(CHAPTERS[0])[1].lessons[0])
})

test('a candidate who passes the placement designs from the first day', () => {
  const plans = follow(new Learner().setPlan(14, 45, true), 13)
  for (const items of plans)
    expect(items.some(({ kind }) => kind === 'mock' || kind === 'challenge')).toBe(true)
  expect(plans.flat().filter(({ kind }) => kind === 'puzzle')).toEqual([])
})

test('a meter is full once every topic that its chapter lists is right', () => {
  const learner = new Learner()
  for (const { id } of listFamilies(CHAPTERS[3])) learner.answer(id, true)
  const { known, topics } = measureKnowledge(learner)[3]
  expect([known, topics]).toEqual([learner.study.log.length, learner.study.log.length])
})

test('a miss in a mock interview brings its question, its lesson and its puzzle forward', () => {
  const learner = new Learner().setPlan(42, 45)
  const lesson = 'transactions/unknown-payment'
  learner.log({ kind: 'mock', id: 'load/charges', missed: [lesson] }).today++
  expect(learner.list('review')).toEqual([findFamily(lesson).id])
  expect(learner.list('lesson')[0]).toBe(lesson)
  expect(learner.list('puzzle')).toContain(`${lesson}:charged-twice`)
})

test('progress from before the plan counts: wrong and skipped lessons are due at once, and right ones a day later', () => {
  const learner = new Learner()
  const stories = { 'load/busy': 'wrong', 'load/stampede': 'played', 'kafka/acks': 'right' }
  learner.progress = { course: null, stories }
  const [wrong, played, right] = Object.keys(stories).map((id) => findFamily(id).id)
  learner.setPlan(14, 45)
  expect(learner.list('review')).toEqual(expect.arrayContaining([wrong, played]))
  expect(learner.list('review')).not.toContain(right)
  learner.today++
  expect(learner.list('review')).toContain(right)
  expect(
    follow(learner, 12)
      .flat()
      .filter(({ id }) => id in stories),
  ).toEqual([])
})

test('a meter counts the latest answers, and leads to a miss before an untried topic', () => {
  const [first, second, third] = listFamilies(CHAPTERS[1]).map(({ id }) => id)
  const learner = new Learner()
    .answer(first, false)
    .answer(first, true)
    .answer(second, true)
    .answer(third, false)
  const meters = measureKnowledge(learner)
  expect(meters[1]).toMatchObject({ known: 2, weakest: third })
  expect(meters.map(({ isTried }) => isTried)).toEqual(CHAPTERS.map((_, index) => index === 1))
})

test('the calendar has one all-day event per day before the interview, with ids that survive a new plan', () => {
  const write = (days) =>
    writeCalendar(new Learner().setPlan(days, 45).study.plan, START, 'https://example.org/#/practice')
  const read = (text, field) => text.match(new RegExp(`^${field}.*`, 'gm'))
  const dates = [0, 1, 2].map((offset) => `DTSTART;VALUE=DATE:${toDate(START + offset).replaceAll('-', '')}`)
  expect(read(write(3), 'DTSTART')).toEqual(dates)
  expect(read(write(5), 'UID').slice(0, 3)).toEqual(read(write(3), 'UID'))
  expect(new Set(read(write(5), 'UID')).size).toBe(5)
})
