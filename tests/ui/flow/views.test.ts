// What servers and routes show at one moment.

import { expect, test } from 'vitest'
import type { FlowPicture, StatusLine } from '../../../src/kit/pictures/flowPicture.ts'
import { listLinks } from '../../../src/ui/base/selectable.ts'
import { buildGraph } from '../../../src/ui/figures/flow/graph.ts'
import {
  describeRoute,
  describeServer,
  describeStatus,
  labelRoute,
  listGroupLines,
  listServerLines,
} from '../../../src/ui/figures/flow/labels.ts'
import { layOut } from '../../../src/ui/figures/flow/layout.ts'
import { linkOf } from '../../../src/ui/figures/flow/stops.ts'
import { buildViews, placeFlights } from '../../../src/ui/figures/flow/views.ts'
import { textWidth } from '../../../src/ui/figures/shared/textWidth.ts'
import { aFlight, aNode } from '../fixtures.ts'
import { aBox, aFlow, aWire, openDesign } from './systems.ts'

function draw(flow: FlowPicture, cluster: Partial<Parameters<typeof buildViews>[2]> = {}) {
  const layout = layOut(buildGraph(flow), { width: 976, height: 366 }, 1)
  return { layout, ...buildViews(layout, flow, { nodes: [], links: [], walls: [], ...cluster }) }
}

const EJECTED = { reason: 'ejected', remainingUs: 9_000_000 } as const
const PAIR = aFlow(['users'], ['db'])
const linesOfDb = (more: Parameters<typeof aBox>[1], wires = PAIR.wires) =>
  listServerLines(draw({ ...PAIR, wires, boxes: [PAIR.boxes[0]!, aBox('db', more)] }).servers.get('db')!)

test('a server says first why it is idle, then how busy it is', () => {
  expect(linesOfDb({ status: 'paused' })).toEqual(['paused'])
  expect(linesOfDb({ waiting: { count: 1_600, of: 1_600, tries: [] } })).toEqual([
    '64% busy, 1,600 waiting',
    'queue full',
  ])
  expect(linesOfDb({}, [aWire('users', 'db', { out: EJECTED })])[0]).toBe('ejected, back in 9.0 s')
})

test('a card treats a line by its kind, whatever its text', () => {
  const statusOf = (...lines: StatusLine[]) =>
    describeStatus(draw({ ...PAIR, boxes: [PAIR.boxes[0]!, aBox('db', { lines })] }).servers.get('db')!)
  const calls = { text: 'B', kind: 'calls' } as const
  expect(statusOf({ text: 'A', kind: 'percentage' }, calls)).toBe('A (last 1 s), B')
  expect(statusOf({ text: '5% busy' }, { text: '2 awaiting db' })).toBe('5% busy')
  expect(statusOf(calls)).toBe('B')
})

test('a group sums up its servers', () => {
  const flow = aFlow(['users'], ['api1', 'api2', 'api3'])
  const linesOf = (changed: Partial<FlowPicture>) => {
    const { layout, servers } = draw({ ...flow, ...changed })
    return listGroupLines(layout.components[1]!, [...servers.values()].slice(1))
  }
  const wires = [aWire('users', 'api1', { out: EJECTED })]
  const boxes = flow.boxes.with(2, aBox('api2', { status: 'crashed', load: null }))
  expect(linesOf({ wires, boxes })).toEqual(['64% busy, 9 waiting', '1 ejected, 1 crashed'])
  const measuring = (...figures) => ({
    boxes: [
      flow.boxes[0]!,
      ...figures.map((own, i) => aBox(`api${i + 1}`, { ...own, load: null, waiting: null })),
    ],
  })
  expect(linesOf(measuring({ hitRate: 0.9 }, { perS: 0 }, { hitRate: 0.7 }))[0]).toBe('80% hits')
  expect(linesOf(measuring({ perS: 700 }, { perS: 400 }, { perS: 0 }))[0]).toBe('1,100 req/s')
})

test('a line from a group stands for the links of all of its servers', () => {
  const links = [{ a: 'db', b: 'api2', cut: 'both' as const, disturbed: null }]
  const { layout, routes } = draw(aFlow(['users'], ['api1', 'api2'], ['db']), { links })
  expect(layout.routes.map(({ key }) => key)).toEqual(['users api1', 'users api2', 'api db'])
  const route = layout.routes[2]!
  const link = linkOf(route)
  expect(link.kind === 'link' && listLinks(link).both.map(String)).toEqual([
    'api1,db',
    'api2,db',
    'db,api1',
    'db,api2',
  ])
  expect(describeRoute(route, routes.get(route.key)!)).toBe('api calls db 400 times per second, 1 of 2 cut')
})

test('a fallback is labeled, with its rate once it is used', () => {
  const labelAt = (perS: number) => {
    const { layout, routes } = draw({ ...PAIR, wires: [aWire('users', 'db', { isFallback: true, perS })] })
    return labelRoute(layout.routes[0]!, routes.get('users db')!)
  }
  expect([labelAt(0), labelAt(1_200)]).toEqual(['fallback', 'fallback 1,200/s'])
})

test('only the servers behind a partition are marked as cut off', () => {
  const flow = aFlow(['users'], ['api1', 'api2'], ['db'])
  const wall = {
    fault: 'f',
    name: '',
    isOneWay: false,
    links: [],
    sides: [['users', 'api1', 'db'], ['api2']] as const,
  }
  const { servers } = draw(flow, { walls: [wall] })
  expect([...servers.values()].map(({ badges }) => badges)).toEqual([[], [], ['cut off'], []])
})

test('a request is as far along its wire as time has brought it, and its response comes back', () => {
  const { layout } = draw(PAIR)
  const times = { sentUs: 1_000, arrivesUs: 2_000 }
  const flights = [
    aFlight('users', 'db', times),
    aFlight('db', 'users', times),
    aFlight('db', 'other', times),
  ]
  const at = (us: number) => placeFlights(layout, flights, us).map((view) => view.at.x)
  const { points } = layout.routes[0]!.way
  const [start, end] = [points[0]!.x, points.at(-1)!.x]
  expect([at(1_000), at(9_000)]).toEqual([
    [start, end],
    [end, start],
  ])
  const [lost] = placeFlights(
    layout,
    [aFlight('users', 'db', { ...times, lost: { atUs: 1_250, reason: 'lost' } })],
    1_900,
  )
  expect(lost?.state).toBe('lost')
  expect(lost?.at.x).toBeCloseTo(start + (end - start) / 4)
})

test('screen readers get every figure of a server and a wire', () => {
  const wires = [aWire('users', 'db', { perS: 541, againPerS: 260, failedPerS: 279.6 })]
  const links = [{ a: 'db', b: 'users', cut: 'back' as const, disturbed: null }]
  const { layout, servers, routes } = draw(
    { ...PAIR, wires },
    { links, nodes: [aNode('db', { badges: ['slow'] })] },
  )
  expect(describeServer(servers.get('db')!)).toBe(
    'db, service, 64% busy, 1 of 4 workers busy, 3 waiting, slow',
  )
  expect(servers.get('users')!.retriesPerS).toBe(260)
  expect(routes.get('users db')!.cut).toBe('forth')
  expect(describeRoute(layout.routes[0]!, routes.get('users db')!)).toBe(
    'users calls db 541 times per second, 260 retries, 280 failures, cut',
  )
})

test('an elected group shows its leader, and leaves standbys out of its utilization', async () => {
  const lab = await openDesign('users (100 req/s) -> api x3 (leader election) -> db')
  await lab.seek({ us: 3_000_000 })
  const { layout, servers } = draw(lab.getState().frame.flow!)
  const api = [...servers.values()].filter(({ box }) => box.box === 'api')
  const [leader, ...others] = api.map((view) => listServerLines(view)[0]!).sort()
  expect(leader).toMatch(/^leader, [1-9]\d*% busy$/)
  expect(others).toEqual(['standby', 'standby'])
  const group = layout.components.find(({ name }) => name === 'api')!
  expect(listGroupLines(group, api)).toEqual([leader!.replace('leader, ', ''), '2 on standby'])
})

test('a database shows its busiest node, and has room for the captions of its replicas', async () => {
  const lab = await openDesign('users (150 req/s, 100% writes) -> postgres (2 replicas, 1 worker, 10ms)')
  await lab.seek({ us: 2_000_000 })
  const { layout, servers } = draw(lab.getState().frame.flow!)
  const db = layout.components.find(({ name }) => name === 'postgres')!
  const views = db.servers.map(({ id }) => servers.get(id)!)
  expect(listGroupLines(db, views)[0]).toMatch(/^100% busy, \d+ waiting$/)
  expect(db.form).toBe('ring')
  for (const id of db.shards![0]!) {
    const { x, w } = db.places.get(id)!
    expect(Math.min(x + w / 2, db.w - x - w / 2)).toBeGreaterThan(textWidth(`${id} primary`, 12) / 2)
  }
})

test('an outage lasts from a second after the last success until the next one', async () => {
  const lab = await openDesign('users (50/s) -> api')
  const isOutageAt = async (us: number) => {
    await lab.seek({ us })
    return lab.getState().frame.flow!.isOutage === true
  }
  expect(await isOutageAt(1_000_000)).toBe(false)
  await lab.inject({ kind: 'crash', node: 'api' })
  expect([await isOutageAt(1_500_000), await isOutageAt(3_000_000)]).toEqual([false, true])
  await lab.inject({ kind: 'restart', node: 'api' })
  expect(await isOutageAt(3_500_000)).toBe(false)
})
