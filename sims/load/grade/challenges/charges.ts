// Charges: only the provider can deduplicate a charge, and only a record made beforehand can account for it.

import { S } from '../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { CHARGES, PROVIDER } from '../prompts/actions.ts'
import {
  BROKER_LOSS,
  behindBalancer,
  conditionsOf,
  database,
  describeScaleOut,
  failover,
  SEMI_SYNC,
  service,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const API_SERVERS = 3
const INTENT_FIRST = 'api -> db.insert; api -> provider.insert; api -> db.write'
const design = (path: string, more: readonly string[] = [], servers = API_SERVERS): string =>
  behindBalancer(CHARGES, [service('api', servers), database(SEMI_SYNC), PROVIDER, ...more], [path])
const ONCE: readonly Limit[] = [
  { metric: 'doubleCharges', max: 0 },
  { metric: 'missingCharges', max: 0 },
]
const provider = { target: { name: 'provider' }, isWhole: true } as const

export const challenge: Challenge = {
  ...conditionsOf(CHARGES),
  task: `100 million daily customers make 3,000 payments per second. Charge their cards through an external provider. Every confirmed payment must be charged exactly once, within ${GRACE_US / S} s, and then be marked as charged. Your database must know of every charge, confirmed or not.`,
  givens: [
    {
      declaration: PROVIDER,
      text: 'A write is a charge. An insert is a charge with an idempotency key, which is the step’s key',
      isExternal: true,
    },
  ],
  job: { text: 'A service charges every payment at provider, and records it in a database.' },
  requirements: [
    {
      id: 'once',
      title: 'Lost responses',
      goal: 'Charge once when responses are lost',
      drill: {
        text: 'The provider charges, but 5% of its responses are lost. Then the same happens to one of your services.',
        warmupS: 1,
        seconds: 7,
        faults: [
          { kind: 'lostResponses', share: 0.05, ...provider, forS: 3.5 },
          { kind: 'lostResponses', share: 0.05, target: 'api', isWhole: true, atS: 3.5 },
        ],
      },
      limits: [...ONCE, { metric: 'stuckPayments', max: 0 }, { metric: 'errorRate', max: 0.02 }],
    },
    {
      id: 'provider',
      title: 'Provider outage',
      goal: 'Confirm only what gets charged',
      drill: {
        text: 'The provider returns errors for a second. Later it freezes for a second, and then handles the calls that waited.',
        warmupS: 1,
        seconds: 6.5,
        faults: [
          { kind: 'errors', share: 1, ...provider, forS: 1 },
          { kind: 'pause', ...provider, atS: 3, forS: 1 },
        ],
      },
      limits: ONCE,
    },
    {
      id: 'late',
      title: 'Late charge',
      goal: 'Charge once when a retry overtakes the first call',
      drill: {
        text: 'Three times, for half a second, the provider takes a hundred times longer.',
        warmupS: 1,
        seconds: 7,
        faults: [0, 1.5, 3].map((atS) => ({ kind: 'slow', factor: 100, ...provider, atS, forS: 0.5 })),
      },
      limits: [ONCE[0]!],
    },
    {
      id: 'record',
      title: 'Database outage',
      goal: 'Know of every charge',
      drill: {
        text: 'A database returns errors for three seconds.',
        warmupS: 1,
        seconds: 6,
        faults: [{ kind: 'errors', share: 1, target: 'database', isWhole: true, forS: 3 }],
      },
      limits: [{ metric: 'unrecordedCharges', max: 0 }, ONCE[0]!],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: {
        ...SERVER_CRASH,
        text: 'During a short provider outage, the busiest server of a service crashes and stays down.',
        seconds: 6.5,
        faults: [
          { kind: 'crash', target: 'service', atS: 0.5 },
          { kind: 'errors', share: 1, ...provider, forS: 0.5 },
        ],
      },
      limits: [...ONCE, { metric: 'errorRate', max: 0.02, afterS: 5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep the records through a failover',
      drill: failover('pay'),
      limits: [{ metric: 'lostWrites', max: 0 }, ONCE[0]!, { metric: 'errorRate', max: 0.02, afterS: 2.5 }],
    },
    {
      id: 'broker',
      title: 'Broker loss',
      goal: 'Charge what a lost Kafka broker had accepted',
      drill: BROKER_LOSS,
      limits: ONCE,
    },
  ],
  budget: 200,
  hints: [
    'When the provider does not answer, you cannot know whether it charged. Someone has to retry: give the users’ call two retries.',
    'Your own database cannot make that retry safe. Send the provider an idempotency key: change the charge to an insert.',
    'An outage between the charge and its record leaves a charge that you know nothing of. Insert a “pending” row into db first, and keep the last write.',
    'A record of a payment must survive the loss of the primary. Make db semi-sync.',
    describeScaleOut('3,000 req/s', API_SERVERS),
  ],
  notSimulated: [
    'Declined cards, refunds and webhooks',
    'Reconciling a payment that was charged, although its user saw an error',
    'Retries that arrive hours later',
  ],
  answers: [
    {
      title: 'Record the intent, then charge with a key',
      line: design(INTENT_FIRST),
      why: 'The last write marks the payment as charged. All three steps are safe to repeat, so a retry simply runs them again.',
    },
    {
      title: 'An outbox, and a worker that charges with a key',
      line: design('api -> db.insert ~> intents -> charger -> provider.insert; charger -> db.write', [
        'intents: queue [visibility-timeout=2s]',
        service('charger', 4),
      ]),
      why: 'Change data capture delivers each stored intent at least once, and the key makes that exactly one charge. Payments are accepted while the provider is down.',
    },
  ],
  mistakes: [
    {
      title: 'Local deduplication only',
      line: design('api -> db.read; api -> provider.write; api -> db.insert'),
      why: 'After a lost response there is no record yet, so the retry charges again.',
      fails: ['once', 'provider', 'late', 'record', 'failover'],
      metric: 'doubleCharges',
    },
    {
      title: 'Treating the intent as the charge',
      line: design('api -> db.insert [on-duplicate=stop]; api -> provider.insert; api -> db.write'),
      why: 'A retry finds the intent and confirms, although the first attempt never charged.',
      fails: ['once', 'provider', 'server'],
      metric: 'stuckPayments',
    },
    {
      title: 'Charging before recording',
      line: design('api -> provider.insert; api -> db.insert'),
      why: 'While the database is down, cards are charged without a trace.',
      fails: ['record'],
      metric: 'unrecordedCharges',
    },
    {
      title: 'No spare server',
      line: design(INTENT_FIRST, [], 2),
      why: 'Two servers carry 3,000 req/s, but the one that survives a crash handles only 2,000.',
      fails: ['server'],
      metric: 'errorRate',
    },
  ],
}
