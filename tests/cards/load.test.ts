// What the cards and the flow figure of a design must show.

import assert from 'node:assert/strict'
import { describe, expect, test } from 'vitest'
import { nodesOfDesign } from '../../sims/load/compile/compile.ts'
import { importDesign } from '../../sims/load/compile/import/importDesign.ts'
import { logOf } from '../../sims/load/model/kafka/state.ts'
import { isKafka } from '../../sims/load/model/roles.ts'
import { sim } from '../../sims/load/sim.ts'
import type { PictureNode, PictureView, ServerName } from '../../sims/load/system.ts'
import { describeGuarantee } from '../../sims/load/view/guarantee.ts'
import { boxPlan, cachePlan, queuePlan, usersPlan, workerPlan } from '../../src/design/plan.ts'
import type { NodeView } from '../../src/kit/engineTypes.ts'
import { nodesRunning } from '../../src/kit/index.ts'
import type { Frame } from '../../src/lab/run/frame.ts'
import { need } from '../design/designs.ts'
import { designNodes } from '../design/frozen.ts'
import { tries } from '../effort.ts'
import { openDesign } from '../ui/flow/systems.ts'
import { sampleMoments, testCards } from './checkCards.ts'
import type { Expected, Value } from './oracle.ts'

type Parts = Record<string, Expected>

const DESIGNS = {
  async:
    'users(60/s, 20 keys, 30% writes) -> lb(checks every 500ms) -> api*2(1 worker, 25ms) -> cache -> db(primary + 2 replicas, async)',
  raft: 'users(40/s, 5 keys, 30% writes) -> api*2(leader election) -> db(raft)',
  quorum: 'users(40/s, 5 keys, 30% writes) -> api -> db(quorum)',
  caches: 'users(60/s, 200 keys, 30% writes) -> api -> cache*2(ttl 1s) -> db',
  'write-back': 'users(60/s, 5 keys, 30% writes) -> cache(write-back) -> db',
  queue: 'users(40/s) -> api -> queue -> worker(1 worker, 60ms, autoscale 1-3)',
  log: 'users(40/s, 5 keys) -> api -> kafka(4 partitions) -> worker*2',
  brokers: 'users(40/s, 5 keys) -> api -> kafka(4 partitions) -> worker',
}

const versionText = (version: number) =>
  version >= 1e7 ? `v${Math.floor(version / 1e7) + 1}.${version % 1e7}` : `v${version}`
const countBusy = ({ memory }: PictureNode<ServerName>) =>
  memory?.workers.jobs.filter((job) => job >= 0).length
const countQueued = ({ memory }: PictureNode<ServerName>) =>
  memory?.queue.items.filter((each) => each?.ask.type === 'Ask').length
const countJobs = ({ memory }: PictureNode<'queue'>, isTaken: boolean) =>
  memory?.cells.list.filter((cell) => cell !== null && cell.dueUs > 0 === isTaken).length

function expectWork(node: PictureNode<ServerName>): Parts {
  const { workers } = boxPlan(node)
  if (workers === 0) return {}
  return { 'busy workers': node.memory && `${countBusy(node)}/${workers}`, queued: countQueued(node) ?? null }
}

function expectEntries(node: PictureNode<'cache'>, { nodes }: PictureView): Record<string, Value> {
  const { order, list } = node.memory?.entries ?? {}
  const store = nodes.find((each) => each.process === 'store')
  const rows = (list ?? []).flatMap((entry, place): [string, Value][] => {
    if (entry === null) return []
    const key = `k${order!.keys[place]}`
    if (entry.isUnsaved) return [[key, { text: 'dirty', isVolatile: true }]]
    if (node.clock.monotonicUs >= entry.asOfUs + cachePlan(node).ttlUs) return [[key, 'expired']]
    const marks = store && { state: (store.disk[key] ?? 0) > entry.version ? ('stale' as const) : undefined }
    return [[key, { text: versionText(entry.version), ...marks }]]
  })
  return Object.fromEntries(rows)
}

function expectHottest({ nodes }: PictureView, versionOf: (key: string) => number): Parts {
  if (usersPlan(nodes[0]!).keys === 0) return {}
  return {
    'hottest keys': {
      rows: Object.fromEntries(['k1', 'k2', 'k3'].map((key) => [key, versionText(versionOf(key))])),
    },
  }
}

/** The disk and memory of a hosted protocol are not part of this system's types. */
function expectHosted(
  { process, disk, memory, syncedLengths }: NodeView & Pick<PictureNode, 'syncedLengths'>,
  view: PictureView,
): Parts {
  if (process === 'failoverManager') {
    const [primary = null, ...items] = disk.base?.members ?? []
    return { epoch: disk.epoch, primary, replicas: { items } }
  }
  if (process === 'quorumNode')
    return expectHottest(view, (key) =>
      Math.max(0, ...(disk.data[key] ?? []).map(({ stamp }: { stamp: number }) => stamp)),
    )
  const applied =
    memory && (process === 'raftNode' ? memory.protocol.lastApplied : memory.protocol.machine.applied)
  const log = disk.log.map(({ key }: { key?: string }, i: number) => ({
    text: key ? (key.match(/^k\d+$/)?.[0] ?? 'lease') : 'no-op',
    state: applied === null ? undefined : i < applied ? 'committed' : 'pending',
    isVolatile: i >= (syncedLengths.log ?? 0),
  }))
  const term = process === 'raftNode' ? { term: disk.currentTerm } : { epoch: disk.epoch }
  return { ...term, log: { first: 1, log }, 'log end': log.length, applied }
}

function expectService(node: PictureNode<'service' | 'worker'>): Parts {
  const { calls, election } = boxPlan(node)
  const parts: Parts = {}
  if (election) parts.term = node.memory?.lease?.term || null
  if (Object.keys(calls).length > 0)
    parts['open calls'] = {
      rows: Object.fromEntries((node.memory?.calls ?? []).map(({ box, active }) => [box, active])),
    }
  if (node.process === 'worker' && workerPlan(node).takes.kafka) {
    const lanes = node.memory?.consumers[0]?.lanes ?? []
    parts['next offset'] = {
      rows: Object.fromEntries(
        lanes.map(({ part, next }) => [
          `kafka ${workerPlan(node).takes.kafka!.stream ? 'P' : 'p'}${part}`,
          next,
        ]),
      ),
    }
  }
  return parts
}

function expectLog(node: PictureNode<'log'>): Parts {
  const rows = Array.from({ length: queuePlan(node).partitions }, (_, part) => [
    `p${part}`,
    `${node.disk.groups.worker?.next[part] ?? 0} / ${node.memory?.parts[part]?.length ?? '–'}`,
  ])
  return { records: node.disk.jobs.length, 'committed / end offset': { rows: Object.fromEntries(rows) } }
}

function expectKafka(node: PictureNode<'broker' | 'controller'>, { nodes }: PictureView): Parts {
  const states =
    node.process === 'controller'
      ? Object.values(node.disk.states)
      : Object.values(node.memory?.protocol.replicas ?? {}).map(({ state }) => state)
  const elrs = node.process === 'controller' ? node.disk.elrs : {}
  const rows = states.map(({ partition, leader, isr }) => [
    partition,
    `${leader ? `leader ${leader}, ISR ${isr.join(' ')}` : 'offline'}, ELR ${elrs[partition]?.join(' ') ?? ''}`
      .replace(/, ELR $/, '')
      .replaceAll('kafka-', ''),
  ])
  const partitions = { rows: Object.fromEntries(rows) }
  if (node.process === 'broker')
    return { partitions, leads: node.memory && states.filter(({ leader }) => leader === node.id).length }
  const lanes = nodesRunning(nodes, 'worker')[0]!.memory?.consumers[0]?.lanes
  const lags = states.map(({ leader, isr }, part) => {
    const { disk } = nodesRunning(nodes, 'broker').find(({ id }) => id === (leader ?? isr[0]))!
    const next = lanes?.find((lane) => lane.part === part)?.next ?? node.disk.groups.worker?.next[part] ?? 0
    return Math.max(0, logOf(disk, part).length - next)
  })
  return { partitions, 'consumer lag': { rows: { worker: lags.reduce((a, b) => a + b, 0) } } }
}

function expectCard(node: PictureNode, view: PictureView): Parts {
  switch (node.process) {
    case 'users': {
      const { wanted = null, inTime = null, failed = null, jobs } = node.memory ?? {}
      return {
        sent: wanted,
        waiting: jobs ? jobs.list.length - jobs.free.length : null,
        succeeded: inTime,
        failed,
      }
    }
    case 'queue':
      return {
        waiting: countJobs(node, false) ?? null,
        'in flight': countJobs(node, true) ?? null,
        done: node.disk.done.length,
        'dead letters': node.disk.dead.length,
      }
    case 'log':
      return expectLog(node)
    case 'broker':
    case 'controller':
      return expectKafka(node, view)
    case 'scaler':
      return { servers: node.memory?.servers ?? null, needed: node.memory?.wishes.at(-1)?.servers ?? null }
    case 'backup':
      throw new Error('Backup storage is checked in tests/sims/load/model/backups')
    case 'balancer': {
      const usable = node.memory?.calls[0]?.usable
      const items = usable ? ['api1', 'api2'].map((id, i) => (usable.includes(i) ? id : `${id} unused`)) : []
      return { targets: { items }, ...expectWork(node) }
    }
    case 'cache':
      return { entries: { rows: expectEntries(node, view) }, ...expectWork(node) }
    case 'store':
      return { ...expectHottest(view, (key) => node.disk[key] ?? 0), ...expectWork(node) }
    case 'service':
    case 'worker':
      return { ...expectService(node), ...expectWork(node) }
    default:
      return { ...expectHosted(node, view), ...(node.process !== 'failoverManager' && expectWork(node)) }
  }
}

function checkFigure({ flow }: Frame, view: PictureView): void {
  view.nodes.forEach((node, i) => {
    const { waiting, workers, cached } = flow!.boxes[i]!
    if (node.process === 'queue') assert.equal(waiting?.count ?? 0, countJobs(node, false) ?? 0, node.id)
    if (
      node.process === 'queue' ||
      node.process === 'log' ||
      isKafka(node) ||
      node.process === 'users' ||
      node.process === 'backup' ||
      node.process === 'scaler'
    )
      return
    assert.deepEqual(
      [workers?.busy ?? 0, waiting?.count ?? 0],
      [countBusy(node) ?? 0, countQueued(node) ?? 0],
      node.id,
    )
    if (node.process !== 'cache') return
    const entries = Object.entries(expectEntries(node, view)).map(
      ([key, value]) => `${key} ${typeof value === 'object' ? value.text : value}`,
    )
    assert.equal(cached!.entries.length, Math.min(3, entries.length), node.id)
    for (const { text } of cached!.entries) assert.ok(entries.includes(text), text)
  })
}

const sandbox = sim.scenarios.find(({ id }) => id === 'load/sandbox')!
const scenarios = Object.entries(DESIGNS).map(([name, line]) => ({
  ...sandbox,
  id: `load/${name}`,
  line,
  topology:
    name === 'brokers' ? need(nodesOfDesign(need(importDesign(line)).board.design)) : designNodes(line),
}))

testCards(
  { ...sim, scenarios },
  (node, view) => expectCard(node as PictureNode, view as PictureView),
  scenarios.map(({ id }) => ({ scenario: id })),
)

test.each(scenarios)(
  'the figure of $id shows queues, workers and cache entries under random faults',
  ({ id }) => {
    const permilles = Array.from({ length: 20 }, (_, i) => i * 50)
    for (let seed = 1; seed <= tries(3); seed++)
      for (const { brief, view } of sampleMoments(
        { ...sim, scenarios },
        { scenario: id },
        String(seed),
        permilles,
      ))
        checkFigure(brief, view as PictureView)
  },
)

test('a cache that missed writes to a replicated database marks its entry stale', async () => {
  const lab = await openDesign(DESIGNS.async)
  await lab.seek({ us: 2_000_000 })
  await lab.inject({
    kind: 'cut',
    name: 'cache',
    links: [
      ['api1', 'cache'],
      ['api2', 'cache'],
    ],
  })
  const { frame } = await lab.seek({ us: 6_000_000 })
  const { entries, newer } = frame.flow!.boxes.find(({ node }) => node === 'cache')!.cached!
  expect(entries[0]!.state).toBe('stale')
  const numberIn = (text: string) => Number(/(\d+)$/.exec(text)![1])
  expect(numberIn(newer!)).toBeGreaterThan(numberIn(entries[0]!.text))
})

describe('the guarantee of a design', () => {
  test.each([
    [DESIGNS.async, 'A failover can lose acknowledged writes. Cached reads can be stale.'],
    [DESIGNS.raft, 'Acknowledged writes survive a crash.'],
    [
      'users -> db(quorum, r 1, w 1)',
      'Acknowledged writes survive a crash. Reads can be stale, because R + W ≤ N.',
    ],
    [DESIGNS['write-back'], 'A cache crash can lose acknowledged writes. Cached reads can be stale.'],
    [DESIGNS.log, 'Queued jobs survive a crash, but can be delivered more than once.'],
    ['users -> api', 'Every request succeeds, fails or times out. Overload can make all of them fail.'],
  ])('%s', (line, guarantee) => {
    expect(describeGuarantee(designNodes(line))).toBe(guarantee)
  })
})
