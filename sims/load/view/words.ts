// Message templates for notes, failure reasons, timers and requests.

import { defineWords, milliseconds, noteReader, type Operation } from '../../../src/kit/index.ts'
import { withProtocolWords } from '../model/databases/protocols.ts'
import { kafkaNotes } from '../model/kafka/kafka.ts'
import { REASONS } from '../model/requests/failureWords.ts'
import type { LoadSystem } from '../system.ts'

export const notes = {
  ...kafkaNotes,
  'refused(request, why)': '{node} rejects request {request}: {why:reason}',
  'delayed(request, waitUs)': '{node} admits request {request} but delays it by {waitUs:ms}',
  'skips(request, box)': '{node} goes on with request {request} without its optional call to {box}',
  'uncounted(request, why)':
    '{node} fails open and admits request {request} without counting it: {why:reason}',
  'hit(request, key, version)': 'Cache hit: {node} serves key {key} for request {request}',
  'miss(request, key, cause)': 'Cache miss for request {request}: {cause:reason}. {node} fetches key {key}',
  'lookupMiss(request, key, cause)':
    'Cache miss for key {key} of request {request} at {node}: {cause:reason}',
  'bypasses(request, box)': '{box} is unavailable, so {node} sends request {request} to the origin',
  'joins(request, key)': '{node} is already fetching key {key}, so request {request} waits for that result',
  'refreshes(request, key)': 'Key {key} expires soon, so {node} refreshes it early for request {request}',
  'fillsLate(request, key)':
    'The response to request {request} arrives late, but {node} still tries to cache key {key}',
  'outdated(key, version, latest)':
    '{node} discards version {version} of key {key}, because it has seen version {latest}',
  'keepsOld(key, version, latest)':
    '{node} caches stale version {version} of key {key}, although it has seen version {latest}',
  'writes(key, version)': '{node} writes version {version} of key {key}',
  'invalidates(key, version)': '{node} invalidates key {key} after a write',
  'expired(request, waitUs)':
    '{node} drops request {request}: its deadline passed during {waitUs:ms} in the queue',
  'tooLate(request)': '{node} is no longer waiting for this response to request {request}',
  'timedOut(request, server, attempt)':
    '{node} times out waiting for {server} on attempt {attempt} of request {request}',
  'again(request, server, attempt)': '{node} retries request {request} on {server} (attempt {attempt})',
  'hedges(request, server, attempt)':
    '{node} has no reply to request {request} yet, and also sends it to {server} (hedged request)',
  'gaveUp(request, why, waitUs)': 'Request {request} fails after {waitUs:ms}: {why:reason}',
  'orderedSucceeds(request, waitUs)':
    'Request {request}, which was sent manually, succeeds after {waitUs:ms}',
  'orderedFails(request, why, waitUs)': 'Request {request} was sent manually',
  'drops(request, box, why)':
    '{node} drops its asynchronous call to {box} for request {request}: {why:reason}',
  'asyncReply(request, server)':
    '{server} has answered the asynchronous call of {node} for request {request}',
  'changesWait(box)': '{node} could not deliver a captured change to {box}, and will retry',
  'noBudget(box)': '{node} does not retry: its retry budget for {box} is exhausted',
  'breaker(box, state)': 'For calls from {node} to {box}, {state:reason}',
  'ejected(server, errors, ejectUs)':
    '{node} ejects {server} for {ejectUs:ms} after it fails {errors:times} in a row',
  'takenOut(server, checks)':
    '{node} marks {server} unhealthy after it fails its health check {checks:times}',
  'takenBack(server, checks)':
    '{node} marks {server} healthy after it passes its health check {checks:times}',
  'usable(usable, servers)': '{node} now routes to {usable} of {servers:servers}',
  'usableSample(usable, servers)': '{node} now routes to {usable} of the {servers} simulated servers',
  'deleted(request, worker)': '{worker} completed job {request}, so {node} deletes it',
  'deletedBefore(request, worker)': '{worker} completed job {request}, which {node} had already removed',
  'givenAgain(request, worker, attempt)': '{node} redelivers job {request} to {worker} (attempt {attempt})',
  'visibleAgain(request, worker, attempt)':
    '{worker} did not finish job {request} within the visibility timeout, so {node} makes it visible again',
  'requeued(request, worker, attempt)':
    'The connection of {worker} has closed, so {node} requeues job {request}',
  'setAside(request, attempts)': '{node} dead-letters job {request} after delivering it {attempts:times}',
  'knownJob(request)': '{node} recognizes the idempotency key of job {request} and ignores the duplicate',
  'knownKey(request)': '{node} recognizes the idempotency key of request {request} and ignores the duplicate',
  'submits(request)': '{node} has processed request {request} and passes it to the replication protocol',
  'commits(request)': '{node} acknowledges the write of request {request}',
  'committed(request, server)': '{node} receives the acknowledgement of request {request} from {server}',
  'reads(request, key, version)': '{node} serves version {version} of key {key} for request {request}',
  'accesses(request, access)': 'For request {request}, {node} {access}',
  'generates(request, id)': '{node} generates id {id} for request {request}',
  'declines(request)': '{node} declines request {request}',
  'conflicts(request, attempt)':
    'Request {request} conflicts with another, so {node} starts attempt {attempt}',
  'notifies(request)': '{node} notifies the user of request {request}',
  'leads(term)': '{node} takes the lead and accepts requests',
  'redirects(request)': '{node} is not the primary or leader, so it turns request {request} away',
  'switches(server)': '{node} switches to the new primary or leader, {server}',
  'resends(request, server, previous, isRejected)': '{node} sends request {request} to {server} instead',
  'snapshots(rows, position)': '{node} stores a snapshot of {rows:rows}, at log position {position}',
  'archives(position)': '{node} archives the log up to position {position}',
  keepsBackup: '{node} refuses a snapshot of a database that has lost its data, and keeps the older backup',
  dropsTable: '{node} applies DROP TABLE, which removes every row',
  'ignoresDrop(why)': '{node} does not run the delete itself: {why:reason}',
  'restoreStarts(rows, writes)':
    '{node} starts to restore {rows:rows} and replay {writes:writes} from the archive',
  'ignoresRestore(obstacle)': '{node} does not start a restore: {obstacle:reason}',
  goesOffline: '{node} takes the table offline for a restore',
  loadsBackup: '{node} brings the restored table online',
  restoreEnds: '{node} has completed the restore',
  'acquires(token, servers)': '{node} acquires the lease with token {token}',
  losesLease: '{node} no longer holds the lease, so it stands by',
  'fenced(request, token, highest)':
    '{node} rejects the write of request {request}: its token {token} is older than token {highest}',
  'rebalances(box, worker)': '{worker} joins consumer group {box}, so {node} starts a rebalance',
  'assigns(box, consumers, partitions, generation)':
    'The rebalance completes: {node} assigns {partitions:partitions} to {consumers:consumers} in {box}',
  'assignsSample(box, generation)':
    'The rebalance completes: {node} assigns its partitions to the consumers in {box}',
  'sessionOver(worker, box, sessionUs)':
    '{node} removes {worker} from consumer group {box} after {sessionUs:ms} without a heartbeat',
  'polledTooLate(queue)': '{node} exceeds the maximum poll interval and loses its partitions of {queue}',
  'scalesUp(before, servers, desired)':
    '{node} scales up from {before} to {servers:servers}; utilization calls for {desired}',
  'scalesDown(before, servers, desired)':
    '{node} scales down from {before} to {servers:servers}; utilization calls for {desired}',
  'starts(startUs)': '{node} is starting and will be ready in {startUs:ms}',
  started: '{node} is ready for traffic',
  stops: '{node} is draining: it finishes its active requests before it stops',
}

const ownWords = defineWords({
  notes,
  reasons: {
    ...REASONS,
    absent: 'the key is not cached',
    stale: 'the entry has expired',
    written: 'a write invalidated the entry',
    longTail: 'the cache is at its configured hit rate',
    half: 'the circuit breaker is half-open',
    closed: 'the circuit breaker is closed',
  },
  rules: {
    noBudget: 'retry budget',
    expired: 'deadline propagation',
    ejected: 'outlier ejection',
    breaker: 'circuit breaker',
    visibleAgain: 'visibility timeout',
    requeued: 'automatic requeueing',
    setAside: 'dead-letter queue',
    knownJob: 'idempotency key',
    rebalances: 'rebalance',
    sessionOver: 'session timeout',
    polledTooLate: 'poll interval',
  },
  timers: {
    next: 'A user sends a request',
    delay: 'A delayed request continues',
    save: 'The cache flushes its dirty entries',
    changes: '{node} saves its change data capture position and retries failed deliveries',
    again: 'A backoff or hedging delay ends',
    delivery: '{node} retries or drops unacknowledged messages',
    persist: '{node} saves its data to disk',
    snapshot: 'A snapshot is due',
    archive: '{node} asks for new log entries to archive',
    backupRetry: '{node} continues its pending snapshots and restores',
    think: 'A user’s think time ends',
    look: 'The autoscaler measures utilization',
    decide: 'The autoscaler decides without the missing measurements',
    power: 'The server finishes starting or draining',
    group: 'The log checks its consumer groups for timeouts',
    metadata: '{node} checks for overdue calls to Kafka',
    replicate: '{node} sends new records to its followers',
    'kafka heartbeat': '{node} sends a heartbeat',
    'kafka sessions': '{node} checks for expired broker sessions',
    poll: 'The worker polls for jobs',
    renew: '{node} tries to acquire or renew the lease',
    crowd: '{node} serves the requests whose turn has come, and updates its load',
    partition: 'A partition is ready for its next sampled record',
    work: '{node} finishes its work on a request',
    check: '{node} runs its health checks',
  },
})

export const words = withProtocolWords(ownWords)

export const { readNote } = noteReader<LoadSystem['notes']>(words)

export function operation({ value, outcome, result }: Operation): {
  readonly label: string
  readonly answer: string
} {
  if (outcome === 'pending') return { label: `request ${value}`, answer: 'no response yet' }
  if (outcome === 'ok') return { label: `request ${value}`, answer: `${milliseconds(Number(result))} ms` }
  return { label: `request ${value}`, answer: REASONS[String(result)] ?? 'failed' }
}
