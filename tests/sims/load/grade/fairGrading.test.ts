// A retired challenge names its successor, a failure names its setting, and a drill that does not apply is no pass.

import { expect, test } from 'vitest'
import { designs } from '../../../../sims/load/lessons/prompts.ts'
import { briefOf, failuresOf, grade } from './grading.ts'

test.each(['orders', 'ride-matching', 'payments', 'chat', 'news-feed'])(
  'grading the retired load/%s names a challenge that is graded',
  async (name) => {
    const { line, interview } = designs.find(({ id }) => id === `load/${name}`)
    await expect(grade(`load/${name}`, line)).rejects.toThrow(interview.successor.id)
    expect(await briefOf(interview.successor.id)).toMatchObject({ id: interview.successor.id })
  },
)

test('a failure names a circuit breaker that was open', async () => {
  const line = 'users -> lb -> page x30 -> core; page -[optional, timeout 150ms, circuit breaker]-> recs'
  const [failure] = failuresOf(await grade('load/home-page', line))
  expect(failure.explanation).toContain('breaker from page to recs was open')
})

test('a drill that does not apply is not counted, and does not fail the design', async () => {
  const card = await grade(
    'load/rate-limiter',
    'users -> lb; scraper -> lb; lb -> api x8 (rate limit 250/s, per user)',
  )
  expect(card).toMatchObject({ passed: true, summary: '4 of 4 requirements met, 1 not applicable' })
})
