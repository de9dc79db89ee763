// Autocomplete: in a scatter-gather query, the slowest shard sets the latency of every request.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const USERS = 'users: users [rate=10000/s, writes=0%, keys=100000]'
const SAMPLE = 150
const SHARDS = ['trie-a', 'trie-b', 'trie-c', 'trie-d']
const SHARD = 'workers=64, service-time=10ms'
/** A slow API server overflows its queue, so its requests must go elsewhere too. */
const API_CALL = 'hedge-after=100ms, retries=1'

const queryShards = (servers: number, call: string) => `
  ${SHARDS.map((name) => `${name}: service * ${servers} [${SHARD}]`).join('\n')}
  api -> (${SHARDS.map((name) => `${name} [${call}]`).join(' + ')})`

const cached = (call: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${USERS}
    cdn: cdn
    lb: balancer
    api: service * 10
    users -> cdn -> lb -> api [${API_CALL}]
    ${queryShards(4, call)}`)

const replicated = (api: string, call: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${USERS}
    lb: balancer
    api: service * 15 ${api}
    users -> lb -> api [${API_CALL}]
    ${queryShards(5, call)}`)

export const challenge: Challenge = {
  task: '40 million daily users type 10,000 characters per second into a search box, and 20,000 at peak. Suggest completions for every keystroke from an index with four shards. Stay fast when one server of a shard or service is slow or down. You may return partial results then, but not as a rule.',
  workload: USERS,
  sample: SAMPLE,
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
        { metric: 'degraded', max: 0.6 },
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
  budget: 420,
  hints: [
    'Without a cache, every shard gets all 20,000 req/s of the peak. At 6,400 req/s each, that takes five replicas with headroom.',
    'Query the shards in parallel, so that their latencies do not add up.',
    'A request waits for its slowest shard. Either stop waiting for that shard, or ask another replica of it.',
    'An optional call with a short timeout returns partial results. A cache of popular prefixes keeps most results complete.',
    'A hedged request goes to a second replica after a delay. A slow server also rejects requests once its queue is full, so allow a retry.',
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
      line: replicated('', 'hedge-after=30ms, retries=1'),
      why: 'A call that takes over 30 ms or is rejected also goes to another replica. Results are always complete, but without a cache the design needs more servers.',
    },
  ],
  mistakes: [
    {
      title: 'Replicas without hedging',
      line: replicated('[health-check=1s, panic-mode]', 'timeout=1s'),
      why: 'A slow replica still passes its health checks, so it gets a fifth of the calls, which wait for it or overflow its queue.',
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
