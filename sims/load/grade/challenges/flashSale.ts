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
  failover,
  LOST_RESPONSES,
  NO_LOST_RECORDS,
  RAFT,
  SECOND_SERVER_HINT,
  SEMI_SYNC,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const design = (store: string, path: string): string => behindBalancer(FLASH_SALE, [database(store)], [path])
const DECREMENT = 'api -> db.increment [by=-1, min=0]'
const EXACT: readonly Limit[] = [
  { metric: 'oversold', max: 0 },
  { metric: 'falseSellOuts', max: 0 },
]

export const challenge: Challenge = {
  ...conditionsOf(FLASH_SALE),
  task: `Every ${SALE.everyUs / S} s, ${SALE.items} new items go on sale with ${SALE.stock} units each, and buyers outnumber the units two to one. Never confirm more purchases than there are units, and never say “sold out” while a unit is left.`,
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
      drill: {
        text: 'Traffic doubles as a sale opens.',
        seconds: 4,
        faults: [{ kind: 'traffic', factor: 2, atS: 2 }],
      },
      limits: [...EXACT, { metric: 'unanswered', max: 0.05 }],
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
    SECOND_SERVER_HINT,
  ],
  notSimulated: [
    'Payment, carts and reservations that expire',
    'Transactions across rows, and row locks',
    'A spike of thousands of buyers per item, which would need a gate or a queue',
    'Bots and fairness between buyers',
  ],
  answers: [
    {
      title: 'Bounded decrement on a semi-sync primary',
      line: design(`${SEMI_SYNC}, idempotency-keys`, DECREMENT),
      why: 'The database checks and changes the stock in one step, recognizes retries, and confirms only what a replica has.',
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
  ],
}
