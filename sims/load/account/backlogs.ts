// Measures the work that waits in queues, logs and change feeds, and explains why its consumers are behind.

import { boxPlan, queuePlan } from '../../../src/design/plan.ts'
import { type Backlog, OLD_JOB_US } from '../../../src/kit/account/words.ts'
import {
  type Condition,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  isSlow,
  listNodes,
} from '../../../src/kit/index.ts'
import { type GroupLag, groupLagsOf } from '../backlog/lag.ts'
import { explainShortage, isBusy } from '../backlog/shortage.ts'
import {
  backlogTopicOf,
  countInProgress,
  countUnfinished,
  describeAbsence,
  isPoisoned,
  listStalls,
  listSubscriptions,
  type Stall,
  type Subscription,
} from '../backlog/stalls.ts'
import { describeRejections } from '../ledger/deadLetterCause.ts'
import { downstreamOf, listAwaited } from '../ledger/design.ts'
import { countUndelivered } from '../parts/asyncCalls.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import { isWriteBack } from '../parts/roles.ts'
import { POLL_US } from '../protocol/queue/messages.ts'
import { inTense, listOutages } from '../stream/outages.ts'
import { clusterOf } from '../stream/status.ts'
import type { NodeView } from '../system.ts'
import { explainError } from './failures.ts'
import { type Hop, listHops } from './openCalls.ts'
import { explainTimeout, LONG_QUEUE, OVERDUE_US, type View } from './waits.ts'

/** A healthy consumer can be this far behind, so at a high rate a long queue is normal. */
const NORMAL_LAG_US = 250_000
const RECENT_FAILURE_US = 500_000
const MIN_NOTABLE_SHARE = 0.2

export function measureBacklogs(view: View): readonly Backlog[] {
  return [
    ...listSubscriptions(view.nodes).flatMap((each) => measure(view, each) ?? []),
    ...measureFeeds(view),
  ]
}

/** Null while a log without brokers is down. */
function measure(view: View, subscription: Subscription): Backlog | null {
  const { source, group, workers } = subscription
  const isLost = source.process !== 'controller' && !source.up && source.disk.jobs.length === 0
  const level = (size: number, total: number) => ({
    topic: backlogTopicOf(subscription),
    ...locate(view, source, size),
    size,
    arrived: total,
    isLost,
    isLong: size - countInProgress(workers) >= Math.max(LONG_QUEUE, (total * NORMAL_LAG_US) / view.nowUs),
    explain: () => explainLag(view, subscription) ?? describeShortage(view, subscription),
  })
  if (source.process === 'queue') {
    return {
      ...level(countUnfinished(source), source.disk.jobs.length),
      text: `${source.id} built up a backlog`,
      name: `The backlog in ${source.id}`,
      unit: 'job',
      node: source.id,
    }
  }
  const lag = isLost ? { all: 0, produced: 0 } : findLag(view, subscription)
  if (lag === undefined) return null
  return {
    ...level(lag.all, lag.produced),
    text: `${group} built up consumer lag on ${boxPlan(source).box}`,
    name: `The consumer lag of ${group}`,
    unit: 'record',
  }
}

function locate({ nodes }: View, node: NodeView, size: number): Pick<Backlog, 'component' | 'downstream'> {
  const reached = size < LONG_QUEUE ? [] : downstreamOf(node, nodes)
  return { component: boxPlan(node).box, downstream: reached.map((each) => boxPlan(each).box) }
}

function measureFeeds(view: View): readonly Backlog[] {
  const { nodes } = view
  const sizes = new Map<string, number>()
  for (const node of nodes) {
    const [count, { box }] = [countUndelivered(node), boxPlan(node)]
    if (count !== null) sizes.set(box, (sizes.get(box) ?? 0) + count)
  }
  return [...sizes].map(([box, size]) => ({
    topic: `feed ${box}`,
    ...locate(
      view,
      nodes.find((node) => boxPlan(node).box === box && countUndelivered(node) !== null)!,
      size,
    ),
    text: `The change feed of ${box} built up a backlog`,
    name: `The backlog in the change feed of ${box}`,
    unit: 'change',
    size,
    isLong: size >= LONG_QUEUE,
    explain: () => 'Change data capture keeps each change until its target acknowledges it.',
  }))
}

function findLag({ nodes }: View, { source, group }: Subscription): GroupLag | undefined {
  return source.process === 'queue' ? undefined : groupLagsOf(source, nodes).find(({ box }) => box === group)
}

/** A stalled partition matters even while few records wait in it. */
export function findStalledPartitions(view: View): readonly Condition[] {
  return listSubscriptions(view.nodes)
    .filter(({ source }) => source.process !== 'queue')
    .flatMap((each) =>
      listStalls(view, each).map((stall) => ({
        topic: stall.topic,
        tone: 'event',
        text: `${stall.subject} stalled for ${each.group}`,
        mechanism: `${inTense(stall, 'past')}.`,
      })),
    )
}

export function findBlockedFlushes(view: View): readonly Condition[] {
  // A flush is the cache's own call, so it has no request number.
  const isBlocked = ({ request, caller, server }: Hop) => request === 0 && !canTalk(view, caller, server.id)
  return view.nodes
    .filter((node) => isWriteBack(node) && !node.paused && listHops(view, node).some(isBlocked))
    .map(({ id }) => ({
      topic: 'unflushed',
      tone: 'event',
      subject: id,
      text: 'could not flush buffered writes',
      mechanism: 'Until a flush succeeds, acknowledged writes may exist only in the cache’s memory.',
    }))
}

/** Null if nothing holds up the jobs of that backlog any longer. */
export function explainOldJobs(view: View, topic: string): string | null {
  const subscription = listSubscriptions(view.nodes).find((each) => topic.endsWith(backlogTopicOf(each)))
  if (subscription === undefined) return null
  const past = faultsDuring(view, view.nowUs - OLD_JOB_US, view.nowUs)
  return describeHalt(past, subscription) ?? explainLag(view, subscription)
}

function describeHalt(faults: Pick<View, 'faults'>, { source }: Subscription): string | null {
  const status = source.process !== 'controller' && haltedStatusOf(faults, source.id)
  return status ? `${source.id} delivered nothing while it was ${status}.` : null
}

function explainLag(view: View, subscription: Subscription): string | null {
  const { source, workers } = subscription
  const halt = describeHalt(view, subscription)
  if (halt !== null) return halt
  const stalls = listStalls(view, subscription)
  const [stall] = stalls.map((each) => `${inTense(each, 'past')}.`)
  const [outage] = source.process === 'controller' ? listOutages(view, clusterOf(source, view.nodes)) : []
  const dependency = explainDependency(view, subscription)
  // A queue's jobs are hidden because they failed, so the reason for that comes first.
  if (stall && source.process === 'queue') {
    const sinceUs = view.nowUs - queuePlan(source).visibleUs
    const [earlier] = workers.flatMap((worker) => describeRejections(worker, sinceUs) ?? [])
    return [dependency ?? (earlier && `Jobs had failed while ${earlier}.`), stall].filter(Boolean).join(' ')
  }
  if (stall) return [stall, explainOtherPartitions(view, subscription, stalls) ?? []].flat().join('\n')
  return outage ? `${inTense(outage, 'past')}.` : (dependency ?? explainConsumers(view, subscription))
}

/** The first stall may hold only part of the lag. */
function explainOtherPartitions(
  view: View,
  subscription: Subscription,
  stalls: readonly Stall[],
): string | null {
  const lag = findLag(view, subscription)
  const byPart = lag?.byPart.map((count, part) => (stalls[0]!.partitions.includes(part) ? 0 : count)) ?? []
  const all = byPart.reduce((a, b) => a + b, 0)
  if (lag === undefined || all < Math.max(2 * LONG_QUEUE, MIN_NOTABLE_SHARE * lag.all)) return null
  const reason =
    (stalls[1] && `${inTense(stalls[1], 'past')}.`) ??
    explainDependency(view, subscription) ??
    explainConsumers(view, subscription) ??
    `${inTense(explainShortage(subscription, { ...lag, byPart, all }), 'past').replace('the lag', 'their lag')}.`
  return `Other partitions lagged too. ${reason}`
}

function explainDependency(view: View, { source, workers }: Subscription): string | null {
  for (const worker of workers.filter(({ up, paused }) => up && !paused)) {
    const [oldest] = listHops(view, worker)
    const wait = oldest && view.nowUs - oldest.sentUs >= OVERDUE_US && explainTimeout(view, oldest, NO_FLOW)
    if (wait) return `Jobs were held up: ${wait}.`
  }
  // A partition retries its failed record only after a pause.
  const windowUs = RECENT_FAILURE_US + (source.process === 'queue' ? 0 : POLL_US)
  const failures = workers.flatMap((worker) => {
    const { why = 'timeout', atUs = 0 } = worker.memory?.lastFailure ?? {}
    const isRecent = why !== 'timeout' && view.nowUs - atUs <= windowUs
    return (isRecent && explainError(view, listAwaited(worker, view.nodes, NO_FLOW), why, 0)) || []
  })
  const retry =
    source.process === 'queue' ? '' : ' A failed record is retried, and later ones wait behind it.'
  return failures.length > 0 ? `Jobs failed: ${failures[0]}.${retry}` : null
}

function explainConsumers(view: View, { source, group, workers }: Subscription): string | null {
  if (
    source.process !== 'queue' &&
    source.memory?.groups.some(({ box, untilUs }) => box === group && untilUs > 0)
  )
    return `The consumer group ${group} was rebalancing, and until that ended nobody consumed the partitions without an owner.`
  const absences = workers.map((worker) => describeAbsence(view, source, worker))
  const holders = workers.filter((each, i) => absences[i] && each.up).map(({ id }) => id)
  if (
    view.broken?.deletesFirst &&
    source.process === 'queue' &&
    countUnfinished(source) < LONG_QUEUE &&
    holders.length > 0
  )
    return `${source.id} had already deleted the jobs that ${listNodes(holders)} held while ${absences.find(Boolean)}, so it could not deliver them to another consumer.`
  // A consumer that has handed over its partitions is not missed while the others have idle workers.
  const isMissed = source.process === 'queue' || workers.every((each, i) => absences[i] || isBusy(each))
  const states = workers.map((worker, i) => {
    const isSlowed = boxPlan(worker).slower > 1 || isSlow(view, worker.id)
    return absences[i] ? isMissed && absences[i] : isSlowed && 'running slowly'
  })
  const clauses = [...new Set(states.filter(Boolean))].map((state) => {
    const ids = workers.filter((_, i) => states[i] === state).map(({ id }) => id)
    return `${listNodes(ids)} ${ids.length > 1 ? 'were' : 'was'} ${state}`
  })
  if (clauses.length === 0)
    return workers.some((each) => isBackingOff(view, each))
      ? `${group} was waiting to retry failed records, and later ones waited behind them.`
      : null
  return `${states.every(Boolean) ? 'Work piled up' : `${group} lacked capacity`} while ${listNodes(clauses)}.`
}

/** A poisoned partition backs off too, but is reported as a stall. */
function isBackingOff({ nowUs }: View, { memory }: NodeView<'worker'>): boolean {
  const lanes = memory?.consumers.flatMap((each) => each.lanes) ?? []
  return lanes.some((lane) => lane.againUs > nowUs && !isPoisoned(lane))
}

function describeShortage(view: View, subscription: Subscription): string {
  if (!subscription.group) return 'It has no consumer.'
  return `${inTense(explainShortage(subscription, findLag(view, subscription)), 'past')}.`
}
