// Text that the "What happened" panel shows for the load system.

import { boxPlan } from '../../src/design/plan.ts'
import { failedRequest } from '../../src/kit/account/words.ts'
import {
  type AccountEvent,
  type AccountWords,
  canTalk,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  hasLinkBetween,
  milliseconds,
  pluralize,
  type Undoing,
} from '../../src/kit/index.ts'
import { explainOldJobs, measureBacklogs } from './account/backlogs.ts'
import { backupEvents, describeBackupOrder } from './account/backups.ts'
import { describeOutdatedFill } from './account/caches.ts'
import { listConditions } from './account/conditions.ts'
import { describeRedelivery, explainPausedConsumer, explainResumedCache } from './account/duplicates.ts'
import { explainExpiry } from './account/expiry.ts'
import {
  describeActivation,
  describeLeaseExpiry,
  describePromotion,
  describeSuspicion,
  explainRejection,
} from './account/failover.ts'
import { explainFailure, explainLateReplies, identifyFailed, nameFailedFlow } from './account/failures.ts'
import { describeLoadShift } from './account/loadShift.ts'
import { describeBypass, describeEjection, describeUnhealthy } from './account/rotation.ts'
import { describeScaling, describeStartup } from './account/scaling.ts'
import { describeDrop, describeSkip } from './account/skips.ts'
import { findSlowestRequest } from './account/slowest.ts'
import { explainTolerance } from './account/tolerance.ts'
import { findNode, measureWait, type View } from './account/waits.ts'
import { describeMembers, describeRole } from './database/account.ts'
import { hasLease } from './database/status.ts'
import { rules } from './guarantees.ts'
import { describeIncident } from './incidents.ts'
import { INVARIANTS } from './invariants/index.ts'
import { latencyAtUs } from './ledger/histogram.ts'
import { listAppliedFailures } from './ledger/partitions.ts'
import { isKafka, isReplicated } from './parts/roles.ts'
import { describeKafkaRole, explainLostRecords, kafkaEvents } from './stream/account.ts'
import type { LoadSystem } from './system.ts'

/** A database call in a healthy system can take nearly this long. */
const MIN_REPORTED_WAIT_US = 100_000

const REJECTIONS: Readonly<Record<string, string>> = {
  limit: 'rejected requests over the rate limit',
  full: 'rejected requests because the queue was full',
  off: 'rejected requests while stopped',
}

const BREAKER_STEPS: Readonly<Record<string, string>> = {
  open: 'opened the',
  half: 'let probes through the half-open',
  closed: 'closed the',
}

export const account: AccountWords<LoadSystem> = {
  events: {
    ...backupEvents,
    ...kafkaEvents,
    gaveUp: (failure, node, view) => ({
      ...failedRequest(
        `Requests ${failure.why === 'timeout' ? 'timed out' : 'failed'}: ${explainFailure(view, node, failure)}.`,
      ),
      ...nameFailedFlow(view, node, failure.request),
      waitUs: failure.waitUs,
      request: identifyFailed(findNode(view, node), failure.request),
    }),
    drops: describeDrop,
    skips: describeSkip,
    outdated: (_, node, view) => describeOutdatedFill(view, node),
    changesWait: ({ box }, node) => ({
      topic: `changesWait ${box}`,
      subject: node,
      text: `kept the changes that ${box} did not acknowledge, and retried them`,
    }),
    orderedSucceeds: ({ waitUs }, _, view) => ({
      topic: `request at ${view.nowUs - waitUs}`,
      sentUs: view.nowUs - waitUs,
      ...explainPoison(view, view.nowUs - waitUs),
      text: `The request succeeded in ${milliseconds(waitUs)} ms`,
    }),
    orderedFails: (failure, node, view) => ({
      topic: `request at ${view.nowUs - failure.waitUs}`,
      sentUs: view.nowUs - failure.waitUs,
      text: `The request failed after ${milliseconds(failure.waitUs)} ms: ${explainFailure(view, node, failure)}`,
    }),
    timedOut: ({ server }, node, view) =>
      isAtFault(view, node, server)
        ? { subject: server, text: 'did not answer in time', isMinor: true }
        : null,
    again: (_, node) => ({ subject: node, text: 'retried requests', isMinor: true }),
    hedges: (_, node) => ({
      subject: node,
      text: 'sent hedged requests',
      mechanism:
        'A call that has no reply after the hedging delay also goes to another server. That hides a slow server, but not one that fails the call sooner.',
    }),
    refused: ({ why }, node) => ({
      topic: `refused ${why}`,
      subject: node,
      text: REJECTIONS[why] ?? 'rejected requests',
    }),
    expired: ({ waitUs }, node, view) => ({
      subject: node,
      text: 'dropped requests that were past their deadline',
      ...explainExpiry(view, node, waitUs),
      isMinor: true,
    }),
    bypasses: ({ box }, node, view) => describeBypass(view, node, box),
    noBudget: (_, node) => ({ subject: node, text: 'ran out of retry budget' }),
    uncounted: (_, node) => ({
      subject: node,
      text: 'failed open and admitted requests without counting them',
    }),
    breaker: ({ box, state }, node) => ({
      topic: `breaker ${box} ${state}`,
      subject: node,
      text: `${BREAKER_STEPS[state]} circuit breaker for ${box}`,
      ...(state === 'half' && {
        mechanism:
          'A probe is a real request or job, which waits for the call. If the probes fail, the breaker reopens.',
      }),
    }),
    ejected: describeEjection,
    takenOut: ({ server }, node, view) => describeUnhealthy(view, node, server),
    takenBack: ({ server }, node, view) =>
      findNode(view, server).process === 'cache'
        ? {
            topic: `takenBack ${server}`,
            subject: node,
            text: `used ${server} again once it passed health checks`,
          }
        : { subject: server, text: 'passed health checks and rejoined the rotation' },
    visibleAgain: describeRedelivery,
    sessionOver: ({ worker, box }) => ({
      subject: worker,
      text: `dropped out of the consumer group ${box}`,
      mechanism: 'The session timeout counts from its last heartbeat.',
    }),
    assigns: ({ partitions, consumers }, node) => ({
      text:
        consumers === 0
          ? `${node} had no consumer left to assign its partitions to`
          : `${node} rebalanced ${pluralize(partitions, 'partition')} across ${pluralize(consumers, 'consumer')}`,
    }),
    leads: (_, node, { nodes }) =>
      nodes.some(({ id, process }) => id === node && process === 'raftNode')
        ? {
            text: `${node} was elected leader`,
            repeats: (count) => `${pluralize(count, 'more election')} followed`,
          }
        : null,
    'raft steppedDown': ({ why }: { readonly why: string }, node) =>
      why === 'raft quorumLost'
        ? { subject: node, text: 'stepped down as the leader, because no majority had answered' }
        : null,
    'replication fences': describeSuspicion,
    'replication leaseOut': (_, node, view) => describeLeaseExpiry(node, view),
    'replication promotes': describePromotion,
    'replication counts': ({ members }, node, view) => describeActivation(members.split(' '), node, view),
    'replication leaseBack': ({ isPrimary }, node, view) =>
      isPrimary && hasLease(findNode(view, node), view.nowUs)
        ? {
            topic: `leaseBack ${node}`,
            text: `${node} renewed its lease as the primary`,
            mechanism:
              'It cannot serve without a lease, which can expire and also ends whenever the replicas change.',
            isMinor: true,
          }
        : null,
    'replication keeps': ({ members, epoch }, node, view) =>
      describeMembers(view, node, members.split(' '), epoch),
    'replication dropped': (_, node) => ({
      subject: node,
      text: 'discarded writes that the new primary did not have',
      mechanism: 'Any that had been acknowledged are listed as lost writes. The others do not count as lost.',
      isMinor: true,
    }),
    resends({ request, server, previous, isRejected }, node, view) {
      const waitUs = measureWait(view, node, request)
      if (waitUs < MIN_REPORTED_WAIT_US) return null
      return {
        continues: `failover ${server}`,
        subject: boxPlan(findNode(view, node)).box,
        text: `resent calls to ${server}, one of them after ${milliseconds(waitUs)} ms`,
        mechanism: isRejected
          ? `${previous} had rejected that call${isKafka(findNode(view, previous)) ? '' : `, because ${explainRejection(view, previous, server, waitUs)}`}.`
          : `That call had gone to ${previous}, and no reply had arrived.`,
      }
    },
    acquires: (_, node) => ({
      text: `${node} acquired the lease`,
      mechanism:
        'Servers ask for the lease periodically, and get it only once no other holder’s lease is valid.',
    }),
    losesLease: (_, node) => ({ subject: node, text: 'noticed that the lease was lost' }),
    fenced: (_, node) => ({ subject: node, text: 'rejected writes with an outdated fencing token' }),
    knownKey: (_, node) => ({ subject: node, text: 'ignored duplicates by their idempotency keys' }),
    scalesUp: describeScaling,
    scalesDown: describeScaling,
    started: (_, node, view) => describeStartup(view, node),
  },
  conditions: listConditions,
  backlogs: measureBacklogs,
  loadShift: describeLoadShift,
  tolerance: explainTolerance,
  explainHarm(topic, row, view) {
    if (topic.startsWith('slow')) return explainLateReplies(view, topic === 'slow')
    if (topic.startsWith('backlog')) return explainOldJobs(view, topic)
    if (topic === 'duplicateWrites') return explainPausedConsumer(row, view) ?? explainResumedCache(row, view)
    return topic === 'lostWrites' ? explainLostRecords(row, view) : explainViolation(topic, view)
  },
  undoing: describeUndoing,
  runningHarms: ({ truth: { ledger } }) => ({
    staleReads: ledger.staleReads,
    slow: ledger.tally.slow,
    deadLetters: ledger.deadLetters,
  }),
  histogram: { copy: ({ truth }) => [...truth.ledger.tally.latencies], percentileUs: latencyAtUs },
  slowestRequest: findSlowestRequest,
  appliedFailures: ({ truth, nodes }) => listAppliedFailures(truth.ledger.entries, nodes),
  role: (id, view) => describeRole(id, view) ?? describeKafkaRole(id, view),
  order: ({ name, isBroken }, node) =>
    name === 'promote'
      ? `asked to promote ${node}`
      : name === 'ask'
        ? `sent ${isBroken === true ? 'a poison message' : 'one request'}`
        : describeBackupOrder(name, node),
  degradation: describeIncident,
  isCommand: ({ isBroken }) => isBroken === true,
  harms: {
    ...Object.fromEntries(
      Object.entries(INVARIANTS).map(([id, { noun }]) => [id, (n: number) => pluralize(n, noun)]),
    ),
    backlog: (n) => `At least ${pluralize(n, 'job')} waited for more than 5 s`,
    deadLetters: (n) => `${pluralize(n, 'job')} went to the dead-letter queue`,
  },
  arrivalTimers: ['next', 'think'],
  requestFields: { note: 'request', message: 'n' },
}

function describeUndoing(topic: string, { nowUs, broken }: View): Undoing | null {
  const formatShare: Undoing = (count, total) =>
    `${count === total ? 'all' : formatThousands(count)} of those`
  if (topic.startsWith('backlog'))
    return (count, total) =>
      `${total === 1 ? 'it' : formatShare(count, total)} had left the backlog by ${milliseconds(nowUs)} ms`
  return topic === 'lostWrites' && broken?.deletesFirst
    ? (count, total) => `${formatShare(count, total)} turned up later, and no longer count as lost`
    : null
}

function explainPoison({ nodes, interventions }: View, sentUs: number): Pick<AccountEvent, 'mechanism'> {
  const isPoison = interventions.some(
    ({ atUs, do: command }) => atUs === sentUs && command.kind === 'tell' && command.order.isBroken,
  )
  const remark = nodes.some(({ process }) => process === 'worker')
    ? 'and the request does not wait for that'
    : 'and this design has none'
  return isPoison
    ? { mechanism: `A poison message fails only in a worker that consumes a queue, ${remark}.` }
    : {}
}

/** Describes the disabled rules that protect this guarantee. */
function explainViolation(guarantee: string, { broken }: View): string | null {
  const disabled = rules.filter(({ id, breaks }) => breaks === guarantee && broken?.[id])
  return disabled.map(({ help }) => help).join(' ') || null
}

/**
 * True if `server` itself caused the timeout. A timeout propagates up the whole call chain, so a component that is
 * merely waiting for a downstream call is not blamed. Neither is one behind a faulty link, or a database node, which
 * may have answered with a redirect.
 */
function isAtFault(view: View, caller: string, server: string): boolean {
  const call = Object.values(boxPlan(findNode(view, caller)).calls).find(({ to }) => to.includes(server))
  const timeoutUs = call?.timeoutUs ?? 0
  if (haltedStatusOf(faultsDuring(view, view.nowUs - timeoutUs / 2), server) !== null) return true
  const past = faultsDuring(view, view.nowUs - timeoutUs, view.nowUs)
  const isLinkFaulty = past.faults.some(
    ({ command }) => 'links' in command && hasLinkBetween(command.links, caller, server),
  )
  if (isLinkFaulty || !canTalk(past, caller, server)) return false
  const node = findNode(view, server)
  const { calls, hangs } = boxPlan(node)
  if (isReplicated(node)) return hangs
  return hangs || Object.values(calls).every((each) => each.asyncMode)
}
