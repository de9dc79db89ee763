// The options for the users component and for servers.

import { MS, S } from '../../kit/util/time.ts'
import { listKinds } from '../kinds.ts'
import { MAX_KEYS, MAX_TOTAL_RATE, MAX_TOTAL_SERVERS } from '../limits.ts'
import { CONCURRENCY_BOUNDS, choiceOption, forKinds, numberOption, switchOption } from './spec.ts'

export const LARGE_COUNT_BOUNDS = { min: 1, max: MAX_KEYS, isSliced: true } as const
const MAX_CONCURRENT_USERS = 1_000_000_000
export const SERVER_KINDS = listKinds('router', 'server', 'cache', 'store')
export const KINDS_WITH_WORKERS = listKinds('server', 'store')
export const IMPLIED_WORKLOAD = { keys: 100, writes: 0.1 }

/**
 * Converts a median to the mean of an exponential distribution, whose median is ln 2 times its mean. Two significant
 * digits are enough for an estimate.
 */
const toMeanUs = (medianUs: number): number => Number((medianUs / Math.LN2).toPrecision(2))

export const USERS_OPTIONS = forKinds(
  ['users'],
  [
    numberOption('rate', 'Request rate', 'rate', 'Open-loop request rate', {
      situation: 'ownWorkload',
      default: ({ concurrentUsers }) => (Number(concurrentUsers) > 0 ? 0 : 100),
      plan: { node: 'rate' },
      max: MAX_TOTAL_RATE,
      isSliced: true,
      basicFor: ['users'],
      spellings: ['#|rate #|load #|traffic #|peak #|throughput #'],
    }),
    numberOption('writes', 'Writes', 'share', 'Share of requests that write their key', {
      situation: 'ownWorkload',
      needs: [{ keys: true }],
      default: ({ keys }) => (keys === 0 ? 0 : IMPLIED_WORKLOAD.writes),
      plan: { node: 'writes' },
      basicFor: ['users'],
      spellings: ['# writes|write ratio #'],
      derived: ['# reads|read ratio #', (reads) => Number((1 - reads).toFixed(12))],
    }),
    numberOption('keys', 'Keys', 'count', 'Distinct keys, with Zipf popularity', {
      ...LARGE_COUNT_BOUNDS,
      situation: 'ownWorkload',
      default: IMPLIED_WORKLOAD.keys,
      plan: { node: 'keys' },
      zero: 'none',
      basicFor: ['users'],
      spellings: ['# keys|# distinct keys|# unique keys|keyspace #|# items', 'no keys'],
    }),
    switchOption(
      'newKeys',
      'Writes create new keys',
      'Each write creates a key, as an upload does, so it makes no copy stale. Reads stay on the existing keys',
      {
        situation: 'ownWorkload',
        needs: [{ writes: true }],
        plan: { node: 'newKeys' },
        phrases: ['new keys', 'existing keys'],
      },
    ),
    choiceOption(
      'arrivals',
      'Arrivals',
      [
        ['random', 'Poisson', 'Independent random arrivals', 'poisson|poisson arrivals'],
        [
          'even',
          'Evenly spaced',
          'A fixed interval between requests',
          'evenly spaced|evenly|constant rate|steady',
        ],
      ],
      { isNamedByTitle: true, plan: { node: 'arrivals' } },
    ),
    numberOption(
      'concurrentUsers',
      'Concurrent users',
      'count',
      'Closed-loop users, who each wait for a response. They replace the default rate',
      {
        min: 1,
        max: MAX_CONCURRENT_USERS,
        default: 0,
        plan: { node: 'people' },
        isSliced: true,
        zero: 'none',
        spellings: [
          '# concurrent users|# people|# concurrent|concurrency #|# virtual users|# connections|# concurrent connections',
          'open loop',
        ],
      },
    ),
    numberOption('thinkUs', 'Think time', 'time', 'Mean pause between a closed-loop user’s requests', {
      name: 'think-time',
      default: S,
      plan: { node: 'thinkUs' },
      needs: [{ concurrentUsers: true }],
      spellings: ['think time #|think #'],
    }),
    numberOption('fanOut', 'Fan-out', 'count', 'Jobs that each request adds to a queue', {
      situation: 'queueDownstream',
      default: 1,
      plan: { node: 'jobs' },
      min: 1,
      max: 100_000,
      spellings: ['fan-out #|# jobs each|fanout #|# jobs per request'],
    }),
    numberOption('distinctUsers', 'Distinct users', 'count', 'Users that per-user rate limits tell apart', {
      ...LARGE_COUNT_BOUNDS,
      default: 0,
      plan: { node: 'users' },
      zero: 'none',
      spellings: ['# distinct users|from # users|# unique users', 'anonymous'],
    }),
  ],
)

export const SERVER_OPTIONS = forKinds(SERVER_KINDS, [
  numberOption('workers', 'Workers', 'count', 'Requests that one server processes at once', {
    ...CONCURRENCY_BOUNDS,
    plan: { node: 'workers' },
    isLive: true,
    kinds: KINDS_WITH_WORKERS,
    basicFor: ['service'],
    spellings: ['# workers|# cores|# cpus|# vcpus|concurrency #'],
    // A third-party service is scaled by its provider, so assume ample workers.
    bare: ['external|third party|3rd party', 1_000],
  }),
  numberOption('serviceUs', 'Service time', 'time', 'Mean time that a request occupies a worker', {
    name: 'service-time',
    plan: { node: 'workUs' },
    needs: [{ capacity: false }],
    isLive: true,
    min: 1,
    kinds: KINDS_WITH_WORKERS,
    basicFor: ['service'],
    spellings: [
      '#|service time #|latency #|processing time #|response time #|mean #|avg #|avg latency #|takes #|# per request|# per query|# per job|# per message',
    ],
    derived: ['p50 #|median #|p50 latency #|median latency #', toMeanUs, 'assumed'],
  }),
  numberOption('errors', 'Error rate', 'share', 'Share of requests that fail at once', {
    default: 0,
    plan: { node: 'errors' },
    kinds: ['service'],
    spellings: ['# errors|# error rate|# failures|# failure rate'],
  }),
  numberOption(
    'latencyUs',
    'Latency',
    'time',
    'Time that a balancer, cache, CDN or limiter adds to every request, whatever the load',
    {
      plan: { node: 'latencyUs' },
      kinds: listKinds('router', 'cache'),
      spellings: ['latency #|response time #|overhead #|avg latency #'],
    },
  ),
  numberOption('capacity', 'Capacity', 'rate', 'Throughput of one server. It replaces the service time', {
    min: 0.001,
    kinds: KINDS_WITH_WORKERS,
    spellings: [
      'capacity #|#|cap #|handles #|throughput #|# per server|# per instance|# per node|# per pod|# per shard',
    ],
  }),
  choiceOption(
    'distribution',
    'Service time distribution',
    [
      [
        'exponential',
        'Exponential',
        'Some requests take much longer than the mean',
        'exponential service time',
      ],
      [
        'constant',
        'Constant',
        'Every request takes the mean',
        'constant service time|always the same|constant|deterministic',
      ],
    ],
    { plan: { node: 'spread' }, kinds: KINDS_WITH_WORKERS },
  ),
  numberOption(
    'resampled',
    'Resampled attempts',
    'share',
    'Share of attempts with a fresh service time. Otherwise a slow request is slow on retry too',
    {
      default: 0,
      plan: { node: 'luck' },
      kinds: KINDS_WITH_WORKERS,
      spellings: ['# resampled|# resampled attempts|# luck'],
    },
  ),
  numberOption('threads', 'Threads', 'count', 'Concurrency limit, including requests blocked on a call', {
    ...CONCURRENCY_BOUNDS,
    default: 0,
    plan: { node: 'threads' },
    isLive: true,
    zero: 'unlimited',
    spellings: [
      '# threads|max concurrency #|concurrency limit #|max # connections|thread pool #',
      'unlimited threads',
    ],
  }),
  numberOption('queueSize', 'Queue size', 'count', 'Requests that can wait. More are rejected', {
    default: 100,
    plan: { node: 'places' },
    isLive: true,
    max: 1_000_000,
    spellings: ['queue size #|# places|queue #|backlog #|queue length #|queue depth #'],
  }),
  choiceOption(
    'queueOrder',
    'Queue order',
    [
      ['oldest', 'FIFO', 'Serves the oldest request first', 'fifo|oldest first'],
      ['newest', 'LIFO', 'Serves the newest request first', 'lifo|newest first'],
    ],
    { isNamedByTitle: true, plan: { node: 'order' }, isLive: true },
  ),
  switchOption(
    'deepHealthCheck',
    'Deep health check',
    'A server passes a health check only if its required dependencies respond, so their outage marks every server unhealthy',
    { plan: { node: 'checksDependencies' }, isLive: true, situation: 'checkedCaller', kinds: ['service'] },
  ),
])

export const LIMIT_OPTIONS = forKinds(SERVER_KINDS, [
  numberOption('rateLimit', 'Rate limit', 'rate', 'Requests that one server admits', {
    default: 0,
    plan: { node: 'limit' },
    isLive: true,
    min: 0.001,
    zero: 'unlimited',
    basicFor: ['limiter'],
    spellings: [
      'rate limit #|at most #|limit #|max #|#|rate #|throttle #|rate limited #|rate limiter #',
      'no rate limit',
    ],
  }),
  numberOption('burst', 'Burst size', 'count', 'Requests admitted at once above the rate', {
    ...CONCURRENCY_BOUNDS,
    default: 10,
    plan: { node: 'burst' },
    isLive: true,
    needs: [{ rateLimit: true }],
    basicFor: ['limiter'],
    spellings: ['burst #|bursts of #|burst size #|bucket size #'],
  }),
  switchOption('perUser', 'Per user', 'Each user has a separate limit', {
    plan: { node: 'byUser' },
    isLive: true,
    needs: [{ rateLimit: true }],
    basicFor: ['limiter'],
    spellings: ['per user|for each user|per client|per ip|per api key', 'for all users'],
  }),
  choiceOption(
    'algorithm',
    'Algorithm',
    [
      ['bucket', 'Token bucket', 'As in Envoy', 'token bucket'],
      ['gcra', 'GCRA', 'The generic cell rate algorithm', 'gcra|cell rate'],
      ['leaky', 'Leaky bucket', 'Delays bursts, as in nginx', 'leaky bucket'],
      ['fixed', 'Fixed window', 'Counts requests per clock second', 'fixed window'],
      [
        'sliding',
        'Sliding window',
        'Also weighs in the previous window',
        'sliding window|sliding window counter',
      ],
      ['log', 'Sliding log', 'Tracks every request of the last second', 'sliding log|sliding window log'],
    ],
    {
      isNamedByTitle: true,
      plan: { node: 'limiter' },
      isLive: true,
      needs: [{ rateLimit: true }],
      basicFor: ['limiter'],
    },
  ),
  numberOption(
    'undelayed',
    'Undelayed burst',
    'count',
    'Burst requests that a leaky bucket does not delay. `no delay` admits all at once',
    {
      default: 0,
      plan: { node: 'undelayed' },
      isLive: true,
      needs: [{ rateLimit: true, algorithm: ['leaky'] }],
      spellings: ['# undelayed'],
      bare: ['no delay|nodelay', 1_000_000_000],
    },
  ),
])

export const SCALING_OPTIONS = forKinds(
  ['service'],
  [
    switchOption('autoscaling', 'Autoscaling', 'Starts and stops servers to follow the load'),
    numberOption(
      'minServers',
      'Autoscale from',
      'count',
      'Minimum and initial number of servers. The component’s count is the maximum',
      {
        default: 1,
        plan: { scaler: 'min' },
        needs: [{ autoscaling: true }],
        isShownWithNeeds: true,
        min: 1,
        max: MAX_TOTAL_SERVERS,
        isSliced: true,
        spellings: ['autoscale from #|scales from #|min #|min # servers|min # instances|min # replicas'],
        bare: ['autoscale|autoscaling|autoscaled|auto scaling|auto scale|asg|hpa', 1],
      },
    ),
    numberOption(
      'targetUtilization',
      'Target utilization',
      'share',
      'Utilization that the autoscaler aims for',
      {
        default: 0.8,
        plan: { scaler: 'target' },
        needs: [{ autoscaling: true }],
        isShownWithNeeds: true,
        min: 0.01,
        spellings: ['target utilization #|target #|target cpu #|cpu #'],
      },
    ),
    numberOption('startupUs', 'Startup time', 'time', 'Time until a new server takes traffic', {
      name: 'startup-time',
      default: 30 * S,
      plan: { scaler: 'startUs' },
      needs: [{ autoscaling: true }],
      isShownWithNeeds: true,
      spellings: ['startup time #|starts in #|startup #|cold start #|boot time #'],
    }),
    numberOption('scaleIntervalUs', 'Evaluation interval', 'time', 'Time between scaling decisions', {
      default: 15 * S,
      plan: { scaler: 'lookUs' },
      needs: [{ autoscaling: true }],
      min: 10 * MS,
      spellings: ['evaluate every #|looks every #'],
    }),
    numberOption(
      'stabilizationUs',
      'Stabilization window',
      'time',
      'How long load must stay low before scaling down',
      {
        default: 300 * S,
        plan: { scaler: 'windowUs' },
        needs: [{ autoscaling: true }],
        spellings: ['stabilization window #|window of #|cooldown #'],
      },
    ),
  ],
)
