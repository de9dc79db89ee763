// Payments: retries turn lost responses into double charges, unless the ledger knows each payment's idempotency key.

import type { Challenge } from '../grade/challenge.ts'
import { SERVER_CRASH } from './drills.ts'

const USERS = 'users (50 req/s, 100% writes, 1000 keys)'
const RETRIES = 'timeout 400ms, 3 retries, backoff 50ms'

const design = (client: string, ledger: string) =>
  `${USERS} -[${client}]-> lb -[timeout 350ms]-> api x2 -[timeout 300ms]-> ledger (${ledger})`

export const challenge: Challenge = {
  task: 'Record payments in a ledger. Never record one twice or lose a confirmed one. Keep confirming them when a service’s responses are lost, and recover within seconds when a service or database server fails.',
  workload: USERS,
  job: {
    text: 'A service records every payment in a database before it answers.',
    anyOf: [[{ through: ['service', 'database'] }]],
  },
  requirements: [
    {
      id: 'once',
      title: 'Lost responses',
      goal: 'Charge once and confirm it when responses are lost',
      drill: {
        text: 'A service does its work, but 8% of its responses are lost.',
        warmupS: 1,
        seconds: 5,
        faults: [{ kind: 'lostResponses', share: 0.08, target: 'service', isWhole: true }],
      },
      limits: [
        { metric: 'duplicateWrites', max: 0 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [
        { metric: 'errorRate', max: 0.01, afterS: 4.5 },
        { metric: 'duplicateWrites', max: 0 },
      ],
    },
    {
      id: 'primary',
      title: 'Primary crash',
      goal: 'Survive the loss of a database server',
      drill: {
        text: 'The database primary is destroyed, with its disk, just after it confirms a payment.',
        seconds: 4,
        faults: [{ kind: 'destroy', target: 'database' }],
      },
      limits: [
        { metric: 'lostWrites', max: 0 },
        { metric: 'duplicateWrites', max: 0 },
        { metric: 'errorRate', max: 0.01, afterS: 2 },
      ],
    },
  ],
  budget: 100,
  hints: [
    'Without a retry, a customer whose response is lost sees an error, although the payment went through.',
    'A retry repeats a payment that may have been recorded. The ledger must recognize it by an idempotency key.',
    'A caller of the service has to retry, and soon enough to finish within the 2 s that a customer waits.',
    'An async primary confirms a payment before any replica has it. Which replication modes wait?',
  ],
  notSimulated: [
    'Card networks, refunds and reconciliation',
    'Balances and transactions across accounts',
    'Expiry of idempotency keys',
    'Lost responses from a database or a load balancer',
  ],
  answers: [
    {
      title: 'Client retries and a semi-sync ledger',
      line: design(RETRIES, 'primary + 2 replicas, semi-sync, idempotency keys'),
      why: 'Clients retry with the same key, which is stored and replicated with the payment. A failover manager promotes a replica that has every confirmed payment.',
    },
    {
      title: 'Retries at the load balancer and a Raft ledger',
      line: `${USERS} -[timeout 2s]-> lb -[${RETRIES}]-> api x2 -[timeout 300ms]-> ledger (raft, 3 nodes, idempotency keys)`,
      why: 'Clients stay simple, and a majority commits each payment without a failover manager. A response lost between the load balancer and the client would still need a client retry.',
    },
  ],
  mistakes: [
    {
      title: 'Retries without idempotency keys',
      line: design(RETRIES, 'raft, 3 nodes'),
      why: 'Consensus does not help: to the ledger, the retry is a new payment.',
      fails: ['once', 'server', 'primary'],
      metric: 'duplicateWrites',
    },
    {
      title: 'Never retrying',
      line: design('no retries', 'raft, 3 nodes, idempotency keys'),
      why: 'Nobody is charged twice, but customers are charged and then shown an error.',
      fails: ['once'],
      metric: 'errorRate',
    },
    {
      title: 'Async replication',
      line: design(RETRIES, 'primary + 2 replicas, async, idempotency keys'),
      why: 'The new primary lacks the last confirmed payments.',
      fails: ['primary'],
      metric: 'lostWrites',
    },
  ],
}
