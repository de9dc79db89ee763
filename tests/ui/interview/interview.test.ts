// A mock interview's phases, clock, follow-ups, debrief and link.

import { expect, test } from 'vitest'
import { parseBuiltIn } from '../../../sims/load/compile/builtIn.ts'
import { FLASH_SALE } from '../../../sims/load/grade/prompts/actions.ts'
import { CORE_LESSONS } from '../../../src/catalog/course.ts'
import { SYLLABUS } from '../../../src/catalog/syllabus.ts'
import { EMPTY_CANVAS } from '../../../src/design/canvas.ts'
import { packJson } from '../../../src/document/links/codec.ts'
import { requestGrade } from '../../../src/lab/tools/pool/requestGrade.ts'
import { readInterviewLink, writeDebriefLink } from '../../../src/ui/features/interview/link.ts'
import {
  advance,
  chooseFollowUps,
  computeRemainingMs,
  createInterview,
  findFollowUp,
  MINUTE_MS,
  nextFollowUp,
  recordAnswer,
  replaceFollowUp,
  spend,
  varySeed,
  withdrawAnswer,
} from '../../../src/ui/features/interview/progress.ts'
import { ask } from '../../../src/ui/features/interview/questions.ts'
import {
  compareEstimate,
  judgeFollowUp,
  listAskedEstimates,
  listLessons,
  parseEstimate,
} from '../../../src/ui/features/interview/review.ts'
import { GUIDED_CHALLENGES, interviewLink } from '../../../src/ui/state/interview/address.ts'
import type { Interview } from '../../../src/ui/state/interview/schema.ts'
import { briefOf, runner } from '../../sims/load/grade/grading.ts'

const challenge = 'load/flash-sale'
const guide = (await briefOf(challenge)).guide!
const fresh = createInterview({ challenge, minutes: 15, seed: '7' })
const board = { design: parseBuiltIn(FLASH_SALE.design), canvas: EMPTY_CANVAS }
const listChosen = (seed: string) => chooseFollowUps(guide, { seed, replaced: [] }).map(({ id }) => id)
const read = (link: string) => readInterviewLink(link.slice('#/interview'.length))

test.each([45, 15] as const)('the budgets add up to %i minutes, and overtime blocks nothing', (minutes) => {
  const interview = createInterview({ ...fresh, minutes })
  expect(computeRemainingMs(interview)).toBe(minutes * MINUTE_MS)
  const late = spend(interview, 'ask', 50 * MINUTE_MS)
  expect(computeRemainingMs(late)).toBe((minutes - 50) * MINUTE_MS)
  expect(computeRemainingMs(late, ['design'])).toBeGreaterThan(0)
  expect([late.phase, advance(late).phase]).toEqual(['ask', 'estimate'])
})

test('a seed always chooses the same three follow-ups, and a varied one brings a new one', () => {
  // Shared links depend on this order.
  expect(listChosen('7')).toMatchInlineSnapshot(`
    [
      "race",
      "slow",
      "retry",
    ]
  `)
  const seeds = Array.from({ length: 30 }, (_, index) => String(index))
  expect(new Set(seeds.map((seed) => listChosen(seed)[0])).size).toBe(guide.followUps.length)
  for (const seed of seeds)
    expect(new Set([seed, varySeed(guide, seed)].flatMap(listChosen)).size).toBeGreaterThan(3)
})

test('a prediction is final, a withdrawn one is asked again, and one that does not apply is replaced', () => {
  const predict = (old: Interview, holds = true) =>
    recordAnswer(old, { id: findFollowUp(guide, old)!.id, prediction: { holds, board } })
  const [first] = listChosen('7')
  let interview = predict({ ...fresh, phase: 'followUps' })
  expect(predict(interview, false)).toEqual(interview)
  expect(findFollowUp(guide, withdrawAnswer(interview))?.id).toBe(first)
  interview = replaceFollowUp(interview)
  while (interview.phase === 'followUps') interview = nextFollowUp(guide, predict(interview))
  expect(interview.phase).toBe('wrapUp')
  expect(new Set([first, ...interview.answers.map(({ id }) => id)]).size).toBe(4)
})

test('an estimate counts within a factor of two, on either side', () => {
  expect(['1,200', '1.2k', ' ~1 200', '.5M'].map((typed) => parseEstimate(typed, 'req/s'))).toEqual([
    1200, 1200, 1200, 500_000,
  ])
  for (const typed of ['', '0', '-4', 'lots', '1,5', '1e999', '2 TB'])
    expect(parseEstimate(typed, 'req/s'), typed).toBeNull()
  expect([
    parseEstimate('1.2 TB', 'GB'),
    parseEstimate('1.2k req/s', 'req/s'),
    parseEstimate('80 qps', 'req/s'),
    parseEstimate('6 servers', 'servers'),
  ]).toEqual([1200, 1200, 80, 6])
  const isClose = (average: string) =>
    compareEstimate(guide.estimates[0]!, { ...fresh, estimates: { average } }).isClose
  expect(['1499', '1.5k', '6k', '6001', ''].map(isClose)).toEqual([false, true, true, false, false])
})

test('an interview from before its challenge was resized keeps its figures', () => {
  const realIn = (version) =>
    listAskedEstimates(guide, { ...fresh, board: { design: { version }, canvas: {} } }).map(
      ({ real }) => real,
    )
  expect(realIn(4)).toEqual([40, 80, 1_261, 800])
  expect(realIn(5)).toEqual(guide.estimates.map(({ real }) => real))
})

test('the real figures follow from the graded workload', async () => {
  const { estimates } = (await briefOf('load/short-codes')).guide!
  const real = Object.fromEntries(estimates.map(({ id, real }) => [id, real]))
  expect(real).toEqual({
    average: 3_000 + 9_000,
    peak: 5 * 3_000 + 9_000,
    storage: 94_608,
    capacity: 20_000,
    servers: 18,
  })
})

test.each(GUIDED_CHALLENGES)('every miss in %s leads to a lesson of the course', async (id) => {
  const { clarifications, followUps } = (await briefOf(id)).guide!
  for (const { lesson } of [...clarifications, ...followUps]) {
    expect(CORE_LESSONS).toContain(lesson)
    expect(SYLLABUS.has(lesson), lesson).toBe(true)
  }
})

async function judge(followUp: string, design: { line: string } | typeof board) {
  const value = (await requestGrade([runner], { challenge, followUp, ...design }))!
  return judgeFollowUp(followUp, { ok: true, value })
}

test('only a run decides a prediction, and only misses lead to lessons', { timeout: 60_000 }, async () => {
  const line = 'design 3\nusers: users; api: service\nflow Buy from users [action=buy] { users -> api }'
  expect(await judge('race', { line })).toMatchObject({
    kind: 'notRun',
    reason: expect.stringContaining('database'),
  })
  const broken = await judge('race', board)
  const holding = await judge('race', { line: (await briefOf(challenge)).answers[0]!.line })
  expect([broken, holding]).toMatchObject([{ holds: false }, { holds: true }])

  const list = (holds: boolean, verdict: typeof broken, more: Partial<Interview> = {}) => {
    const exchanges = guide.clarifications.map(({ question }) => ask(guide, [], question))
    const estimates = Object.fromEntries(guide.estimates.map(({ id, real }) => [id, String(real)]))
    const answers = [{ id: 'race', prediction: { holds, board } }]
    return listLessons(guide, { ...fresh, exchanges, estimates, answers, ...more }, [verdict], null)
  }
  expect(list(true, holding)).toEqual([])
  expect(list(false, holding)).toEqual(['isolation/lost-update'])
  expect(list(false, broken)).toEqual(['isolation/lost-update'])
  expect(list(true, holding, { estimates: {} })).toEqual(['load/busy'])
  expect(list(true, holding, { exchanges: [] })).toContain('replication/sync-vs-async')
})

test('a drill without a target is no pass', async () => {
  const request = {
    challenge: 'load/dispatch',
    followUp: 'zombie',
    line: (await briefOf('load/dispatch')).start,
  }
  const value = (await requestGrade([runner], request))!
  expect(judgeFollowUp('zombie', { ok: true, value }).kind).toBe('notApplicable')
})

test('a link reopens the interview, and a damaged one is refused', async () => {
  const interview: Interview = { ...fresh, phase: 'debrief', board, summary: 'Sharding & “more”' }
  const link = await writeDebriefLink(interview)
  expect(await read(link)).toEqual({ ok: true, value: { kind: 'debrief', interview } })
  expect(await read(interviewLink(challenge, 'a b?'))).toEqual({
    ok: true,
    value: { kind: 'start', challenge, seed: 'a b?' },
  })
  const changed = async (change: object) =>
    `${interviewLink(challenge)}?x=${await packJson({ ...interview, ...change })}`
  const damaged = [
    link.slice(0, -30),
    link.replace('&v=1', '&v=2'),
    await changed({ minutes: 20 }),
    await changed({ board: {} }),
    '#/interview/photos',
  ]
  for (const each of damaged) expect((await read(each)).ok, each).toBe(false)
})
