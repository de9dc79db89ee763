// Declaring a message's fields, or not hashing it, changes nothing but speed.

import { afterEach, expect, test, vi } from 'vitest'
import { NodeContext } from '../../../../src/engine/context.ts'
import { Trace } from '../../../../src/engine/trace.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { running, S } from '../running.ts'
import { designOf, start } from '../sampling/measure.ts'
import { run } from './requestFlows/running.ts'

const FLOWS = `api: service; cache: cache; db: database; jobs: queue; worker: service; mail: database
  flow read from users [rate=60/s, keys=5] { users -> api -> cache.read
    api -> db.read }
  flow send from users [rate=20/s] { users -> api -> jobs -> worker -> mail.write }
  flow buy from users [rate=20/s, action=buy] { users -> api -> db.increment [by=-1, min=0] }`

const JOBS = `users: users [rate=50/s, keys=20, writes=50%, distinct-users=5, fan-out=2]
  api: service; jobs: queue; worker: service; db: database; users -> api -> jobs -> worker -> db`

const WORLDS = {
  'no keys': () => running('users(100/s) -> lb -> api'),
  'keys, users and jobs': () => start(designOf(JOBS)),
  'a crash': () =>
    running('users(100/s, 20 keys, 50% writes) -> api -> cache -> db', {
      do: [
        [0.2, { kind: 'crash', node: 'api' }],
        [0.3, { kind: 'restart', node: 'api' }],
      ],
    }),
  flows: () => run(FLOWS, 0).world,
  'a replicated database': () =>
    run('api: service; db: database [replication=raft]; users -> api -> db', 0).world,
}

function record({ spec }) {
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  world.advanceTo(S)
  const messages = Array.from({ length: world.messages }, (_, id) => JSON.stringify(trace.messageAt(id)))
  return { fingerprint: world.fingerprint(), messages }
}

afterEach(() => vi.restoreAllMocks())

test.each(Object.entries(WORLDS))('layouts keep the fingerprint and the trace: %s', (_, create) => {
  const declared = record(create())
  const { send } = NodeContext.prototype
  const spy = vi.spyOn(NodeContext.prototype, 'send').mockImplementation(function (this, to, message) {
    send.call(this, to, message)
  })
  expect(record(create())).toEqual(declared)
  expect(spy.mock.calls.filter(([, , layout]) => layout !== undefined).length).toBeGreaterThan(50)
})

test('a run without hashing has the same state, and no fingerprint', () => {
  const [hashed, unhashed] = [true, false].map((isHashed) => createWorld(WORLDS.flows().spec, { isHashed }))
  for (const world of [hashed!, unhashed!]) world.advanceTo(S)
  expect({ ...unhashed!.snapshot(), print: null }).toEqual({ ...hashed!.snapshot(), print: null })
  expect(() => unhashed!.fingerprint()).toThrow()
})
