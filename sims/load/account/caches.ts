// The states of a cache that the account reports: a cold start, an origin that cannot refill it, and outdated fills.

import { boxPlan, cachePlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  type Condition,
  canTalk,
  formatSeconds,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { listShards } from '../database/status.ts'
import { isValid } from '../parts/entries.ts'
import { activeJobCount } from '../parts/jobs.ts'
import type { NodeView } from '../system.ts'
import { explainOutage, findNode, type View } from './waits.ts'

/** An event is reported by the first check of the conditions that follows it. */
const CHECK_INTERVAL_US = 250_000
/** An outage this short, such as a failover, does not drain a cache. */
const MIN_OUTAGE_US = 1_000_000

export function listCacheStates(view: View): readonly Condition[] {
  return nodesRunning(view.nodes, 'cache').flatMap((cache): readonly Condition[] => {
    if (cache.memory === null || cache.paused) return []
    const { sinceUs } = cache.memory
    return sinceUs > 0 && view.nowUs - sinceUs < CHECK_INTERVAL_US
      ? [{ topic: 'cold', tone: 'event', subject: cache.id, text: 'restarted empty' }]
      : findLostOrigin(view, cache)
  })
}

function findLostOrigin(view: View, cache: NodeView<'cache'>): readonly Condition[] {
  const faults = view.faults.filter(({ sinceUs }) => view.nowUs - sinceUs >= MIN_OUTAGE_US)
  const { entries, hits, receipts } = cache.memory!
  if (faults.length === 0 || hits === 0) return []
  const { ttlUs } = cachePlan(cache)
  const isLost = hasLostOrigin({ ...view, faults }, cache)
  // The origin may still serve other flows, while this cache's fills keep waiting.
  const isStarved =
    activeJobCount(cache.memory!.jobs) > 0 &&
    view.nowUs - cache.memory!.sinceUs > ttlUs &&
    faults.some(({ sinceUs }) => view.nowUs - sinceUs > ttlUs / 2)
  if (!isLost && !isStarved) return []
  const state = { tone: 'event', subject: cache.id } as const
  if (!entries.list.some((entry) => entry && isValid(entry, ttlUs, view.nowUs))) {
    const mechanism = `Entries expire after their TTL of ${formatSeconds(ttlUs)}, and none could be refilled.`
    return [
      { ...state, topic: 'exhausted', text: 'had no valid entry left, so every read missed', mechanism },
    ]
  }
  // A database that cannot commit may still serve reads.
  const outageUs = Math.max(...faults.map(({ sinceUs }) => sinceUs)) + MIN_OUTAGE_US / 2
  const isRefilled = entries.list.some((entry) => entry && !entry.isUnsaved && entry.asOfUs > outageUs)
  if (!isLost || isRefilled || view.nowUs - receipts.atUs > CHECK_INTERVAL_US) return []
  const text = 'kept serving cache hits while the origin was unavailable'
  const mechanism = `Only misses need the origin. An entry that expires (TTL ${formatSeconds(ttlUs)}), or that a write invalidates, cannot be refilled.`
  return [{ ...state, topic: 'hitsOnly', text, mechanism }]
}

/** A cache-aside cache is filled by its callers, so only the state of its origin's servers is known. */
function hasLostOrigin(view: View, cache: NodeView<'cache'>): boolean {
  const { origins = [] } = cachePlan(cache)
  return origins.length > 0
    ? origins.every((id) => !canTalk(view, id, id) || boxPlan(findNode(view, id)).hangs)
    : lacksDependency(view, cache, new Map())
}

/** True if the node makes calls, and none of them can be answered. */
function lacksDependency(view: View, node: NodeView, known: Map<NodeView, boolean>): boolean {
  if (known.has(node)) return known.get(node)!
  // Flows can form a cycle of calls.
  known.set(node, false)
  const callees = Object.values(boxPlan(node).calls).flatMap(({ to, asyncMode, optional }) =>
    asyncMode || optional ? [] : to,
  )
  const isUnavailable = (callee: NodeView) =>
    !canTalk(view, node.id, callee.id) ||
    boxPlan(callee).hangs ||
    explainOutage(view, callee.id, view) !== null ||
    (['balancer', 'service'].includes(callee.process) && lacksDependency(view, callee, known))
  known.set(node, callees.length > 0 && callees.every((id) => isUnavailable(findNode(view, id))))
  return known.get(node)!
}

/** A fill that loses a race with a write is routine. It is news only if a slow link or a lagging replica can explain it. */
export function describeOutdatedFill({ faults, nodes }: View, node: NodeId): AccountEvent | null {
  const readsReplicas = listShards(nodes).some(
    ({ plan }) => plan.protocol === 'quorum' || plan.settings.reads === 'anywhere',
  )
  const has = (kind: string) => faults.some(({ command }) => command.kind === kind)
  if (!readsReplicas && !has('latency') && !has('reorder')) return null
  return {
    subject: node,
    text: 'discarded outdated fills',
    tally: (count) => `discarded ${pluralize(count, 'fill')} as outdated`,
    mechanism: `The origin had returned an older version than the cache had seen written. Such a key stays uncached until another fill is current.${readsReplicas ? ' The count includes those that ordinary replica lag causes.' : ''}`,
    isMinor: !has('latency') && !has('cut'),
  }
}
