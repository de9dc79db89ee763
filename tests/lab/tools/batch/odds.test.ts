// Futures of one moment: the past is the same in all, each can be had again, and the odds add up.

import { expect, test } from 'vitest'
import { sim as quorum } from '../../../../sims/quorum/sim.ts'
import { SIMS } from '../../../../src/app/registry.ts'
import { findPlace } from '../../../../src/document/document.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import { oddsOf, reseedCommand } from '../../../../src/lab/tools/batch/futures.ts'
import { Odds } from '../../../../src/lab/tools/batch/odds.ts'

const HORIZON_US = 1_500_000

function afterTheCrash() {
  const session = createDefaultSession(SIMS, findPlace(SIMS, 'raft/leader-dies')!)
  session.seek({ us: 430_000 })
  return { session, job: { document: session.moment(), horizonUs: HORIZON_US } }
}

test('every future is the same when computed again, and they differ among each other', () => {
  const { job } = afterTheCrash()
  const [a, b] = [new Odds(SIMS, job), new Odds(SIMS, job)]
  const futures = Array.from({ length: 40 }, (_, number) => a.future(number))
  expect(Array.from({ length: 40 }, (_, number) => b.future(39 - number)).reverse()).toEqual(futures)
  expect(new Set(futures.map(({ leaderlessUs }) => leaderlessUs)).size).toBeGreaterThan(1)
})

test('a future that is opened comes out as it was told', () => {
  const { session, job } = afterTheCrash()
  const odds = new Odds(SIMS, job)
  for (const number of [0, 3, 11]) {
    const told = odds.future(number)
    session.branch('main')
    session.seek({ us: 430_000 })
    session.inject(reseedCommand(number))
    session.seek({ us: 430_000 + HORIZON_US })
    const leader = session.state.frame.cluster.nodes.find(
      ({ glyph, status }) => glyph === 'leader' && status === 'up',
    )
    expect(leader?.id ?? null).toBe(told.leader)
  }
})

test('the correct protocol only delays the client in any future; without serial numbers many are harmed', () => {
  const { job } = afterTheCrash()
  const harm = (broken: readonly string[]) => {
    const odds = new Odds(SIMS, { ...job, document: { ...job.document, broken } })
    return oddsOf(Array.from({ length: 60 }, (_, number) => odds.future(number)))
  }
  const [safe, unsafe] = [harm([]), harm(['noDedup'])]
  expect(safe.harm.map(({ title }) => title)).toEqual(['delayed requests'])
  expect(unsafe.harm.map(({ title }) => title)).toEqual([
    'delayed requests',
    'duplicate writes',
    'exactlyOnce',
  ])
  expect(safe.leaders.reduce((sum, { count }) => sum + count, 0)).toBe(60)
  expect(safe.leaderless!.median).toBeLessThanOrEqual(safe.leaderless!.p90)
  expect(safe.leaderless!.p90).toBeLessThanOrEqual(safe.leaderless!.most)
})

test('where nobody ever leads, nothing is said of leaders', () => {
  const session = createDefaultSession([quorum], { sim: quorum, scenario: quorum.scenarios[0]! })
  const odds = new Odds([quorum], { document: session.moment(), horizonUs: HORIZON_US })
  expect(oddsOf([odds.future(0), odds.future(1)])).toMatchObject({
    futures: 2,
    leaders: [],
    leaderless: null,
  })
})
