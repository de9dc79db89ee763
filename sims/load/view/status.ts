// Says in one sentence what holds up a design: an unreachable component, a database without a leader, or a long queue.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountView,
  canTalk,
  haltedStatusOf,
  type Status,
  safe,
  stuck,
} from '../../../src/kit/index.ts'
import { describeHang, describeQueue } from '../measure/ledger/reasonText.ts'
import { countServers } from '../measure/sampling.ts'
import { describeShard } from '../measure/shardAvailability.ts'
import { listShards } from '../model/databases/status.ts'
import { listOutages } from '../model/kafka/outages.ts'
import { listClusters } from '../model/kafka/status.ts'
import { isKafka, isQueue, isServer } from '../model/roles.ts'
import { findExhausted, queuedRequestCount } from '../model/servers/service.ts'
import type { LoadSystem, NodeView } from '../system.ts'
import { classifyJob, indexCallers } from './occupancy.ts'

type View = AccountView<LoadSystem>

const LONG_QUEUE = 10
const TONES: readonly Status['tone'][] = ['stuck', 'event', 'safe']

export function status(view: View): Status | null {
  const all = [
    ...listShards(view.nodes).flatMap((shard) => describeShard(view, shard) ?? []),
    ...listClusters(view.nodes).flatMap((cluster) =>
      listOutages(view, cluster).map(
        ({ text, blocksProducers }): Status => ({ tone: blocksProducers ? 'stuck' : 'event', text }),
      ),
    ),
    ...(view.faults.length === 0 ? [] : view.nodes.flatMap((caller) => describeCalls(view, caller))),
    ...describeLongestQueue(view),
  ]
  return TONES.flatMap((tone) => all.filter((each) => each.tone === tone))[0] ?? null
}

/** Describes each component that the caller cannot fully reach. */
function describeCalls(view: View, caller: NodeView): Status[] {
  const plan = boxPlan(caller)
  if (caller.process === 'scaler' || isKafka(caller) || haltedStatusOf(view, caller.id)) return []
  return Object.entries(plan.calls).flatMap(([box, call]): Status | [] => {
    const { to, cache, groups, streams, asyncMode, onlyIfDown, optional } = call
    const reached = to.filter((id) => canTalk(view, caller.id, id))
    if (reached.length === to.length || onlyIfDown) return []
    // In a replicated group, it matters which servers are reachable, and not how many.
    const share = `${countServers(view.nodes, reached)} of ${countServers(view.nodes, to)}`
    if (reached.length > 0)
      return (groups ?? streams) ? [] : safe(`${plan.box} reaches ${share} ${box} servers`)
    const isDown = to.every((id) => haltedStatusOf(view, id) === 'down')
    const text = `${isAlone(view, caller, to) ? caller.id : plan.box} cannot reach ${to.length === 1 ? to[0] : `any ${box} server`}${isDown && to.length === 1 ? ', which is down' : ''}`
    const isAwaited = !(isQueue(caller) || cache !== undefined || asyncMode || optional)
    return { tone: isAwaited ? 'stuck' : 'event', text }
  })
}

/** True if another server of the caller's component still reaches one of these. */
function isAlone(view: View, caller: NodeView, servers: readonly string[]): boolean {
  const peers = view.nodes.filter((each) => boxPlan(each).box === boxPlan(caller).box)
  return peers.some((peer) => servers.some((id) => canTalk(view, peer.id, id)))
}

function countQueued(node: NodeView): number {
  return isServer(node) && node.memory !== null ? queuedRequestCount(node.memory) : 0
}

/** A server whose workers wait for a saturated one has a long queue too, so the last such server is named. */
function describeLongestQueue(view: View): Status[] {
  const long = view.nodes.filter((node) => countQueued(node) >= LONG_QUEUE)
  const waitsForAnother = (node: NodeView) =>
    Object.values(boxPlan(node).calls).some(({ to }) => long.some(({ id }) => to.includes(id)))
  const node = long.find((each) => !waitsForAnother(each)) ?? long[0]
  if (node === undefined || !isServer(node)) return []
  if (boxPlan(node).hangs) return [stuck(describeHang(node))]
  const { workers, jobs } = node.memory!
  const callers = indexCallers(view)
  const active = workers.jobs.flatMap((at) => jobs.list[at] ?? [])
  if (active.length > 0 && active.every((job) => classifyJob(callers, job) === 'abandoned'))
    return [stuck(`${node.id} is saturated, and works only on requests that their callers have given up on`)]
  const resource = findExhausted(node.memory!, boxPlan(node))
  // A paused server cannot use the room that a live change has made.
  if (resource === null) return []
  return [{ ...stuck(describeQueue(view, node, resource)), exhausted: { node: node.id, resource } }]
}
