// Messaging: order needs one sequencer per conversation, and presence needs expiry.

import { S } from '../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { MESSAGING, PUSH, SMALL_SERVERS } from '../prompts/actions.ts'
import {
  BROKER_LOSS,
  behindBalancer,
  cacheLoss,
  conditionsOf,
  database,
  failover,
  SEMI_SYNC,
} from './actions.ts'

const LOG = 'kafka [session-timeout=2s]'
const QUEUE = 'queue [visibility-timeout=2s]'
const STORE = 'api -> db.insert'

const smallService = (name: string): string => `${name}: service * 2 [${SMALL_SERVERS.service}]`

function design(kind: string, store: string, presence = 'db', ttl = ' [ttl=3s]'): string {
  const parts = [
    smallService('api'),
    database(`${SMALL_SERVERS.store}, ${SEMI_SYNC}`),
    `outbox: ${kind}`,
    smallService('deliver'),
    PUSH,
    ...(presence === 'db' ? [] : [`${presence}: redis`]),
  ]
  return behindBalancer(MESSAGING, parts, [
    `${store}; api -> outbox.publish -> deliver -> push`,
    `api -> ${presence}.write${ttl}`,
    `api -> ${presence}.read`,
  ])
}

const ORDERED: Limit = { metric: 'misorderedMessages', max: 0 }
const DELIVERED: Limit = { metric: 'undeliveredMessages', max: 0 }

export const challenge: Challenge = {
  ...conditionsOf(MESSAGING),
  servers: SMALL_SERVERS,
  task: `Deliver every acknowledged message within ${GRACE_US / S} s. In its conversation, it must be displayed after all messages that were acknowledged before it was sent. Online users send a heartbeat about once a second, and vanish without signing off. Their status must be right within ${GRACE_US / S} s.`,
  givens: [
    {
      declaration: PUSH,
      text: 'Delivers a message. Recipients drop duplicates, and sort by id or sequence number if the message has one',
      isExternal: true,
    },
  ],
  job: { text: 'A service stores every message in a database, and delivers it through push.' },
  requirements: [
    {
      id: 'order',
      title: 'Message order',
      goal: 'Show each conversation in order, although clocks differ',
      drill: {
        text: 'The clock of one server is half a second behind.',
        warmupS: 1,
        seconds: 3,
        faults: [{ kind: 'clock', target: 'service' }],
      },
      limits: [ORDERED, { metric: 'errorRate', max: 0.01, afterS: 1 }],
    },
    {
      id: 'presence',
      title: 'Presence',
      goal: 'Show who is online',
      drill: {
        text: 'Every second, one user vanishes and another comes online.',
        warmupS: 1,
        seconds: 11,
        faults: [],
      },
      limits: [
        { metric: 'wrongPresence', max: 0 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'push',
      title: 'Push outage',
      goal: 'Keep accepting messages while push is down',
      drill: {
        text: 'Every call to push fails for a second.',
        warmupS: 1,
        seconds: 6,
        faults: [{ kind: 'errors', share: 1, target: { name: 'push' }, isWhole: true, forS: 1 }],
      },
      limits: [DELIVERED, ORDERED, { metric: 'errorRate', max: 0.01 }, { metric: 'p99Ms', max: 300 }],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Deliver what a lost server had accepted',
      drill: {
        text: 'During a short push outage, the busiest server of a service crashes and stays down.',
        warmupS: 1,
        seconds: 6.5,
        faults: [
          { kind: 'crash', target: 'service', atS: 0.5 },
          { kind: 'errors', share: 1, target: { name: 'push' }, isWhole: true, forS: 0.5 },
        ],
      },
      limits: [DELIVERED, ORDERED, { metric: 'errorRate', max: 0.01, afterS: 5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep messages through a failover',
      drill: failover('send-message'),
      limits: [{ metric: 'lostWrites', max: 0 }, ORDERED, { metric: 'errorRate', max: 0.01, afterS: 2.5 }],
    },
    {
      id: 'broker',
      title: 'Broker loss',
      goal: 'Deliver what a lost Kafka broker had accepted',
      drill: BROKER_LOSS,
      limits: [DELIVERED, ORDERED, { metric: 'errorRate', max: 0.01, afterS: 4.5 }],
    },
    cacheLoss([ORDERED], 'send-message'),
  ],
  budget: 240,
  hints: [
    'The consumers of a queue work in parallel, so a later message can overtake an earlier one. Change the queue to a log, which is keyed by conversation.',
    'A client that loses its connection cannot say so. Give the heartbeat’s write a TTL of three heartbeats.',
    'An acknowledged message must survive the loss of the primary. Make db semi-sync.',
    'One server is a single point of failure. Give api two, behind a load balancer.',
    'When a consumer crashes, another must take over its partitions. Give deliver two servers.',
  ],
  notSimulated: [
    'WebSocket connections, and routing to the recipient’s server',
    'Growth beyond this workload, which would need many partitions',
    'Group fan-out, read receipts and fetching the history',
  ],
  answers: [
    {
      title: 'Kafka keyed by conversation, and presence in Redis',
      line: design(LOG, STORE, 'presence'),
      why: 'Each conversation stays in one partition. A failed delivery holds up its partition, which is the price of order.',
    },
    {
      title: 'Sequence numbers, and presence in the database',
      line: design(QUEUE, `api -> db.increment; ${STORE}`),
      why: 'Messages may arrive in any order, because recipients sort by a number that was assigned before the acknowledgement.',
    },
  ],
  mistakes: [
    {
      title: 'Competing consumers',
      line: design(QUEUE, STORE),
      why: 'Messages overtake each other, above all after a redelivery.',
      fails: ['order', 'push', 'server', 'failover'],
      metric: 'misorderedMessages',
    },
    {
      title: 'Sorting by timestamp',
      line: design(QUEUE, 'api.id [generator=snowflake] -> db.insert'),
      why: 'A reply gets an earlier timestamp from a server whose clock is behind.',
      fails: ['order'],
      metric: 'misorderedMessages',
    },
    {
      title: 'Kafka with acks=1',
      line: design('kafka [acks=1, session-timeout=2s]', STORE),
      why: 'The leader acknowledges messages that no follower has.',
      fails: ['broker'],
      metric: 'undeliveredMessages',
    },
    {
      title: 'An online flag',
      line: design(QUEUE, `api -> db.increment; ${STORE}`, 'db', ''),
      why: 'Vanished clients never clear it.',
      fails: ['presence'],
      metric: 'wrongPresence',
    },
  ],
}
