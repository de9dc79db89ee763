// Autocomplete: in a scatter-gather query, the slowest shard sets the latency of every request.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const USERS = 'users: users [rate=60/s, writes=0%, keys=100]'
const SHARDS = ['trie-a', 'trie-b', 'trie-c', 'trie-d']
const SHARD = 'workers=4, service-time=10ms'
const API = 'workers=8, service-time=1ms'

const queryShards = (servers: number, call: string) => `
  ${SHARDS.map((name) => `${name}: service * ${servers} [${SHARD}]`).join('\n')}
  api -> (${SHARDS.map((name) => `${name} [${call}]`).join(' + ')})`

const cached = (call: string) =>
  designText(`
    ${USERS}
    cdn: cdn
    lb: balancer
    api: service * 2 [${API}]
    users -> cdn -> lb -> api
    ${queryShards(1, call)}`)

const replicated = (api: string, call: string) =>
  designText(`
    ${USERS}
    lb: balancer
    api: service * 2 [${api}]
    users -> lb -> api
    ${queryShards(2, call)}`)

export const challenge: Challenge = {
  task: 'Suggest completions for every keystroke from an index with four shards. Stay fast when one server of a shard or service is slow or down. You may return partial results then, but not as a rule.',
  workload: USERS,
  slice: 1000,
  servers: { service: API },
  givens: SHARDS.map((name) => ({
    declaration: `${name}: service [${SHARD}]`,
    text: 'One shard of the index. More servers are replicas of it',
  })),
  job: {
    text: 'A service queries all four shards for every prefix that is not cached. These calls may be optional.',
    anyOf: [SHARDS.map((name) => ({ through: ['service', { name }], mayFail: true }))],
  },
  requirements: [
    {
      id: 'complete',
      title: 'Peak load',
      goal: 'Return complete results at twice the usual traffic',
      drill: {
        text: 'Traffic doubles for 3 s, while caches are still cold.',
        warmupS: 0.5,
        seconds: 3,
        faults: [{ kind: 'traffic', factor: 2 }],
      },
      limits: [
        { metric: 'p99Ms', max: 120 },
        { metric: 'degraded', max: 0.02 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'slow',
      title: 'Slow server',
      goal: 'Stay fast when one server is 20 times slower',
      drill: {
        text: 'The busiest server of a shard or service becomes 20 times slower.',
        seconds: 3,
        faults: [{ kind: 'slow', factor: 20, target: 'service' }],
      },
      limits: [
        { metric: 'p99Ms', max: 200 },
        { metric: 'errorRate', max: 0.01 },
        { metric: 'degraded', max: 0.4 },
      ],
    },
    {
      id: 'crash',
      title: 'Server crash',
      goal: 'Survive the loss of a shard server or an application server',
      drill: {
        text: 'The busiest server of a shard or service crashes and stays down.',
        warmupS: 0.5,
        seconds: 6,
        faults: [{ kind: 'crash', target: 'service' }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01, afterS: 4.5 },
        { metric: 'p99Ms', max: 200, afterS: 4.5 },
      ],
    },
  ],
  budget: 110,
  hints: [
    'Query the shards in parallel, so that their latencies do not add up.',
    'A request waits for its slowest shard. Either stop waiting for that shard, or ask another replica of it.',
    'An optional call with a short timeout returns partial results. A cache of popular prefixes keeps most results complete.',
    'A hedged request goes to a second replica after a delay. Hedges are paid from the retry budget, which is 10% by default.',
  ],
  notSimulated: [
    'Loss of a cache server, or a slow one',
    'Ranking, and building the index',
    'Caching a partial result: a cache hit always counts as complete',
  ],
  answers: [
    {
      title: 'Partial results behind a cache',
      line: cached('optional, timeout=100ms'),
      why: 'The timeout caps the wait for a slow shard, and popular prefixes never reach the shards. It is cheap, but rare prefixes get incomplete results during a fault.',
    },
    {
      title: 'Replicated shards with hedged requests',
      line: replicated(API, 'hedge-after=30ms, retry-budget=100%'),
      why: 'A call that takes over 30 ms also goes to the other replica. Results are always complete, for twice as many index servers.',
    },
  ],
  mistakes: [
    {
      title: 'Replicas without hedging',
      line: replicated(`${API}, health-check=1s, panic-mode`, 'timeout=1s'),
      why: 'A slow replica still passes its health checks, so it gets half of the calls, and every such request waits for it.',
      fails: ['slow'],
      metric: 'p99Ms',
    },
    {
      title: 'A timeout close to the mean',
      line: cached('optional, timeout=20ms'),
      why: 'Healthy shards often take longer than 20 ms, and each request has four chances to meet such a call.',
      fails: ['complete'],
      metric: 'degraded',
    },
  ],
}
