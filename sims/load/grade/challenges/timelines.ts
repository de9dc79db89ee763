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
  describeScaleOut,
  NO_LOST_RECORDS,
  peak,
  SEMI_SYNC,
  service,
} from './actions.ts'
import { SERVER_CRASH } from './drills.ts'

const STORE = 'api -> posts.append'
const PUSH = `${STORE}; api -> jobs.publish [each=followers] -> fanout -> feeds.append`
const PULL = 'api -> posts.read [each=celebrities]'
const WORKERS = ['jobs: queue [visibility-timeout=2s]', service('fanout', 8)]
const FAN_OUT = [...WORKERS, database('shards=3', 'feeds')]
const REPLICAS = database('replication=semi-sync, replicas=4, read-from=replicas', 'posts')
const API_SERVERS = 19
const API = service('api', API_SERVERS)
const CACHE = 'rate-limit=80000/s, burst=10000'
const FRESH: Limit = { metric: 'staleFeeds', max: 0 }

export const challenge: Challenge = {
  ...conditionsOf(TIMELINES),
  servers: { cache: CACHE },
  task: `50 million daily users read 5,000 feeds per second, and 25,000 at peak. Each follows ${NETWORK.followees} others and ${NETWORK.celebrities} celebrities. Of 300 posts per second, 100 are by celebrities, who have ${formatThousands(NETWORK.users)} followers each. A feed must contain every post that is ${GRACE_US / S} to ${MAX_POST_AGE_US / S} s old. A post goes to its author’s list, and a read loads the reader’s own feed, unless the step sets “For each”.`,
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
      drill: peak('Five times as many feeds are read.', 5, 2, 'read-feed'),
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
  budget: 500,
  hints: [
    'Fan-out on read would load 50 lists per feed. Fan out on write: after storing a post, publish a job for each follower to a queue, whose workers append to the feeds in db. That is 10,000 jobs per second, so give it eight workers.',
    'A celebrity has too many followers for that. Add a step to Read feed that reads db for each celebrity.',
    'A post must survive the loss of the primary. Make db semi-sync.',
    'Each feed now takes three reads, or 75,000 per second at peak. Give db six replicas, and let it serve reads from them.',
    describeScaleOut('the peak of 25,300 req/s', API_SERVERS),
  ],
  notSimulated: [
    'Ranking, pagination and media',
    'Celebrities with millions of followers. Here they have fewer and post far more often, which takes as many appends',
    'Changes to the follower graph, and looking it up',
    'Loss of a cache, and rebuilding lost or expired feeds. Only the posts must survive a failure',
  ],
  answers: [
    {
      title: 'Push ordinary posts, and pull celebrities from replicas',
      line: behindBalancer(
        TIMELINES,
        [API, REPLICAS, ...FAN_OUT],
        [PUSH, STORE, `api -> feeds.read; ${PULL}`],
      ),
      why: 'A post costs 50 appends and a read costs three lookups, however many followers a celebrity has. At peak, three shards take 35,000 operations per second on feeds, and four replicas take 50,000 reads of posts.',
    },
    {
      title: 'Push ordinary posts, and pull celebrities from a cache',
      line: behindBalancer(
        TIMELINES,
        [API, database(SEMI_SYNC, 'posts'), `cache: cache [${CACHE}]`, ...FAN_OUT],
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
        [API, database(SEMI_SYNC, 'posts'), ...FAN_OUT],
        [PUSH, PUSH, 'api -> feeds.read'],
      ),
      why: 'Celebrity posts take 100,000 appends per second. They build a backlog, and everyone’s posts wait behind it.',
      fails: ['celebrity', 'server'],
      metric: 'staleFeeds',
    },
    {
      title: 'Pull everything',
      line: behindBalancer(
        TIMELINES,
        [API, database('shards=30', 'posts')],
        [STORE, STORE, `api -> posts.read [each=followees]; ${PULL}`],
      ),
      why: 'Each feed costs 52 reads, or 1.3 million per second at peak. Thirty shards carry only the average, and exceed the budget without any replicas.',
      fails: ['reads', 'failover', 'budget'],
      metric: 'errorRate',
    },
    {
      title: 'All feeds on one server',
      line: behindBalancer(
        TIMELINES,
        [API, REPLICAS, ...WORKERS, 'feeds: database'],
        [PUSH, STORE, `api -> feeds.read; ${PULL}`],
      ),
      why: 'At peak, the feeds take 25,000 reads and 10,000 appends per second, and a server handles 20,000.',
      fails: ['reads'],
      metric: 'errorRate',
    },
  ],
}
