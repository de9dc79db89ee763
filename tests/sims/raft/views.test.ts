// Snapshots, members and hand-over as a person meets them in the lab: actions, pictures, numbers and answers.

import assert from 'node:assert/strict'
import { expect, test } from 'vitest'
import { sim } from '../../../sims/raft/sim.ts'
import { SIMS } from '../../../src/app/registry.ts'
import { ownLink } from '../../../src/document/links/stockLink.ts'
import { clone } from '../../../src/engine/clone.ts'
import type { Settings } from '../../../src/engine/process.ts'
import { createWorld } from '../../../src/engine/world.ts'
import { isSameJson } from '../../../src/kit/util/sameJson.ts'
import { FORMATS } from '../../../src/lab/explain/export/format.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { pictureView } from '../../../src/lab/run/frame/clusterOf.ts'
import { examineStep } from '../../../src/lab/run/frame/examineStep.ts'
import { copyTruncated } from '../../../src/lab/run/frame/inspect.ts'
import { specOf } from '../running.ts'
import { crash, isolate, restart, tell } from './cluster.ts'
import { EVERYTHING, operated } from './operated.ts'

const SEEDS = Number(process.env.SEEDS ?? 1)

/** n1 leads n2 and n3; n4 and n5 are spares. */
async function opened(settings: Settings = {}) {
  const lab = createLocalLab([sim])
  await lab.open(ownLink('raft', 'n*3 + n4(spare) + n5(spare) + c1'))
  await lab.setAtStart({ settings })
  const frame = () => lab.getState().frame
  const wait = (ms: number) => lab.seek({ us: frame().atUs + ms * 1000 })
  await lab.seek({ us: 500_000 })
  await lab.inject(tell('n1', 'timeout'))
  await wait(500)
  return {
    lab,
    frame,
    wait,
    drawn: (id: string) => frame().cluster.nodes.find((node) => node.id === id)!,
    amount: (title: string) => frame().metrics.find((metric) => metric.title === title)?.amount,
    says: async (id: string) =>
      (await lab.whyNot()).find((question) => question.id.startsWith(id))?.answer.say,
    offered: async (node: string) =>
      (await lab.menu(node)).flatMap(({ id, command }) => (command.kind === 'tell' ? id : [])).join(' '),
    async press(node: string, action: string, ms = 300) {
      await lab.inject((await lab.menu(node)).find(({ id }) => id === action)!.command)
      await wait(ms)
    },
  }
}

test('a spare becomes a learner, a voter, the leader, and is removed, each when it is offered', async () => {
  const { drawn, offered, press } = await opened()
  expect(drawn('n4')).toMatchObject({ caption: 'spare', isOutside: true })
  expect(await offered('n4')).toBe('add learner change')
  await press('n4', 'learner')
  expect(drawn('n4')).toMatchObject({ caption: 'learner, term 1', detail: 'majority: 2 of n1 n2 n3' })
  expect(await offered('n4')).toBe('promote remove change compact')
  await press('n4', 'promote')
  await press('n4', 'transfer')
  expect(drawn('n4')).toMatchObject({ caption: 'leader, term 2', detail: 'majority: 3 of n1 n2 n3 n4' })
  expect(await offered('n4')).toBe('replace remove change read-at compact')
  await press('n4', 'remove')
  expect(drawn('n4')).toMatchObject({ caption: 'removed', isOutside: true })
})

test('a leader works while it reaches a majority of its voters, whatever the other servers do', async () => {
  const { lab, amount, press, wait, drawn } = await opened()
  const atFirst = amount('no working leader')!
  await press('n3', 'replace')
  await lab.injectAll('three of five', ['n2', 'n3', 'n5'].map(crash))
  await wait(100)
  expect(amount('no working leader')).toBe(atFirst)
  await lab.injectAll('a lost disk', [
    restart('n3'),
    restart('n5'),
    { kind: 'crash', node: 'n4', loseDisk: true },
    restart('n4'),
  ])
  await wait(100)
  expect(drawn('n4').caption).toBe('barred')
  expect(amount('no working leader')).toBe(atFirst + 100_000)
})

test('in a joint configuration, votes are counted twice and answers name the half that lacks its majority', async () => {
  const { lab, drawn, press, says, wait } = await opened()
  await press('n4', 'learner')
  await press('n5', 'learner')
  await lab.injectAll('change', [
    crash('n2'),
    crash('n3'),
    tell('c1', 'change', { voters: ['n1', 'n4', 'n5'] }),
  ])
  await wait(100)
  expect(await says('change')).toMatch(/: 1 of 3 old voters have acknowledged it, and it needs 2$/)
  expect(await says('commit')).toMatch(/is on 1 of 3 old voters; 2 are needed$/)
  await lab.injectAll('election', [crash('n1'), tell('n4', 'timeout')])
  await wait(1)
  expect(drawn('n4')).toMatchObject({ detail: '1 of 2 new votes, 0 of 2 old votes' })
  expect(await says('no leader')).toBe('Only 0 of 3 old voters run, and a leader needs the votes of 2')
})

test('a read, a transfer and a change say what they wait for', async () => {
  const { lab, drawn, press, says, wait } = await opened({ reads: 'follower', workloadEveryUs: 0 })
  await press('n2', 'fill-disk')
  expect(drawn('n2').detail).toBe('no disk space for new entries')
  await press('c1', 'write')
  await press('n2', 'read-at', 50)
  expect(await says('answer')).toBe(
    'n2 may answer when it has applied entry 2, the read index; it has applied 1 so far',
  )
  await press('n2', 'transfer')
  expect(await says('transfer')).toBe('n1 sends TimeoutNow only when n2 has its whole log, up to entry 2')
  await wait(1_000)
  await lab.inject(isolate('n4', ['n1']))
  await press('n4', 'add')
  expect(drawn('n4').letter).toBe('N')
  expect(await says('change')).toBe('n4 must catch up before voting: round 1 ends at entry 3')
})

test('a snapshot takes the place of entries, and brings its numbers', async () => {
  const { lab, amount, frame, press } = await opened({ workloadEveryUs: 0 })
  await press('c1', 'write')
  expect(amount('log entries kept')).toBeUndefined()
  await press('n1', 'compact')
  expect(amount('log entries kept')).toBe(4)
  await press('n4', 'learner')
  expect(amount('snapshots installed')).toBe(1)
  expect(frame().table!.rows[3]).toMatchObject({
    snapshot: { lastIndex: 2, goneIndex: 2 },
    cells: [null, null, { isOnDisk: true, members: 'majority: 2 of n1 n2 n3; learners: n4' }],
  })
  const known = JSON.stringify((await lab.seeAs('n1')).seen)
  expect(known).toContain('"caption":"learner"')
  expect(known).toContain('"front":"up to 2"')
})

test('a cluster of spares alone is refused', () => {
  expect(sim.nodesOf!('n1(spare) + c1')).toMatchObject({
    error: 'The cluster needs at least 1 server that is not a spare',
  })
})

test('with everything on, each event of a change has its frame and its view from a node, and the run is saved', async () => {
  const { lab, frame, amount } = await opened({ ...EVERYTHING, workloadEveryUs: 60_000 })
  await lab.injectAll('change', [
    tell('c1', 'change', { voters: ['n1', 'n4', 'n5'] }),
    tell('c1', 'transfer', { server: 'n4' }),
  ])
  const from = frame().row
  for (let row = from; row < from + 160 * SEEDS; row++) {
    await lab.seek({ row })
    const { seen } = await lab.seeAs(['n1', 'n4', 'c1'][row % 3]!)
    expect([frame().row, seen === null]).toEqual([row, false])
    expect(JSON.stringify([frame(), seen])).not.toMatch(/undefined|NaN|\[object|\{\d/)
  }
  expect(amount('snapshots installed')).toBeGreaterThan(1)
  await lab.seeAs(null)
  for (const format of FORMATS) expect((await lab.export(format)).text.length).toBeGreaterThan(100)
})

test.each(Array.from({ length: SEEDS }, (_, i) => String(i + 1)))(
  'the microscope shows what each event really changes, seed %s',
  (seed) => {
    const spec = operated(seed)
    const world = createWorld(spec)
    let checked = 0
    while (world.nowUs < 3_000_000) {
      const states = world.nodes.map(({ state }) => state)
      const copies = clone(states)
      const { changes } = examineStep(world, world.nodes)
      // Copies from before the event, with the fields that are named put in, are the state after it.
      for (const { node, path, before, after } of changes.filter(({ path }) => path !== 'status')) {
        const keys = [world.indexOf[node]!, ...path.match(/[^.[\]]+/g)!]
        const key = keys.pop()!
        const [was, is] = [copies, states].map((all) => keys.reduce((part, each) => part[each], Object(all)))
        assert.deepEqual([before, after], [copyTruncated(was[key]), copyTruncated(is[key])])
        if (key in is) was[key] = is[key]
        else delete was[key]
        if (Array.isArray(was) && !(was.length - 1 in was)) was.length = is.length
        checked++
      }
      for (const [i, { state }] of world.nodes.entries())
        assert.ok(state !== states[i] || isSameJson(copies[i], state), `event ${world.row}`)
    }
    expect(checked).toBeGreaterThan(500)
  },
)

test('every story can be drawn and asked about, also with its rule off', async () => {
  const whyNot = await sim.whyNot()
  for (const story of SIMS.find(({ id }) => id === 'raft')!.scenarios)
    for (const rules of new Set([story.rules, story.contrast?.change.rules ?? story.rules])) {
      const world = createWorld(specOf(sim, { ...story, rules }, story.seed))
      while (world.step(story.durationUs)) {
        if (SEEDS === 1 && world.row % 41 !== 0) continue
        const view = pictureView(world, null)
        expect(JSON.stringify([sim.picture(view), whyNot(view)]), story.id).not.toMatch(
          /undefined|NaN|\[object/,
        )
      }
    }
}, 120_000)

test('“Use this cluster” keeps the spares of a story', async () => {
  const { scenario } = await createLocalLab(SIMS).open('#/raft/replace-server')
  expect(scenario.line).toContain('n4(spare)')
})
