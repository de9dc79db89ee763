// The options of calls: how a caller picks a server, and how the caller protects itself from a slow or failing server.

import { MS, S } from '../../kit/util/time.ts'
import { listKinds } from '../kinds.ts'
import { SERVER_KINDS } from './servers.ts'
import {
  CONCURRENCY_BOUNDS,
  choiceOption,
  FROM_ONE,
  forKinds,
  numberOption,
  type OptionSpec,
  switchOption,
} from './spec.ts'

const CALLERS = ['users', ...SERVER_KINDS] as const
/** Kafka's default `auto.commit.interval.ms`. */
export const COMMIT_US = 5 * S

export const ROUTING_OPTIONS: readonly OptionSpec[] = forKinds(CALLERS, [
  choiceOption(
    'routing',
    'Routing',
    [
      ['turns', 'Round robin', 'Each server in turn', 'round robin|by turns|rr|roundrobin'],
      ['random', 'Random', 'A random server', 'random'],
      [
        'two',
        'Power of two choices',
        'The less busy of two random servers',
        'power of two choices|two choices|p2c|power of two',
      ],
      [
        'least',
        'Least connections',
        'The server with the fewest open calls',
        'least connections|least busy|least conn|leastconn|least requests|least loaded|least outstanding requests',
      ],
      [
        'key',
        'Hash by key',
        'A key stays on one server. The default for calls to databases and caches',
        'hash by key|by key|hash|hashing|consistent hashing|consistent hash|key hash',
      ],
    ],
    { isNamedByTitle: true, plan: { call: 'choose' }, isLive: true, basicFor: ['balancer'] },
  ),
  switchOption(
    'autoHealthChecks',
    'Automatic health checks',
    'Without an interval, checks the calls that can fail over: to or from a balancer, between regions, or past a cache',
    { needs: [{ healthCheckUs: false }], situation: 'affectedCall', default: true },
  ),
  numberOption(
    'healthCheckUs',
    'Health check interval',
    'time',
    'Time between health checks, and their timeout',
    {
      default: 0,
      plan: { call: 'checkUs' },
      isLive: true,
      min: MS,
      zero: 'none',
      basicFor: ['balancer'],
      spellings: [
        'health check every #|checks every #|healthcheck #|health check interval #',
        'no health checks',
      ],
      bare: ['health checks|healthcheck|health checked', 1_000 * MS],
    },
  ),
  numberOption(
    'unhealthyThreshold',
    'Unhealthy threshold',
    'count',
    'Consecutive failed checks that mark a server unhealthy',
    {
      ...FROM_ONE,
      default: 3,
      plan: { call: 'fall' },
      isLive: true,
      needs: [{ healthCheckUs: true }],
      isShownWithNeeds: true,
      spellings: ['unhealthy after # checks|# failed checks|unhealthy threshold #|fall #'],
    },
  ),
  numberOption(
    'healthyThreshold',
    'Healthy threshold',
    'count',
    'Consecutive passed checks that mark it healthy again',
    {
      ...FROM_ONE,
      default: 2,
      plan: { call: 'rise' },
      isLive: true,
      needs: [{ healthCheckUs: true }],
      spellings: ['healthy after # checks|# good checks|healthy threshold #|rise #'],
    },
  ),
  numberOption('ejectAfter', 'Outlier ejection', 'count', 'Consecutive errors that eject a server', {
    ...FROM_ONE,
    default: 0,
    plan: { call: 'ejectAfter' },
    isLive: true,
    zero: 'none',
    spellings: ['eject after # errors|out after # errors|eject after #', 'no outlier ejection'],
    bare: ['outlier ejection|outlier detection', 5],
  }),
  numberOption('ejectUs', 'Ejection time', 'time', 'Base ejection time, multiplied by recent ejections', {
    name: 'ejection-time',
    default: 30 * S,
    plan: { call: 'ejectUs' },
    isLive: true,
    needs: [{ ejectAfter: true }],
    isShownWithNeeds: true,
    spellings: ['eject for #|out for #|ejection time #'],
  }),
  numberOption(
    'panicThreshold',
    'Panic threshold',
    'share',
    'Healthy share below which all servers get traffic',
    {
      default: 0.5,
      plan: { call: 'panic' },
      isLive: true,
      needs: [{ healthCheckUs: true }, { ejectAfter: true }],
      isShownWithNeeds: true,
      spellings: ['panic threshold #|panic below #'],
    },
  ),
  switchOption(
    'panicMode',
    'Panic mode',
    'Uses Envoy’s panic threshold of 50% for calls to one component in one region',
    {
      needs: [{ panicThreshold: false, healthCheckUs: true }],
      situation: 'affectedCall',
    },
  ),
]).map((spec) => ({ situation: 'calls', ...spec }))

const BASIC = { basicFor: CALLERS }

export const CALL_OPTIONS = forKinds(CALLERS, [
  numberOption('timeoutUs', 'Timeout', 'time', 'Timeout per attempt', {
    ...BASIC,
    default: S,
    plan: { call: 'timeoutUs' },
    isLive: true,
    min: MS,
    spellings: ['timeout #|# timeout|time out #|request timeout #|deadline #'],
  }),
  numberOption('retries', 'Retries', 'count', 'Attempts after the first', {
    ...BASIC,
    default: 0,
    plan: { call: 'tries' },
    toPlanValue: (retries) => Number(retries) + 1,
    isLive: true,
    max: 99,
    zero: 'none',
    spellings: ['# retries|max # retries|retry # times|retry x #|up to # retries', 'no retries'],
    bare: ['retries', 2],
    derived: ['# tries|# attempts|max # attempts', (attempts) => attempts - 1],
  }),
  numberOption('backoffUs', 'Backoff', 'time', 'Delay before the first retry. It doubles with each retry', {
    default: 0,
    plan: { call: 'backoffUs' },
    isLive: true,
    needs: [{ retries: true }],
    isShownWithNeeds: true,
    zero: 'none',
    spellings: ['backoff #|exponential backoff #|exp backoff #', 'no backoff'],
    bare: ['backoff|exponential backoff|exp backoff', 100 * MS],
  }),
  switchOption('jitter', 'Jitter', 'Randomizes the backoff', {
    default: true,
    plan: { call: 'jitter' },
    isLive: true,
    needs: [{ retries: true, backoffUs: true }],
    isShownWithNeeds: true,
    spellings: ['jitter|full jitter'],
  }),
  numberOption(
    'retryBudget',
    'Retry budget',
    'share',
    'Retries and hedges earned per successful call. Without a budget, all of them are sent',
    {
      plan: { call: 'budget' },
      isLive: true,
      needs: [{ retries: true }, { hedgeUs: true }],
      isShownWithNeeds: true,
      spellings: ['retry budget #|budget #'],
    },
  ),
  numberOption(
    'share',
    'Share of requests',
    'share',
    'Share of requests that make this call. Behind a balancer, the target’s weight',
    { default: 1, plan: { call: 'share' }, spellings: ['# of requests|#|# of traffic|weight #'] },
  ),
  choiceOption(
    'operations',
    'Operations',
    [
      ['all', 'Reads and writes', 'Every request makes this call', 'reads and writes|read write'],
      ['reads', 'Reads only', 'Writes skip this call', 'reads only|only reads'],
      ['writes', 'Writes only', 'Reads skip this call', 'writes only|only writes'],
    ],
    { situation: 'requestCall' },
  ),
  switchOption('optional', 'Optional', 'The request succeeds even if this call fails', {
    ...BASIC,
    plan: { call: 'optional' },
    situation: 'awaitedCall',
    spellings: ['optional|best effort|fail open|non-critical', 'required'],
  }),
  switchOption(
    'sharedLimit',
    'Shared rate limit',
    'The callee is a database that counts the rate limit for all calling servers',
    {
      plan: { call: 'counts' },
      needs: [{ rateLimit: true }],
      spellings: ['shared rate limit|counts for all'],
    },
  ),
  switchOption(
    'leaseOnly',
    'Lease only',
    'The callee is a database that stores the lease for the caller’s leader election. Requests skip it',
    { spellings: ['lease only|lease|lock|locks'] },
  ),
  switchOption(
    'deadlinePropagation',
    'Deadline propagation',
    'The callee drops requests that the caller has given up on',
    {
      default: true,
      plan: { call: 'deadline' },
      isLive: true,
      spellings: ['deadline propagation', 'no deadline propagation|tells no deadline'],
    },
  ),
  numberOption('poolSize', 'Connection pool', 'count', 'Open calls per calling server. More are rejected', {
    ...CONCURRENCY_BOUNDS,
    default: 0,
    plan: { call: 'pool' },
    isLive: true,
    zero: 'unlimited',
    spellings: ['pool size #|pool of #|pool #|connection pool #|bulkhead #|# connections', 'unlimited pool'],
  }),
  numberOption('hedgeUs', 'Hedge after', 'time', 'Delay before the request is also sent to another server', {
    name: 'hedge-after',
    default: 0,
    plan: { call: 'hedgeUs' },
    isLive: true,
    min: MS,
    zero: 'none',
    spellings: ['hedge after #|hedging #|hedged #|hedged requests #', 'no hedging'],
  }),
  numberOption('breakerThreshold', 'Circuit breaker', 'share', 'Failure rate that opens the breaker', {
    default: 0,
    plan: { call: 'breakAt' },
    isLive: true,
    zero: 'none',
    spellings: ['circuit breaker at #|breaker at #', 'no circuit breaker'],
    bare: ['circuit breaker|breaker', 0.5],
  }),
  numberOption('breakerWindow', 'Breaker window', 'count', 'Calls over which the failure rate is measured', {
    ...FROM_ONE,
    default: 100,
    plan: { call: 'breakOf' },
    isLive: true,
    needs: [{ breakerThreshold: true }],
    isShownWithNeeds: true,
    spellings: ['breaker window #|breaker of #'],
  }),
  numberOption('breakerOpenUs', 'Breaker open time', 'time', 'Time until an open breaker becomes half-open', {
    default: 10 * S,
    plan: { call: 'openUs' },
    isLive: true,
    needs: [{ breakerThreshold: true }],
    isShownWithNeeds: true,
    spellings: ['half-open after #|tries again after #'],
  }),
  numberOption('breakerProbes', 'Breaker probes', 'count', 'Calls allowed while the breaker is half-open', {
    ...FROM_ONE,
    default: 10,
    plan: { call: 'probes' },
    needs: [{ breakerThreshold: true }],
    spellings: ['# probes'],
  }),
  switchOption(
    'breakerPerServer',
    'Breaker per server',
    'One circuit breaker for each server of the callee',
    {
      plan: { call: 'breakEach' },
      isLive: true,
      needs: [{ breakerThreshold: true }],
      spellings: ['breaker per server|a breaker each', 'one breaker'],
    },
  ),
])

export const CONSUMER_OPTIONS = forKinds(listKinds('queue'), [
  numberOption('commitUs', 'Commit interval', 'time', 'How often a log’s consumer commits its offsets', {
    name: 'commit-interval',
    situation: 'eventLog',
    default: COMMIT_US,
    min: MS,
    spellings: ['commit every #|commit interval #'],
  }),
  numberOption(
    'extendUs',
    'Visibility extension',
    'time',
    'How often a queue’s consumer extends the visibility timeout',
    {
      name: 'extend-interval',
      situation: 'jobQueue',
      default: 0,
      plan: { take: 'extendUs' },
      min: MS,
      zero: 'none',
      spellings: ['extend every #', 'no extension'],
    },
  ),
])
