// Short codes: each way to generate ids has its own way to repeat one.

import { formatThousands } from '../../../../src/kit/index.ts'
import { RANDOM_IDS } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { SHORT_CODES } from '../prompts/actions.ts'
import {
  ASYNC,
  behindBalancer,
  cacheLoss,
  conditionsOf,
  database,
  describeScaleOut,
  NO_LOST_RECORDS,
  peak,
  RAFT,
  SEMI_SYNC,
  service,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const API_SERVERS = 18
const design = (path: string, more: readonly string[] = [], servers = API_SERVERS): string =>
  behindBalancer(
    SHORT_CODES,
    [service('api', servers), database(`${SEMI_SYNC}, shards=2`), 'cache: cache', ...more],
    [path, 'api -> cache.read; api -> db.read'],
  )
const RANDOM_INSERT = 'api.id -> db.insert [attempts=5]'
const RANGES = 'api -> counter.id [range-size=100]; api -> db.write'
const UNIQUE: Limit = { metric: 'brokenCodes', max: 0 }

export const challenge: Challenge = {
  ...conditionsOf(SHORT_CODES),
  task: `100 million daily users shorten 3,000 URLs and resolve 9,000 codes per second. At peak, they shorten 15,000. Give each URL a code, and resolve codes from a second later on. Every code must lead to its own URL. Random ids come from only ${formatThousands(RANDOM_IDS)} values, so that a few seconds’ sample shows the collisions of years.`,
  job: { text: 'A service stores every URL in a database, and resolves the codes.' },
  requirements: [
    {
      id: 'unique',
      title: 'Unique codes',
      goal: 'Never reuse a code at five times the URLs',
      drill: peak('Five times as many URLs arrive.', 5, 4, 'shorten'),
      limits: [UNIQUE, { metric: 'errorRate', max: 0.01 }, { metric: 'p99Ms', only: 'reads', max: 200 }],
    },
    {
      id: 'clock',
      title: 'Clock step',
      goal: 'Survive a clock correction',
      drill: {
        text: 'While four times as many URLs arrive, the clocks of a service step back by half a second.',
        warmupS: 1,
        seconds: 3,
        faults: [
          { kind: 'clock', target: 'service', isWhole: true, atS: 1 },
          { kind: 'traffic', factor: 4, action: 'shorten' },
        ],
      },
      limits: [UNIQUE, { metric: 'errorRate', max: 0.01, afterS: 2 }],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [UNIQUE, { metric: 'errorRate', max: 0.01, afterS: 4.5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep codes and counters through a failover',
      drill: {
        text: 'A database’s replicas fall half a second behind, and its primary is destroyed. The services restart before and after, so they lease new ranges.',
        seconds: 5.5,
        faults: [
          { kind: 'failover', target: 'database', action: 'shorten', forS: 0.5 },
          { kind: 'deploy', isBackground: true },
          { kind: 'deploy', atS: 2.5, isBackground: true },
        ],
      },
      limits: [UNIQUE, NO_LOST_RECORDS, { metric: 'errorRate', max: 0.01, afterS: 3.5 }],
    },
    cacheLoss([UNIQUE]),
  ],
  budget: 450,
  hints: [
    'A plain write replaces whatever the code led to. Change it to an insert with five attempts, which draws another id after a collision.',
    'Collisions grow as the space fills, unless ids are unique by construction, like leased ranges. Or set the id step’s generator to Snowflake.',
    'A Snowflake id is unique only while the clock never goes back. Turn on “Wait for the clock”.',
    'A code that is lost in a failover leads nowhere. Make db semi-sync.',
    'At peak, db gets 15,000 writes and 9,000 reads per second, and a primary handles 20,000. Give it two shards.',
    describeScaleOut('the peak of 24,000 req/s', API_SERVERS),
  ],
  notSimulated: ['Code length, base 62 and guessable codes', 'Custom aliases and click analytics'],
  answers: [
    {
      title: 'Random codes with an insert',
      line: design(RANDOM_INSERT),
      why: 'The database rejects a code that is taken, and the service draws another. Attempts grow as the space fills.',
    },
    {
      title: 'Ranges from Raft',
      line: design(RANGES, [database(RAFT, 'counter')]),
      why: 'Each server counts within its own range, and a majority has every lease. A restart only wastes ids.',
    },
    {
      title: 'Snowflake ids that wait for the clock',
      line: design('api.id [generator=snowflake, clock-guard] -> db.write'),
      why: 'Servers need no coordination, at the price of longer codes and a pause when the clock goes back.',
    },
  ],
  mistakes: [
    {
      title: 'Random codes with a plain write',
      line: design('api.id -> db.write'),
      why: 'By the birthday bound, collisions start at about the square root of the space.',
      fails: ['unique', 'clock', 'server', 'failover', 'cache'],
      metric: 'brokenCodes',
    },
    {
      title: 'Snowflake ids that trust the clock',
      line: design('api.id [generator=snowflake] -> db.write'),
      why: 'After the step, the server lives through the same timestamps again.',
      fails: ['clock'],
      metric: 'brokenCodes',
    },
    {
      title: 'Ranges from an async primary',
      line: design(RANGES, [database(ASYNC, 'counter')]),
      why: 'The new primary has not heard of the last leases.',
      fails: ['failover'],
      metric: 'brokenCodes',
    },
    {
      title: 'Sized for the average',
      line: design(RANDOM_INSERT, [], 8),
      why: 'Eight servers handle 16,000 req/s, and the peak is 24,000.',
      fails: ['unique'],
      metric: 'errorRate',
    },
  ],
}
