// The guarantees, and the rules that can be disabled. Every guarantee is an exact invariant, so that it can be checked
// after every event. Targets for averages and percentiles are treated as goals instead, and are drawn as lines in the
// charts.

import { defineGuarantees, defineRules } from '../../src/kit/index.ts'

const SRE = 'Beyer et al. 2016, Site Reliability Engineering, ch. 21 and 22'
const METASTABLE = 'Bronson et al. 2021, Metastable Failures in Distributed Systems'
const SQS = 'Amazon SQS documentation'
const MEMCACHE = 'Nishtala et al. 2013, Scaling Memcache at Facebook'
const HPA = 'Kubernetes documentation, Horizontal Pod Autoscaling'
const ENVOY = 'Envoy documentation'

export const invariants = defineGuarantees([
  {
    id: 'comesBack',
    title: 'Service recovers in time after a fault',
    formal: 'Once all faults are healed, the success rate returns to at least half of its earlier level.',
    paper: METASTABLE,
    fields: ['afterS', 'succeeded', 'sent', 'users'],
    broken: '{afterS} s after the last fault, only {succeeded} of {sent} requests from {users} succeeded',
  },
  {
    id: 'accounted',
    title: 'No request disappears',
    formal:
      'Every request received is queued, in progress, answered or rejected, and is counted exactly once.',
    paper: 'Little 1961',
    fields: ['server', 'received', 'known'],
    broken: '{server} received {received} requests but can account for only {known}',
  },
  {
    id: 'boundKept',
    title: 'Queues stay bounded',
    formal: 'The number of queued requests never exceeds the queue size.',
    paper: SRE,
    fields: ['server', 'queued', 'size'],
    broken: '{server} has {queued} requests queued, but its queue size is {size}',
  },
  {
    id: 'limitKept',
    title: 'Rate limits are enforced',
    formal: 'In any interval, at most burst + rate × duration requests are admitted.',
    paper: ENVOY,
    fields: ['whose', 'excess', 'limit', 'burst'],
    broken: '{whose} exceeded its limit of {limit} req/s (burst {burst}) by {excess}',
  },
  {
    id: 'fresh',
    title: 'Caches never serve invalidated or expired values',
    formal: 'No value is served after its TTL expires or after a newer version invalidates it.',
    paper: MEMCACHE,
    fields: ['server', 'key', 'version', 'latest'],
    broken: '{server} served version {version} of key {key}, which version {latest} had replaced',
  },
  {
    id: 'budgetKept',
    title: 'Retry amplification is bounded',
    formal: 'Retries never exceed the budgeted share of successful calls, plus an initial allowance of 10.',
    paper: SRE,
    fields: ['caller', 'box', 'retries', 'budget'],
    broken: '{caller} sent {retries} retries to {box}, but its budget allowed only {budget}',
  },
  {
    id: 'poolKept',
    title: 'Bulkheads limit concurrent calls',
    formal: 'Active calls to a dependency never exceed its connection pool size.',
    paper: 'Nygard 2018, Release It!, Bulkheads',
    fields: ['caller', 'box', 'active', 'size'],
    broken: '{caller} has {active} active calls to {box}, but its pool size is {size}',
  },
  {
    id: 'probesOnly',
    title: 'A half-open circuit breaker admits only probes',
    formal: 'A half-open circuit breaker admits at most its configured number of probe requests.',
    paper: 'Nygard 2018, Release It!, Circuit Breaker',
    fields: ['caller', 'box', 'probes', 'limit'],
    broken:
      'The half-open circuit breaker in {caller} admitted {probes} calls to {box}; the limit is {limit}',
  },
  {
    id: 'someServe',
    title: 'At least one server stays in rotation',
    formal: 'As long as any server is up, callers have a server to route to.',
    paper: ENVOY,
    fields: ['caller', 'box', 'servers'],
    broken: '{caller} removed all {servers} {box} servers from rotation, although at least one is up',
  },
  {
    id: 'noJobLost',
    title: 'No accepted job is lost',
    formal: 'Every persisted job is queued, in progress, completed or dead-lettered.',
    paper: SQS,
    fields: ['request', 'queue'],
    broken: 'Job {request} was never completed, and neither {queue} nor any worker has it',
  },
  {
    id: 'onceEnough',
    title: 'A job takes effect once',
    formal: 'A store applies each job only once, however often it is delivered.',
    paper: 'Helland 2012, Idempotence Is Not a Medical Condition',
    fields: ['request', 'server'],
    broken: '{server} applied job {request} twice',
  },
  {
    id: 'steady',
    title: 'The autoscaler does not flap',
    formal: 'After scaling up, the autoscaler does not scale down within the stabilization window.',
    paper: HPA,
    fields: ['scaler', 'before', 'servers', 'afterS'],
    broken: '{scaler} scaled up to {before} servers and back down to {servers} within {afterS} s',
  },
])

export const rules = defineRules([
  {
    id: 'retriesFreely',
    title: 'Retries without a budget',
    help: 'Callers use all of their attempts, even when every request is failing.',
    breaks: 'budgetKept',
    paper: METASTABLE,
  },
  {
    id: 'servesExpired',
    title: 'Processes expired requests',
    help: 'Servers ignore deadlines and process requests whose callers have already timed out.',
    breaks: 'comesBack',
    paper: SRE,
  },
  {
    id: 'unbounded',
    title: 'Uses unbounded queues',
    help: 'Servers ignore their queue size, so latency grows without limit under overload.',
    breaks: 'boundKept',
    paper: SRE,
  },
  {
    id: 'dropsSilently',
    title: 'Drops requests silently',
    help: 'When the queue is full, requests are discarded without an error response.',
    breaks: 'accounted',
    paper: 'Little 1961',
  },
  {
    id: 'fixedWindow',
    title: 'Uses fixed windows for all rate limits',
    help: 'Every limiter resets its count each second, so twice the limit can pass around a window boundary.',
    breaks: 'limitKept',
    paper: ENVOY,
  },
  {
    id: 'fillsBlindly',
    title: 'Fills the cache without a version check',
    help: 'The cache stores every response, even if the key was overwritten while the response was in flight.',
    breaks: 'fresh',
    paper: MEMCACHE,
  },
  {
    id: 'coldStart',
    title: 'Discards late cache fills',
    help: 'The cache ignores responses that arrive after its timeout. A cold cache then overloads the store and never warms up.',
    breaks: 'comesBack',
    paper: METASTABLE,
  },
  {
    id: 'countsLocally',
    title: 'Enforces shared rate limits locally',
    help: 'Gateways skip the shared counter, so each one admits the full limit.',
    breaks: 'limitKept',
    paper: 'Envoy documentation, global rate limiting',
  },
  {
    id: 'onePool',
    title: 'Runs without bulkheads',
    help: 'Pool sizes are ignored, so one hung dependency can block all of its caller’s threads.',
    breaks: 'poolKept',
    paper: 'Nygard 2018, Release It!, Bulkheads',
  },
  {
    id: 'opensWide',
    title: 'Admits all traffic when half-open',
    help: 'A half-open circuit breaker admits every request instead of a few probes.',
    breaks: 'probesOnly',
    paper: 'Nygard 2018, Release It!, Circuit Breaker',
  },
  {
    id: 'trustsChecks',
    title: 'Runs without a panic threshold',
    help: 'If every server fails its health checks, none gets traffic, even if they are merely busy.',
    breaks: 'someServe',
    paper: ENVOY,
  },
  {
    id: 'deletesFirst',
    title: 'Deletes jobs before processing them',
    help: 'A worker deletes a job on receipt. If the job then fails or the worker crashes, the job is lost.',
    breaks: 'noJobLost',
    paper: SQS,
  },
  {
    id: 'noJobKey',
    title: 'Ignores idempotency keys',
    help: 'Stores do not deduplicate jobs, so a redelivered or retried job takes effect twice.',
    breaks: 'onceEnough',
    paper: 'Helland 2012, Idempotence Is Not a Medical Condition',
  },
  {
    id: 'noWindow',
    title: 'Scales down without a stabilization window',
    help: 'The autoscaler stops servers as soon as the load drops, so they are missing if it comes back.',
    breaks: 'steady',
    paper: HPA,
  },
])
