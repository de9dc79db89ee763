// The account of a design says where its requests failed, and follows the user's own request.

import { expect, test } from 'vitest'
import { describeUnhealthy } from '../../../sims/load/account/rotation.ts'
import type { View } from '../../../sims/load/account/waits.ts'
import { withoutFuture } from '../../../src/lab/explain/account/picture.ts'
import { open, play, type Setup } from '../../lab/explain/account/runs.ts'
import { explained } from '../accountText.ts'

async function tell(script: string, setup: Setup = {}): Promise<string> {
  const { actions } = await play(open('load', setup), script).account()
  const lines = actions.flatMap(({ consequences }) => consequences)
  return lines.map(({ text, mechanism }) => `${text} ${mechanism ?? ''}`).join('\n')
}

const line = 'users (50 req/s) -> lb -> api x3'

test('a timeout names the call that got no reply', async () => {
  expect(await tell('1000 crash api2; 3000', { line })).toContain('lb waited for api2, which was down')
})

test('an error names the server that returned it', async () => {
  expect(await tell('1000 degrade api3 errors=1; 2000', { line })).toContain('api3 returned errors')
})

test('panic mode is reported', async () => {
  expect(await tell('1000 crash api1,api2,api3; 5000', { line })).toContain(
    'routed to the unhealthy api1, api2 and api3',
  )
})

test('a request that the user sends gets its result', async () => {
  expect(await tell('1010 users ask; 2000', { line })).toMatch(/The request succeeded in [\d.]+ ms/)
  expect(await tell('1000 crash lb; 1010 users ask; 3000', { line })).toMatch(
    /The request failed after .* users waited for lb, which was down/,
  )
})

test('an overloaded service is given as the reason once', async () => {
  const text = await tell('500 pause lb; 2000 resume lb; 3000', { line: 'users (400 req/s) -> lb -> api x3' })
  expect(text).not.toContain('requests arrived faster')
  expect(text).toContain('api was overloaded')
})

test('timeouts in an overloaded service are not blamed on one of its servers', async () => {
  const text = await tell('200 degrade users rate=200; 3000', {
    line: 'users (20 req/s) -> lb -> api x3 (2 workers, 100ms, 2000 places)',
  })
  expect(text).not.toMatch(/a long queue built up at api\d/)
  expect(text).toContain('api was overloaded, and long queues built up at its servers')
})

test('an unresponsive server is not described as a busy one', async () => {
  expect(await tell('1000 degrade api1 hangs=true; 3000', { line })).toContain(
    'api1 queued requests without serving them',
  )
})

test('a cache that only one server cannot reach is not reported as failed', async () => {
  const text = await tell('1000 sever api1,cache; 3000', { line: `${line} -> cache -> db` })
  expect(text).toContain('api1 could not reach cache and stopped routing to it')
  expect(text).not.toContain('cache failed health checks')
})

async function tellSandbox(script: string): Promise<string> {
  const { actions } = await play(open('load/sandbox', { seed: '5201' }), script).account()
  return JSON.stringify(
    actions.flatMap(({ consequences }) => consequences.map(({ text, mechanism }) => [text, mechanism])),
  )
}

test('a timeout after a late bypass names the wait for the cache', async () => {
  const text = await tellSandbox('2130 pause cache; 4000')
  expect(text).toContain('waited for the cache before bypassing it')
  expect(text).not.toContain('got no reply to a call')
})

test('a slow server that rejoins the rotation is reported as flapping', async () => {
  expect(await tellSandbox('1860 degrade api1 slower=5; 11000')).toContain('api1 was flapping')
})

/** Returns the stale read mechanisms by action, and checks that the lines add up to the outcome. */
async function tellStaleReads(script: string, line: string): Promise<readonly string[]> {
  const session = play(open('load', { line }), script)
  const { actions, otherHarms = [] } = withoutFuture(await session.account(), session.state.frame.row)
  const groups = [...actions.map(({ consequences }) => consequences), otherHarms]
  const stale = groups.map((lines) => lines.find(({ topic }) => topic === 'staleReads'))
  expect(stale.reduce((sum, each) => sum + (each?.count ?? 0), 0)).toBe(session.outcome().staleReads)
  return stale.map((each) => each?.mechanism ?? '')
}

const replicated = 'users (150 req/s, 3 keys, 20% writes) -> db (primary + 2 replicas, async, replica reads)'

test('stale reads over a slow link are told apart from ordinary lag, between whole seconds too', async () => {
  const [slow, other] = await tellStaleReads('1100 lag db-2 100; 2870', replicated)
  expect(slow).toContain('db-2 fell behind over its slow link from db-1')
  expect(slow).not.toContain('lags behind')
  expect(other).toBe('A replica serves reads from its own copy, which lags behind the primary.')
})

test('stale reads during a failover name the primary that is down', async () => {
  const [crash] = await tellStaleReads(
    '1100 crash db-1; 1900',
    replicated.replace('async', 'async, lag 100ms'),
  )
  expect(crash).toContain('could not get them while it was down')
})

test('a replica that is still behind after its link has healed is described as catching up', async () => {
  const session = play(open('load', { line: replicated }), '1100')
  const latency = { kind: 'constant', us: 500_000 } as const
  session.injectAll(null, [{ kind: 'latency', links: [['db-1', 'db-3']], latency }])
  const account = await play(session, '2100 heal; 2900').account()
  expect(JSON.stringify(account)).toContain('db-3 served reads before it had caught up')
})

test('a timeout just after a heal is put down to the wait during the fault', async () => {
  const text = await tell('1000 degrade lb hangs=true; 2400 heal; 3500', {
    line: 'users (250 req/s) -> lb -> api x3',
  })
  expect(text).toContain('users waited for lb, which was unresponsive')
})

test('a violated guarantee names the disabled rule', async () => {
  const session = open('load', { line: 'users (200 req/s) -> api' })
  session.setAtStart({ broken: ['dropsSilently'] })
  const account = await play(session, '100 degrade api hangs=true; 1900').account()
  expect(JSON.stringify(account)).toContain('a deliberate bug (“Drops requests silently”)')
})

test('a server that is cut off blocks nothing once it has left the rotation', async () => {
  const setup = { line: 'users (50 req/s) -> lb (checks every 200ms) -> api x3 -> db' }
  const text = await tell('500 cut api2; 3500', setup)
  expect(text).toContain('api2 failed health checks while cut off from lb, which stopped routing there')
  expect(text).not.toContain('cannot reach')
})

test('a request that is rejected at once is not blamed on a full queue further down', async () => {
  const session = play(open('load/sandbox', { seed: '4966' }), '500')
  session.injectAll(null, [session.menu('users').find(({ id }) => id === 'more')!.command])
  const { actions } = await play(session, '1000 crash cache; 2200').account()
  const [traffic, crash] = actions.map(
    ({ consequences }) => consequences.find(({ topic }) => topic === 'errors')?.count ?? 0,
  )
  expect(traffic).toBeGreaterThan(2 * crash!)
}, 120_000)

test('the queue of a slowed server is explained by the slowdown', async () => {
  const text = await tell('500 slow db 20; 3000', { line: 'users (200 req/s) -> db' })
  expect(text).toContain('because it was running slowly')
})

test('a cache bypass names the component that is called instead', async () => {
  expect(await tell('1000 crash cache; 3000', { line: 'users (50 req/s) -> api -> cache -> db' })).toContain(
    'bypassed cache and called db directly',
  )
})

test.each(['crash db-1', 'pause db-2'])('the delay that "%s" causes is reported', async (fault) => {
  const text = await tell(`1000 ${fault}; 2500`, {
    line: 'users (100 req/s, 50% writes) -> api -> db (sync)',
  })
  expect(text).toMatch(/resent calls to db-\d, one of them after [34]\d\d ms/)
})

test('a full queue is named even if its server has just left the rotation', async () => {
  const script = '2170 degrade api2 hangs=true; 4380 crash api1; 7240 restart api1; 8500'
  const session = play(open('load/sandbox', { seed: '4505' }), script)
  const text = JSON.stringify((await session.account()).actions)
  expect(text).toContain('api2’s queue was full')
  expect(text).not.toContain('the queue is full')
}, 120_000)

const database = 'users (50 req/s, 50% writes) -> api -> db (primary + 2 replicas, async)'

test('the timeouts from a cut have one mechanism, also after the heal', async () => {
  const text = await tell('500 sever lb,api1; 1700 heal; 3000', { line })
  expect(text.match(/Requests timed out.*/g)).toEqual([
    'Requests timed out: the network between lb and api1 was cut.',
  ])
})

test('a failover is told with the lease expiry and the missed heartbeats', async () => {
  expect(await tell('1000 sever db-1,db-manager; 2000', { line: database })).toMatch(
    /lease had expired.*without a heartbeat.*was promoted/s,
  )
})

test('a reconfiguration has a reason, and its brief resends are left out', async () => {
  const text = await tell('1000 crash db-3; 2000', { line: database })
  expect(text).toContain('from the replica set after missed heartbeats')
  expect(text).not.toContain('resent')
})

test.each([
  ['degrade db-1 hangs=true', database, 'its heartbeats still reached db-manager'],
  ['degrade api1 errors=1', line.replace('lb', 'lb (checks every 200ms)'), 'by passing health checks'],
])('the account says why "%s" goes undetected', async (fault, design, reason) => {
  expect(await tell(`1000 ${fault}; 2000`, { line: design })).toContain(reason)
})

test('the queue of a resumed server is explained by the pause', async () => {
  expect(await tellSandbox('1000 pause api1; 2400 resume api1; 3000')).toContain(
    'piled up while it was paused',
  )
})

test('calls that had stalled before the load balancer crashed are not put down to the crash', async () => {
  expect(await tell('500 sever lb,api2; 1000 crash lb; 2200', { line })).toContain(
    '9 requests failed Requests timed out: the network between lb and api2 was cut',
  )
})

test('disabled health checks show how much worse they made a later crash', async () => {
  const session = play(open('load', { line: line.replace('lb', 'lb (checks every 200ms)') }), '300')
  session.injectAll(null, [session.menu('lb').find(({ id }) => id === 'unchecked')!.command])
  const text = JSON.stringify(await play(session, '2500 crash api1; 6000').account())
  expect(text).toContain('"count":37,"without":12')
})

test('stale reads after a cache outage name the bypass', async () => {
  const design = 'users (100 req/s, 10 keys, 10% writes) -> api -> cache -> db (primary + 2 replicas, async)'
  expect(await tell('500 cut cache; 2500 heal; 4000', { line: design })).toContain(
    'Writes had bypassed cache',
  )
})

test('writes that every disk lost are put down to the ignored fsync', async () => {
  const session = play(open('load', { line: database }), '300')
  session.injectAll(
    null,
    ['db-1', 'db-2', 'db-3'].map((node) => ({ kind: 'lyingDisk', node })),
  )
  const account = await play(session, '800 crash db-1,db-2,db-3; 2000').account()
  expect(JSON.stringify(account)).toContain('ignored fsync, so no copy survived')
})

test('a failover that a partition blocks names the replicas', async () => {
  const setup = { line: 'users (20 req/s) -> api -> db (primary + 2 replicas, async)' }
  expect(await tell('1000 cut db-2,db-3; 2000 crash db-1; 3000', setup)).toContain(
    'cannot fail over, because it is cut off from db-2 and db-3',
  )
})

test('an unhealthy server that is not in its caller’s plan is still reported', () => {
  const nodes = ['lb', 'api1'].map((id) => ({ id, plan: { calls: {} } }))
  const view = { nodes, faults: [] } as unknown as View
  expect(describeUnhealthy(view, 'lb', 'api1').text).toContain('left the rotation')
})

test('least connections is said to favor a faulty server when it is set after the fault', async () => {
  const session = play(open('load', { line }), '1000 degrade api1 errors=1; 4000')
  expect(await explained(session)).not.toContain('fails fast')
  session.injectAll(null, [
    { kind: 'plan', name: 'least', nodes: ['lb'], plan: { calls: { api: { choose: 'least' } } } },
  ])
  expect(await explained(play(session, '5000'))).toContain(
    'least connections favors a server that fails fast',
  )
})

test('sync writes are said to need a single copy once the last replica is removed', async () => {
  const setup = { line: database.replace('async', 'sync') }
  expect(await tell('1000 crash db-2; 3000 crash db-3; 5000', setup)).toContain(
    'sync writes needed only one copy, on db-1',
  )
  expect(await tell('1000 crash db-2; 3000', setup)).not.toContain('only one copy')
})

const checked = line.replace('lb', 'lb (checks every 200ms)')
const cached = database.replace('api', 'api -> cache')

test.each([
  ['500 cut users,lb; 2000', checked, 'api1, api2 and api3 failed health checks while cut off from lb'],
  ['500 crash cache; 700 restart cache; 1000', cached, /^cache restarted empty $/m],
  ['500 degrade db-1 errors=1; 1000', cached, 'cache passed on errors from db'],
  ['500 sever db-1,db-2,db-3; 2000', database, 'no acknowledgements from db-2 and db-3'],
  ['500 crash db-1,db-3; 1500', database, 'also left out db-3'],
  ['500 lag db-1 300; 2500', database, 'could not renew its lease in time'],
  ['500 pause db-manager; 1200 heal; 1500', database, 'db-1 renewed its lease'],
  ['500 users ask isBroken=true; 1000', line, 'fails only in a worker'],
  ['500 pause lb; 2000 resume lb; 2500', line.replace('50', '400'), 'piled up while lb was paused'],
  ['500 degrade db-2 hangs=true; 2500', database, 'No request was sent to db-2'],
  ['500 degrade users hotShare=0.8; 2500', cached, 'no hot shard'],
])('"%s" is explained', async (script, design, expected) => {
  const { actions } = await play(open('load', { line: design }), script).account()
  const lines = actions.flatMap(({ consequences }) => consequences)
  expect(lines.map((each) => `${each.text} ${each.mechanism ?? each.explanation ?? ''}`).join('\n')).toMatch(
    expected,
  )
})

test.each([
  ['500 crash db-3; 1500 cut db-manager; 2500', database, 'fail over'],
  ['500 sever api,db-1,db-2,db-3; 1500', cached, 'reach any db server'],
  ['500 lag db-1 300; 2000', database, 'renewed'],
  ['500 cut db-1; 1500 crash db-2; 2200', database.replace('async', 'sync'), 'Sync writes'],
  ['500 loss 0.2; 2500', database, 'did not answer in time'],
  ['500 slow lb 20; 2000 heal; 3200', line, 'no reply arrived'],
])('"%s" gets no unfounded statement', async (script, design, wrong) => {
  expect(await tell(script, { line: design })).not.toContain(wrong)
})

test('a node that can only send is not said to miss heartbeats or to be unable to reach others', async () => {
  const session = play(open('load', { line: database }), '500')
  const links = [
    ['db-1', 'db-2'],
    ['db-manager', 'db-2'],
    ['api', 'users'],
  ] as const
  session.injectAll(null, [{ kind: 'cut', name: 'one way', links }])
  const text = await explained(play(session, '2500'))
  expect(text).toContain('the replies from api to users were blocked')
  expect(text).toContain('removed db-2 from the replica set after a timeout')
})

test('a queue is explained by the requests that are in it', async () => {
  expect(await tellSandbox('500 crash cache; 1500 restart cache; 2200')).not.toContain('serve the misses')
  expect(await tellSandbox('500 crash db-manager; 1500 crash db-1; 2000 restart db-manager; 3000')).toContain(
    'resent its pending calls all at once',
  )
})
