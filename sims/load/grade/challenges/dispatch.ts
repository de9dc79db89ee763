// Ride dispatch: claims on one driver must be decided one at a time, by the database or by a single consumer.

import { S } from '../../../../src/kit/util/time.ts'
import { DRIVERS } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { DISPATCH, PUSH } from '../prompts/actions.ts'
import {
  ASYNC,
  behindBalancer,
  claimDrills,
  conditionsOf,
  database,
  describeScaleOut,
  failover,
  LOST_RESPONSES,
  NO_LOST_RECORDS,
  peak,
  RAFT,
  SEMI_SYNC,
  service,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const API_SERVERS = 3
const conditions = conditionsOf(DISPATCH)
const direct = (store: string, path: string): string =>
  behindBalancer(DISPATCH, [service('api', API_SERVERS), database(store)], [path])
const queued = (kind: string): string =>
  behindBalancer(
    DISPATCH,
    [service('api', API_SERVERS), `requests: ${kind}`, service('matcher', 3), database(SEMI_SYNC), PUSH],
    ['api -> requests.publish -> matcher -> db.read; matcher -> db.write; matcher -> push'],
  )
const EXCLUSIVE: readonly Limit[] = [
  { metric: 'doubleAssignments', max: 0 },
  { metric: 'falseDeclines', max: 0 },
]

export const challenge: Challenge = {
  ...conditions,
  task: `40 million daily riders send 2,000 ride requests per second, and 4,000 at peak. Each asks for the nearest driver. ${(conditions.sample! * S) / DRIVERS.everyUs} drivers come free per second, and maps show each for ${(DRIVERS.shown * DRIVERS.everyUs) / S} s, taken or not. Give every requested driver to exactly one rider, and decline the others.`,
  givens: [
    {
      declaration: PUSH,
      text: 'Optional. If the flow calls it, riders learn the result from it, and the response only accepts the request',
      isExternal: true,
    },
  ],
  job: { text: 'A service decides every request, and keeps the assignment in a database.' },
  requirements: [
    {
      id: 'race',
      title: 'Concurrent riders',
      goal: 'Assign each driver once at twice the traffic',
      drill: peak('A concert ends, and requests double.', 2, 4),
      limits: [...EXCLUSIVE, { metric: 'unanswered', max: 0.02 }],
    },
    {
      id: 'retry',
      title: 'Lost responses',
      goal: 'Get each rider their answer when responses are lost',
      drill: LOST_RESPONSES,
      limits: [...EXCLUSIVE, { metric: 'unanswered', max: 0.02 }],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [EXCLUSIVE[0]!, { metric: 'unanswered', max: 0.05, afterS: 4.5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep assignments through a failover',
      drill: failover('request-ride'),
      limits: [EXCLUSIVE[0]!, NO_LOST_RECORDS, { metric: 'unanswered', max: 0.05, afterS: 2.5 }],
    },
    ...claimDrills(EXCLUSIVE[0]!, EXCLUSIVE[1]!),
  ],
  budget: 200,
  hints: [
    'Two riders can both read that a driver is free. In the Request flow, change the Write to an insert, which fails if the driver’s row exists.',
    'A rider whose response is lost must ask again, and then finds their own row. Give the users’ call retries.',
    'A lock is only as durable as the database that holds it. Make db semi-sync.',
    describeScaleOut('the peak of 4,000 req/s', API_SERVERS),
  ],
  notSimulated: [
    'Location updates and the geospatial search',
    'Drivers who reject a ride, and the end of a trip',
    'A paused server that outlives its partition, which needs fencing',
    'Offering a declined rider the next driver',
  ],
  answers: [
    {
      title: 'Insert keyed by driver',
      line: direct(SEMI_SYNC, 'api -> db.insert'),
      why: 'Only the first insert succeeds. A retry finds its own rider in the row, so it needs no other idempotency key.',
    },
    {
      title: 'A log keyed by driver',
      line: queued('log [partitions=300, session-timeout=2s]'),
      why: 'One consumer owns each driver’s partition, so its read and write cannot interleave with another’s. A partition takes one request at a time, so the peak needs hundreds of them. A paused consumer that wakes up after a rebalance would still need fencing.',
    },
  ],
  mistakes: [
    {
      title: 'Read, then write',
      line: direct(RAFT, 'api -> db.read; api -> db.write'),
      why: 'Both riders see a free driver.',
      fails: ['race', 'retry', 'server', 'failover', 'repeat'],
      metric: 'doubleAssignments',
    },
    {
      title: 'A queue instead of a keyed log',
      line: queued('queue [visibility-timeout=2s]'),
      why: 'Competing consumers race just as the API servers did.',
      fails: ['race', 'retry', 'server', 'failover', 'repeat'],
      metric: 'doubleAssignments',
    },
    {
      title: 'A lock on an async primary',
      line: direct(ASYNC, 'api -> db.insert'),
      why: 'The failover loses locks that riders were told they hold.',
      fails: ['failover'],
      metric: 'doubleAssignments',
    },
    {
      title: 'Too few partitions',
      line: queued('log [partitions=12, session-timeout=2s]'),
      why: 'A request takes about 40 ms, so twelve partitions handle 300 req/s of the 2,000.',
      fails: ['race', 'retry', 'server', 'failover', 'repeat'],
      metric: 'unanswered',
    },
  ],
}
