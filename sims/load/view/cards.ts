// Draws the expanded card for a selected server. It reads only a bounded part of the state, so its cost is constant.

import { range } from 'd3-array'
import { boxPlan, queuePlan, usersPlan, workerPlan } from '../../../src/design/plan.ts'
import { tableOf } from '../../../src/design/rowKeys.ts'
import {
  counterPart,
  type DrawnNode,
  hueOf,
  logPart,
  type NodePart,
  type PartValue,
  queuePart,
  tablePart,
} from '../../../src/kit/index.ts'
import { type BoxPicture, describeWeight } from '../../../src/kit/pictures/flowPicture.ts'
import { countPartitions } from '../measure/sampling.ts'
import { TABLE_KEY } from '../model/backups/replicated.ts'
import { countOf } from '../model/caching/lru.ts'
import { PROTOCOLS } from '../model/databases/protocols.ts'
import { keyField } from '../model/databases/store.ts'
import { committedOffsetOf } from '../model/logs/coordinator.ts'
import { partsFor } from '../model/logs/records.ts'
import { sampleOf } from '../model/sampling/weight.ts'
import { queuedRequestCount } from '../model/servers/service.ts'
import { listFlows } from '../model/users/flows.ts'
import type { PictureNode, PictureView, ServerName } from '../system.ts'
import { drawRows, drawStorage, labelMarker } from './backups.ts'
import { drawKafkaCard } from './brokers.ts'
import { formatVersion, type ShownEntry, versionOn } from './cacheEntries.ts'
import { listLatestRows } from './latestRows.ts'
import { countOpenCalls } from './occupancy.ts'
import { formatPerServer, formatReal, isSampled, isTooFew } from './realCounts.ts'

type Card = Pick<DrawnNode, 'headline' | 'parts'>

/** A node's local view has no `truth`. */
type View = Pick<PictureView, 'nodes'> & Partial<Pick<PictureView, 'truth'>>

const TABLE_LINES = 3

export function drawCard(node: PictureNode, view: View, cached: readonly ShownEntry[]): Card {
  switch (node.process) {
    case 'users':
      return drawUsers(node)
    case 'queue':
      return drawQueue(node)
    case 'log':
      return isSampled(node)
        ? { parts: [counterPart('partitions', countPartitions(node, range(queuePlan(node).partitions)))] }
        : { headline: counterPart('records', node.disk.jobs.length), parts: [drawPartitions(node)] }
    case 'broker':
    case 'controller':
      return drawKafkaCard(node, view.nodes)
    case 'scaler':
      return {
        parts: [
          counterPart('servers', node.memory?.servers),
          counterPart('needed', node.memory?.wishes.at(-1)?.servers),
        ],
      }
    case 'backup':
      return { parts: drawStorage(node) }
    case 'failoverManager':
      return drawManager(node)
    case 'replica':
    case 'raftNode':
      return drawReplica(node, view)
    case 'quorumNode':
      return {
        parts: [
          ...drawLatestRows(node, view),
          ...drawVersions(view, (key) => versionOn(node, key)),
          ...drawWork(node),
        ],
      }
    case 'store':
      return {
        parts: [
          ...drawLatestRows(node, view),
          ...drawVersions(view, (key) => node.disk[keyField(key)] ?? 0),
          ...drawRows(node),
          ...drawWork(node),
        ],
      }
    case 'cache':
      return { parts: [drawEntries(node, cached), ...drawWork(node)] }
    case 'balancer':
      return { parts: [drawTargets(node), ...drawWork(node)] }
    default:
      return drawService(node)
  }
}

export function drawWeight(box: BoxPicture): NodePart[] {
  const text = describeWeight(box)
  return text === null ? [] : [counterPart('stands for', text)]
}

/** A count of what the node holds now. */
function drawLevel(node: PictureNode, title: string, counted: number | null | undefined): NodePart {
  if (typeof counted !== 'number' || !isSampled(node)) return counterPart(title, counted)
  return counterPart(title, isTooFew(node, counted) ? null : formatPerServer(node, counted))
}

/** A running total or a log position. A sampled run omits it, because it may span several sample factors. */
function drawTotal(node: PictureNode, title: string, counted: number | null | undefined): NodePart[] {
  return isSampled(node) ? [] : [counterPart(title, counted)]
}

function drawUsers(node: PictureNode<'users'>): Card {
  const { memory } = node
  return {
    parts: [
      ...drawTotal(node, 'sent', memory?.wanted),
      drawLevel(node, 'waiting', memory && memory.wanted - memory.inTime - memory.failed),
      ...drawTotal(node, 'succeeded', memory?.inTime),
      ...drawTotal(node, 'failed', memory?.failed),
    ],
  }
}

function drawWork(node: PictureNode<ServerName>): NodePart[] {
  const { memory } = node
  const { workers } = boxPlan(node)
  if (workers === 0) return []
  return [
    counterPart('busy workers', memory && `${Math.round(memory.workers.busy)}/${workers}`),
    counterPart('queued', memory && queuedRequestCount(memory)),
  ]
}

function drawService(node: PictureNode<'service' | 'worker'>): Card {
  const { calls, election } = boxPlan(node)
  const callees = Object.keys(calls).length
  const open = (node.memory?.calls ?? []).map((call) => {
    const count = countOpenCalls(node, call)
    return { key: call.box, text: count === null ? '–' : formatReal(node, count) }
  })
  return {
    ...(election && { headline: counterPart('term', node.memory?.lease?.term || null) }),
    parts: [
      ...(node.process === 'worker' && !isSampled(node) ? drawOffsets(node) : []),
      ...drawWork(node),
      ...(callees > 0 ? [tablePart('open calls', Math.min(TABLE_LINES, callees), open)] : []),
    ],
  }
}

/** Lists a balancer's targets, starting with those that are out of rotation. */
function drawTargets(node: PictureNode<'balancer'>): NodePart {
  const { calls } = boxPlan(node)
  const targets = (node.memory?.calls ?? []).flatMap(({ box, usable }) =>
    calls[box]!.to.map(
      (id, i): PartValue => (usable.includes(i) ? { text: id, hue: 1 } : { text: `${id} unused` }),
    ),
  )
  return queuePart(
    'targets',
    2,
    targets.sort((a, b) => (a.hue ?? 0) - (b.hue ?? 0)),
  )
}

/** An entry of a sampled run can stand for many keys, so their number is not shown. */
function drawEntries(node: PictureNode<'cache'>, cached: readonly ShownEntry[]): NodePart {
  const { memory } = node
  const rows = cached.map(({ key, value }) => ({ key, ...value }))
  return {
    ...tablePart('entries', TABLE_LINES, rows),
    ...(!isSampled(node) && { total: memory === null ? 0 : countOf(memory.entries.order) }),
  }
}

function drawLatestRows(node: PictureNode, { truth }: View): NodePart[] {
  const history = truth?.ledger.history
  return history ? [tablePart('latest rows', TABLE_LINES, listLatestRows(node, history))] : []
}

function drawVersions({ nodes }: Pick<PictureView, 'nodes'>, versionOf: (key: number) => number): NodePart[] {
  if (listFlows(nodes).some(({ action }) => action)) return []
  const keys = nodes.reduce(
    (max, node) => Math.max(max, node.process === 'users' ? usersPlan(node).keys : 0),
    0,
  )
  const rows = Array.from({ length: Math.min(TABLE_LINES, keys) }, (_, i) => ({
    key: keyField(i + 1),
    text: formatVersion(versionOf(i + 1)),
  }))
  return rows.length === 0 ? [] : [tablePart('hottest keys', rows.length, rows)]
}

function drawReplica(node: PictureNode<'replica' | 'raftNode'>, view: View): Card {
  const { disk, memory, syncedLengths } = node
  const log = PROTOCOLS[boxPlan(node).shard!.protocol].log!
  const entries = log.entriesOn(disk)
  const applied = memory && log.applied(memory.protocol)
  const isRaft = node.process === 'raftNode'
  const end = logPart('log', { first: 1, last: entries.length }, (index) => {
    const term = log.termAt(disk, index)
    const { key, value } = entries[index - 1]!
    return {
      // All keys other than data keys hold leases or fencing tokens. Their names are too long for a cell, so they are
      // shown as "lease".
      text: !key
        ? 'no-op'
        : key === TABLE_KEY
          ? labelMarker(value)
          : /^k\d+$/.test(key)
            ? (tableOf(Number(key.slice(1))) ?? key)
            : 'lease',
      hue: hueOf(term),
      ...(applied !== null && { state: index <= applied ? 'committed' : 'pending' }),
      isVolatile: index > (syncedLengths.log ?? 0),
    }
  })
  return {
    headline: isRaft ? counterPart('term', disk.currentTerm) : counterPart('epoch', disk.epoch),
    parts: [
      end,
      ...drawLatestRows(node, view),
      ...drawTotal(node, 'log end', entries.length),
      ...drawTotal(node, 'applied', applied),
      ...drawRows(node),
      ...drawWork(node),
    ],
  }
}

function drawManager({ disk }: PictureNode<'failoverManager'>): Card {
  const { epoch, base } = disk as unknown as { epoch: number; base: { members: readonly string[] } | null }
  const [primary, ...replicas] = base?.members ?? []
  return {
    headline: counterPart('epoch', epoch),
    parts: [
      counterPart('primary', primary),
      queuePart(
        'replicas',
        1,
        replicas.map((text) => ({ text })),
      ),
    ],
  }
}

function drawQueue(node: PictureNode<'queue'>): Card {
  const { disk, memory } = node
  return {
    parts: [
      drawLevel(node, 'waiting', memory?.cells.waiting),
      drawLevel(node, 'in flight', memory?.cells.inFlight),
      ...drawTotal(node, 'done', disk.done.length),
      counterPart(sampleOf(node) > 1 ? 'sampled dead letters' : 'dead letters', disk.dead.length),
    ],
  }
}

/**
 * Draws one row for each pair of partition and consumer group. The row with the most uncommitted records comes first.
 */
function drawPartitions(node: PictureNode<'log'>): NodePart {
  const { partitions, calls } = queuePlan(node)
  const groups = Object.keys(calls)
  const rows = groups.flatMap((box, group) =>
    Array.from({ length: partitions }, (_, part) => {
      const committed = committedOffsetOf(node.disk, box, part)
      const end = node.memory && partsFor(node.memory, group)[part]?.length
      const key = groups.length > 1 ? `${box} p${part}` : `p${part}`
      return { backlog: (end ?? committed) - committed, row: { key, text: `${committed} / ${end ?? '–'}` } }
    }),
  )
  const sorted = rows.sort((a, b) => b.backlog - a.backlog).map(({ row }) => row)
  return tablePart('committed / end offset', Math.min(TABLE_LINES, rows.length), sorted)
}

function drawOffsets(node: PictureNode<'worker'>): NodePart[] {
  if (Object.values(workerPlan(node).takes).every(({ commitUs }) => commitUs === undefined)) return []
  const rows = (node.memory?.consumers ?? []).flatMap(({ box, log, leaders, lanes }) =>
    lanes.map(({ part, next }) => ({
      key: leaders ? `${box} P${part}` : `${log} p${part}`,
      text: String(next),
    })),
  )
  return [tablePart('next offset', TABLE_LINES, rows)]
}
