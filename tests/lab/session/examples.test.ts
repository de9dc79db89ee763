// The model answers are offered as examples, so each must also run well outside its challenge.

import { expect, test } from 'vitest'
import { CHALLENGES } from '../../../sims/load/grade/challenges/index.ts'
import { need } from '../../design/designs.ts'
import { openLab } from '../../document/shop.ts'

const challenges = await (await openLab('load/own')).listChallenges()

test('every graded challenge is listed', () => {
  expect(challenges.map(({ id }) => id).sort()).toEqual(Object.keys(CHALLENGES).sort())
})

test.each(challenges)('$id', async ({ id }) => {
  const lab = await openLab('load/own')
  const { answers } = (await lab.challenge(id))!
  const { trouble } = await lab.setDesign(need(await lab.resolveDesign(answers[0]!.line)))
  expect(trouble).toBeNull()
  await lab.seek({ us: 1_000_000 })
  // A sold-out item or a taken driver is declined, which is the correct response.
  const { succeeded, failed, declined } = await lab.outcome()
  expect(succeeded).toBeGreaterThan(0)
  expect(failed).toBe(declined)
})
