// A sampled run shows about the same numbers as the full run of its design.

import { sum } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { listShards } from '../../../../sims/load/model/databases/status.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { placeOf, stockDocument } from '../../../../src/document/document.ts'
import { type Command, once } from '../../../../src/kit/index.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { listLines } from '../../../../src/lab/explain/account/picture.ts'
import { eventLines } from '../../../../src/lab/explain/export/events.ts'
import { chartsPicture } from '../../../../src/lab/run/charts/charts.ts'
import { Recording } from '../../../../src/lab/run/recording/recording.ts'
import { Explainer } from '../../../../src/lab/session/explainer.ts'
import { mergeChoices } from '../../../../src/ui/features/sandbox/commands.ts'
import { listServersForMenu } from '../../../../src/ui/features/sandbox/listedServers.ts'
import { findBottleneck, listServers, readBoard } from '../../../../src/ui/figures/board/live.ts'
import { buildGraph } from '../../../../src/ui/figures/flow/graph.ts'
import { OWN } from '../compile/running.ts'
import { S } from '../running.ts'
import { designOf, start } from '../sampling/measure.ts'

/** The database serves half of the requests, and the consumers a part of those. */
const OVERLOADED = `users: users [rate=1600/s]; api: service * 20 [workers=2, service-time=10ms]
  db: database [workers=4, service-time=5ms, queue-size=80]; jobs: queue; worker: service [workers=2, service-time=10ms]
  users -> api; api -> db; api -> jobs; jobs -> worker`

async function open(text: string, sample: number | undefined, seconds: number, fault?: Command) {
  const design = designOf(text, sample)
  const added = fault ? [{ id: 'fault', atUs: S, do: fault }] : []
  const recording = new Recording(placeOf(OWN, { design }), { ...stockDocument(OWN), design, added })
  const end = recording.seek({ us: seconds * S }, { row: -1, us: 0 })
  const frame = recording.frame(end)
  const [explainer, flow, { outcome }] = [await Explainer.load(recording), frame.flow!, frame.clients!]
  return { recording, end, explainer, frame, flow, outcome, board: readBoard(flow, frame.cluster) }
}

async function readFigures(sample: number): Promise<Record<string, number>> {
  const { recording, end, explainer, frame, flow, outcome, board } = await open(OVERLOADED, sample, 2)
  const account = explainer.account(recording, end)
  const { charts } = chartsPicture(recording, null, end.us).here
  const lastOf = (chart: string, line: string) =>
    charts.find(({ id }) => id === chart)!.lines.find(({ id }) => id === line)!.values[18]!
  const metric = (title: string) => frame.metrics.find((each) => each.title === title)!.amount!
  const db = flow.boxes.find(({ node }) => node === 'db')!
  const bottleneck = findBottleneck(board)!
  return {
    offered: flow.boxes[0]!.perS!,
    arrow: sum(flow.wires, ({ to, perS }) => (to === 'db' ? perS : 0)),
    utilization: Number.parseInt(board.cards.get('api')!.load, 10),
    busyWorkers: db.workers!.busy,
    queue: board.cards.get('db')!.queued,
    queueDots: db.queued!.marks.length * db.queued!.oneIn,
    jobs: board.cards.get('jobs')!.queued,
    behind: board.cards.get('worker')!.behind,
    demand: bottleneck.perS,
    capacity: bottleneck.capacityPerS,
    chartedGoodput: lastOf('answers', 'inTime'),
    chartedQueue: lastOf('queue', 'waiting'),
    goodput: metric('goodput (req/s)'),
    requests: outcome.requests,
    failed: outcome.failed,
    backlog: outcome.details.backlog!,
    queuedRequests: outcome.details.queuedRequests!,
    accountedErrors: sum(listLines(account), (line) =>
      'topic' in line && line.topic === 'errors' ? line.count : 0,
    ),
  }
}

test('the frame, charts, account and outcome at 1:10 match those of the full run', async () => {
  const [full, sampled] = [await readFigures(1), await readFigures(10)]
  const ratios = Object.keys(full).map((name) => [name, sampled[name]! / full[name]!] as const)
  expect(ratios.filter(([, ratio]) => !(ratio > 0.7 && ratio < 1.4))).toEqual([])
})

describe('a design with 200 shards and 600 partitions', () => {
  const LARGE = `sample 1:2000
    users: users; api: service * 800 [workers=8, service-time=4ms]
    db: database [replication=async, replicas=1, shards=200, workers=32, service-time=2ms]
    events: log [partitions=600, starts-assigned]; worker: service * 100 [workers=8, service-time=1ms]
    flow Post from users [rate=500000/s, keys=1000000] { users -> api -> db.write; api -> events -> worker }
    flow Rare from users [rate=4000/s] { users -> api }`
  const running = once(() => open(LARGE, undefined, 1.2, { kind: 'crash', node: 'api1' }))

  test('shows the counts as they were typed', async () => {
    const run = await running()
    const titles = buildGraph(run.flow)
      .components.map(({ title }) => title)
      .join()
    expect(titles).toMatch(/800.*200 shards/)
    expect(run.board.cards.get('events')!.queueDetail).toContain('600')
    expect(run.board.cards.get('api')!.alarm).toContain('80')
  })

  test('says that the utilization of the database is that of its hottest shard', async () => {
    const { cards } = (await running()).board
    const peak = Math.max(...cards.get('db')!.servers.map(({ load }) => load ?? 0))
    expect(cards.get('db')!.load).toBe(`hottest ${Math.min(100, Math.round(100 * peak))}% busy`)
    expect(cards.get('api')!.load).not.toContain('hottest')
  })

  test('offers to crash the hottest primary, ordinary primaries and a replica', async () => {
    const { frame, board } = await running()
    const ids = listServers(board.cards, 'db')
    const servers = listServersForMenu(frame, ids).map(({ id, ...server }) => ({
      ...server,
      choices: [
        { title: 'Crash', tool: 'crash', does: { commands: [{ kind: 'crash', node: id }] } },
      ] as const,
    }))
    expect(servers[0]!.name).toMatch(/^db-s1-1, .*hottest/)
    const [, ...single] = mergeChoices(servers).map(({ title }) => title.match(/db[\w-]+/)?.[0])
    expect(single).toHaveLength(6)
    expect(single).toEqual(expect.arrayContaining(['db-s1-1', 'db-s12-1', 'db-s1-2']))
  })

  test('names a shard by the real ones that it stands for', () => {
    const shards = listShards(start(designOf(LARGE)).nodes)
    expect(shards[0]!.name).toBe('shard 1 of db')
    expect(sum(shards, ({ name }) => Number(name.match(/(\d+) shards/)?.[1] ?? 1))).toBe(200)
  })

  test('has consumers that work', async () => {
    expect(Number.parseInt((await running()).board.cards.get('worker')!.load, 10)).toBeGreaterThan(20)
  })

  test('gives the hottest shard its real share', async () => {
    // The hottest of a million keys gets 7% of the requests, and the shard has a 200th of the rest.
    const { hottestShardShare } = (await running()).outcome.details
    expect(hottestShardShare).toBeGreaterThan(0.04)
    expect(hottestShardShare).toBeLessThan(0.11)
  })

  test('shows no p99 for a rare flow', async () => {
    const { outcome, flow } = await running()
    expect(outcome.flows!.map(({ p99Ms }) => p99Ms === null)).toEqual([false, true])
    expect(flow.flows!.map(({ isSparse }) => isSparse)).toEqual([undefined, true])
  })

  test('exports the factor', async () => {
    const { recording } = await open('users: users [rate=200/s]; api: service; users -> api', 10, 1)
    const lines = [...eventLines(recording.recorded(recording.document))]
    expect(JSON.parse(lines.at(-1)!).sample).toBe(10)
  })
})

test('a trace shows the wait behind the crowd as a queue wait, and adds up', async () => {
  const { recording, end, explainer } = await open(OVERLOADED, 10, 2)
  const { request, shares } = explainer.request(recording, 'slowest', end)
  const lengthUs = (kind: string, node = '') =>
    sum(request!.spans, (span) =>
      span.kind === kind && span.node.startsWith(node) ? span.untilUs - span.fromUs : 0,
    )
  // 80 requests are ahead, and 800 are served per second.
  expect(lengthUs('waits', 'db') / 100_000).toBeCloseTo(1, 0)
  expect((lengthUs('waits') + lengthUs('works')) / (request!.endedUs! - request!.fromUs)).toBeCloseTo(1, 0)
  expect(shares[0]!.what).toContain('db')
})

test('a typical request has the usual outcome, even if the failures have the median latency', async () => {
  const isTypicalHarmed = async (failingPerS: number) => {
    const text = `fast: users [rate=40/s]; failing: users [rate=${failingPerS}/s]; slow: users [rate=40/s]
      a: service [service-time=1ms, distribution=constant]; b: service [workers=20, service-time=90ms]
      c: service [workers=20, service-time=80ms, distribution=constant]
      fast -> a; failing -> b [timeout=10ms]; slow -> c`
    const { recording, end, explainer } = await open(text, 1, 1.5)
    return explainer.request(recording, 'typical', end).request!.isHarmed
  }
  expect([await isTypicalHarmed(40), await isTypicalHarmed(200)]).toEqual([false, true])
})

test('queues that overflow first at the hottest shard and then at others are one cause', () => {
  const world = start(
    designOf(`sample 1:10000; users: users [rate=10M/s, keys=1B]
      db: database [shards=1000, workers=8, service-time=0.4ms]; users -> db`),
  )
  world.advanceTo(S)
  const { explanation } = measureOutcome(sim, world).outcome.harms[0]!
  expect(explanation!.match(/\bdb\d*/g)).toEqual(['db'])
})

test('totals weight each request by the factor of its time', () => {
  const raise = { kind: 'plan', name: 'load', nodes: ['users', 'api'], plan: { sample: 100, load: 10 } }
  const world = start(designOf('users: users [rate=2000/s]; api: service [workers=1000]; users -> api', 10), [
    [2, raise],
  ])
  world.advanceTo(3 * S)
  const { requests, sample } = measureOutcome(sim, world).outcome
  expect(requests / (2 * 2000 + 20_000)).toBeCloseTo(1, 1)
  expect(sample).toBe(100)
})

test('lost writes keep their count in the sample, beside an estimate', () => {
  const text = `users: users [rate=20000/s, keys=100000, writes=100%]
    db: database [replication=async, replicas=1, workers=64, service-time=1ms]; users -> db`
  const cut = { kind: 'cut', name: 'cut', links: [['db-1', 'db-2']] }
  const world = start(designOf(text, 100), [
    [1, cut],
    [1.2, { kind: 'crash', node: 'db-1' }],
  ])
  world.advanceTo(3 * S)
  const { lostWrites, estimates, harms } = measureOutcome(sim, world).outcome
  expect(lostWrites).toBeGreaterThan(10)
  expect(estimates!.lostWrites).toBe(100 * lostWrites!)
  expect(harms[0]).toMatchObject({ kind: 'lostWrites', count: lostWrites })
})
