// Futures under load are told by whether service is back.

import { expect, test } from 'vitest'
import { moreScenarios } from '../../../../sims/load/lessons/more.ts'
import { sim as load } from '../../../../sims/load/sim.ts'
import { stockDocument } from '../../../../src/document/document.ts'
import { Odds } from '../../../../src/lab/tools/batch/odds.ts'

const sim = { ...load, scenarios: moreScenarios }

test.each([
  [['retriesFreely', 'servesExpired'], 'nearly all requests fail'],
  [[], 'nearly all requests succeed'],
])('after an outage, without the rules %j', (broken, ending) => {
  const scenario = sim.scenarios.find(({ id }) => id === 'load/stays-down')!
  const document = { ...stockDocument({ sim, scenario }), broken, at: { us: 16_000_000, row: null } }
  const odds = new Odds([sim], { document, horizonUs: 1 })
  expect([1, 2, 3].map((number) => odds.future(number).ending)).toEqual([ending, ending, ending])
})
