// The URL shortener: caching a read-heavy workload, and replication that loses no acknowledged write.

import type { Challenge } from '../challenge.ts'
import { SERVER_CRASH } from './drills.ts'

const USERS = 'users (150 req/s, 5% writes, 200 keys)'

export const challenge: Challenge = {
  task: 'Create short links and redirect visitors. Handle twice the usual traffic, survive the loss of any one server, and never lose a link.',
  workload: USERS,
  slice: 100,
  servers: { store: '2 workers, 10ms' },
  job: {
    text: 'A service stores every new link in a database before it answers, and looks up every redirect.',
    anyOf: [[{ through: ['service', 'database'] }]],
  },
  requirements: [
    {
      id: 'peak',
      title: 'Peak load',
      goal: 'Handle twice the usual traffic',
      drill: { text: 'Traffic doubles for 4 s.', seconds: 4, faults: [{ kind: 'traffic', factor: 2 }] },
      limits: [
        { metric: 'p99Ms', max: 250 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [{ metric: 'errorRate', max: 0.01, afterS: 4.5 }],
    },
    {
      id: 'primary',
      title: 'Primary crash',
      goal: 'Survive the loss of a database server',
      drill: {
        text: 'The database primary is destroyed, with its disk, just after it acknowledges a write.',
        seconds: 4,
        faults: [{ kind: 'destroy', target: 'database' }],
      },
      limits: [
        { metric: 'lostWrites', max: 0 },
        { metric: 'errorRate', max: 0.01, afterS: 2 },
      ],
    },
    {
      id: 'cache',
      title: 'Cache loss',
      goal: 'Survive the loss of a cache server',
      drill: {
        text: 'The busiest cache server crashes and stays down.',
        seconds: 3,
        faults: [{ kind: 'crash', target: 'cache' }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01, afterS: 1 },
        { metric: 'lostWrites', max: 0 },
      ],
    },
  ],
  budget: 130,
  hints: [
    'At peak there are 300 req/s. Compare that with the capacity of one application server and of one database node.',
    'Most requests read a few popular links. A cache or read replicas take that load off the primary.',
    'A load balancer with health checks stops sending requests to a server that has crashed.',
    'An async primary acknowledges a write before any replica has it. Which replication modes wait?',
  ],
  notSimulated: ['Generating unique short codes', 'Storage size and link expiry', 'Click analytics'],
  answers: [
    {
      title: 'Cache and semi-sync replication',
      line: `${USERS} -> lb -> api x3 -> cache\napi -> db (primary + 2 replicas, semi-sync, 2 workers)`,
      why: 'The cache absorbs most reads. Each write waits for one replica, so a failover loses nothing.',
    },
    {
      title: 'Read replicas without a cache',
      line: `${USERS} -> lb -> api x3 -> db (primary + 3 replicas, sync, reads from replicas, 2 workers)`,
      why: 'Replicas share the reads, so there is no cache to warm or lose. It needs another database node, and writes wait for every replica.',
    },
  ],
  mistakes: [
    {
      title: 'Async replication',
      line: `${USERS} -> lb -> api x3 -> cache\napi -> db (primary + 2 replicas, async, 2 workers)`,
      why: 'Failover works, but the new primary lacks the last acknowledged writes.',
      fails: ['primary'],
      metric: 'lostWrites',
    },
    {
      title: 'Raft without a cache',
      line: `${USERS} -> lb -> api x3 -> db (raft, 3 nodes, 2 workers)`,
      why: 'Replication adds no read capacity while the leader serves every request.',
      fails: ['peak'],
      metric: 'p99Ms',
    },
  ],
}
