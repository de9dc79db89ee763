// The URL shortener: caching a read-heavy workload, and replication that loses no acknowledged write.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'
import { SERVER_CRASH } from './drills.ts'

const USERS = 'users: users [rate=150/s, writes=5%, keys=200]'
const DATABASE = 'workers=2, service-time=10ms'

const cached = (replication: string) =>
  designText(`
    ${USERS}
    lb: balancer
    api: service * 3
    cache: cache
    db: database [${replication}, ${DATABASE}]
    users -> lb -> api -> cache
    api -> db`)

const uncached = (replication: string) =>
  designText(`
    ${USERS}
    lb: balancer
    api: service * 3
    db: database [${replication}, ${DATABASE}]
    users -> lb -> api -> db`)

export const challenge: Challenge = {
  task: 'Create short links and redirect visitors. Handle twice the usual traffic, survive the loss of any one server, and never lose a link.',
  workload: USERS,
  slice: 100,
  servers: { store: DATABASE },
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
      line: cached('replication=semi-sync, replicas=2'),
      why: 'The cache absorbs most reads. Each write waits for one replica, so a failover loses nothing.',
    },
    {
      title: 'Read replicas without a cache',
      line: uncached('replication=sync, replicas=3, read-from=replicas'),
      why: 'Replicas share the reads, so there is no cache to warm or lose. It needs another database node, and writes wait for every replica.',
    },
  ],
  mistakes: [
    {
      title: 'Async replication',
      line: cached('replication=async, replicas=2'),
      why: 'Failover works, but the new primary lacks the last acknowledged writes.',
      fails: ['primary'],
      metric: 'lostWrites',
    },
    {
      title: 'Raft without a cache',
      line: uncached('replication=raft, nodes=3'),
      why: 'Replication adds no read capacity while the leader serves every request.',
      fails: ['peak'],
      metric: 'p99Ms',
    },
  ],
}
