// Behavior that experiments in the sandboxes have shown to be easy to get wrong.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { listLines } from '../../src/lab/explain/account/picture.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { open, play } from '../lab/explain/account/runs.ts'
import { runExperiment } from './experiment.ts'

test('one undo takes back an action and the trigger’s new time', async () => {
  const session = await runExperiment('paxos', 'seed 604; 2000 trigger afterPromises; 2100')
  const before = session.document.added
  await session.inject({ kind: 'tell', node: 'Alice', order: { name: 'write', key: 'x', value: 1 } })
  expect(session.document.added[0]!.atUs).toBeLessThan(before[0]!.atUs)
  session.undo()
  expect(session.document.added).toEqual(before)
})

test('the history does not mark a job as lost once a later write has restored it', async () => {
  const script =
    'seed 1567; option No fencing; 2000 trigger beforeWrite; 2100 do c1 add; 3000 do c2 add; 7000 heal; 9000'
  const { ledger } = await (await runExperiment('leases', script)).judge()
  expect(ledger.filter(({ broken }) => broken)).toMatchObject([{ client: 'c1', outcome: 'unknown' }])
})

test('losing several writes to a key reports only the value that remains', async () => {
  const script = 'seed 4333; option Replica reads; 1500 sever n1,n2; 5000 do n2 forcePromote; 5300'
  const session = await runExperiment('replication', script)
  const loss = session
    .feed(0, session.state.frame.row + 1)
    .find(({ also }) => also.join().includes('is lost'))
  expect(loss?.also.filter((text) => text.includes('latest value'))).toEqual([
    'x=2 has taken effect: it is now the latest value',
  ])
})

test('replicas that discard a write as older are not said to have it on disk', async () => {
  const script = 'seed 4351; off trustsClock; 1500 skew n1 3000; 2000 do Alice write; 3000 do Bob write; 3500'
  const session = await runExperiment('quorum', script)
  const told = session
    .feed(0, session.state.frame.row + 1)
    .flatMap(({ text, also }) => [text, ...also])
    .filter((text) => text.includes('x=107'))
    .join('\n')
  expect(told).toContain('which is the same or newer')
  expect(told).toContain('2 of the home replicas confirmed x=107')
  expect(told).not.toMatch(/on disk|store/)
})

test('a coordinator’s card omits the transactions that another coordinator aborted', () => {
  const { nodes } = play(open('transactions/sandbox'), '2000 crash p1; 6000').state.frame.cluster
  const card = JSON.stringify(nodes.find(({ id }) => id === 'k2'))
  expect(card).toContain('"c2.')
  expect(card).not.toContain('"c1.')
})

test('a queue shows the failed jobs that wait for their visibility timeout', async () => {
  const design = 'design 3\nweb: users [rate=40/s]\nq: queue\nw: service\ndb: database\nweb -> q -> w -> db'
  const pictureAt = async (steps: string) =>
    JSON.stringify((await runExperiment('load', `${design}; ${steps}`)).state.frame)
  expect(await pictureAt('1000 crash db; 3000')).toMatch(/"[34]\d to redeliver"/)
  expect(await pictureAt('3000')).not.toContain('to redeliver')
})

test('a log shows the lag of each partition, and marks those of a crashed consumer', async () => {
  const design =
    'design 3\nweb: users [rate=40/s]\nevents: log [partitions=4]\nw: service * 2\nweb -> events -> w'
  const { flow } = (await runExperiment('load', `${design}; 2000 crash w1; 6000`)).state.frame
  const { partitions, queued, warning } = flow!.boxes.find(({ node }) => node === 'events')!
  expect(warning).toBe('2 of 4 stalled')
  expect(partitions!.map(({ isStalled }) => isStalled)).toEqual(partitions!.map(({ lag }) => lag > 10))
  expect(partitions!.reduce((sum, { lag }) => sum + lag, 0)).toBe(queued!.count)
})

test('“Why?” on a write that a failover lost shows that write', async () => {
  const session = await runExperiment('load', 'seed 1; 2500 trigger afterAck; 5000')
  const lines = (await session.account()).actions.flatMap(({ consequences }) => consequences)
  const { row } = lines.find(({ topic }) => topic === 'lostWrites')!
  const chain = (await session.why({ row })).lines
  expect(chain.map(({ text, also }) => [text, ...also].join('. '))).toMatchInlineSnapshot(`
    [
      "db-2 takes the lead and accepts requests. db-2 is the primary of epoch 2 and can serve clients now",
      "users receives the response to request 703 from lb",
      "You crash db-1",
      "db-1 commits entry 74: no other replica needs to have it. db-1 applies entry 74: write k1=74. db-1 acknowledges the write of request 703",
    ]
  `)
})

test('“Why not?” knows that a deaf leader’s heartbeats still arrive', async () => {
  const session = await runExperiment('raft', 'seed 1; 2400 deafen n1; 3600')
  const { answer } = (await session.whyNot('n2')).find(({ ask }) => ask.includes('not the leader'))!
  expect(answer.facts.filter(({ holds }) => holds)).toEqual([])
  expect(answer.facts.map(({ text }) => text).join()).toContain('n1’s heartbeats still reach it')
})

test('“Why not?” tells a client’s pending requests apart', async () => {
  const session = await runExperiment('kafka', 'seed 1; 2000 crash b2; 2000 crash b3; 6000')
  const asks = (await session.whyNot('Alice')).map(({ ask }) => ask)
  expect(asks.length).toBeGreaterThan(1)
  expect(new Set(asks).size).toBe(asks.length)
})

const accountOf = async (system, script) => (await runExperiment(system, script)).account({ reruns: true })

test('an outage is not over while keys are unavailable', async () => {
  const { summary, actions } = await accountOf('hashing', '2000 crash B; 9000')
  expect(summary.now.isOver).toBe(false)
  expect(actions[0].consequences.filter(({ topic }) => topic === 'recovery')).toEqual([])
})

test('answers to other clients do not hide the outage of one that was cut off', async () => {
  const { summary, reruns } = await accountOf(
    'raft',
    'option Local reads; 2000 cut n1,Alice; 7000 heal; 11000',
  )
  expect(summary.now.text).toContain('Alice')
  expect(reruns.totals.outageMs).toBeGreaterThan(3_000)
})

test('Kafka’s last state is the one that lasts', async () => {
  const { actions } = await accountOf('kafka', '2000 crash b2; 2500 crash b3; 7500')
  const states = actions.at(-1).consequences.filter(({ topic }) => topic === 'status')
  expect(states.at(-1).text).toContain('min.insync.replicas')
})

test.each([
  ['users (30 rps, 50% writes) -> api (20ms) -> cassandra x3 (10ms)', 'cassandra-1'],
  ['users (30 rps) -> haproxy -> api x3 -> s3', 'api1'],
])('in %s, the reason names the crashed server that a request waited for', async (text, node) => {
  const lab = createLocalLab(SIMS)
  await lab.open('load/own')
  await lab.setLine(text)
  await lab.seek({ us: 5_000_000 })
  await lab.inject({ kind: 'crash', node })
  await lab.seek({ us: 7_000_000 })
  expect((await lab.account()).summary.reason.text).toContain(`reach ${node}`)
})

test('jobs that wait for a Kafka broker are not put down to their consumers', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('load/own')
  await lab.setLine('users (30 rps) -> api -> kafka -> worker x2')
  await lab.seek({ us: 5_000_000 })
  for (const node of ['kafka-1', 'kafka-2']) await lab.inject({ kind: 'crash', node })
  await lab.seek({ us: 20_000_000 })
  const account = await lab.account()
  expect(listLines(account).find(({ topic }) => topic === 'backlog').mechanism).toContain('kafka')
  // More requests have failed than jobs have waited.
  expect(account.summary.result.topic).toBe('errors')
})
