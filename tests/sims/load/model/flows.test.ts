// The answers to the follow-up questions in flows.ts hold in runs of the challenges' own designs.

import { expect, test } from 'vitest'
import { designText, parseBuiltIn } from '../../../../sims/load/compile/builtIn.ts'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { FLOWS } from '../../../../sims/load/grade/prompts/flows.ts'
import type { Command, Plan } from '../../../../src/kit/index.ts'
import { type Fault, run } from '../compile/running.ts'

/** The starting design, then the model answers and the mistakes with these titles. */
async function findLines(id: string, ...titles: string[]): Promise<string[]> {
  const { answers, mistakes } = (await CHALLENGES[`load/${id}` as keyof typeof CHALLENGES]()).challenge
  const lines = titles.map((title) => [...answers, ...mistakes].find((each) => each.title === title)!.line)
  return [startOf(id), ...lines]
}

const startOf = (id) => designText(FLOWS.find((prompt) => prompt.id === id).design)

const pause = (node: string): Command => ({ kind: 'pause', node })
const degrade = (node: string, plan: Plan): Command => ({ kind: 'degrade', name: 'degraded', node, plan })
const setTraffic = (node: string, plan: Plan): Command => ({
  kind: 'plan',
  name: 'traffic',
  nodes: [node],
  plan,
})
const measure = (line: string | undefined, seconds: number, ...faults: Fault[]) =>
  run(line!, seconds, faults).outcome

test('job-queue: a job that outlasts its visibility timeout runs twice, and with keys takes effect once', async () => {
  const [, plain, keyed] = await findLines(
    'job-queue',
    'Redelivery without idempotency keys',
    'One queue and idempotent writes',
  )
  const slow: Fault = [1, degrade('worker2', { slower: 5 })]
  expect(measure(plain, 15, slow).duplicateWrites).toBeGreaterThan(0)
  expect(measure(keyed, 15, slow).duplicateWrites).toBe(0)
})

test('autocomplete: one hung shard fails every uncached request, unless partial results are accepted', async () => {
  const [start, cached] = await findLines('autocomplete', 'Partial results behind a cache')
  const hang = (replicas: number) =>
    Array.from({ length: replicas }, (_, i): Fault => [0.001, pause(`trie-c${i + 1}`)])
  expect(measure(start, 3, ...hang(3)).succeeded).toBe(0)
  const partial = measure(
    cached!.replace('users -> cdn', 'users -> lb').replace(/^cdn.*/gm, ''),
    3,
    ...hang(4),
  )
  expect(partial.failed).toBe(0)
  expect(partial.p50Ms).toBeGreaterThan(100)
  expect(measure(cached, 3, ...hang(4)).p50Ms).toBeLessThan(10)
})

test('metrics: a burst is rejected without a buffer, and only delayed with a log', async () => {
  const [start, logged] = await findLines('metrics', 'One log with two consumer groups')
  const burst: Fault = [6, setTraffic('hosts', { rate: 250_000 })]
  expect(measure(start, 9, burst).failed).toBeGreaterThan(100)
  const { failed, lostWrites, details } = measure(logged, 9, burst)
  expect([failed, lostWrites]).toEqual([0, 0])
  expect(details.backlog).toBeGreaterThan(100)
})

test('orders: reserving first never charges without stock, and a retry with the same key charges once', () => {
  const start = startOf('orders')
  const ordered = `users (60 req/s, 50% writes, 1000 keys) -> shop (8 workers, 5ms, 20 threads) -> stock:store (primary + 2 replicas, semi-sync)
    shop -[writes only, timeout 400ms, 2 retries, pool size 12]-> payment:store (32 workers, 60ms, idempotency keys)`
  const countCharges = (line: string, ...stock: string[]) =>
    run(
      line,
      2,
      stock.map((node) => [0, degrade(node, { errors: 1 })]),
    ).requests('payment')
  expect(countCharges(start!, 'stock')).toBeGreaterThan(30)
  expect(countCharges(ordered!, 'stock-1', 'stock-2', 'stock-3')).toBe(0)
  const loss: Fault = [0, { kind: 'loss', links: [['payment', 'shop']], probability: 0.1 }]
  expect(measure(ordered!.replace(', idempotency keys', ''), 4, loss).duplicateWrites).toBeGreaterThan(0)
  expect(measure(ordered, 4, loss).duplicateWrites).toBe(0)
})

test('ride-matching: a hot cell overloads its shard, but not a set of replicas', () => {
  const sharded =
    'drivers:users (50 req/s, 100% writes, 50 keys) -> dispatch (8 workers, 2ms)\nriders:users (30 req/s, 0% writes, 50 keys) -> dispatch\ndispatch -> cells:store (2 shards, primary + 1 replica, async, 2 workers, 10ms)'
  const replicated =
    'drivers:users (50 req/s, 100% writes, 50 keys) -> dispatch (8 workers, 2ms)\nriders:users (30 req/s, 0% writes, 50 keys) -> dispatch\ndispatch -> cells:store (primary + 2 replicas, async, reads from replicas, 2 workers, 10ms)'
  const hotCell: Fault = [0.5, setTraffic('riders', { rate: 240, keys: 1 })]
  const { details, failed } = measure(sharded, 4, hotCell)
  expect(details.hottestShardShare).toBeGreaterThan(0.8)
  expect(failed).toBeGreaterThan(20)
  expect(measure(replicated, 4, hotCell).failed).toBe(0)
})

test('video: the store gets the traffic of a lost edge, unless there is a shield', async () => {
  const [, direct, shielded] = await findLines(
    'video',
    'Independent regional caches',
    'Regional edges and an origin shield',
  )
  const measureStoragePerS = (line: string) => {
    const before = run(line, 5, [[4, { kind: 'crash', node: 'us-edge' }]])
    const requests = before.requests('storage')
    return (before.advanceTo(8).requests('storage') - requests) / 3
  }
  expect(measureStoragePerS(direct!)).toBeGreaterThan(50)
  expect(measureStoragePerS(shielded!)).toBeLessThan(5)
})

test('payments: lost responses are errors, then double charges, then harmless; Raft survives a crash', () => {
  const start = startOf('payments')
  const retrying =
    'users (50 req/s, 100% writes, 1000 keys) -[timeout 400ms, 3 retries, backoff 50ms]-> lb -[timeout 350ms]-> api x2 -[timeout 300ms]-> ledger (raft, 3 nodes)'
  const keyed = retrying!.replace('raft, 3 nodes', '$&, idempotency keys')
  const lose = (from: string): Fault => [0, { kind: 'loss', links: [[from, 'users']], probability: 0.08 }]
  expect(measure(start, 4, lose('api')).failed).toBeGreaterThan(5)
  expect(measure(retrying, 4, lose('lb')).duplicateWrites).toBeGreaterThan(5)
  expect(measure(keyed, 4, lose('lb'))).toMatchObject({ failed: 0, duplicateWrites: 0 })
  const crashed = measure(keyed, 5, [2, { kind: 'crash', node: 'ledger-1' }])
  expect(crashed).toMatchObject({ details: { failovers: 1 }, lostWrites: 0, duplicateWrites: 0 })
  expect(crashed.availability).toBeGreaterThan(0.95)
})

test('home-page: an optional call survives errors, but a hang only with a short timeout', async () => {
  const [start, optional, short] = await findLines(
    'home-page',
    'Optional, with the default timeout',
    'A short timeout',
  )
  const errors: Fault = [0, degrade('recs', { errors: 1 })]
  expect(measure(start, 2, errors).succeeded).toBe(0)
  expect(measure(optional, 2, errors).failed).toBe(0)
  expect(measure(optional, 3, [0.001, pause('recs')]).succeeded).toBe(0)
  expect(measure(short, 3, [0.001, pause('recs')]).failed).toBe(0)
})

test('singleton-job: the standby idles until the leader pauses, whose late write only fencing rejects', async () => {
  const lines = await findLines(
    'singleton-job',
    'A lease without fencing tokens',
    'A lease with fencing tokens',
  )
  // The clock waits out the pause, so the only effect left is the late write.
  const [, leased, fenced] = lines.map((line) => line.replace('clock -> runner', '$& [timeout=30s]'))
  expect(run(leased!, 5).memoryOf('runner2').workers.busyUs).toBe(0)
  const faults: Fault[] = [
    [2.5, pause('runner1')],
    [12.5, { kind: 'heal' }],
  ]
  expect(measure(leased, 14, ...faults)).toMatchObject({ failed: 0, duplicateWrites: 1 })
  expect(measure(fenced, 14, ...faults)).toMatchObject({ failed: 0, duplicateWrites: 0 })
})

test.each(FLOWS)('$id: the starting design has no warning', ({ design }) => {
  const { notices } = compileDesign(parseBuiltIn(design))
  expect(notices.filter(({ severity }) => severity === 'warning')).toEqual([])
})
