// The example of the paper on metastable failures, with each of its cures, on the same users.

import { expect, test } from 'vitest'
import { memoryOf, running, S } from '../running.ts'

const OUTAGE = [
  [10, { kind: 'pause', node: 'db' }],
  [20, { kind: 'resume', node: 'db' }],
] as const

/** Of 1,000 requests, how many are answered in time between two seconds. */
function answered(line: string, broken: readonly string[], from: number, to: number): number {
  const world = running(line, { broken, do: OUTAGE })
  world.advanceTo(from * S)
  const before = { ...memoryOf(world, 'users') }
  world.advanceTo(to * S)
  const { wanted, inTime } = memoryOf(world, 'users')
  return Math.round((1000 * (inTime - before.inTime)) / (wanted - before.wanted))
}

const LINE = 'users(280/s, 2 tries) -> db(1 worker, 300/s, 100000 places)'
const FOREVER = ['retriesFreely', 'servesExpired']

test('with a second try and nothing else it stays down', () => {
  expect(answered(LINE, FOREVER, 60, 120)).toBe(0)
})

test('backoff with jitter does not bring it back: later is not fewer', () => {
  expect(answered(LINE.replace('2 tries', '2 tries, backoff 1s'), FOREVER, 60, 120)).toBe(0)
})

test('without retries it is back when the backlog is worked off: after two minutes', () => {
  const line = LINE.replace('2 tries', '1 try')
  expect(answered(line, FOREVER, 60, 80)).toBe(0)
  expect(answered(line, FOREVER, 190, 210)).toBeGreaterThan(900)
})

test('a retry budget brings it back', () => {
  expect(answered(LINE, ['servesExpired'], 220, 240)).toBeGreaterThan(900)
})

test('dropping what has expired brings it back much sooner', () => {
  expect(answered(LINE, [], 30, 50)).toBeGreaterThan(900)
})

test('who comes, and with what, is the same whatever the system does', () => {
  const runs = [LINE, LINE.replace('1 worker, 300/s', '4 workers, 900/s')].map((line) => {
    const world = running(line)
    const sizes: number[] = []
    while (world.step(5 * S)) {
      const { jobs, n } = memoryOf(world, 'users')
      const job = jobs.list.find((one: { n: number } | null) => one?.n === n)
      if (sizes.length < n && job !== undefined) sizes.push(job.size, job.atUs)
    }
    return sizes
  })
  expect(runs[0]!.length).toBeGreaterThan(1000)
  expect(runs[0]).toEqual(runs[1])
})
