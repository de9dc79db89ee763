// Saved runs in which a line once stood under the wrong action, at the wrong time or with the wrong count.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { accountOf } from '../../../../src/cli/report.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { open, play } from './runs.ts'
import RUNS from './testdata/runs.json' with { type: 'json' }

/** The lines of a saved run, each with the text of its action. */
async function explain(name: keyof typeof RUNS) {
  const { document } = await readRun(RUNS[name], SIMS)
  const place = scenarioOf(SIMS, document)
  const world = createWorld(specOfRun(place, document))
  world.advanceTo(document.at!.us)
  const { actions, otherHarms = [] } = await accountOf(place.sim, place.scenario, world)
  const lines = [
    ...actions.flatMap(({ text, consequences }) => consequences.map((line) => ({ ...line, under: text }))),
    ...otherHarms.map((line) => ({ ...line, under: null })),
  ]
  const about = (topic: string) => lines.filter((line) => line.topic === topic)
  return { lines, about, outcome: measureOutcome(place.sim, world).outcome }
}

test('a recovery is listed under the crash, at the first success', async () => {
  const { about } = await explain('recoveryBeforeRestart')
  const told = about('recovery').map(({ under, atUs }) => [under, Math.floor(atUs / 1000)])
  // The other client tried the crashed primary once more, so the recovery was complete only later.
  expect(told).toEqual([
    ['You crashed the primary, n1', 3535],
    ['You crashed the primary, n1', 3695],
    ['You crashed the primary, n1', 5127],
  ])
})

test('writes that a wipe lost are listed under the wipe, although they surface at the heal', async () => {
  const { about } = await explain('wipeThenHeal')
  expect(about('lostWrites')).toMatchObject([{ under: 'You crashed n2 and wiped its disk', count: 2 }])
})

test('a split brain is blamed on the disabled rules, and its lost writes add up', async () => {
  const { about, outcome } = await explain('splitBrain')
  const losses = about('lostWrites')
  expect(losses.reduce((sum, { count }) => sum + count!, 0)).toBe(outcome.lostWrites)
  for (const { causes, explanation } of losses) {
    expect(causes?.rules?.length).toBeGreaterThan(0)
    expect(explanation).not.toContain('Async')
  }
})

test('a heal after which a guarantee is violated is not called safe', async () => {
  const { lines, about } = await explain('gossipStaysSplit')
  expect(about('violation')).toMatchObject([{ causes: { rules: ['neverContactsDead'] } }])
  expect(lines.filter(({ tone }) => tone === 'safe')).toEqual([])
})

test('the length of a current outage leads its action', async () => {
  const { lines } = await explain('noMajority')
  expect(lines.find(({ under }) => /^You crashed .* and n3$/.test(under ?? ''))?.text).toBe(
    'From here on, no request succeeded (30 s so far)',
  )
})

test('requests that the election after a heal delays are listed under the heal', async () => {
  const { about } = await explain('electionAfterHeal')
  expect(about('slow')).toMatchObject([{ under: 'You healed everything', count: 2 }])
})

test('a stale read that needs no fault has a line, which names the setting', async () => {
  const { about } = await explain('staleReadWithoutFault')
  expect(about('staleReads')).toMatchObject([{ under: null, count: 1, causes: { actions: [] } }])
  expect(about('staleReads')[0]!.causes!.settings).toContain('reads')
})

test('a request with an unknown outcome is not called failed, and is timed when the client gives up', async () => {
  const { about, outcome } = await explain('unknownOutcome')
  const atUs = Math.round(outcome.harms.find(({ kind }) => kind === 'errors')!.atMs * 1000)
  expect(about('errors')).toMatchObject([{ text: '2 requests ended with an unknown outcome', atUs }])
})

test('of two faults that would each cause a harm, both are its causes', async () => {
  const session = play(open('raft/sandbox-2', { seed: '1' }), '2800 cut n1; 2850 crash n1; 6000')
  const { actions } = await session.account()
  const late = actions[0]!.consequences.find(({ topic }) => topic === 'slow')
  expect([...late!.causes!.actions].sort()).toEqual(actions.map(({ id }) => id))
  expect(late?.explanation).toContain('would have come from the action at 2,850 ms')
})

test('harm to data that follows a request, without any fault, is listed at once', async () => {
  const session = open('transactions/sandbox-2', { seed: '5' })
  session.setAtStart({ broken: ['ignoresNo'] })
  play(session, '2000')
  session.injectAll(null, [session.menu('c1').find(({ id }) => id === 'overdraw')!.command])
  const { actions, otherHarms = [] } = await play(session, '4000').account()
  const lines = [...actions.flatMap(({ consequences }) => consequences), ...otherHarms]
  expect(lines.filter(({ topic }) => topic === 'lostWrites')).toMatchObject([{ count: 1 }])
})

test('under load, only the disabled rule that matters is blamed', async () => {
  const session = open('load/sandbox')
  session.setAtStart({ broken: ['onePool', 'unbounded'] })
  const { actions } = await play(session, '500 degrade api1 slower=50; 2500').account()
  const violation = actions[0]!.consequences.find(({ topic }) => topic === 'violation')
  expect(violation?.causes?.rules).toEqual(['unbounded'])
})
