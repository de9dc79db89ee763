// Puts the same load and faults on the real nginx, HAProxy and Redis and on their models: npm run test:products

import type { Fault } from '../compile/running.ts'
import { run } from '../model/requestFlows/running.ts'
import { balanced, failedShare, outageS, stored } from './measure.ts'
import { type Experience, versionOf } from './programs.ts'
import { PROXY_RATE, type ProxyCase, type ProxyName, runProxy } from './proxies.ts'
import { type RedisCase, runRedis } from './redis.ts'

type Metric = keyof Experience

/**
 * Real timing is noisy, and health checks start at different phases. The largest known gap is 2 points: HAProxy waits
 * another interval after a check times out, so it removes a hung server later than the model does.
 */
const TOLERANCES: Readonly<Record<Metric, number>> = { failedShare: 0.03, outageS: 2.5 }
const everyBackend = (second: number, fault: 'crash' | 'restart') =>
  [0, 1, 2, 3].map((i) => [second, fault, i] as const)

const PROXY_CASES: readonly (readonly [title: string, Metric, ProxyCase])[] = [
  ['servers return 1% errors', 'failedShare', { seconds: 10, isFlaky: true }],
  ['one server crashes', 'failedShare', { seconds: 12, faults: [[1, 'crash', 0]] }],
  ['one server hangs', 'failedShare', { seconds: 20, faults: [[1, 'pause', 0]] }],
  [
    'all servers are down for 8 s',
    'outageS',
    { seconds: 16, faults: [...everyBackend(1, 'crash'), ...everyBackend(9, 'restart')] },
  ],
]

const REDIS_CASES: readonly (readonly [title: string, Metric, RedisCase])[] = [
  ['2,000 writes/s', 'failedShare', { perS: 2_000, seconds: 5 }],
  ['the primary crashes', 'outageS', { perS: 20, seconds: 38, victim: 'primary' }],
  ['Sentinel crashes', 'failedShare', { perS: 20, seconds: 35, victim: 'sentinel' }],
]

/** Like a real run, it ends once the last request has had its second. */
function simulate(design: string, seconds: number, faults: readonly Fault[]): Experience {
  const all: Fault[] = [
    ...faults,
    [seconds, { kind: 'plan', name: 'end', nodes: ['users'], plan: { rate: 0 } }],
  ]
  return {
    failedShare: failedShare(run(design, seconds + 1, all)),
    outageS: outageS(design, seconds + 1, all),
  }
}

function simulateProxy(proxy: ProxyName, { seconds, isFlaky, faults = [] }: ProxyCase): Experience {
  const servers = `[workers=100, distribution=constant${isFlaky ? ', errors=1%' : ''}]`
  const commands = faults.map(([second, kind, i]): Fault => [second, { kind, node: `api${i + 1}` }])
  return simulate(balanced(proxy, `rate=${PROXY_RATE}/s, writes=0%`, servers), seconds, commands)
}

function simulateRedis({ perS, seconds, victim }: RedisCase): Experience {
  const faults: Fault[] = victim
    ? [[1, { kind: 'crash', node: victim === 'primary' ? 'it-1' : 'it-manager' }]]
    : []
  return simulate(
    stored('redis [as=database, replicas=1, persist-interval=none]', `rate=${perS}/s, writes=100%`),
    seconds,
    faults,
  )
}

function compare(title: string, metric: Metric, real: Experience, simulated: Experience): void {
  const format = (each: Experience) =>
    metric === 'outageS'
      ? `fails for ${each.outageS.toFixed(1)} s`
      : `${(each.failedShare * 100).toFixed(1)}% fail`
  const agrees = Math.abs(real[metric] - simulated[metric]) <= TOLERANCES[metric]
  console.log(
    `  ${title.padEnd(30)} real: ${format(real).padEnd(18)} simulated: ${format(simulated)}${agrees ? '' : '  FAILED'}`,
  )
  if (!agrees) process.exitCode = 1
}

async function main(): Promise<void> {
  const [nginx, haproxy, redis] = ['nginx', 'haproxy', 'redis-server'].map(
    (name) => `${name} ${versionOf(name)}`,
  )
  for (const [proxy, version] of [
    ['nginx', nginx],
    ['haproxy', haproxy],
  ] as const) {
    console.log(version)
    for (const [title, metric, each] of PROXY_CASES)
      compare(title, metric, await runProxy(proxy, each), simulateProxy(proxy, each))
  }
  console.log(redis)
  for (const [title, metric, each] of REDIS_CASES)
    compare(title, metric, await runRedis(each), simulateRedis(each))
}

await main().catch((error: Error) => {
  console.error(error.message)
  process.exit(2)
})
