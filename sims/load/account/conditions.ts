// The states of a design that the account reports, such as outages, long queues and cold caches.

import { boxPlan } from '../../../src/design/plan.ts'
import { type Condition, canTalk, haltedStatusOf, safe, stuck } from '../../../src/kit/index.ts'
import { describeShards } from '../database/account.ts'
import { isKafka, isQueue, isServer } from '../parts/roles.ts'
import { describeStreams } from '../stream/account.ts'
import type { NodeView } from '../system.ts'
import { classifyJob, indexCallers } from '../view/occupancy.ts'
import { isOff } from '../view/scalerBox.ts'
import { describeRetryLoad, explainResends, findCatchingUp } from './arrivals.ts'
import { findBlockedFlushes, findStalledPartitions } from './backlogs.ts'
import { listCacheStates } from './caches.ts'
import { findExcludedReplicas, findMissedFailovers, findUnreadyPrimaries } from './failover.ts'
import { isRoutedTo } from './failures.ts'
import { findPanic, findUndetected } from './rotation.ts'
import { findScalingObstacles } from './scaling.ts'
import {
  canSend,
  countQueued,
  explainQueueGrowth,
  isNearlyFull,
  isOverloaded,
  LONG_QUEUE,
  type View,
} from './waits.ts'

/** The queues that a fault left behind have normally drained this long after it. */
const MIN_STORM_US = 3_000_000

export function listConditions(view: View): readonly Condition[] {
  return [
    ...view.nodes.flatMap(findProviderOutage),
    ...findOutages(view),
    ...describeShards(view),
    ...describeStreams(view),
    ...view.nodes.flatMap((node) => findQueue(view, node)),
    ...findStalledPartitions(view),
    ...view.nodes.flatMap((node) => findWastedWork(view, node)),
    ...view.nodes.flatMap((node) => findSelfOverload(view, node)),
    ...listCacheStates(view),
    ...findBlockedFlushes(view),
    ...findScalingObstacles(view),
    ...view.nodes.flatMap(findPanic),
    ...view.nodes.flatMap((node) => findUndetected(view, node)),
    ...findMissedFailovers(view),
    ...findUnreadyPrimaries(view),
    ...findExcludedReplicas(view),
  ]
}

function findProviderOutage({ id, up, plan }: NodeView): readonly Condition[] {
  if (up || !plan.managed) return []
  const text = `${id} is a managed service, so this was a provider outage, not the loss of one server`
  return [{ topic: `provider ${id}`, tone: 'event', text }]
}

function findQueue(view: View, node: NodeView): readonly Condition[] {
  if (countQueued(node) < LONG_QUEUE) return []
  const { box, hangs } = boxPlan(node)
  if (hangs)
    return [
      {
        topic: `hung ${box}`,
        tone: 'event',
        subject: node.id,
        text: 'queued requests without serving them',
        node: node.id,
      },
    ]
  const text = 'had a long queue of requests'
  const growth = explainQueueGrowth(view, node)
  const mechanism = isOverloaded(view, node)
    ? describeLostPeers(view, node)
    : `${node.id} fell behind because ${growth}.`
  // Bursts of resent calls can follow each other closely, each from another faulty server.
  const reason = mechanism && { mechanism, ...(growth === explainResends(view, node) && { origin: growth }) }
  return [{ topic: `queue ${box}`, tone: 'event', subject: node.id, text, node: node.id, ...reason }]
}

/** States a fact, not a cause: the whole pool might have been overloaded too. */
function describeLostPeers(view: View, node: NodeView): string | null {
  const { box } = boxPlan(node)
  const peers = view.nodes.filter(
    (each) => each.process === 'service' && boxPlan(each).box === box && !(each.memory && isOff(each.memory)),
  )
  const lost = peers.filter(
    (each) => haltedStatusOf(view, each.id) !== null || boxPlan(each).hangs || boxPlan(each).errors >= 1,
  )
  const working = peers.length - lost.length
  if (lost.length === 0 || lost.includes(node)) return null
  return `At that time, only ${working} of the ${peers.length} ${box} servers ${working === 1 ? 'was' : 'were'} working.`
}

/** With deadlines, a server drops most such requests instead. */
function findWastedWork(view: View, node: NodeView): readonly Condition[] {
  if (!isServer(node) || node.paused || countQueued(node) < LONG_QUEUE) return []
  const { workers, jobs } = node.memory!
  const callers = indexCallers(view)
  const active = workers.jobs.flatMap((at) => jobs.list[at] ?? [])
  const checksDeadline = !view.broken?.servesExpired
  if (
    active.length === 0 ||
    active.some((job) => (checksDeadline && job.dueUs > 0) || classifyJob(callers, job) !== 'abandoned')
  )
    return []
  const text = 'worked only on requests that their callers had given up on'
  const mechanism =
    'Unless a deadline stops it, that wasted work delays new requests until they time out too. With retries, this can outlast the fault (a metastable failure).'
  return [{ topic: 'wasted', tone: 'event', subject: node.id, text, mechanism }]
}

/** An overload that outlasts every fault. See Bronson et al., Metastable Failures in Distributed Systems (2021). */
function findSelfOverload(view: View, node: NodeView): readonly Condition[] {
  if (view.faults.length > 0 || view.disturbedUs === 0 || countQueued(node) < LONG_QUEUE) return []
  const { box } = boxPlan(node)
  const consumers = findCatchingUp(view, node)
  if (consumers && !isNearlyFull(node)) return []
  if (consumers)
    return [
      {
        topic: `catchUp ${box}`,
        tone: 'event',
        text: `Every fault had ended, but ${consumers} overloaded ${box} while working off the backlog`,
        mechanism: `Consumers take jobs as fast as they can, and ${box} could not serve that many calls at once. Calls that fail as a result are repeated, and count toward any circuit breaker.`,
      },
    ]
  if (view.nowUs - view.disturbedUs < MIN_STORM_US || describeRetryLoad(node) === '') return []
  const text = `Every fault had ended, but retries kept ${box} overloaded (a metastable failure)`
  const mechanism = 'The overload makes calls fail or time out, and their retries sustain the overload.'
  return [{ topic: `storm ${box}`, tone: 'event', text, mechanism }]
}

function isCacheDown(caller: NodeView): boolean {
  return (caller.memory?.calls ?? []).some(
    ({ box, servers }) => boxPlan(caller).calls[box]!.cache && servers.some(({ isDown }) => isDown),
  )
}

function findOutages(view: View): readonly Condition[] {
  if (view.faults.length === 0) return []
  const callers = view.nodes.filter(
    ({ id, process }) => process !== 'scaler' && haltedStatusOf(view, id) === null,
  )
  const found = new Map<string, Condition>()
  for (const caller of callers)
    for (const [
      box,
      { to, cache, groups, streams, asyncMode, lease, onlyIfDown, optional },
    ] of Object.entries(boxPlan(caller).calls)) {
      const reached = to.filter((id) => canTalk(view, caller.id, id)).length
      if (reached === to.length || found.get(box)?.tone === 'stuck') continue
      if (
        boxPlan(caller)
          .hops?.flat()
          .every((hop) => hop.box !== box) &&
        !lease
      )
        continue
      if (reached === 0 && asyncMode === 'forget') {
        found.set(box, safe(`Calls to ${box} are asynchronous, so no request [waits|waited] for them`))
        continue
      }
      // Callers bypass a cache that is down.
      if (reached === 0 && cache !== undefined) continue
      // While the cache works, no request uses the connection that bypasses it.
      if (onlyIfDown && !isCacheDown(caller)) continue
      // In a replicated group, availability depends on which servers are reachable rather than how many, so do not
      // report that only some are reachable.
      if (reached > 0 && (groups ?? streams) !== undefined) continue
      // A single Kafka node that is cut off does not stop the consumers.
      if (isKafka(caller) && to.some((id) => !haltedStatusOf(view, id) && !canTalk(view, caller.id, id)))
        continue
      // A server that has left the rotation no longer holds up any request.
      if (caller.process === 'service' && !isRoutedTo(view, caller)) continue
      const verb = to.some((id) => canSend(view, caller.id, id)) ? 'get a reply from' : 'reach'
      const isAllHalted = to.every((id) => haltedStatusOf(view, id) !== null)
      const isAllAffected = callers.every(
        (peer) => boxPlan(peer).box !== boxPlan(caller).box || to.every((id) => !canTalk(view, peer.id, id)),
      )
      const outage = isQueue(caller)
        ? `No ${box} server [can|could] consume from ${isKafka(caller) || isAllHalted ? boxPlan(caller).box : caller.id}`
        : `${isAllAffected ? boxPlan(caller).box : caller.id} [cannot|could not] ${verb} ${to.length === 1 ? to[0] : `any ${box} server`}`
      if (reached > 0) found.set(box, safe(`${reached} of ${to.length} ${box} servers stayed reachable`))
      else if (optional)
        found.set(box, { topic: `outage ${box}`, tone: 'event', text: `${outage}, an optional dependency` })
      else found.set(box, { ...stuck(`outage ${box}`, outage), sparesClients: isQueue(caller) })
    }
  return [...found.values()]
}
