// Timelines: fan-out on write fails for celebrities, and fan-out on read fails for everyone else.

import { formatThousands } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { MAX_POST_AGE_US } from '../../measure/invariants/feeds.ts'
import { GRACE_US, NETWORK } from '../../model/actions/population.ts'
import type { Challenge, Limit } from '../challenge.ts'
import { TIMELINES } from '../prompts/actions.ts'
import {
  behindBalancer,
  conditionsOf,
  database,
  NO_LOST_RECORDS,
  SECOND_SERVER_HINT,
  SEMI_SYNC,
  service,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const STORE = 'api -> posts.append'
const PUSH = `${STORE}; api -> jobs.publish [each=followers] -> fanout -> feeds.append`
const PULL = 'api -> posts.read [each=celebrities]'
const FAN_OUT = ['jobs: queue [visibility-timeout=2s]', service('fanout'), database('', 'feeds')]
const REPLICAS = database(`${SEMI_SYNC}, read-from=replicas`, 'posts')
const CACHE = 'rate-limit=800/s, burst=200'
const FRESH: Limit = { metric: 'staleFeeds', max: 0 }
const conditions = conditionsOf(TIMELINES)

export const challenge: Challenge = {
  ...conditions,
  servers: { ...conditions.servers, cache: CACHE },
  task: `Each of ${formatThousands(NETWORK.users)} users follows ${NETWORK.followees} others, and all follow ${NETWORK.celebrities} celebrities. A feed must contain every post that is ${GRACE_US / S} to ${MAX_POST_AGE_US / S} s old. A post goes to its author’s list, and a read loads the reader’s own feed, unless the step sets “For each”.`,
  job: {
    text: 'A service stores every post in a database, and serves the feeds. Authors do not wait for a fan-out.',
  },
  requirements: [
    {
      id: 'celebrity',
      title: 'Celebrity burst',
      goal: 'Keep feeds fresh when celebrities post thirty times as often for a second',
      drill: {
        text: 'For a second, celebrities post thirty times as often.',
        warmupS: 1,
        seconds: 7,
        faults: [{ kind: 'traffic', factor: 30, action: 'celebrity-post', forS: 1 }],
      },
      limits: [
        FRESH,
        { metric: 'errorRate', only: 'writes', max: 0.01 },
        { metric: 'errorRate', only: 'reads', max: 0.01 },
      ],
    },
    {
      id: 'reads',
      title: 'Read peak',
      goal: 'Serve five times as many feeds',
      drill: {
        text: 'Five times as many feeds are read.',
        warmupS: 1,
        seconds: 2,
        faults: [{ kind: 'traffic', factor: 5, action: 'read-feed' }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01 },
        { metric: 'p99Ms', only: 'reads', max: 300 },
      ],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive the loss of an application server',
      drill: SERVER_CRASH,
      limits: [FRESH, { metric: 'errorRate', max: 0.01, afterS: 4.5 }],
    },
    {
      id: 'failover',
      title: 'Database failover',
      goal: 'Keep posts through a failover',
      drill: {
        text: 'During a burst of posts, a database’s replicas fall half a second behind. Then its primary is destroyed, with its disk.',
        warmupS: 0.5,
        seconds: 4,
        faults: [
          { kind: 'failover', target: 'database', atS: 0.5, forS: 0.5 },
          { kind: 'traffic', factor: 12, action: 'celebrity-post', forS: 1, isBackground: true },
          { kind: 'traffic', factor: 5, action: 'post', forS: 1, isBackground: true },
          { kind: 'traffic', factor: 4, action: 'post', atS: 3, isBackground: true },
        ],
      },
      limits: [NO_LOST_RECORDS, { metric: 'errorRate', only: 'writes', max: 0.1, afterS: 3 }],
    },
  ],
  budget: 240,
  hints: [
    'Fan-out on read would load 50 lists per feed. Fan out on write: after storing a post, publish a job for each follower to a queue, whose two workers append to the feeds in db.',
    'A celebrity has too many followers for that. Add a step to Read feed that reads db for each celebrity.',
    'A post must survive the loss of the primary. Make db semi-sync.',
    'Each feed now takes three reads. Let db serve them from its replicas.',
    SECOND_SERVER_HINT,
  ],
  notSimulated: [
    'Ranking, pagination and media',
    'Changes to the follower graph, and looking it up',
    'Loss of a cache, and rebuilding lost or expired feeds. Only the posts must survive a failure',
  ],
  answers: [
    {
      title: 'Push ordinary posts, and pull celebrities from replicas',
      line: behindBalancer(TIMELINES, [REPLICAS, ...FAN_OUT], [PUSH, STORE, `api -> feeds.read; ${PULL}`]),
      why: 'A post costs 50 appends and a read costs three lookups, however many followers a celebrity has.',
    },
    {
      title: 'Push ordinary posts, and pull celebrities from a cache',
      line: behindBalancer(
        TIMELINES,
        [database(SEMI_SYNC, 'posts'), `cache: cache [${CACHE}]`, ...FAN_OUT],
        [PUSH, STORE, `api -> feeds.read; api -> cache.read [each=celebrities]; ${PULL}`],
      ),
      why: 'Two hot keys are ideal for a cache, and each celebrity post invalidates only one.',
    },
  ],
  mistakes: [
    {
      title: 'Push everything',
      line: behindBalancer(
        TIMELINES,
        [database(SEMI_SYNC, 'posts'), ...FAN_OUT],
        [PUSH, PUSH, 'api -> feeds.read'],
      ),
      why: 'Celebrity posts build a backlog, and everyone’s posts wait behind it.',
      fails: ['celebrity', 'reads', 'server'],
      metric: 'staleFeeds',
    },
    {
      title: 'Pull everything',
      line: behindBalancer(
        TIMELINES,
        [database('shards=6', 'posts')],
        [STORE, STORE, `api -> posts.read [each=followees]; ${PULL}`],
      ),
      why: 'Each feed costs 52 reads, which leaves no budget for replicas.',
      fails: ['reads', 'failover'],
      metric: 'errorRate',
    },
  ],
}
