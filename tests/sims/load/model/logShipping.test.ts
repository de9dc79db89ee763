// How a primary ships its log: as a stream, and with async replication only after it has acknowledged the write.

import { expect, test } from 'vitest'
import type { Disk } from '../../../../sims/replication/protocol/state.ts'
import { crashAt, type Fault } from '../compile/running.ts'
import { run } from './requestFlows/running.ts'

const WRITES_PER_S = 1_200
const FAST = 'replicas=1, workers=256, service-time=1ms'
const WRITES = `flow w from users [rate=${WRITES_PER_S}/s, writes=100%, keys=100000] { users -> db }`

const acrossRegions = (options: string): string =>
  `db: database in us, eu [${options}, ${FAST}]; distance us eu 40ms; ${WRITES}`
const inOneRegion = (options: string): string => `db: database [${options}, ${FAST}]; ${WRITES}`

test.each(['semi-sync', 'sync'])('a %s write takes one round trip, however many are in flight', (mode) => {
  const { outcome } = run(acrossRegions(`replication=${mode}`), 3)
  expect(outcome.failed).toBe(0)
  expect(outcome.p50Ms).toBeLessThan(95)
})

test('a slow link delays sync writes without limiting their rate', () => {
  const latency = { kind: 'constant', us: 100_000 } as const
  const slow: Fault = [1, { kind: 'latency', name: 'slow', links: [['db-1', 'db-2']], latency }]
  expect(run(inOneRegion('replication=sync'), 4, [slow]).outcome.failed).toBe(0)
})

test('a distant async replica lags no more than configured', () => {
  const { lostWrites } = run(acrossRegions('replication=async, lag=50ms'), 4, crashAt(3, 'db-1')).outcome
  expect(lostWrites! / (WRITES_PER_S * 0.05)).toBeCloseTo(1, 0)
})

test('a distant replica catches up under load', () => {
  const faults: Fault[] = [...crashAt(1, 'db-2'), [2, { kind: 'restart', node: 'db-2' }]]
  const { node } = run(acrossRegions('replication=async'), 3, faults)
  const lengthOf = (id: string): number => (node(id).state.disk as unknown as Disk).log.length
  expect(lengthOf('db-1') - lengthOf('db-2')).toBeLessThan(WRITES_PER_S * 0.15)
})

const wipeAt = (second: number): Fault => [second, { kind: 'crash', node: 'db-1', loseDisk: true }]

/** The writes that are lost with the primary's disk, over ten seeds. */
function countLosses(options: string): number {
  const runs = Array.from({ length: 10 }, (_, i) => run(inOneRegion(options), 1, [wipeAt(0.2)], i))
  return runs.reduce((sum, { outcome }) => sum + outcome.lostWrites!, 0)
}

test.each(['0ms', '1ms'])('async with lag=%s loses the last millisecond with the primary’s disk', (lag) => {
  const expected = 10 * WRITES_PER_S * 0.001
  const lost = countLosses(`replication=async, lag=${lag}`)
  expect(lost).toBeGreaterThan(expected / 3)
  expect(lost).toBeLessThan(expected * 3)
})

test('async acknowledges first even if the disk is slower than the lag', () => {
  const slow: Fault = [0.05, { kind: 'slowDisk', node: 'db-1', syncUs: 7_000 }]
  const crashes = Array.from({ length: 7 }, (_, i) => wipeAt(0.2 + i / 1000))
  const runs = crashes.map((crash) => run(inOneRegion('replication=async, lag=5ms'), 1, [slow, crash]))
  expect(runs.some(({ outcome }) => outcome.lostWrites! > 0)).toBe(true)
})

test('semi-sync loses nothing with the primary’s disk', () => {
  expect(countLosses('replication=semi-sync')).toBe(0)
})
