// Flash sale: the check of the stock and its change must be one step, which survives retries and failovers.

import { S } from '../../../../src/kit/util/time.ts'
import { SALE } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { FLASH_SALE, PUSH } from '../prompts/actions.ts'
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

const API_SERVERS = 5
const conditions = conditionsOf(FLASH_SALE)
const design = (store: string, path: string, servers = API_SERVERS): string =>
  behindBalancer(FLASH_SALE, [service('api', servers), database(store)], [path])
const DECREMENT = 'api -> db.increment [by=-1, min=0]'
const EXACT: readonly Limit[] = [
  { metric: 'oversold', max: 0 },
  { metric: 'falseSellOuts', max: 0 },
]

export const challenge: Challenge = {
  ...conditions,
  task: `A marketplace with 200 million daily users gets 3,000 purchase requests per second, and 6,000 at peak. Every ${SALE.everyUs / S} s, ${SALE.items * conditions.sample!} new items go on sale with ${SALE.stock} units each, and buyers outnumber the units two to one. Never confirm more purchases than there are units, and never say “sold out” while a unit is left.`,
  givens: [
    {
      declaration: PUSH,
      text: 'Optional. If the flow calls it, buyers learn the result from it, and the response only accepts the request',
      isExternal: true,
    },
  ],
  job: { text: 'A service decides every purchase, and keeps the stock in a database.' },
  requirements: [
    {
      id: 'race',
      title: 'Concurrent buyers',
      goal: 'Sell exactly the stock at twice the traffic',
      drill: peak('Traffic doubles as a sale opens.', 2, 4),
      limits: [...EXACT, { metric: 'unanswered', max: 0.03 }],
    },
    {
      id: 'retry',
      title: 'Lost responses',
      goal: 'Take one unit per buyer when responses are lost',
      drill: LOST_RESPONSES,
      limits: [...EXACT, { metric: 'unanswered', max: 0.02 }],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [EXACT[0]!, { metric: 'unanswered', max: 0.05, afterS: 4.5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep the count through a failover',
      drill: failover('buy'),
      limits: [EXACT[0]!, NO_LOST_RECORDS, { metric: 'unanswered', max: 0.05, afterS: 2.5 }],
    },
    ...claimDrills(EXACT[0]!, EXACT[1]!),
  ],
  budget: 200,
  hints: [
    'Two buyers can read the same stock before either of them writes. In the Buy flow, change the Write to an atomic increment, by -1 with a minimum of 0.',
    'A buyer whose response is lost must retry, and must not take a second unit. Give the users’ call retries, and db idempotency keys.',
    'A retry that reads an empty stock is told “sold out”, although it has a unit. Remove the Read.',
    'An async primary confirms a sale before any replica knows of it. Make db semi-sync.',
    describeScaleOut('the peak of 6,000 req/s', API_SERVERS),
  ],
  notSimulated: [
    'Payment, carts and reservations that expire',
    'Transactions across rows, and row locks',
    'A spike of thousands of buyers per item, which would need a gate or a queue',
    `Sharding by item. The sample is all buyers of ${SALE.items} items at a time, which cannot spread evenly over shards`,
    'Bots and fairness between buyers',
  ],
  answers: [
    {
      title: 'Bounded decrement on a semi-sync primary',
      line: design(`${SEMI_SYNC}, idempotency-keys`, DECREMENT),
      why: 'The database checks and changes the stock in one step, recognizes retries, and confirms only what a replica has. At one operation per buyer, the peak uses 30% of the primary.',
    },
    {
      title: 'Optimistic concurrency on Raft',
      line: design(`${RAFT}, idempotency-keys`, 'api -> db.read; api -> db.update [attempts=10]'),
      why: 'A buyer who loses the race reads again. The idempotency key lets a retry succeed after the item has sold out. Conflicts grow with the number of buyers per item.',
    },
  ],
  mistakes: [
    {
      title: 'Read, then write',
      line: design(`${RAFT}, idempotency-keys`, 'api -> db.read; api -> db.write'),
      why: 'Consensus orders the writes, but two buyers still read the same stock.',
      fails: ['race', 'retry', 'server', 'failover', 'repeat'],
      metric: 'oversold',
    },
    {
      title: 'Retries without idempotency keys',
      line: design(SEMI_SYNC, DECREMENT),
      why: 'A retry takes a second unit, which nobody gets.',
      fails: ['retry', 'repeat'],
      metric: 'falseSellOuts',
    },
    {
      title: 'Async replication',
      line: design(`${ASYNC}, idempotency-keys`, DECREMENT),
      why: 'The new primary lacks the last sales, and sells those units again.',
      fails: ['failover'],
      metric: 'oversold',
    },
    {
      title: 'Sized for the average',
      line: design(`${SEMI_SYNC}, idempotency-keys`, DECREMENT, 2),
      why: 'Two servers handle 4,000 req/s, and the peak is 6,000.',
      fails: ['race', 'server'],
      metric: 'unanswered',
    },
  ],
}
