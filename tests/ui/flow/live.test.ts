// The figures on and below a running board agree with the design that produces them.

import { expect, test } from 'vitest'
import { findBottleneck, readBoard } from '../../../src/ui/figures/board/live.ts'
import { openDesign } from './systems.ts'

async function run(text, ...commands) {
  const isFreeText = !text.startsWith('design ')
  const lab = await openDesign(isFreeText ? text : 'users -> api')
  if (!isFreeText) await lab.setLine(text)
  expect(lab.getState().trouble).toBeNull()
  for (const command of commands) await lab.inject(command)
  const { flow, cluster } = (await lab.seek({ us: 5e6 })).frame
  return { lab, live: readBoard(flow, cluster) }
}

test('the bottleneck is the component that gets more than it can serve', async () => {
  const { live } = await run('users(600/s) -> api x2 (4 workers, 5ms) -> db(4 workers, 10ms)')
  const bottleneck = findBottleneck(live)
  expect(bottleneck).toMatchObject({ component: 'db', server: null, capacityPerS: 400 })
  expect(bottleneck.perS / 600).toBeCloseTo(1, 0)
  expect(listOverloaded(live)).toEqual(['db'])
  expect(findBottleneck((await run('users(100/s) -> api -> db')).live)).toBeNull()
})

test('one slow server is named if its component as a whole has room', async () => {
  const slow = { kind: 'degrade', name: 'slower', node: 'api2', plan: { slower: 5 } }
  const { live } = await run('users(300/s) -> api x3 (4 workers, 20ms)', slow)
  expect(findBottleneck(live)).toMatchObject({ component: 'api', server: 'api2', capacityPerS: 40 })
})

test('the capacity of a function counts the time that it waits for calls, and it has no queue to fill', async () => {
  const { lab, live } = await run(`design 5
    users: users [rate=100/s]
    fn: lambda [concurrency-limit=10, service-time=100ms, distribution=constant]
    bank: provider [service-time=100ms, distribution=constant]
    users -> fn -> bank`)
  expect(findBottleneck(live).capacityPerS / 50).toBeCloseTo(1, 0.7)
  const { spans } = (await lab.request('refused')).request
  expect(spans.find(({ kind }) => kind === 'refused').text).toContain('concurrency limit')
})

const listOverloaded = ({ cards }) => [...cards].filter(([, card]) => card.isOverloaded).map(([name]) => name)
const consuming = (source, consumer, more = '') =>
  `design 4\nusers: users [rate=100/s]\njobs: ${source}\nmail: ${consumer}\nusers -> jobs\njobs -> mail\n${more}`

test.each([
  ['a queue', 'queue', 'service [workers=2, service-time=100ms]'],
  ['a queue, on two servers', 'queue', 'service * 2 [workers=1, service-time=100ms]'],
  ['a log', 'log [partitions=8]', 'service [workers=2, service-time=100ms]'],
  ['Kafka', 'kafka [partitions=8]', 'service [workers=2, service-time=100ms]'],
])('a consumer that does 20 of 100 jobs/s from %s is the bottleneck', async (_, source, consumer) => {
  const { live } = await run(consuming(source, consumer))
  const { perS, ...bottleneck } = findBottleneck(live)
  expect(bottleneck).toEqual({
    component: 'mail',
    server: null,
    capacityPerS: 20,
    unit: 'jobs',
    partitions: null,
  })
  expect(perS / 100).toBeCloseTo(1, 0)
  expect(listOverloaded(live)).toEqual(['mail'])
  expect(live.cards.get('mail').behind / 400).toBeCloseTo(1, 0)
})

test('a consumer with idle workers is the bottleneck if it has too few partitions', async () => {
  const consumer = 'service * 3 [workers=8, service-time=50ms]'
  const bottleneck = findBottleneck((await run(consuming('kafka [partitions=1]', consumer))).live)
  expect(bottleneck).toMatchObject({ component: 'mail', server: null, partitions: 1 })
  expect(bottleneck.capacityPerS).toBeCloseTo(20, 0)
})

test('a consumer that keeps up, is down, or waits for a failed dependency is not overloaded', async () => {
  for (const source of ['queue', 'kafka [partitions=8]']) {
    const text = consuming(source, 'service [workers=8, service-time=10ms]', 'db: database\nmail -> db')
    for (const commands of [[], [{ kind: 'crash', node: 'mail' }], [{ kind: 'crash', node: 'db' }]]) {
      const { lab } = await run(text, ...commands)
      for (let us = 0; us < 5e6; us += 250_000) {
        const { flow, cluster } = (await lab.seek({ us })).frame
        expect(listOverloaded(readBoard(flow, cluster)), `${source} at ${us}`).toEqual([])
      }
    }
  }
})

test('vitals measure each component, the errors and the median request', async () => {
  const { lab } = await run(
    'users(200/s, evenly) -> api(50 workers, 10ms, constant) -> db(50 workers, 30ms, constant, 25% errors)',
  )
  const { componentP99Us, errorRates, p99Us, typical } = await lab.vitals()
  expect(componentP99Us.db).toBe(30_000)
  expect(componentP99Us.api / 1000).toBeCloseTo(43, -1)
  expect(errorRates.at(-1)).toBeCloseTo(0.25, 1)
  expect(p99Us.at(-1)).toBeGreaterThan(40_000)
  expect(typical).toMatchObject({ isHarmed: false, result: 'OK' })
  await lab.seek({ us: 2e6 })
  expect((await lab.vitals()).errorRates).toHaveLength(20)
})

test('calls that time out count toward the p99 of their callee', async () => {
  const { lab } = await run('users(50/s) -[timeout 300ms]-> api', {
    kind: 'degrade',
    name: 'hung',
    node: 'api',
    plan: { hangs: true },
  })
  expect((await lab.vitals()).componentP99Us.api / 1000).toBeCloseTo(300, -1)
})

test('the way around a cache is listed only while the cache is down', async () => {
  const text = 'users(50/s) -> api -> cache -> db'
  const around = { from: 'api', to: 'db' }
  expect((await run(text)).live.calls).not.toContainEqual(around)
  expect((await run(text, { kind: 'crash', node: 'cache' })).live.calls).toContainEqual(around)
})
