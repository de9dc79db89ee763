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
  NO_LOST_RECORDS,
  RAFT,
  SECOND_SERVER_HINT,
  SEMI_SYNC,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const design = (path: string, ...more: string[]): string =>
  behindBalancer(
    SHORT_CODES,
    [database(SEMI_SYNC), 'cache: cache', ...more],
    [path, 'api -> cache.read; api -> db.read'],
  )
const RANGES = 'api -> counter.id [range-size=100]; api -> db.write'
const UNIQUE: Limit = { metric: 'brokenCodes', max: 0 }

export const challenge: Challenge = {
  ...conditionsOf(SHORT_CODES),
  task: `Give each URL a code, and resolve codes from a second later on. Every code must lead to its own URL. Random ids come from only ${formatThousands(RANDOM_IDS)} values, so that seconds show the collisions of years.`,
  job: { text: 'A service stores every URL in a database, and resolves the codes.' },
  requirements: [
    {
      id: 'unique',
      title: 'Unique codes',
      goal: 'Never reuse a code at five times the URLs',
      drill: {
        text: 'Five times as many URLs arrive.',
        warmupS: 1,
        seconds: 3,
        faults: [{ kind: 'traffic', factor: 5, action: 'shorten' }],
      },
      limits: [UNIQUE, { metric: 'errorRate', max: 0.01 }, { metric: 'p99Ms', only: 'reads', max: 200 }],
    },
    {
      id: 'clock',
      title: 'Clock step',
      goal: 'Survive a clock correction',
      drill: {
        text: 'While three times as many URLs arrive, the clocks of a service step back by half a second.',
        warmupS: 1,
        seconds: 3,
        faults: [
          { kind: 'clock', target: 'service', isWhole: true, atS: 1 },
          { kind: 'traffic', factor: 3, action: 'shorten' },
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
  budget: 200,
  hints: [
    'A plain write replaces whatever the code led to. Change it to an insert with five attempts, which draws another id after a collision.',
    'Collisions grow as the space fills, unless ids are unique by construction, like leased ranges. Or set the id step’s generator to Snowflake.',
    'A Snowflake id is unique only while the clock never goes back. Turn on “Wait for the clock”.',
    'A code that is lost in a failover leads nowhere. Make db semi-sync.',
    SECOND_SERVER_HINT,
  ],
  notSimulated: ['Code length, base 62 and guessable codes', 'Custom aliases and click analytics'],
  answers: [
    {
      title: 'Random codes with an insert',
      line: design('api.id -> db.insert [attempts=5]'),
      why: 'The database rejects a code that is taken, and the service draws another. Attempts grow as the space fills.',
    },
    {
      title: 'Ranges from Raft',
      line: design(RANGES, database(RAFT, 'counter')),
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
      line: design(RANGES, database(ASYNC, 'counter')),
      why: 'The new primary has not heard of the last leases.',
      fails: ['failover'],
      metric: 'brokenCodes',
    },
  ],
}
