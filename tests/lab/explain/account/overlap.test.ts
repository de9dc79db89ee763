// When faults overlap, each harm is listed under the fault that caused that particular harm, and recoveries are told
// per client.

import { expect, test } from 'vitest'
import { withoutFuture } from '../../../../src/lab/explain/account/picture.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { open, play, told } from './runs.ts'

/** Returns a function that lists the lines of a topic, each with the action under which it appears. */
async function explain(session: Session) {
  const { actions } = withoutFuture(await session.account(), session.state.frame.row)
  const lines = actions.flatMap(({ text, consequences }) =>
    consequences.map((line) => ({ ...line, under: text })),
  )
  return (topic: string) => lines.filter((line) => line.topic === topic)
}

test('two faults fail different clients, which recover at different repairs', async () => {
  const script = '2000 crash n2; 3000 pause n3; 6000 resume n3; 7000 restart n2; 11000'
  const about = await explain(play(open('quorum/sandbox-2', { seed: '27' }), script))
  expect(about('errors')).toMatchObject([
    { under: 'You crashed n2', mechanism: expect.not.stringContaining('Alice') },
    { under: 'You paused n3', mechanism: expect.not.stringContaining('Bob') },
  ])
  expect(about('errors')[1]?.explanation).toContain('without the action at 2,000 ms (you crashed n2)')
  expect(about('recovery').map(({ under, text }) => [under, text])).toEqual([
    ['You resumed n3', 'Requests from Alice succeeded again'],
    ['You restarted n2', 'Requests from Bob succeeded again'],
  ])
})

test('a stale read is listed under the fault on the server that answered it', async () => {
  const script = '2000 r1 stop; 2200 sever r2,w; 8000 heal; 12000'
  const about = await explain(play(open('events/sandbox', { seed: '6' }), script))
  expect(about('staleReads').map(({ under, mechanism }) => [under, mechanism?.slice(0, 2)])).toEqual([
    ['You stopped r1 from following the log', 'r1'],
    ['You cut the link between r2 and w', 'r2'],
  ])
})

test('a later fault gets the harm that it adds to an earlier one', async () => {
  const session = open('gossip/sandbox', { seed: '9', settings: { indirectProbes: 0 } })
  const about = await explain(play(session, '2000 sever n1,n2; 6000 loss 0.2; 11000 heal; 16000'))
  expect(about('falsePositives').map(({ count }) => count)).toEqual([1, 2])
})

test('a fault that only enabled the harm is named, and points to it', async () => {
  const session = play(open('transactions/sandbox-2', { seed: '8' }), '1800')
  session.inject({ kind: 'lyingDisk', node: 'BankA' })
  const about = await explain(play(session, '4000 crash BankA; 4600 restart BankA; 10000'))
  expect(about('lostWrites')).toMatchObject([
    {
      under: 'You crashed BankA',
      explanation: expect.stringContaining('you made BankA’s disk ignore fsync'),
    },
  ])
  expect(about('part')[0]).toMatchObject({ under: 'You made BankA’s disk ignore fsync' })
  expect(about('violation').every(({ under }) => under === 'You crashed BankA')).toBe(true)
})

test('an earlier crash is not a cause merely because it decided who the next leader was', async () => {
  const session = play(
    open('raft/sandbox-2', { seed: '8' }),
    '2510 crash n2; 5000 sever n3,n1,n2,n4,n5; 8000',
  )
  const [, second] = (await explain(session))('slow')
  expect(second?.causes?.actions).toHaveLength(1)
  expect(second?.explanation).toBeUndefined()
})

test('writes that were lost only temporarily have their own line and time', async () => {
  const session = open('replication/sandbox-2', { seed: '22' })
  session.setAtStart({ broken: ['ignoresLease', 'noFencing'] })
  const about = await explain(
    play(session, '2000 cut n1,Alice; 4000 Alice write key=x value=77; 6000 heal; 10000'),
  )
  const [temporary, lasting] = about('lostWrites')
  expect(temporary).toMatchObject({ text: expect.stringContaining('only temporarily'), count: 0 })
  expect(temporary?.atUs).toBeLessThan(6_000_000)
  expect(lasting?.atUs).toBeGreaterThan(6_000_000)
})

test('a fault is cleared of a harm that recurs at the same moment without it', async () => {
  const session = open('multileader/sandbox', { seed: '4421' })
  session.setAtStart({ broken: ['noAntiEntropy'] })
  const script =
    '2460 crash US; 3290 c1 write key=x value=75; 5170 restart US; 5430 c2 read key=x; 6840 skew EU -2000; 12800'
  const about = await explain(play(session, script))
  expect(about('lostWrites').map(({ under, text }) => [under, text])).toEqual([
    ['You crashed US', 'The acknowledged write x=9 was lost'],
    ['You set EU’s clock 2,000 ms behind', 'The acknowledged write x=1 was lost'],
  ])
})

test('a fault that harms other requests in the same way is not named as a second cause', async () => {
  const session = open('events/sandbox', { seed: '3761' })
  const script = '2210 sever w,r1; 2640 r2 stop; 3130 c1 deposit key=x amount=50; 7420 heal; 12700'
  const stopped = (await explain(play(session, script)))('staleReads').at(-1)
  expect(stopped?.under).toBe('You stopped r2 from following the log')
  expect(stopped?.explanation).not.toContain('you cut the link')
})

test('a later command that began the harm gets it, and names the fault', async () => {
  const session = open('raft/sandbox-2', { seed: '8521' })
  const about = await explain(play(session, '1910 crash n2; 3120 Alice transfer server=n2; 7000'))
  expect(about('slow')[0]?.under).toContain('transfer leadership')
  expect(about('slow')[0]?.explanation).toContain('without the action at 1,910 ms')
})

test('a rule or setting that avoids a harm by luck is not blamed', async () => {
  const gossip = open('gossip/sandbox', { seed: '4729' })
  gossip.setAtStart({ broken: ['neverContactsDead'] })
  const ring = play(open('hashing/sandbox', { seed: '4417' }), '1620')
  ring.inject({ kind: 'lyingDisk', node: 'C' })
  play(gossip, '2310 cut n1,n2,c1; 8160 heal; 10270 crash n1; 15000')
  play(ring, '2710 c1 write key=oat value=555; 3870 crash C; 5000')
  for (const session of [gossip, ring]) {
    const harms = (await session.account()).actions.at(-1)!.consequences.filter(({ causes }) => causes)
    expect(harms.length).toBeGreaterThan(1)
    expect(harms.flatMap(({ causes }) => causes?.rules ?? causes?.settings ?? [])).toEqual([])
  }
})

test('a commit that its client never heard of is told when the client gives up, and the trigger is named', async () => {
  const session = play(
    open('transactions/sandbox-2', { seed: '9', settings: { protocol: 'threePhase' } }),
    '2000',
  )
  await session.editSandbox({ kind: 'trigger', id: 'afterVotes' })
  const about = await explain(play(session, '9000 restart k1; 13000'))
  expect(about('trigger')[0]?.text).toBe(
    'Your trigger chose this moment: “Crash the coordinator after the pre-commit”',
  )
  expect(about('fate')[0]).toMatchObject({
    under: 'You crashed the coordinator, k1',
    text: expect.stringContaining('had already taken effect'),
  })
})

test('long waits are reported for each request, although none reaches the client timeout', async () => {
  const session = play(
    open('paxos/sandbox-2', { seed: '9157', settings: { stableLeader: true, workloadCompetes: true } }),
    '2330 sever p1,p2; 9240 heal; 14000',
  )
  const about = await explain(session)
  expect(about('stalls').map(({ text }) => text)).toEqual(['4 requests waited at least 1 s'])
  expect(about('recovery').at(-1)?.text).toContain('took less than 1 s again')
})

test('a deadlock long after a restart is kept apart from the outage', async () => {
  const session = play(open('transactions/sandbox-2', { seed: '9' }), '2000')
  await session.editSandbox({ kind: 'trigger', id: 'afterYes' })
  const about = await explain(play(session, '4000 restart BankB; 6500 c1 audit; 9000'))
  expect(about('errors').map(({ text }) => text)).toEqual([
    '2 requests failed',
    '2 requests failed, after the fault had ended',
  ])
  expect(about('recovery')).toMatchObject([
    { under: 'You restarted BankB', text: 'Requests succeeded again' },
  ])
})

test('between whole seconds, stale reads under load still add up to the outcome', async () => {
  const line = 'users(200/s, 50 keys, 20% writes) -> api -> db(2 replicas, async, read from replicas)'
  const session = play(open('load', { line }), '2000 loss 0.01; 5500')
  const { actions, otherHarms = [] } = withoutFuture(await session.account(), session.state.frame.row)
  const lines = [...actions.flatMap(({ consequences }) => consequences), ...otherHarms]
  const told = lines.filter(({ topic }) => topic === 'staleReads').reduce((sum, { count }) => sum + count!, 0)
  expect(told).toBeGreaterThan(0)
  expect(told).toBe(session.outcome().staleReads)
})

test('a harm that needed two faults is listed under the one that its mechanism mentions', async () => {
  const session = open('paxos/sandbox-2', { seed: '2024' })
  const script =
    '2100 Alice write key=x value=77; 3000 wipe a1; 3010 wipe a2; 3500 heal; 4000 pause a3; 4100 Bob write key=x value=88; 6000'
  const about = await explain(play(session, script))
  expect(about('lostWrites')).toMatchObject([
    { under: 'You crashed a2 and wiped its disk', explanation: expect.stringContaining('you crashed a1') },
  ])
  expect(about('loss')).toMatchObject([
    { under: 'You wrote x=77 as Alice', text: 'The write was later lost' },
  ])
})

test('under load too, failures are listed under the fault that their mechanism mentions', async () => {
  const session = open('load/sandbox', { seed: '6120' })
  const about = await explain(play(session, '1620 crash db-manager; 1900 crash db-1; 3300'))
  expect(about('errors')).toMatchObject([
    {
      under: 'You crashed the failover manager, db-manager',
      mechanism: expect.stringContaining('get a lease without db-manager'),
    },
  ])
})

test('one request under load is never blamed, and lists only its reply', async () => {
  const session = play(open('load/sandbox', { seed: '6111' }), '1620 loss 0.2; 1900 users ask; 3000')
  expect((await told(session))[1]).toMatch(/^You sent one request → The request \w+ \w+ [\d,]+ ms[^→]*$/)
})

test('a request whose client crashes says so', async () => {
  const session = play(open('raft/sandbox-2'), '2100 Alice write key=x value=77; 2110 crash Alice; 3000')
  expect((await told(session))[0]).toContain('Alice crashed before a reply arrived')
})

test('a slowdown that affects only writes is reported', async () => {
  const session = play(open('raft/sandbox-2', { seed: '1' }), '2000 crash n2; 2500 crash n3; 3000')
  session.inject({ kind: 'slowDisk', node: 'n4', syncUs: 50_000 })
  expect((await explain(play(session, '9000')))('latency').at(-1)).toMatchObject({
    under: 'You slowed n4’s disk to 50 ms per fsync',
    text: expect.stringMatching(
      /became slower: the p50 of those that began and finished in the 1,500 ms after this action was 1\d\d ms/,
    ),
  })
})

test('a fault that a mechanism mentions is not blamed for harm that needs only another fault', async () => {
  const session = play(
    open('quorum/sandbox-2', { seed: '3205' }),
    '2500 crash n1; 4000 slow n2 400; 7500 heal; 11000',
  )
  const [crash, slowdown] = await told(session)
  expect(crash).toContain('3 requests failed')
  expect(slowdown).toContain('2 requests failed')
})

test('an event that happens at the same moment without a fault is not listed under it', async () => {
  const [partition, crash] = await told(
    play(open('gossip/sandbox', { seed: '3110' }), '2500 cut n1,n2; 4000 crash n5; 8000'),
  )
  expect(partition).toMatch(/n3.* dead/)
  expect(crash).not.toContain('declared n3 dead')
})

test('a first fault does not collect the events that a later fault causes', async () => {
  const [first, second] = await told(
    play(open('transactions/sandbox-2', { seed: '2302' }), '2000 lag BankB 300; 3000 cut BankB; 7000'),
  )
  expect(first).not.toContain('BankB did not answer in time')
  expect(second).toContain('BankB did not answer in time')
})

test('a recovery names only the clients that have recovered by the playhead', async () => {
  const session = play(open('raft/sandbox-2', { seed: '1' }), '2500 crash n1; 3700')
  expect((await told(session))[0]).toMatch(/Requests from Alice were answered again$/)
  expect((await told(play(session, '4000')))[0]).toMatch(/Requests were answered again$/)
})

test('a recurring event says so, and stays in place as the run goes on', async () => {
  const session = play(open('replication/sandbox-2'), '2500 crash m')
  const findAt = async (ms: string) =>
    (await play(session, ms).account()).actions[0]!.consequences.find(({ text }) =>
      text.includes('rejected requests'),
    )!
  const [early, late] = [await findAt('7000'), await findAt('9000')]
  expect(late.row).toBe(early.row)
  expect(early.mechanism).toMatch(/happened again|kept happening/)
  expect(late.mechanism).not.toBe(early.mechanism)
})

test('a rejection is listed under its reason, not under a crashed node that a retry met', async () => {
  const session = open('replication/sandbox-2', { seed: '5204', settings: { acks: 'all' } })
  const [manager, replica] = await told(play(session, '2000 crash m; 4000 crash n3; 7000 restart m; 11000'))
  expect(manager).toContain('unknown outcome')
  expect(replica).not.toContain('unknown outcome')
})

test('one slow request among a few is not reported as a higher p50', async () => {
  const session = open('hashing/sandbox', { seed: '6407' })
  const options = (await session.sandbox()).controls.flatMap((control) => control.options)
  session.setAtStart({ settings: options.find(({ name }) => name === 'Hash mod N')!.settings })
  const [, leave] = await told(play(session, '2000 sever c1,dir; 3000 A leave; 5000'))
  expect(leave).toContain('The slowest read')
  expect(leave).not.toContain('p50')
})
