// A deep health check fails while a dependency is down, so it takes healthy servers out of service.

import { expect, test } from 'vitest'
import { planReconfiguration } from '../../../../sims/load/compile/live.ts'
import { describeDesign } from '../../../../sims/load/compile/model.ts'
import type { UsersMemory } from '../../../../sims/load/model/users/users.ts'
import { crashAt, type Fault } from '../compile/running.ts'
import { S } from '../running.ts'
import { designOf, run, warningsOf } from './requestFlows/running.ts'

const DEEP = '[deep-health-check]'
const USUAL = { api: DEEP, panic: '0%', db: 'store', arrow: '-> db', call: '' }

/** Only "orders" needs the database. */
function site(changes: Partial<typeof USUAL> = {}): string {
  const { api, panic, db, arrow, call } = { ...USUAL, ...changes }
  return `lb: balancer [health-check=200ms, panic-threshold=${panic}]; api: service * 3 ${api}; db: ${db}; ${call}
    flow pages from users [rate=40/s] { users -> lb -> api }
    flow orders from users [rate=10/s] { users -> lb -> api ${arrow} }`
}

/** The share of the requests for pages that fail in the second from 3 s, well after the faults. */
function failedPages(text: string, faults: readonly Fault[]): number {
  const { world, node } = run(text, 3, faults)
  const count = () => ({ ...(node('users').state.memory as UsersMemory).flows[0]! })
  const before = count()
  world.advanceTo(4 * S)
  const after = count()
  return (after.failed - before.failed) / (after.sent - before.sent)
}

test('a database outage fails even the requests that do not need the database', () => {
  expect(failedPages(site(), [])).toBe(0)
  expect(failedPages(site(), crashAt(1, 'db'))).toBeGreaterThan(0.9)
  expect(failedPages(site({ api: '' }), crashAt(1, 'db'))).toBe(0)
})

test('the servers return once the database has', () => {
  expect(failedPages(site(), [...crashAt(0.5, 'db'), [2, { kind: 'restart', node: 'db' }]])).toBe(0)
})

test('a balancer that fails open keeps serving', () => {
  expect(failedPages(site({ panic: 'default' }), crashAt(1, 'db'))).toBe(0)
})

test('a replicated database is down only when all of its servers are', () => {
  const text = site({ db: 'store [replication=raft]' })
  expect(failedPages(text, crashAt(1, 'db-1'))).toBe(0)
  expect(failedPages(text, crashAt(1, 'db-1', 'db-2', 'db-3'))).toBeGreaterThan(0.9)
})

test('every required dependency must respond', () => {
  const text = `payments: service; ${site({ arrow: '-> db; api -> payments' })}`
  expect(failedPages(text, crashAt(1, 'payments'))).toBeGreaterThan(0.9)
})

test.each([{ call: 'api -> db [optional]' }, { arrow: '~> db' }])(
  'a dependency with %j is not checked, and a warning says so',
  (changes) => {
    expect(failedPages(site(changes), crashAt(1, 'db'))).toBe(0)
    expect(warningsOf(site(changes))).toContainEqual(expect.stringContaining('Deep health check'))
  },
)

test('services that call each other stay healthy', () => {
  const text = `${site({ db: `service ${DEEP}` })}; flow back from users [rate=1/s] { users -> db -> api }`
  expect(failedPages(text, [])).toBe(0)
})

test('it warns if nothing checks the service', () => {
  const isIdle = (text: string) => warningsOf(text).some((warning) => warning.includes('Deep health check'))
  expect([isIdle(`api: service ${DEEP}; db: store; users -> api -> db`), isIdle(site())]).toEqual([
    true,
    false,
  ])
})

test('the property panel offers it, and it changes without a restart', () => {
  const [shallow, deep] = [designOf(site({ api: '' })), designOf(site())]
  const { options } = describeDesign(shallow).components.find(({ name }) => name === 'api')!
  expect(options.find(({ key }) => key === 'deepHealthCheck')).toMatchObject({ type: 'switch', value: false })
  expect(planReconfiguration(shallow, [], deep)!.plans).toEqual([
    { nodes: ['api1', 'api2', 'api3'], plan: { checksDependencies: true } },
  ])
})
