// How the users of a design are being served.

import { expect, test } from 'vitest'
import { describeClients } from '../../../../src/lab/explain/account/clientsNow.ts'
import { groupStatusOf } from '../../../../src/lab/run/frame/groupStatus.ts'
import { openDesign } from '../../../ui/flow/systems.ts'

const GAUGES = { node: 'users', sent: 0, succeeded: 1, failed: 2 }
const EVERY_US = 100_000

/** Each phase gives the requests that are sent, succeed and fail per sample. */
function record(
  ...phases: (readonly [seconds: number, sent: number, succeeded: number, failed: number] | 'restart')[]
): number[][] {
  const rows = [[0, 0, 0]]
  for (const phase of phases) {
    if (phase === 'restart') rows.push([0, 0, 0])
    else
      for (let i = 0; i < phase[0] * 10; i++) rows.push(rows.at(-1)!.map((total, k) => total + phase[k + 1]!))
  }
  return rows
}

const statusOf = (rows: number[][], index = rows.length - 1) =>
  groupStatusOf(GAUGES, { rows, everyUs: EVERY_US }, rows[index]!, index * EVERY_US)
const headlineOf = (rows: number[][]) => describeClients([statusOf(rows)], { faults: [] }, []).text

test.each([
  ['Requests are succeeding', record([5, 20, 20, 0])],
  ['users: 35% of requests are failing', record([5, 20, 20, 0], [2, 20, 13, 7])],
  ['users: under 1% of requests are failing', record([2, 1000, 999, 1])],
  ['Requests are succeeding', record([5, 20, 0, 20], [1, 20, 20, 0])],
  ['No request has succeeded for 29.9 s', record([5, 20, 20, 0], [30, 20, 0, 0])],
  ['No request has succeeded for 29.9 s', record([5, 20, 20, 0], [30, 20, 0, 20])],
  ['No request has succeeded for 1.9 s', record([5, 20, 20, 0], [20, 0, 0, 0], [2, 20, 0, 0])],
  ['No request has succeeded for 1.9 s', record([5, 20, 20, 0], 'restart', [2, 20, 0, 0])],
  ['No recent requests', record([5, 20, 0, 20], [4, 0, 0, 0])],
])('case %#: %s', (headline, rows) => {
  expect(headlineOf(rows)).toBe(headline)
})

test('slots show successes, failures and silence, and nothing after the playhead', () => {
  const rows = record([1, 20, 20, 0], [0.5, 20, 19, 1], [1.7, 20, 0, 0], [5, 20, 20, 0])
  expect(statusOf(rows, 32).slots.slice(-8)).toEqual([
    'idle',
    'ok',
    'ok',
    'failed',
    'idle',
    'waiting',
    'waiting',
    'waiting',
  ])
})

test('a frame reads about as many samples after an hour of outage as after a minute', () => {
  const countReads = (seconds: number) => {
    let reads = 0
    const get = (rows: number[][], key: string) => {
      reads++
      return Reflect.get(rows, key)
    }
    statusOf(new Proxy(record([5, 20, 20, 0], [seconds, 20, 0, 20]), { get }))
    return reads
  }
  expect(countReads(3_600)).toBeLessThan(1.5 * countReads(60))
})

test('the headline follows a real run through an outage and its recovery', async () => {
  const lab = await openDesign('users (200/s) -> api')
  const headlineAt = async (us: number) => {
    await lab.seek({ us })
    return (await lab.account()).summary.now
  }
  expect((await headlineAt(1_000_000)).isOver).toBe(true)
  await lab.inject({ kind: 'crash', node: 'api' })
  expect(await headlineAt(6_000_000)).toEqual({
    text: expect.stringMatching(/ (4\.9|5\.0) s$/),
    isOver: false,
  })
  await lab.inject({ kind: 'restart', node: 'api' })
  expect((await headlineAt(10_000_000)).isOver).toBe(true)
})

test('the stale reads of normal operation do not hide an outage', async () => {
  const lab = await openDesign(
    'users (200/s, 3 keys, 30% writes) -> api -> db (primary + 2 replicas, async, read from replicas)',
  )
  const topicAt = async (us: number) => {
    await lab.seek({ us })
    return (await lab.account()).summary.result.topic
  }
  expect(await topicAt(2_000_000)).toBe('staleReads')
  await lab.inject({ kind: 'crash', node: 'api' })
  expect(await topicAt(6_000_000)).toBe('errors')
})
