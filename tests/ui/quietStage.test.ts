// At every step of every story, the lesson stage shows all nodes, and nothing overlaps or leaves the stage.

import { describe, expect, test } from 'vitest'
import { SYSTEMS } from '../../src/app/systems.ts'
import type { ArrowPicture, ClusterPicture } from '../../src/kit/pictures/picture.ts'
import { MAX_ARROWS } from '../../src/lab/frame/arrows.ts'
import type { LabState } from '../../src/lab/lab.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import {
  around,
  distance,
  distanceToSegment,
  meetsCircle,
  outside,
  overlap,
  type Size,
} from '../../src/ui/figures/shared/geometry.ts'
import { SIZES } from '../../src/ui/figures/shared/sizes.ts'
import { meetings } from '../../src/ui/figures/stage/bentWalls.ts'
import { segmentsOf } from '../../src/ui/figures/stage/quiet/arrows.ts'
import { quietGeometry } from '../../src/ui/figures/stage/quiet/geometry.ts'
import { quietPlan } from '../../src/ui/figures/stage/quiet/plan.ts'
import type { StageGeometry } from '../../src/ui/figures/stage/stage.ts'
import { linesOf, WALL_CLEARANCE } from '../../src/ui/figures/stage/walls.ts'
import { someStories } from '../effort.ts'
import { open, play } from '../lab/account/runs.ts'

/** The stage at 1440×900, then at 1366×657 and on a phone, each without and with a side panel. */
const DESKTOP = { width: 1400, height: 620 }
const STAGES = [
  DESKTOP,
  { width: 1326, height: 380 },
  { width: 860, height: 380 },
  { width: 366, height: 560 },
  { width: 366, height: 320 },
]
const STILLS = [
  { width: 500, height: 200 },
  { width: 170, height: 170 },
]

const sims = (await SYSTEMS.all()).filter(({ id }) => id !== 'load' && id !== 'hashing')

/** The steps of a story, followed by those of its variant. */
async function stepsOf(id: string): Promise<ClusterPicture[]> {
  const lab = createLocalLab(sims)
  const steps: ClusterPicture[] = []
  const visit = async ({ run }: LabState) => {
    for (const { row } of run.beats) steps.push((await lab.seek({ row })).frame.cluster)
  }
  await visit(await lab.open(`#/${id}`))
  if (lab.getState().scenario.contrast !== null) await visit(await lab.contrast())
  return steps
}

function draw(cluster: ClusterPicture, size: Size): StageGeometry {
  const options = { isCompact: STILLS.includes(size), isUnsafe: false }
  return quietGeometry(cluster, quietPlan(cluster, size, SIZES), options)(0)
}

function defectsOf({ nodes, arrows = [], labels, form: { size } }: StageGeometry): string[] {
  const frame = { x: 0, y: 0, w: size.width, h: size.height }
  const places = nodes.map(({ place }) => place)
  const texts = [
    ...nodes.map(({ node, label }) => ({ text: `name of ${node.id}`, box: label.box })),
    ...arrows.flatMap(({ arrow, label }) => (label ? { text: arrow.caption, box: label.box } : [])),
    ...labels,
  ]
  const found: string[] = []
  for (const [i, { text, box }] of texts.entries()) {
    if (outside(box, frame) > 1) found.push(`${text} leaves the stage`)
    for (const other of texts.slice(0, i))
      if (overlap(box, other.box) > 0) found.push(`${text} covers ${other.text}`)
    for (const { id, at, radius } of places)
      if (meetsCircle(box, at, radius)) found.push(`${text} covers ${id}`)
  }
  for (const [i, { id, at, radius }] of places.entries()) {
    if (outside(around(at, radius), frame) > 1) found.push(`${id} leaves the stage`)
    for (const other of places.slice(0, i))
      if (distance(at, other.at) < radius + other.radius) found.push(`${id} covers ${other.id}`)
    for (const { arrow, curve } of arrows.filter(({ arrow }) => arrow.from !== id && arrow.to !== id))
      if (segmentsOf(curve).some((piece) => distanceToSegment(at, piece) < radius))
        found.push(`${arrow.caption} runs through ${id}`)
  }
  return found.map((defect) => `${size.width}×${size.height}: ${defect}`)
}

describe.each(sims)('$id', ({ scenarios }) => {
  test.each(someStories(scenarios, 1).map(({ id }) => id))(
    '%s is legible at every step and size',
    async (id) => {
      const steps = await stepsOf(id)
      const defects = [...STAGES, ...STILLS].flatMap((size) =>
        steps.flatMap((step) => defectsOf(draw(step, size))),
      )
      expect([...new Set(defects)]).toEqual([])
      const placesAt = (step: ClusterPicture) => draw(step, DESKTOP).nodes.map(({ place }) => place)
      for (const step of steps) {
        expect(step.arrows?.length).toBeLessThanOrEqual(MAX_ARROWS)
        expect(draw(step, DESKTOP).arrows?.filter(({ label }) => label === null)).toEqual([])
        expect(placesAt(step)).toEqual(placesAt(steps[0]!))
      }
    },
  )
})

describe('the CAP lesson', async () => {
  const steps = await stepsOf('replication/cap-intro')
  const drawn = steps.map((step) => draw(step, DESKTOP))

  test('shows both clients by name, on a phone too', () => {
    for (const size of STAGES) {
      const clients = draw(steps[0]!, size).nodes.filter(({ place }) => place.isClient)
      expect(clients.map(({ label }) => label.lines[0]?.text)).toEqual(['Alice', 'Bob'])
    }
  })

  test('keeps a delivered write on the stage for one step', () => {
    const hasWrite = steps.map(({ arrows }) =>
      arrows?.some(({ caption, fate }) => caption === 'write x=1' && fate === 'delivered'),
    )
    expect(hasWrite.slice(0, 3)).toEqual([false, true, false])
  })

  test('ends the dropped update at a labelled wall', () => {
    const { arrows, walls, labels } = drawn.find((step) => step.arrows?.some(({ isDropped }) => isDropped))!
    const { curve } = arrows!.find(({ isDropped }) => isDropped)!
    const [from, to] = linesOf(walls[0]!)[0]!
    expect(distanceToSegment(curve.to, { from: from!, to: to! })).toBeCloseTo(WALL_CLEARANCE)
    expect(labels.map(({ text }) => text)).toEqual(['Network partition', 'dropped'])
  })

  test('marks only the stale answer and the replica that gave it', () => {
    const flawed = steps.flatMap(({ arrows = [] }) => arrows.filter(({ flaw }) => flaw !== null))
    expect(flawed).toMatchObject([{ from: 'n3', flaw: 'stale' }])
    const marked = drawn.flatMap(({ nodes }) => nodes.filter(({ light }) => light === 'wrong'))
    expect(marked.map(({ node }) => node.id)).toEqual(['n3'])
  })
})

test('the opening step shows the pending write, and the messages that still wait for its fsync', async () => {
  const { arrows = [], flights } = (await stepsOf('raft/leader-dies'))[0]!
  expect(arrows[0]).toMatchObject({ from: 'c1', to: 'n1', caption: 'write x=7', fate: 'delivered' })
  const queued = arrows.filter(({ id, fate }) => fate === 'flying' && !flights.some((each) => each.id === id))
  expect(queued.map(({ to }) => to).sort()).toEqual(['n2', 'n3', 'n4', 'n5'])
})

describe('a partition in a sandbox', () => {
  const SANDBOX = { width: 1000, height: 640 }
  const clusterAfter = (system: string, script: string) =>
    play(open(`${system}/sandbox`), script).state.frame.cluster

  test.each(['gossip', 'raft', 'paxos'])('%s: no request passes through a wall', (system) => {
    const { nodes } = clusterAfter(system, '100')
    const clients = nodes.filter(({ glyph }) => glyph === 'client').map(({ id }) => id)
    const servers = nodes.map(({ id }) => id).filter((id) => !clients.includes(id))
    const sides = servers.flatMap((a, i) => [[a], ...servers.slice(i + 1).map((b) => [a, b])])
    const defects = sides.flatMap((side) => {
      const cluster = clusterAfter(system, `100 cut ${side}; 101`)
      const arrows = clients.flatMap((from) =>
        servers
          // Clients do not talk to acceptors.
          .filter((to) => !side.includes(to) && !to.startsWith('a'))
          .map(
            (to) => ({ id: -1, from, to, caption: 'read', fate: 'delivered', flaw: null }) as ArrowPicture,
          ),
      )
      return [SANDBOX, ...STAGES.slice(2, 4)].flatMap((size) => {
        const drawn = draw({ ...cluster, arrows }, size)
        const lines = drawn.walls.flatMap(linesOf)
        expect(drawn.arrows).toHaveLength(arrows.length)
        expect(lines.length + drawn.bars.length).toBeGreaterThan(0)
        return drawn
          .arrows!.filter(({ curve }) =>
            segmentsOf(curve).some((piece) => lines.some((line) => meetings(piece, line).length > 0)),
          )
          .map(({ arrow }) => `${size.width}: ${side} cut off, ${arrow.from} to ${arrow.to}`)
      })
    })
    expect(defects).toEqual([])
  })

  test('nodes move only if the wall would otherwise divide a side', () => {
    const drawAfter = (script: string) => draw(clusterAfter('gossip', script), SANDBOX)
    const placesAfter = (script: string) => drawAfter(script).nodes.map(({ place }) => place)
    expect(placesAfter('100 cut n4,n5; 101')).toEqual(placesAfter('101'))
    expect(drawAfter('100 cut n1,n2; 101').walls.flatMap(linesOf)).toHaveLength(1)
  })
})
