// "What happened" for a design: the result, the rerun without the fault, and the status.

import { expect, test } from 'vitest'
import { listLines } from '../../../../src/lab/explain/account/picture.ts'
import { runExperiment } from '../../../experiments/experiment.ts'

test('a failover after an acknowledgment loses a write, whose request can be traced', async () => {
  const session = await runExperiment('load', 'seed 1; 2500 trigger afterAck; 5000')
  const { summary, reruns } = await session.account({ reruns: true })
  expect(summary.result.topic).toBe('lostWrites')
  expect(reruns.rows[0].totals.lostWrites).toBeUndefined()
  const { request } = await session.request(summary.example.request)
  expect(request.result).toBe('OK')
  expect(summary.reason.text).toContain(`Request ${request.id}`)
})

const SOURCE = 'design 4\nusers: users [rate=20/s]\napi: service\nusers -> api'
const CONSUMED = 'mail: service * 2\napi -> events\nevents -> mail'

test.each([
  `events: kafka\n${CONSUMED}`,
  `events: log\n${CONSUMED}`,
  'events: log [starts-assigned=false]\nmail: service\napi -> events\nevents -> mail',
  `events: queue\n${CONSUMED}`,
  'db: database [replication=raft, nodes=3]\napi -> db',
  'db: postgres [replication=async, replicas=2]\napi -> db',
  'runner: service * 2 [leader-election]\ndb: database\napi -> runner\nrunner -> db',
  'runner: service * 3 [leader-election]\ndb: database [replication=raft, nodes=3]\napi -> runner\nrunner -> db',
  'pool: service * 4 [min-servers=2]\napi -> pool',
])('start-up is not news: %j', async (more) => {
  const session = await runExperiment('load', `${SOURCE}\n${more}; 6000`)
  expect(listLines(await session.account())).toEqual([])
})

test('a later rebalance is news, with its counts in the right number', async () => {
  const design = `${SOURCE}\nevents: kafka [partitions=1, session-timeout=2s]\n${CONSUMED}`
  const session = await runExperiment('load', `${design}; 1500 crash mail2; 8000`)
  const rebalances = listLines(await session.account()).filter(({ topic }) => topic === 'assigns')
  expect(rebalances).toHaveLength(1)
  expect(rebalances[0].text).not.toMatch(/\b1 \w+s\b/)
})

test('a takeover of the lease is news', async () => {
  const design = `${SOURCE}\nrunner: service * 2 [leader-election, lease=1s]\ndb: database\napi -> runner\nrunner -> db`
  const session = await runExperiment('load', `${design}; 100 crash runner1; 4000`)
  expect(listLines(await session.account()).filter(({ topic }) => topic === 'acquires')).toHaveLength(1)
})

test('the status names the server whose queue is long', async () => {
  const design = 'design 3\nweb: users [rate=100/s]\napi: service [workers=1, service-time=20ms]\nweb -> api'
  const session = await runExperiment('load', `${design}; 800`)
  const { queue } = session.recording.timeline.at(session.state.frame.row).nodes[1].memory
  expect(queue.items.length - queue.head).toBeGreaterThan(10)
  expect((await session.account()).summary.reason.text).toMatch(/queue at api\b/)
})
