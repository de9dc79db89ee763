// How a design gets Kafka brokers, which settings are refused, and how challenges grade it.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../../../sims/load/compile/import/importDesign.ts'
import { challenge as messaging } from '../../../../../sims/load/grade/challenges/messaging.ts'
import { challenge } from '../../../../../sims/load/grade/challenges/notifications.ts'
import { runDrill } from '../../../../../sims/load/grade/drill.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import { type Design, setOption } from '../../../../../src/design/index.ts'
import { setProduct } from '../../../../../src/design/products/edit.ts'
import { measureOutcome } from '../../../../../src/kit/outcome/measure.ts'
import { requestGrade } from '../../../../../src/lab/tools/pool/requestGrade.ts'
import { need } from '../../../../design/designs.ts'
import { open, play } from '../../../../lab/explain/account/runs.ts'
import { failuresOf, runner } from '../../grade/grading.ts'
import { designOf, run, warningsOf } from '../requestFlows/running.ts'

const textOf = (type: string) => `bus: ${type}; worker: service; users -> bus -> worker`
const imported = (text: string) => need(importDesign(text)).board.design
const countBrokers = (design: Design) =>
  need(compileDesign(design).nodes).filter(({ process }) => process === 'broker').length

test.each([
  ['kafka', 3],
  ['kafka * 5', 5],
  ['log [brokers=2]', 2],
  ['kafka [managed]', 0],
  ['log', 0],
])('%s has %i brokers', (type, count) => {
  expect(countBrokers(designOf(textOf(type)))).toBe(count)
})

test.each([
  ['users -> api -> kafka x4 -> worker', 4],
  ['users -> api -> kafka (5 brokers) -> worker -> s3', 5],
  ['graph LR\nUsers --> API --o K["Kafka (5 brokers)"] --> Worker', 5],
])('%j is imported with %i brokers', (text, count) => {
  expect(countBrokers(imported(text))).toBe(count)
})

test('an import reports only the settings that it ignores', () => {
  const { notices } = need(importDesign('users -> kafka (3 brokers, acks=0) -> worker'))
  expect(notices.map(({ text }) => text)).toEqual([expect.stringContaining('“acks=0” on kafka is ignored')])
})

test('removing the brokers leaves one log', () => {
  const design = designOf(textOf('kafka'))
  for (const edited of [
    setOption(design, 'bus', 'brokers', null),
    setOption(design, 'bus', 'managed', true),
    setProduct(design, 'bus', null),
  ])
    expect(need(compileDesign(need(edited)).nodes).map(({ id }) => id)).toEqual(['users', 'bus', 'worker'])
})

test.each([
  ['* 2 [min-insync-replicas=3]', 'needs 3 brokers'],
  ['[acks=1, idempotence]', 'needs acks=all'],
  ['[managed, brokers=3]', 'has no brokers'],
  ['[partitions=50000]', '10000'],
  ['[acks=0]', 'acks value'],
  ['* 13', '12'],
])('kafka %s is refused', (options, error) => {
  expect(() => countBrokers(designOf(textOf(`kafka ${options}`)))).toThrow(error)
})

test('brokers do not multiply the estimated capacity of the partitions', () => {
  expect(
    warningsOf('bus: kafka [partitions=2]; w: service * 9 [service-time=50ms]; users -> bus -> w').join(),
  ).toContain('from 2 partitions')
})

test('consumers start without a rebalance that repeats records', () => {
  const design = imported(
    'users (300 req/s) -> lb -> api x4 -> db (async); api -> cache; api -> kafka -> worker x3',
  )
  expect(run(design, 5).outcome.duplicateWrites).toBe(0)
})

test('a textbook design passes on brokers', async () => {
  const design = imported(
    'users -> lb -> api x10 -> kafka (800 partitions, session timeout 2s) -> sender x4 (idempotency keys) -> email:store',
  )
  const scorecard = (await requestGrade([runner], { challenge: 'load/notifications', design }))!
  expect([scorecard.passed, failuresOf(scorecard)]).toEqual([true, []])
})

test.each([
  ['kafka', false],
  ['kafka [acks=1]', true],
])('a drill that destroys a broker of %s loses writes: %s', (type, isLossy) => {
  const design = designOf(
    `bus: ${type}; worker: service; flow f from users [rate=20/s, writes=100%] { users -> bus -> worker }`,
  )
  const graded = { ...compileDesign(design).wired, challenge: challenge }
  for (let seed = 1; seed <= 10; seed++) {
    const { world } = run(design, 0, [], seed)
    runDrill(
      graded,
      { text: 'Destroy a broker', seconds: 2, faults: [{ kind: 'destroy', target: 'log' }] },
      0,
      world,
    )
    expect(measureOutcome(sim, world).outcome.lostWrites! > 0).toBe(isLossy)
  }
})

test.each([
  ['acks=1', '500 crash bus-1; 2500', /bus-2.*With acks=1/],
  ['acks=all', '500 crash bus-1,bus-2; 2500', /min.insync.replicas is 2/],
])('the account of kafka %s after %s names the setting', async (options, script, expected) => {
  const session = open('load')
  session.setDesign(
    designOf(
      `bus: kafka [${options}, broker-session-timeout=500ms]; flow f from users [rate=500/s, writes=100%] { users -> bus }`,
    ),
  )
  expect(JSON.stringify(await play(session, script).account())).toMatch(expected)
})

test('brokers keep each conversation in order, also behind change data capture', async () => {
  const text = messaging.answers[0]!.line.replace(/outbox: .*/, 'outbox: kafka').replace(
    'api -> outbox.publish',
    'db ~> outbox',
  )
  expect(text).toContain('db ~> outbox')
  const scorecard = await requestGrade([runner], { challenge: 'load/messaging', design: imported(text) })
  expect(failuresOf(scorecard!)).toEqual([])
})
