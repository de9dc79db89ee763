// The options for the users component and for servers.

import { MS } from '../../kit/util/time.ts'
import type { Kind } from '../kinds.ts'
import { choiceOption, FROM_ONE, forKinds, numberOption, switchOption } from './spec.ts'

/** Higher rates take too long to simulate. */
export const MAX_RATE = 20_000
export const LARGE_COUNT_BOUNDS = { min: 1, max: 100_000, isSliced: true } as const
export const SERVER_KINDS: readonly Kind[] = ['balancer', 'service', 'cache', 'store', 'cdn', 'limiter']
const KINDS_WITH_WORKERS: readonly Kind[] = ['service', 'store']

/**
 * Converts a median to the mean of an exponential distribution, whose median is ln 2 times its mean. Two significant
 * digits are enough for an estimate.
 */
const toMeanUs = (medianUs: number): number => Number((medianUs / Math.LN2).toPrecision(2))

export const USERS_OPTIONS = forKinds(
  ['users'],
  [
    numberOption(
      'rate',
      'Request rate',
      'rate',
      '#|rate #|load #|traffic #|peak #|throughput #',
      'Open-loop request rate',
      {
        max: MAX_RATE,
        isSliced: true,
        basicFor: ['users'],
      },
    ),
    numberOption(
      'writes',
      'Writes',
      'share',
      '# writes|write ratio #',
      'Share of requests that write their key',
      {
        derived: ['# reads|read ratio #', (reads) => Number((1 - reads).toFixed(12))],
        basicFor: ['users'],
      },
    ),
    numberOption(
      'keys',
      'Keys',
      'count',
      '# keys|# distinct keys|# unique keys|keyspace #|# items',
      'Distinct keys, with Zipf popularity',
      {
        ...LARGE_COUNT_BOUNDS,
        zero: ['none', 'no keys'],
        basicFor: ['users'],
      },
    ),
    choiceOption('arrivals', 'Arrivals', [
      ['random', 'Poisson', 'poisson|poisson arrivals', 'Independent random arrivals'],
      [
        'even',
        'Evenly spaced',
        'evenly spaced|evenly|constant rate|steady',
        'A fixed interval between requests',
      ],
    ]),
    numberOption(
      'concurrentUsers',
      'Concurrent users',
      'count',
      '# concurrent users|# people|# concurrent|concurrency #|# virtual users|# connections|# concurrent connections',
      'Closed-loop users, who each wait for a response. They replace the default rate',
      { ...FROM_ONE, isSliced: true, zero: ['none', 'open loop'] },
    ),
    numberOption(
      'thinkUs',
      'Think time',
      'time',
      'think time #|think #',
      'Mean pause between a closed-loop user’s requests',
    ),
    numberOption(
      'fanOut',
      'Fan-out',
      'count',
      'fan-out #|# jobs each|fanout #|# jobs per request',
      'Jobs that each request adds to a queue',
      {
        min: 1,
        max: 100_000,
      },
    ),
    numberOption(
      'distinctUsers',
      'Distinct users',
      'count',
      '# distinct users|from # users|# unique users',
      'Users that per-user rate limits tell apart',
      {
        ...LARGE_COUNT_BOUNDS,
        zero: ['none', 'anonymous'],
      },
    ),
  ],
)

export const SERVER_OPTIONS = forKinds(SERVER_KINDS, [
  numberOption(
    'workers',
    'Workers',
    'count',
    '# workers|# cores|# cpus|# vcpus|concurrency #',
    'Requests that one server processes at once',
    {
      ...FROM_ONE,
      // A third-party service is scaled by its provider, so assume ample workers.
      bare: ['external|third party|3rd party', 1_000],
      kinds: KINDS_WITH_WORKERS,
      basicFor: ['service'],
    },
  ),
  numberOption(
    'serviceUs',
    'Service time',
    'time',
    '#|service time #|latency #|processing time #|response time #|mean #|avg #|avg latency #|takes #|# per request|# per query|# per job|# per message',
    'Mean time that a request occupies a worker',
    {
      min: 1,
      kinds: KINDS_WITH_WORKERS,
      basicFor: ['service'],
      derived: ['p50 #|median #|p50 latency #|median latency #', toMeanUs, 'assumed'],
    },
  ),
  numberOption(
    'errors',
    'Error rate',
    'share',
    '# errors|# error rate|# failures|# failure rate',
    'Share of requests that fail at once',
    {
      kinds: ['service'],
    },
  ),
  numberOption(
    'latencyUs',
    'Latency',
    'time',
    'latency #|response time #|overhead #|avg latency #',
    'Time that a balancer, cache, CDN or limiter adds to every request, whatever the load',
    { kinds: SERVER_KINDS.filter((kind) => !KINDS_WITH_WORKERS.includes(kind)) },
  ),
  numberOption(
    'capacity',
    'Capacity',
    'rate',
    'capacity #|#|cap #|handles #|throughput #|# per server|# per instance|# per node|# per pod|# per shard',
    'Throughput of one server. It replaces the service time',
    {
      min: 0.001,
      kinds: KINDS_WITH_WORKERS,
    },
  ),
  choiceOption(
    'distribution',
    'Service time distribution',
    [
      [
        'exponential',
        'Exponential',
        'exponential service time',
        'Some requests take much longer than the mean',
      ],
      [
        'constant',
        'Constant',
        'constant service time|always the same|constant|deterministic',
        'Every request takes the mean',
      ],
    ],
    { kinds: KINDS_WITH_WORKERS },
  ),
  numberOption(
    'resampled',
    'Resampled attempts',
    'share',
    '# resampled|# resampled attempts|# luck',
    'Share of attempts with a fresh service time. Otherwise a slow request is slow on retry too',
    {
      kinds: KINDS_WITH_WORKERS,
    },
  ),
  numberOption(
    'threads',
    'Threads',
    'count',
    '# threads|max concurrency #|concurrency limit #|max # connections|thread pool #',
    'Concurrency limit, including requests blocked on a call',
    {
      ...FROM_ONE,
      zero: ['unlimited', 'unlimited threads'],
    },
  ),
  numberOption(
    'queueSize',
    'Queue size',
    'count',
    'queue size #|# places|queue #|backlog #|queue length #|queue depth #',
    'Requests that can wait. More are rejected',
    {
      max: 1_000_000,
    },
  ),
  choiceOption('queueOrder', 'Queue order', [
    ['oldest', 'FIFO', 'fifo|oldest first', 'Serves the oldest request first'],
    ['newest', 'LIFO', 'lifo|newest first', 'Serves the newest request first'],
  ]),
])

export const LIMIT_OPTIONS = forKinds(SERVER_KINDS, [
  numberOption(
    'rateLimit',
    'Rate limit',
    'rate',
    'rate limit #|at most #|limit #|max #|#|rate #|throttle #|rate limited #|rate limiter #',
    'Requests that one server admits',
    {
      min: 0.001,
      zero: ['unlimited', 'no rate limit'],
      basicFor: ['limiter'],
    },
  ),
  numberOption(
    'burst',
    'Burst size',
    'count',
    'burst #|bursts of #|burst size #|bucket size #',
    'Requests admitted at once above the rate',
    {
      ...FROM_ONE,
      basicFor: ['limiter'],
    },
  ),
  switchOption(
    'perUser',
    'Per user',
    ['per user|for each user|per client|per ip|per api key', 'for all users'],
    'Each user has a separate limit',
    {
      basicFor: ['limiter'],
    },
  ),
  choiceOption(
    'algorithm',
    'Algorithm',
    [
      ['bucket', 'Token bucket', 'token bucket', 'As in Envoy'],
      ['gcra', 'GCRA', 'gcra|cell rate', 'The generic cell rate algorithm'],
      ['leaky', 'Leaky bucket', 'leaky bucket', 'Delays bursts, as in nginx'],
      ['fixed', 'Fixed window', 'fixed window', 'Counts requests per clock second'],
      [
        'sliding',
        'Sliding window',
        'sliding window|sliding window counter',
        'Also weighs in the previous window',
      ],
      ['log', 'Sliding log', 'sliding log|sliding window log', 'Tracks every request of the last second'],
    ],
    { basicFor: ['limiter'] },
  ),
  numberOption(
    'undelayed',
    'Undelayed burst',
    'count',
    '# undelayed',
    'Burst requests that a leaky bucket does not delay. `no delay` admits all at once',
    {
      bare: ['no delay|nodelay', 1_000_000_000],
    },
  ),
])

export const SCALING_OPTIONS = forKinds(
  ['service'],
  [
    switchOption(
      'autoscaling',
      'Autoscaling',
      ['autoscaling'],
      'Starts and stops servers to follow the load',
      { since: 3 },
    ),
    numberOption(
      'minServers',
      'Autoscale from',
      'count',
      'autoscale from #|scales from #|min #|min # servers|min # instances|min # replicas',
      'Minimum and initial number of servers. The component’s count is the maximum',
      {
        min: 1,
        max: 198,
        isSliced: true,
        bare: ['autoscale|autoscaling|autoscaled|auto scaling|auto scale|asg|hpa', 1],
      },
    ),
    numberOption(
      'targetUtilization',
      'Target utilization',
      'share',
      'target utilization #|target #|target cpu #|cpu #',
      'Utilization that the autoscaler aims for',
      { min: 0.01 },
    ),
    numberOption(
      'startupUs',
      'Startup time',
      'time',
      'startup time #|starts in #|startup #|cold start #|boot time #',
      'Time until a new server takes traffic',
    ),
    numberOption(
      'scaleIntervalUs',
      'Evaluation interval',
      'time',
      'evaluate every #|looks every #',
      'Time between scaling decisions',
      { min: 10 * MS },
    ),
    numberOption(
      'stabilizationUs',
      'Stabilization window',
      'time',
      'stabilization window #|window of #|cooldown #',
      'How long load must stay low before scaling down',
    ),
  ],
)
