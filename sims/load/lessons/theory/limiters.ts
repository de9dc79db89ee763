// Checks the rate limiters decision by decision: a gateway receives requests at exact times, and the results are
// compared with the rules of the real implementations.

import type { Table, TableRow } from '../../../../src/kit/index.ts'
import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import type { UsersMemory } from '../../model/users/users.ts'
import { bench, memoryOf, type TimedCommand } from './bench.ts'

export const limiters: Table = {
  id: 'limiters',
  title: 'Requests admitted by rate limiters',
  source:
    'The rules of Envoy (token_bucket.proto) and nginx (ngx_http_limit_req_module.c), worked out by hand; GCRA and windows as commonly defined',
  *rows() {
    for (const [limiter, published] of AT_THE_EDGE)
      yield exact(
        `10/s, ten before a second ends and ten after: ${limiter}`,
        passed(limiter, 10, EDGE),
        published,
      )
    const burst = Array.from({ length: 50 }, () => 0)
    yield exact('nginx, 10/s, burst 20, 50 at once: admitted', passed('leaky-bucket', 20, burst), 21)
    yield exact('delay of the last request', lastWaitMs('leaky-bucket', burst), 2_000, 'ms')
    yield exact('the same with nodelay', lastWaitMs('leaky-bucket, undelayed=20', burst), 0, 'ms')
    const close = [0, 50, 100, 199, 200, 300, 301, 401]
    yield exact(
      `nginx, 10/s, no burst, at ${close.join(', ')} ms: admitted`,
      passed('leaky-bucket', 0, close),
      5,
    )
  },
}

/** Arrival times around a window boundary: 10 requests starting at 900 ms, and 10 starting at 1,000 ms. */
const EDGE = Array.from({ length: 20 }, (_, i) => 900 + (i < 10 ? 0 : 100) + (i % 10) * 10)

const AT_THE_EDGE = [
  ['fixed-window', 20],
  ['sliding-window', 10],
  ['sliding-log', 10],
  ['token-bucket', 11],
  ['gcra', 11],
] as const

function exact(label: string, measured: number, published: number, unit = ''): TableRow {
  return { label, measured, published, allowed: 0, unit }
}

/**
 * Builds a benchmark in which a gateway receives requests at the given times, in ms. The gateway's service time is one
 * microsecond.
 */
function gatewayBench(limiter: string, burst: number, times: readonly number[]) {
  const text = `
    users: users [rate=0/s, keys=none]
    gate: service [workers=100, service-time=1us, distribution=constant, rate-limit=10/s, algorithm=${limiter}]
    users -> gate [timeout=10s]`
  return bench(text, '1', [
    [0, { kind: 'plan', name: 'burst', nodes: ['gate'], plan: { burst } }],
    // The extra microsecond lets all nodes start before the first request.
    ...times.map(
      (ms): TimedCommand => [ms * MS + 1, { kind: 'tell', node: 'users', order: { name: 'ask' } }],
    ),
  ])
}

function passed(limiter: string, burst: number, times: readonly number[]): number {
  const world = gatewayBench(limiter, burst, times)
  world.advanceTo(2 * S)
  return memoryOf<ServiceMemory>(world, 'gate').limits.passed
}

/** The completion time of the most delayed request, in ms. */
function lastWaitMs(limiter: string, times: readonly number[]): number {
  const world = gatewayBench(limiter, 20, times)
  let lastUs = 0
  for (let inTime = 0; world.step(5 * S);) {
    const users = memoryOf<UsersMemory | null>(world, 'users')
    if (users === null || users.inTime === inTime) continue
    inTime = users.inTime
    lastUs = world.nowUs
  }
  return Math.floor(lastUs / MS)
}
