// A topology as nodes: kinds by their names, options for the box, for how it asks and for how it is asked.

import { expect, test } from 'vitest'
import { nodesFromLine, nodesOf } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { BoxPlan } from '../../../../src/design/plan.ts'

const planOf = (text: string, id: string) =>
  nodesFromLine(text).find((node) => node.id === id)!.plan as unknown as BoxPlan

test('names tell kinds, and whoever brings the load are users', () => {
  const nodes = nodesFromLine('hosts(50/s) -> lb -> ingest*2 -> db; ingest -> side:store')
  expect(nodes.map(({ id, process }) => `${id} ${process}`)).toEqual([
    'hosts users',
    'lb balancer',
    'ingest1 service',
    'ingest2 service',
    'db store',
    'side store',
  ])
})

test('options about asking belong to the arrow that leads to the box', () => {
  const text = 'users(50/s, 2 tries) -> lb(two choices) -> api*2(4 workers, 1 try, 50ms timeout) -> db(300/s)'
  expect(planOf(text, 'users').calls.lb).toMatchObject({ tries: 2, timeoutUs: 1_000_000 })
  expect(planOf(text, 'lb').calls.api).toMatchObject({ tries: 1, timeoutUs: 50_000, choose: 'two' })
  expect(planOf(text, 'api2')).toMatchObject({ workers: 4, box: 'api' })
  expect(planOf(text, 'api2').calls.db).toMatchObject({ tries: 1, timeoutUs: 1_000_000 })
})

test('what a box can do a second follows from its workers', () => {
  expect(planOf('users -> db(3 workers, 300/s)', 'db').workUs).toBe(10_000)
  expect(planOf('users -> lb(300/s) -> db', 'lb').limit).toBe(300)
})

test.each([
  [
    'users -> a -> b -> a',
    'Circular dependency: a calls b calls a. Remove a call or put a queue in between',
    'b',
  ],
  ['users -> api(12 wheels)', /^Unknown option “12 wheels” for api\. Try /, '12 wheels'],
  ['users(99999/s) -> api', '“99999/s” must be between 0/s and 20000/s', '99999/s'],
  ['users -> x:toaster', /^Unknown component type “toaster”\. Use one of: users, service/, 'x:toaster'],
])('%s', (text, error, about) => {
  const built = nodesOf(text)
  if (built.ok) throw new Error('it was built')
  expect(built.error).toMatch(error)
  expect(text.slice(built.from, built.to)).toBe(about)
})
