// The five interview follow-ups on replicated databases, and leader election. Expected values come from arithmetic.

import { describe, expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { tries } from '../../../effort.ts'
import { crashAt, type Fault, modelOf, run } from './running.ts'

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1)
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length

function expectNear(actual: number | null, expected: number, tolerance: number) {
  expect(Math.abs(actual! / expected - 1), `${actual} against ${expected}`).toBeLessThan(tolerance)
}

/** Requests that fail after the first moment, up to the second. */
function failuresBetween(result: ReturnType<typeof run>, until: number) {
  return result.advanceTo(until).outcome.failed - result.outcome.failed
}

describe('lost writes on failover', () => {
  const failOver = (writesPerS: number, options: string, seed: number) =>
    run(
      `users (${writesPerS} rps, 100% writes) -> db (${options}, 32 workers)`,
      1.5,
      crashAt(0.5, 'db-1'),
      seed,
    )

  test.each([
    [200, 50],
    [100, 200],
  ])('async loses write rate × lag: %i writes/s, %i ms', (rate, lagMs) => {
    const lost = seeds(tries(100)).map(
      (seed) => failOver(rate, `async, lag ${lagMs}ms`, seed).outcome.lostWrites!,
    )
    expectNear(mean(lost), (rate * lagMs) / 1000, 0.3)
  })

  test.each(['semi-sync', 'sync', 'semi-sync, lag 50ms', 'raft'])(
    '%s fails over and loses none',
    (options) => {
      for (const seed of seeds(tries(options === 'semi-sync' ? 100 : 20))) {
        const { outcome, violations } = failOver(100, options, seed).advanceTo(2)
        expect([outcome.details.failovers, outcome.lostWrites, violations], `seed ${seed}`).toEqual([
          1,
          0,
          [],
        ])
      }
    },
  )

  test('the loss stays counted when the old primary returns', () => {
    const faults: Fault[] = [...crashAt(1, 'db-1'), [3, { kind: 'restart', node: 'db-1' }]]
    const before = run('users (200 rps, 100% writes) -> db (async)', 2.9, faults)
    expect(before.outcome.lostWrites).toBeGreaterThan(0)
    expect(before.advanceTo(5).outcome.lostWrites).toBe(before.outcome.lostWrites)
  })

  test('every loss keeps its time, also after the ledger has packed it', () => {
    const faults = [...crashAt(1, 'db-1'), ...crashAt(15, 'db-2')]
    const { world } = run('users (600 rps, 100% writes) -> db (async, 32 workers)', 16, faults)
    const { count, events } = sim.outcome!(world).lostWrites!
    expect(events).toHaveLength(count)
    expect([...new Set(events!.map(({ atUs }) => Math.floor(atUs / 1e6)))]).toEqual([1, 15])
  })

  test('with manual failover nothing is lost, and nothing succeeds, until a replica is promoted', () => {
    const promote: Fault = [4, { kind: 'tell', node: 'db-2', order: { name: 'promote' } }]
    const down = run('users (100% writes) -> db (async, manual failover)', 3.9, [
      ...crashAt(1, 'db-1'),
      promote,
    ])
    expect([down.outcome.lostWrites, down.outcome.details.failovers]).toEqual([0, 0])
    expect(down.outcome.longestOutageMs).toBeGreaterThan(2_800)
    const promoted = down.advanceTo(6)
    expect(promoted.outcome.lostWrites).toBeGreaterThan(0)
    expect(failuresBetween(promoted, 7)).toBe(0)
  })
})

describe('batched replication', () => {
  const write = (rate: number, options: string, seconds: number, faults: Fault[] = [], seed = 1) =>
    run(
      `users (${rate} rps, 100% writes) -> db (${options}, 1ms, constant, 32 workers)`,
      seconds,
      faults,
      seed,
    )

  // Four events serve a write. Replicating each write separately would take at least four more.
  test.each(['async', 'semi-sync', 'sync'])('a busy %s primary sends many writes at once', (mode) => {
    const { world, outcome } = write(2000, mode, 1)
    expect(world.rows / outcome.requests).toBeLessThan(6.5)
    expect(outcome.failed).toBe(0)
  })

  // Raft makes the same round trip without batching.
  test.each([
    [10, 0.5],
    [1000, 2],
  ])('at %i writes/s, the median semi-sync write waits less than %f ms for its batch', (rate, maxMs) => {
    const p50Ms = (mode: string) => write(rate, mode, 500 / rate).outcome.p50Ms!
    expect(p50Ms('semi-sync') - p50Ms('raft')).toBeLessThan(maxMs)
  })

  test('a busy async primary loses no more than its lag implies', () => {
    const faults = [...crashAt(0.1, 'db-1'), ...crashAt(0.15, 'users')]
    const lost = (lagMs: number) =>
      mean(
        seeds(30).map((seed) => write(1000, `async, lag ${lagMs}ms`, 0.8, faults, seed).outcome.lostWrites!),
      )
    expectNear(lost(0), 1, 0.25)
    expectNear(lost(10), 10, 0.25)
  })
})

describe('stale reads', () => {
  const staleShare = (options: string, seconds = 4, faults: Fault[] = []) => {
    const { outcome } = run(`users (200 rps, 1 key, 5% writes) -> db (${options}, 1ms)`, seconds, faults)
    return outcome.staleReads! / (0.95 * outcome.succeeded)
  }

  // A read is stale if one of the 10 writes per second was acknowledged within the lag before it.
  test.each([50, 200])('a replica that lags by %i ms misses the writes of that time', (lagMs) => {
    expectNear(staleShare(`async, lag ${lagMs}ms, replica reads`, 15), 1 - Math.exp(-lagMs / 100), 0.2)
  })

  test.each(['semi-sync', 'sync'])('a %s replica is behind by one message at most', (mode) => {
    expect(staleShare(`${mode}, replica reads`)).toBeLessThan(0.01)
  })

  test.each(['async', 'raft', 'quorum'])('%s has none by default', (mode) => {
    expect(staleShare(mode)).toBe(0)
  })

  test('a quorum has them only if R + W ≤ N', () => {
    const links = ['db-1', 'db-2'].map((from) => [from, 'db-3'] as const)
    const slow: Fault[] = [[0, { kind: 'latency', links, latency: { kind: 'constant', us: 100_000 } }]]
    expect(staleShare('quorum, R=1, W=1', 4, slow)).toBeGreaterThan(0.05)
    expect(staleShare('quorum, R=2, W=2', 4, slow)).toBe(0)
  })
})

describe('a hot shard', () => {
  const load = (keys: number, options: string) =>
    run(`users (600 rps, ${keys} keys) -> db (${options}, 2 workers, 10 places)`, 8).outcome

  test.each(['4 shards', 'async, 4 shards', 'raft, 4 shards'])(
    '%s serve one key no faster than one shard',
    (db) => {
      const { details, succeeded } = load(1, db)
      expect(details.hottestShardShare).toBe(1)
      expectNear(succeeded, 8 * 200, 0.1)
    },
  )

  test('popular keys overload one shard although the total capacity suffices', () => {
    const [skewed, spread] = [load(20, 'async, 4 shards'), load(100_000, 'async, 4 shards')]
    const share = skewed.details.hottestShardShare!
    expect(share).toBeGreaterThan(0.4)
    expectNear(skewed.errorRate, share - (8 * 200) / skewed.requests, 0.3)
    expect(spread.errorRate).toBeLessThan(skewed.errorRate! / 2)
  })

  test('a crashed primary affects only the keys of its shard', () => {
    const line = 'users (200 rps, 100k keys) -> db (async, manual failover, 4 shards)'
    const down = run(line, 2, crashAt(0.5, 'db-s1-1'))
    expect(down.outcome.harms[0]?.explanation).toMatch(/shard 1 of db has no primary/)
    expectNear(failuresBetween(down, 5), (3 * 200) / 4, 0.35)
  })
})

describe('a lost region', () => {
  const loseUs = (options: string, servers: readonly string[], seed = 1) => {
    const line = `users (100% writes) -> lb -> api x2 (in us and eu, 16 workers) -> db (${options})`
    return run(line, 7, crashAt(1.5, 'api1', ...servers), seed)
  }

  test('async fails over to the other region and loses the lag’s writes', () => {
    const results = seeds(tries(24)).map((seed) =>
      loseUs('async, lag 200ms, primary in us, replica in eu', ['db-1'], seed),
    )
    expectNear(mean(results.map(({ outcome }) => outcome.lostWrites!)), 100 * 0.2, 0.3)
    expect(failuresBetween(results[0]!, 9)).toBe(0)
  })

  test.each(['semi-sync, primary in us, 2 replicas in eu', 'raft, in us, eu and ap'])(
    '%s recovers and loses nothing, for a round trip on every write',
    (options) => {
      const result = loseUs(options, ['db-1'])
      expect([result.outcome.lostWrites, failuresBetween(result, 9)]).toEqual([0, 0])
      expect(run(`users (100% writes) -> db (${options})`, 2).outcome.p50Ms).toBeGreaterThan(80)
    },
  )

  test.each([
    ['async', 81],
    ['semi-sync', 81],
    ['sync', 161],
    ['raft', 81],
    ['quorum', 161],
  ])('a %s write from the far region takes %i ms, and a shorter timeout gets a warning', (mode, ms) => {
    const line = (timeoutMs: number) =>
      `users (100% writes, in eu) -[timeout ${timeoutMs}ms]-> db (${mode}, 2 in us, 1 in eu, 1ms)`
    const warnings = (timeoutMs: number) =>
      modelOf(line(timeoutMs)).notices.filter(({ severity }) => severity === 'warning')
    expect(warnings(ms - 1)[0]?.text).toContain(`can take ${ms}ms`)
    expect(warnings(ms + 1)).toEqual([])
    expectNear(run(line(1000), 2).outcome.p50Ms, ms, 0.15)
  })

  test('semi-sync stops rather than promote a replica that may lack an acknowledged write', () => {
    const { outcome } = loseUs('semi-sync, 2 in us, 1 in eu', ['db-1', 'db-2'])
    expect([outcome.lostWrites, outcome.details.failovers]).toEqual([0, 0])
    expect(outcome.longestOutageMs).toBeGreaterThan(5_000)
  })

  test.each([
    ['raft, 2 in us, 1 in eu', ['db-1', 'db-2']],
    ['async, primary in us, replica in eu, failover manager in us', ['db-1', 'db-manager']],
  ])('%s stays down', (options, servers) => {
    expect(loseUs(options, servers).outcome.longestOutageMs).toBeGreaterThan(5_000)
  })
})

describe('double charges', () => {
  const STORES = ['no replication', 'async', 'semi-sync', 'raft']
  const retried = (options: string) =>
    run(`users (100% writes) -[timeout 100ms, 1 retry, budget 100%]-> db (${options}, 50ms, 50 workers)`, 4)
      .outcome

  // An exponential service time exceeds twice its mean with probability e^-2.
  test.each(STORES)(
    '%s: each write that outlasts its timeout is applied again, unless it has a key',
    (store) => {
      const { duplicateWrites, requests } = retried(store)
      expectNear(duplicateWrites, requests * Math.exp(-2), 0.3)
      expect(retried(`${store}, idempotency keys`).duplicateWrites).toBe(0)
    },
  )

  test('a quorum cannot check a key', () => {
    expect(retried('quorum, idempotency keys').duplicateWrites).toBeGreaterThan(0)
  })

  test.each(STORES)('%s: a redelivered job is applied again, unless it has a key', (store) => {
    const line = (keys: string) =>
      `users (50 rps) -> jobs (visibility timeout 100ms) -> worker x2 (20 workers, 40ms) -> db (${store}, ${keys})`
    expect(run(line('no idempotency keys'), 2).outcome.duplicateWrites).toBeGreaterThan(0)
    expect(run(line('idempotency keys'), 2).outcome.duplicateWrites).toBe(0)
  })

  test.each(['semi-sync, lag 30ms', 'raft, in us, eu and ap'])(
    '%s remembers keys across a failover',
    (store) => {
      const line = (keys: string) =>
        `users (100% writes) -[timeout 300ms, 5 retries, budget 100%]-> db (${store}, ${keys})`
      const duplicates = (keys: string) =>
        mean(
          seeds(tries(12)).map(
            (seed) => run(line(keys), 4, crashAt(1.5, 'db-1'), seed).outcome.duplicateWrites!,
          ),
        )
      expect(duplicates('no idempotency keys')).toBeGreaterThan(0)
      expect(duplicates('idempotency keys')).toBe(0)
    },
  )
})

describe('leader election', () => {
  const line = (options: string, db: string) =>
    `clock:users (2 rps, evenly) -[timeout 30s]-> runner x2 (lease 2s, 200ms, constant${options}) -> db (${db})`
  const terms = ({ memoryOf }: ReturnType<typeof run>) =>
    ['runner1', 'runner2'].map((id) => memoryOf(id)?.lease.term > 0)

  describe.each(['no replication', 'semi-sync', 'raft'])('with the lease in a database with %s', (db) => {
    test('one server is active, and a standby takes over a lease after it crashes', () => {
      const before = run(line('', db), 5, crashAt(5.1, 'runner1'))
      expect(terms(before)).toEqual([true, false])
      expect(terms(before.advanceTo(6.6))).toEqual([false, false])
      const after = before.advanceTo(9)
      expect(terms(after)).toEqual([false, true])
      expect([after.outcome.failed, after.outcome.duplicateWrites]).toEqual([0, 0])
    })

    test('a paused holder repeats a job, unless the database checks fencing tokens', () => {
      const faults: Fault[] = [
        [5.1, { kind: 'pause', node: 'runner1' }],
        [12, { kind: 'resume', node: 'runner1' }],
      ]
      expect(run(line('', db), 14, faults).outcome.duplicateWrites).toBe(1)
      expect(run(line(', fencing tokens', db), 14, faults).outcome.duplicateWrites).toBe(0)
    })
  })

  test('nobody is active while the lease cannot be renewed', () => {
    const result = run(line('', 'raft'), 6, crashAt(2, 'db-1', 'db-2'))
    expect(terms(result)).toEqual([false, false])
  })
})
