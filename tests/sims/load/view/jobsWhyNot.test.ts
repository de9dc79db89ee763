// Why a job waits, why consumers are behind, and why there are not more servers: asked at moments of the stories about them.

import { expect, test } from 'vitest'
import { moreScenarios } from '../../../../sims/load/lessons/more.ts'
import { sim as load } from '../../../../sims/load/sim.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../../src/lab/session/session.ts'

const sim = { ...load, scenarios: moreScenarios }

const sessions: Record<string, Session> = {}

/** The answers at that second, by what is asked. */
async function said(story: string, second: number): Promise<Readonly<Record<string, string>>> {
  const scenario = sim.scenarios.find(({ id }) => id === `load/${story}`)!
  sessions[story] ??= createDefaultSession([sim], { sim, scenario })
  const session = sessions[story]
  session.seek({ us: second * 1_000_000 })
  const questions = await session.whyNot(null)
  return Object.fromEntries(questions.map(({ ask, answer }) => [ask, answer.say]))
}

const MORE = 'Why hasn’t the autoscaler added more servers?'

test('why an autoscaler has not started more servers, and why it keeps those that it has', async () => {
  expect((await said('scaled-too-late', 57))[MORE]).toMatch(/^Its next evaluation is in \d+ s$/)
  expect((await said('scaled-too-late', 85))[MORE]).toMatch(/ still starting$/)
  const later = await said('scaled-too-late', 480)
  const [ask, say] = Object.entries(later).find(([question]) => question.startsWith('Why are there still'))!
  expect(ask).toMatch(/^Why are there still 1[0-2] servers\?$/)
  expect(say).toMatch(/^That many were needed within the last 300 s, most recently \d+ s ago$/)
})

test('why a job is tried again, and why it waits', async () => {
  const again = await said('seen-again', 40)
  expect(again['Why was job 1 redelivered?']).toBe('No worker finished job 1 within the visibility timeout')
  const waiting = Object.entries(await said('celebrity-post', 20))
  expect(waiting.find(([ask]) => /^Why is job \d+ waiting in jobs\?$/.test(ask))?.[1]).toMatch(
    /^\w+ has no spare capacity, so jobs have to wait$/,
  )
})

test('why a consumer group is behind', async () => {
  const [ask, say] = Object.entries(await said('poison', 40)).find(([question]) => /behind/.test(question))!
  expect(ask).toMatch(/^Why is reader \d+ records behind\?$/)
  expect(say).toMatch(/^A poison message blocks partition 1/)
})
