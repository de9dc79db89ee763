// The stage's layout: nothing overlaps or leaves the stage, walls stand between the sides, and a shorter stage keeps
// every node in its place.

import assert from 'node:assert/strict'
import { cross, pairs } from 'd3-array'
import { polygonContains } from 'd3-polygon'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sim as raft } from '../../../sims/raft/sim.ts'
import { SIMS } from '../../../src/app/registry.ts'
import { between } from '../../../src/kit/chaos/partitions.ts'
import type { ClusterPicture } from '../../../src/kit/pictures/picture.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { createDefaultSession } from '../../../src/lab/session/defaultSession.ts'
import {
  areaOutside,
  centre,
  meetsBox,
  overlap,
  type Point,
  type Segment,
  type Size,
} from '../../../src/ui/figures/shared/geometry.ts'
import { SMALLEST_TEXT_PX } from '../../../src/ui/figures/stage/fit.ts'
import { segmentsOf } from '../../../src/ui/figures/stage/outlines.ts'
import { planStage, type StagePlan } from '../../../src/ui/figures/stage/plan.ts'
import { findCrossing } from '../../../src/ui/figures/stage/routes.ts'
import { buildScene } from '../../../src/ui/figures/stage/scene.ts'
import { lineLink } from '../../design/frozen.ts'
import { someStories, tries } from '../../effort.ts'
import { isStory } from '../../isStory.ts'
import { play } from '../../practice/play.ts'

const DESKTOP = { width: 1012, height: 670 }
const LAPTOP = { width: 960, height: 450 }
const UNDER_DRAWER = { width: 960, height: 250 }
const PHONE = { width: 382, height: 390 }
const SIZES = [DESKTOP, LAPTOP, UNDER_DRAWER, PHONE]

const planFor = (cluster: ClusterPicture, size: Size) =>
  planStage(cluster, size, { isLarge: false, isStill: false })

function checkNoOverlap(cluster: ClusterPicture, plan: StagePlan, name: string): void {
  const { arrows, links, notes } = buildScene(cluster, plan)
  const labels = [...notes, ...[...arrows, ...links].flatMap(({ label }) => label ?? [])]
  const boxes = [...plan.boxes.values(), ...labels.map(({ box }) => box)]
  boxes.forEach((box, i) => {
    assert(areaOutside(box, plan.stage) < 1, `${name}: box ${i} leaves the stage`)
    assert(
      boxes.slice(0, i).every((other) => overlap(box, other) === 0),
      `${name}: box ${i} overlaps another`,
    )
  })
}

async function openRaft(line: string) {
  const lab = createLocalLab([raft])
  await lab.open(lineLink('raft/sandbox-2', line))
  return lab
}

test.each([
  ['alone', { width: 1896, height: 674 }],
  ['beside a question', { width: 1356, height: 768 }],
  ['beside another run', { width: 936, height: 850 }],
])('on a projector, five servers keep 20 px text %s', async (name, size) => {
  const { cluster } = (await openRaft('n*5 + Alice:client + Bob:client')).getState().frame
  const plan = planStage(cluster, size, { isLarge: true, isStill: false, minTextPx: 20 })
  expect(plan.density).not.toBe('tiny')
  expect(plan.zoom * SMALLEST_TEXT_PX[plan.density]).toBeGreaterThan(19.99)
  checkNoOverlap(cluster, plan, name)
})

describe.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('%i servers and two clients', (servers) => {
  const line = `n*${servers} + Alice:client + Bob:client`

  test('have full cards on a laptop, and keep their order under the drawer', async () => {
    const { cluster } = (await openRaft(line)).getState().frame
    const [tall, short] = [planFor(cluster, LAPTOP), planFor(cluster, UNDER_DRAWER)]
    expect([tall.density, planFor(cluster, DESKTOP).density]).toEqual(['full', 'full'])
    expect(short.density).not.toBe('tiny')
    for (const axis of ['x', 'y'] as const) {
      const at = (plan: StagePlan, id: string) => centre(plan.boxes.get(id)!)[axis]
      const ids = [...tall.boxes.keys()].sort((a, b) => at(tall, a) - at(tall, b))
      for (const [a, b] of pairs(ids))
        if (at(tall, b) - at(tall, a) > 100) expect(at(short, b)).toBeGreaterThan(at(short, a))
    }
  })

  test('are divided by a wall for any partition, without any overlap', async () => {
    const lab = await openRaft(line)
    const ids = lab.getState().frame.cluster.nodes.map(({ id }) => id)
    const sides = fc
      .subarray(ids.slice(1))
      .map((side) => [ids[0]!, ...side])
      .filter(
        (side) =>
          ids.slice(0, servers).some((id) => !side.includes(id)) || (servers === 1 && side.length === 1),
      )
    const property = fc.property(sides, async (side) => {
      const { frame } = await lab.inject({
        kind: 'cut',
        name: 'test',
        links: between(
          side,
          ids.filter((id) => !side.includes(id)),
        ),
      })
      const { cluster } = (await lab.seek({ us: frame.atUs + 1_400_000 })).frame
      for (const size of SIZES) {
        const plan = planFor(cluster, size)
        checkNoOverlap(cluster, plan, `${side} at ${size.width}×${size.height}`)
        checkWall(plan, side)
      }
      await lab.undo()
    })
    await fc.assert(property, { numRuns: tries(12), endOnFailure: true })
  })
})

test.each(['quorum/versus', 'transactions/versus'])('%s: a partition is one wall at any size', async (id) => {
  const lab = createLocalLab(SIMS)
  const ids = (await lab.open(id)).frame.cluster.nodes.map((node) => node.id)
  const sizes = cross([366, 616, 700], [180, 280, 340, 460], (width, height) => ({ width, height }))
  for (let mask = 1; mask < 2 ** (ids.length - 1); mask++) {
    const side = ids.filter((_, i) => (mask >> i) & 1)
    const { cluster } = (await play(lab, `cut ${side.join(' ')}`)).frame
    for (const size of sizes) {
      const plan = planFor(cluster, size)
      assert.equal(plan.walls[0]!.lines.length, 1, `${side} at ${size.width}×${size.height}`)
      checkWall(plan, side)
    }
    await lab.undo()
  }
})

function crosses(one: Segment, other: Segment): boolean {
  const isLeft = ({ from, to }: Segment, { x, y }: Point) =>
    (to.x - from.x) * (y - from.y) > (to.y - from.y) * (x - from.x)
  return (
    isLeft(one, other.from) !== isLeft(one, other.to) && isLeft(other, one.from) !== isLeft(other, one.to)
  )
}

function checkWall({ walls, boxes, density }: StagePlan, side: readonly string[]): void {
  assert.equal(walls.length, 1)
  const { lines } = walls[0]!
  const from = centre(boxes.get(side.find((id) => walls[0]!.picture.sides.flat().includes(id))!)!)
  for (const [id, box] of boxes) {
    // A client that cannot reach the other side anyway is on neither.
    if (!walls[0]!.picture.sides.flat().includes(id)) continue
    const crossings = lines.flatMap(segmentsOf).filter((edge) => crosses(edge, { from, to: centre(box) }))
    assert.equal(
      crossings.length % 2 === 0,
      side.includes(id),
      `${id} is on the wrong side of the wall around ${side}`,
    )
    if (density !== 'tiny')
      assert(
        !lines.flatMap(segmentsOf).some((edge) => meetsBox(edge, box)),
        `the wall around ${side} crosses ${id}`,
      )
  }
}

test('30 nodes fit at a readable size', async () => {
  const { cluster } = (await openRaft('n*29 + c1')).getState().frame
  for (const size of [DESKTOP, LAPTOP, { ...PHONE, height: 460 }]) {
    const plan = planFor(cluster, size)
    checkNoOverlap(cluster, plan, `${size.width}`)
    expect(plan.zoom).toBeGreaterThan(0.85)
  }
})

test('the outline of a region holds its nodes and no others', async () => {
  const { cluster } = (
    await openRaft('eu[n1 + n4 + c1] -40ms- us[n2 + n5 + c2] -80ms- asia[n3] -90ms- eu')
  ).getState().frame
  for (const size of SIZES) {
    const { regions, boxes } = planFor(cluster, size)
    const inside = regions.map(({ outline }) =>
      [...boxes]
        .filter(([, box]) =>
          polygonContains(
            outline.map(({ x, y }) => [x, y]),
            [centre(box).x, centre(box).y],
          ),
        )
        .map(([id]) => id)
        .sort(),
    )
    expect(inside).toEqual([['c1', 'n1', 'n4'], ['c2', 'n2', 'n5'], ['n3']])
  }
})

test('a message that a partition drops ends at the wall', async () => {
  const lab = await openRaft('n*3 + c1')
  await lab.inject({ kind: 'cut', name: 'test', links: between(['n1', 'c1'], ['n2', 'n3']) })
  const { cluster } = (await lab.seek({ us: 4_000_000 })).frame
  const plan = planFor(cluster, DESKTOP)
  const dropped = buildScene(cluster, plan).dots.filter(({ flight }) => flight.lost !== null)
  expect(dropped.length).toBeGreaterThan(0)
  for (const { flight, route } of dropped) {
    const whole = plan.route(flight.from, flight.to)
    expect(route.length / whole.length).toBeCloseTo(findCrossing(whole, plan.walls[0]!.lines)!, 0.7)
  }
})

const stories = SIMS.filter(({ id }) => id !== 'load' && id !== 'isolation' && id !== 'hashing').flatMap(
  (sim) =>
    someStories(sim.scenarios.filter(isStory), 1).map(
      (scenario) => [scenario.id, { sim, scenario }] as const,
    ),
)

test.each(stories)('every step of %s keeps its cards in place, and labels its messages', (id, place) => {
  const session = createDefaultSession(SIMS, place)
  const positions = new Set<string>()
  for (const { row } of session.state.run.beats) {
    session.seek({ row })
    const { cluster } = session.state.frame
    for (const size of SIZES) checkNoOverlap(cluster, planFor(cluster, size), `${id}, row ${row}`)
    const plan = planFor(cluster, { width: 1400, height: 600 })
    const { arrows } = buildScene(cluster, plan)
    const labelled = new Set(arrows.filter(({ label }) => label !== null).map(({ arrow }) => arrow.caption))
    expect(arrows.filter(({ arrow }) => !labelled.has(arrow.caption))).toEqual([])
    if (plan.walls.length === 0) positions.add(JSON.stringify([...plan.boxes]))
  }
  expect(positions.size).toBeLessThanOrEqual(1)
})
