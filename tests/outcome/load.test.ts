// The outcome of a load run covers every request, not the sampled history.

import { expect, test } from 'vitest'
import { sim } from '../../sims/load/sim.ts'
import { nodesFromLine } from '../../src/design/legacy/grammar1/nodes.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import type { PictureView } from '../../src/kit/system/sim.ts'
import { serviceMetrics } from '../../src/lab/run/frame/metrics.ts'
import { running, S } from '../sims/load/running.ts'
import {
  type Request,
  recountJobs,
  recountStore,
  recountTraffic,
  recountWriteBack,
  requestsOf,
} from './loadRecount.ts'
import { checkRandomRuns, type Recorded, type Variant } from './recorded.ts'

function after(seconds: number, ...args: Parameters<typeof running>) {
  const world = running(...args)
  world.advanceTo(seconds * S)
  return { world, ...measureOutcome(sim, world).outcome }
}

const crash = (second: number, node: string) => [second, { kind: 'crash', node }] as const
const WRITE_BACK = 'users(50/s, 20 keys, 100% writes) -> cache(write-back, saves every 5s) -> db'

test('a service that is down half the time fails half of all requests, also in the metrics', () => {
  const { world, ...outcome } = after(20, 'users(100/s) -> api', { seed: '700001', do: [crash(10, 'api')] })
  expect(outcome).toMatchObject({
    requests: 1985,
    succeeded: 982,
    failed: 889,
    lostWrites: null,
    duplicateWrites: null,
    staleReads: null,
  })
  expect(outcome.details).toMatchObject({ backlog: null, deadLetters: null, dirtyWrites: null })
  const own = sim.metrics!(world as unknown as PictureView)
  const rates = [...own, ...serviceMetrics(sim, world, own)].filter(({ title }) => title === 'error rate')
  expect(rates.map(({ amount }) => amount)).toEqual([889 / (982 + 889)])
})

test('writes in a write-back cache are dirty until it flushes, and lost if it crashes first', () => {
  const dirty = after(4.8, WRITE_BACK)
  expect([dirty.harms, dirty.details.dirtyWrites]).toEqual([[], dirty.succeeded])
  const { harms, details } = after(8, WRITE_BACK, { seed: '700001', do: [crash(4.9, 'cache')] })
  expect(harms[0]).toMatchObject({
    text: '245 acknowledged writes lost',
    atMs: 4900,
    explanation: expect.stringContaining('write-back'),
  })
  expect(details.dirtyWrites).toBe(0)
})

test('flushed writes are lost with the disk of the store', () => {
  const { lostWrites, details, succeeded } = after(8, WRITE_BACK, {
    do: [[7, { kind: 'crash', node: 'db', loseDisk: true }]],
  })
  expect(lostWrites).toBeGreaterThan(200)
  expect(lostWrites! + details.dirtyWrites!).toBe(succeeded)
})

test('an overloaded service reports its errors, latency and queue', () => {
  const { requests, harms, p99Ms, details } = after(20, 'users(100/s) -> api(1 workers, 11ms)')
  expect(requests).toBeGreaterThan(1800)
  expect(harms.map(({ kind }) => kind)).toEqual(['errors'])
  expect(p99Ms).toBeGreaterThan(900)
  expect(details.queuedRequests).toBeGreaterThan(50)
})

test.each([
  'cache(2s) -> db*2',
  '(a + b); a -> c; b -> c; c -> db',
  'log(4 partitions) -> (a + b); a -> db; b -> db',
  'cache(write-back, saves every 1s) -> jobs -> worker -> db',
  'jobs -> worker -> cache(write-back, saves every 1s) -> db',
  'jobs -> worker -> mail:queue -> sender',
])('a healthy design reports no harm: %s', (line) => {
  const { harms, lostWrites, duplicateWrites } = after(
    7,
    `users(20/s, 5 keys, 50% writes, 2 jobs each) -> ${line}`,
  )
  expect([harms, lostWrites, duplicateWrites]).toEqual([[], 0, 0])
})

test('a redelivered job is a duplicate unless a store deduplicates it', () => {
  const line = 'users(1/s) -> jobs(1s) -> worker(20 workers, 1500ms, always the same)'
  expect(after(8, line).harms).toMatchObject([
    { kind: 'duplicateWrites', explanation: expect.stringContaining('at least once') },
  ])
  expect(after(8, `${line} -> db`).harms).toEqual([])
})

test('the outcome follows the world back to a checkpoint and forward again', () => {
  const { world, ...early } = after(3, WRITE_BACK, { do: [crash(4, 'cache')] })
  const snapshot = world.snapshot()
  world.advanceTo(6 * S)
  expect(after(6, WRITE_BACK, { do: [crash(4, 'cache')] })).toMatchObject(measureOutcome(sim, world).outcome)
  world.restore(snapshot)
  expect(measureOutcome(sim, world).outcome).toEqual(early)
})

const design = (writes: number, middle: string, tries = 3) =>
  nodesFromLine(
    `users(45/s, 5 keys, ${writes}% writes, ${tries} tries, 200ms timeout) -> ${middle} -> db(500 workers, 5ms)`,
  )
const QUEUE = design(100, 'jobs(300ms, aside after 2) -> worker*2(2 workers, 20ms)')
const LOG = design(100, 'jobs(3 partitions, session of 2s) -> worker*2(2 workers, 15ms, commits every 500ms)')

const VARIANTS: readonly Variant[] = [
  { topology: design(50, 'api'), wipes: ['store'], crashes: ['users', 'users'] },
  { topology: design(50, 'lb -> api*3(2 workers, 15ms, hedge after 30ms)'), broken: ['retriesFreely'] },
  { topology: design(30, 'cache*2(2s, by turns)', 1), broken: ['fillsBlindly'] },
  { topology: design(100, 'cache(write-back, saves every 1s)'), crashes: ['cache'] },
  { topology: QUEUE, broken: ['noJobKey'], wipes: ['store'] },
  { topology: QUEUE, broken: ['deletesFirst'], crashes: ['worker', 'users'] },
  { topology: QUEUE, wipes: ['queue'] },
  { topology: LOG, broken: ['deletesFirst'], crashes: ['worker'] },
  { topology: LOG, wipes: ['log'] },
  { topology: design(100, 'jobs -> worker(1 worker, 200ms)') },
]

function recountData(run: Recorded, requests: readonly Request[]) {
  if (run.world.nodes.some(({ id }) => id === 'jobs')) return recountJobs(run, requests)
  return run.world.nodes.some(({ plan }) => plan.policy === 'back')
    ? recountWriteBack(run, requests)
    : recountStore(run, requests)
}

test('random runs agree with a recount from the trace and final state', () => {
  const kinds = checkRandomRuns(sim, VARIANTS, 8 * S, (run, outcome, label) => {
    const requests = requestsOf(run)
    const { totals, late, latenciesMs } = recountTraffic(run, requests, 200_000)
    expect.soft(outcome, label).toMatchObject({ ...totals, ...recountData(run, requests) })
    for (const [kind, count] of Object.entries(late))
      expect(outcome.harms.find((harm) => harm.kind === kind)?.count ?? 0, label).toBe(count)
    for (const [ms, share] of [
      [outcome.p50Ms!, 0.5],
      [outcome.p99Ms!, 0.99],
    ] as const)
      expect(Math.abs(ms / latenciesMs[Math.ceil(share * latenciesMs.length) - 1]! - 1), label).toBeLessThan(
        0.016,
      )
  })
  expect(kinds).toEqual(
    expect.arrayContaining([
      'lostWrites',
      'duplicateWrites',
      'staleReads',
      'backlog',
      'deadLetters',
      'errors',
      'slow',
      'overdue',
    ]),
  )
}, 120_000)
