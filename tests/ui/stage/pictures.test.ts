// Runs whose pictures must show a particular mechanism, and what the side panel says of their clients.

import { expect, test } from 'vitest'
import { SIMS } from '../../../src/app/registry.ts'
import { isolate } from '../../../src/kit/chaos/partitions.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import type { Frame } from '../../../src/lab/run/frame.ts'
import { describeClients } from '../../../src/ui/features/sandbox/describeClients.ts'
import { boxAt, centre } from '../../../src/ui/figures/shared/geometry.ts'
import { arrowText } from '../../../src/ui/figures/stage/ariaLabels.ts'
import { planStage } from '../../../src/ui/figures/stage/plan.ts'
import { findCrossing, pointAt, touches } from '../../../src/ui/figures/stage/routes.ts'
import { buildScene } from '../../../src/ui/figures/stage/scene.ts'
import LINKS from './testdata/links.json' with { type: 'json' }

async function open(link: string) {
  const lab = createLocalLab(SIMS)
  return { lab, frame: (await lab.open(link)).frame }
}

function draw({ cluster }: Frame) {
  const plan = planStage(cluster, { width: 1000, height: 660 }, { isLarge: false, isStill: false })
  return { plan, ...buildScene(cluster, plan) }
}

const logOf = ({ cluster }: Frame, id: string) =>
  cluster.nodes.find((node) => node.id === id)!.parts!.find((part) => part.kind === 'log')!

test('entries that a new leader overwrites are drawn as pending, and then as discarded', async () => {
  const { lab } = await open(LINKS.logRepair)
  const lines = (await lab.account()).actions.flatMap(({ consequences }) => consequences)
  const { row } = lines.find(({ text }) => /^n1 .*discarded/.test(text))!
  const before = logOf((await lab.seek({ row: row - 1 })).frame, 'n1')
  expect(before.entries.map(({ text, tag, note = '', state }) => `${text} ${tag}${note} ${state}`)).toEqual([
    'x=4 t1 pending',
    ...Array(3).fill('x=4 t1↻ pending'),
  ])
  const after = logOf((await lab.seek({ row })).frame, 'n1')
  expect(after.discarded?.[0]).toMatchObject({ index: 5, text: 'x=4' })
  expect(after.entries.map(({ index, text, isChanged }) => [index, text, isChanged])).toEqual([
    [3, 'x=2', undefined],
    [4, 'x=3', undefined],
    [5, 'no-op', true],
  ])
  const later = logOf((await lab.seek({ us: 7_000_000 })).frame, 'n1')
  expect(later.discarded).toBeUndefined()
})

test('a message says what it carries, also after it has arrived and whichever way the playhead came', async () => {
  const { lab } = await open('raft/leader-dies')
  const { row } = lab.getState().run.beats.find(({ say }) => say.includes('still arrives'))!
  const delivered = ({ cluster }: Frame) =>
    cluster.arrows!.filter(({ fate }) => fate === 'delivered').map(({ caption }) => caption)
  const forward = (await lab.seek({ row })).frame
  expect(delivered(forward)).toEqual(['append x=7'])
  await lab.seek({ to: 'end' })
  expect((await lab.seek({ row })).frame.cluster).toEqual(forward.cluster)
})

test.each([
  ['oneWayCut', 'n1 m', 'n1→m cut'],
  ['slowLink', 'n1 n3', 'n1–n3 latency 330 ms'],
] as const)('the fault of %s is drawn on its own link', async (name, ends, text) => {
  const { plan, links } = draw((await open(LINKS[name])).frame)
  const marked = links.filter(({ label }) => label !== null)
  expect(marked.map(({ link, label }) => [`${link.a} ${link.b}`, label!.text])).toEqual([[ends, text]])
  expect(plan.walls).toEqual([])
})

test('a long outage is reported by its length, although availability is still high', async () => {
  const { frame } = await open(LINKS.longOutage)
  expect(frame.clients!.outcome.availability).toBeGreaterThan(0.95)
  expect(describeClients(frame)).toEqual({
    text: 'c1 has had no successful reply for 29.6 s',
    isHarmed: true,
  })
  expect(new Set(frame.clientStatus[0]!.slots)).toEqual(new Set(['waiting', 'failed']))
})

test('a client’s timeline keeps its past when an outage ends', async () => {
  const { lab } = await open('transactions/sandbox')
  const slotsAt = async (us: number) => (await lab.seek({ us })).frame.clientStatus[0]!.slots
  await lab.seek({ us: 1_940_000 })
  await lab.inject({ kind: 'crash', node: 'k2' })
  const during = await slotsAt(6_000_000)
  await lab.inject({ kind: 'heal' })
  expect((await slotsAt(11_000_000)).slice(0, 13)).toEqual(during.slice(10, 23))
})

test('unavailable keys are reported before a client happens to ask for one', async () => {
  const { lab } = await open('hashing/sandbox')
  const { frame } = await lab.inject({ kind: 'crash', node: 'B' })
  expect(describeClients(frame)).toEqual({ text: 'Some keys are unavailable', isHarmed: true })
})

test('only the client that is cut off is reported, and only until it is answered again', async () => {
  const { lab, frame } = await open('raft/sandbox-2')
  const textAt = async (us: number) => describeClients((await lab.seek({ us })).frame).text
  expect(describeClients(frame)).toEqual({ text: 'Requests are succeeding', isHarmed: false })
  await lab.inject({
    kind: 'cut',
    ...isolate(
      'Alice',
      frame.cluster.nodes.map(({ id }) => id),
    ),
  })
  expect(await textAt(5_000_000)).toMatch(/^Alice has had no successful reply for 2\.\d s$/)
  await lab.inject({ kind: 'heal' })
  expect(await textAt(8_000_000)).toBe('Requests are succeeding')
})

test('requests are not said to succeed until one that was sent after the fault has', async () => {
  const { lab, frame } = await open('raft/sandbox-2')
  const textAt = async (us: number) => describeClients((await lab.seek({ us })).frame).text
  await lab.inject({ kind: 'slowDisk', node: 'n1', syncUs: 20_000 })
  expect(await textAt(frame.atUs + 50_000)).toBe('No new request has succeeded yet')
  expect(await textAt(frame.atUs + 3_000_000)).toBe('Requests are succeeding')
})

test('a heal does not make waiting requests succeed', async () => {
  const { lab } = await open('raft/sandbox-2')
  await lab.seek({ us: 2_000_000 })
  await lab.inject({ kind: 'crash', node: 'n1' })
  await lab.seek({ us: 3_470_000 })
  const { frame } = await lab.inject({ kind: 'heal' })
  expect(describeClients(frame).text).toMatch(/still waiting for a reply/)
})

test('a node shows the reason for its decision for a while, and not after it has crashed', async () => {
  const { lab } = await open(LINKS.logRepair)
  const lines = (await lab.account()).actions.flatMap(({ consequences }) => consequences)
  const { row } = lines.find(({ text }) => /^n1 .*discarded/.test(text))!
  const reasons = (frame: Frame) =>
    draw(frame).callouts.flatMap(({ node, lines }) => (node === 'n1' ? lines.map(({ text }) => text) : []))
  const removal = expect.stringMatching(
    /^n1’s entry 5 is from term 1, the leader’s from term \d, so n1 removes/,
  )
  expect(reasons((await lab.seek({ row: row - 1 })).frame)).not.toContainEqual(removal)
  const { frame } = await lab.seek({ row })
  expect(reasons(frame)).toContainEqual(removal)
  expect(reasons((await lab.seek({ us: frame.atUs + 2_600_000 })).frame)).not.toContainEqual(removal)
  expect(reasons((await lab.seek({ us: frame.atUs + 500_000 })).frame)).toContainEqual(removal)
  await lab.inject({ kind: 'crash', node: 'n1', loseDisk: true })
  const crashed = (await lab.seek({ us: frame.atUs + 600_000 })).frame
  expect(reasons(crashed)).not.toContainEqual(removal)
  expect(crashed.cluster.nodes.find(({ id }) => id === 'n1')!.badges).toEqual(['disk was wiped'])
})

test('a lesson leaves the reasons to its captions', async () => {
  const { lab } = await open('raft/leader-dies')
  for (const { row } of lab.getState().run.beats)
    expect(draw((await lab.seek({ row })).frame).callouts).toEqual([])
})

test('the cross of a one-way cut stands clear of a message in the direction that works', async () => {
  const { links, arrows } = draw((await open(LINKS.unheardParticipant)).frame)
  const cut = links.find(({ cutShare }) => cutShare !== null)!
  const { route, isDropped } = arrows.find(({ arrow }) => arrow.from === 'k1' && arrow.to === 'BankA')!
  expect(isDropped).toBe(false)
  expect(touches(route, boxAt(pointAt(cut.route, cut.cutShare!), 20, 20))).toBe(false)
})

test('reasons name their node, and make way for messages while the run is paused', async () => {
  const { cluster } = (await open(LINKS.resumedPrimary)).frame
  const plan = planStage(cluster, { width: 1000, height: 660 }, { isLarge: false, isStill: false })
  const { callouts, arrows } = buildScene(cluster, plan)
  expect(callouts.map(({ title }) => title)).toEqual(expect.arrayContaining(['n1', 'm']))
  expect(callouts.filter(({ box }) => arrows.some(({ route }) => touches(route, box)))).toEqual([])
  const playing = (picture: typeof cluster) => buildScene(picture, plan, { isPlaying: true }).callouts
  expect(playing({ ...cluster, arrows: [] })).toEqual(playing(cluster))
})

test('a refusal shows its age, because its sender may have changed since', async () => {
  const { arrows } = (await open(LINKS.resumedPrimary)).frame.cluster
  expect(arrows!.map(arrowText)).toContain('refused: no lease (sent 0.3 s ago)')
})

test('a client stops explaining a retry once a later request has succeeded', async () => {
  const { lab } = await open(LINKS.resumedPrimary)
  const countAt = async (us: number) =>
    (await lab.seek({ us })).frame.cluster.nodes.find(({ id }) => id === 'Bob')!.decisions?.length ?? 0
  expect(await countAt(3_900_000)).toBeGreaterThan(0)
  expect(await countAt(5_795_000)).toBe(0)
})

test('a reason stays on its node’s side of a partition, and the lost messages clear of the wall', async () => {
  const { lab } = await open('#/raft/sandbox-2?dice=2')
  await lab.seek({ us: 2_300_000 })
  const links = ['n1', 'n2'].flatMap((a) =>
    ['n3', 'n4', 'n5'].flatMap((b): [string, string][] => [
      [a, b],
      [b, a],
    ]),
  )
  await lab.inject({ kind: 'cut', name: 'test', links })
  for (let us = 3_100_000; us < 6_000_000; us += 300_000) {
    const { plan, callouts, losses } = draw((await lab.seek({ us })).frame)
    const { lines } = plan.walls[0]!
    expect(callouts.length).toBeGreaterThan(0)
    for (const { node, box } of callouts)
      expect(findCrossing([centre(plan.boxes.get(node)!), centre(box)], lines), `${node} at ${us}`).toBeNull()
    for (const { box } of [...callouts, losses!]) expect(touches(lines[0]!, box), `at ${us}`).toBe(false)
  }
})
