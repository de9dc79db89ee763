// The layout of any design: components stay apart, wires avoid them, and nothing that happens in a run moves them.

import assert from 'node:assert'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  buildGraph,
  type FlowComponent,
  type FlowGraph,
  findRegion,
} from '../../../src/ui/figures/flow/graph.ts'
import { type Layout, layOut, layOutIn } from '../../../src/ui/figures/flow/layout.ts'
import { listReplicationLinks } from '../../../src/ui/figures/flow/stops.ts'
import { areaOutside, inflateBox, meetsBox, overlap } from '../../../src/ui/figures/shared/geometry.ts'
import { aDatabase, aFlow, openDesign } from './systems.ts'

const DESK = { width: 930, height: 560 }

/** With cycles, unconnected components, regions and replicas, as a draft can have. */
const anyGraph: fc.Arbitrary<FlowGraph> = fc
  .array(
    fc.record({
      shape: fc.constantFrom('users', 'balancer', 'service', 'store', 'queue'),
      count: fc.constantFrom(1, 1, 1, 2, 3, 5, 7, 30),
      shards: fc.constantFrom(0, 1, 6),
      region: fc.constantFrom(null, null, 'eu', 'us'),
      calls: fc.uniqueArray(fc.nat(8), { maxLength: 3 }),
    }),
    { minLength: 1, maxLength: 9 },
  )
  .map((all) => ({
    components: all.map(({ shape, count, shards, region }, i): FlowComponent => {
      const isReplicated = shape === 'store' && shards > 0 && count < 9
      const groups = Array.from({ length: isReplicated ? shards : 1 }, (_, shard) =>
        Array.from({ length: count }, (_, k) => `c${i}-${shard}-${k}`),
      )
      const servers = groups.flat().map((id) => ({ id, region }))
      return {
        name: `c${i}`,
        title: `c${i}`,
        shape,
        servers,
        sections: ['work'],
        shards: isReplicated ? groups : null,
      }
    }),
    calls: all.flatMap(({ calls }, i) =>
      calls
        .filter((to) => to !== i && to < all.length)
        .map((to) => ({ from: `c${i}`, to: `c${to}`, role: 'call' as const })),
    ),
  }))

function checkLayout({ components, routes, regions, bounds }: Layout): void {
  for (const [i, one] of components.entries()) {
    assert(areaOutside(one, bounds) < 0.01, `${one.name} is in view`)
    for (const other of components.slice(i + 1)) assert.equal(overlap(one, other), 0)
    for (const region of regions)
      assert.equal(
        overlap(one, region) > 0,
        region.name === findRegion(one),
        `${one.name} and ${region.name}`,
      )
    const places = [...one.places.values()].map((place) => inflateBox(place, -0.01))
    for (const [k, place] of places.entries()) {
      assert(areaOutside(place, one.body) < 0.01, `a server is inside ${one.name}`)
      for (const other of places.slice(k + 1)) assert.equal(overlap(place, other), 0)
    }
  }
  for (const { from, to, way } of routes)
    for (const one of components) {
      const box = inflateBox(one, one.name === from || one.name === to ? 2 : -1)
      const hits = way.points.slice(1).map((point, i) => meetsBox({ from: way.points[i]!, to: point }, box))
      if (one.name === from) assert(hits[0], `the call starts at ${from}`)
      else if (one.name === to) assert(hits.at(-1), `the call ends at ${to}`)
      else assert(!hits.includes(true), `${from} -> ${to} avoids ${one.name}`)
    }
}

test('in any design, components and regions stay apart and wires join only their ends', async () => {
  const style = fc.record(
    { isVertical: fc.boolean(), isExpanded: fc.boolean(), cardPx: fc.constantFrom(190, 380) },
    { requiredKeys: ['isVertical', 'isExpanded'] },
  )
  await fc.assert(
    fc.property(anyGraph, style, (graph, style) => checkLayout(layOutIn(graph, style, DESK, 1))),
    { numRuns: 200 },
  )
})

test('callers come first, callees are in the order of their calls, and a narrow room turns the layout', async () => {
  const { frame } = (await openDesign('users -> api x3 -> redis; api -> postgres (2 shards)')).getState()
  const graph = buildGraph(frame.flow!)
  const wide = layOut(graph, DESK, 1)
  const [users, api, redis, postgres] = wide.components
  expect([users!.x < api!.x, api!.x < redis!.x, redis!.y < postgres!.y]).toEqual([true, true, true])
  expect(wide.components.map(({ title }) => title)).toEqual([
    'users',
    'api ×3',
    'redis',
    'postgres, 2 shards',
  ])
  expect([api!.form, layOut(graph, { width: 930, height: 170 }, 1).components[1]!.form]).toEqual([
    'stack',
    'slots',
  ])
  expect(layOut(graph, { width: 380, height: 420 }, 1).isVertical).toBe(true)
})

test('fallbacks, autoscalers and regions come from the run, and its faults change nothing', async () => {
  const lab = await openDesign('users -> api x3 (autoscale from 1, in eu) -> cache -> db (in us)')
  const graphNow = () => buildGraph(lab.getState().frame.flow!, lab.getState().frame.cluster.map)
  const graph = graphNow()
  expect(graph.calls.filter(({ role }) => role !== 'call')).toEqual([
    { from: 'api', to: 'db', role: 'fallback' },
    { from: 'api-scaler', to: 'api', role: 'scaling' },
  ])
  expect(layOut(graph, DESK, 1).regions.map(({ name }) => name)).toEqual(['eu', 'us'])
  for (const node of ['cache', 'api1']) await lab.inject({ kind: 'crash', node })
  await lab.seek({ us: 3_000_000 })
  expect(graphNow()).toEqual(graph)
})

test('a failover turns the replication links and moves no replica', () => {
  const flowWith = (leader: string) => ({
    ...aFlow(['users'], ['db1', 'db2', 'db3']),
    databases: [aDatabase(leader)],
  })
  expect(buildGraph(flowWith('db2'))).toEqual(buildGraph(flowWith('db1')))
  const db = layOut(buildGraph(flowWith('db1')), DESK, 1).components[1]!
  expect(listReplicationLinks(db, [aDatabase('db2')]).map(String)).toEqual(['db2,db1', 'db2,db3'])
})
