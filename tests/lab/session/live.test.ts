// Changes to a running design: the load slider, and edits that need no restart.

import { expect, test } from 'vitest'
import type { Lab } from '../../../src/lab/remote/lab.ts'
import { toStoredSession } from '../../../src/lab/session/storedSession.ts'
import { boardOf } from '../../design/text/boards.ts'
import { openLab } from '../../document/shop.ts'

const S = 1_000_000
const FLOWS = `
  users: users
  api: service
  users -> api
  flow Browse from users [rate=80/s] { users -> api }
  flow Buy from users [rate=20/s] { users -> api }`

async function run(text: string, untilS = 2): Promise<Lab> {
  const lab = await openLab('#load/own')
  expect((await lab.setLine(`design 3\n${text}`)).trouble).toBeNull()
  await lab.seek({ us: untilS * S })
  return lab
}

const flowOf = (lab: Lab) => lab.getState().frame.flow!
const loadsOf = (lab: Lab) => flowOf(lab).loads!.map(({ value }) => Math.round(value))
const playFor = (lab: Lab, seconds: number) => lab.seek({ us: lab.getState().frame.atUs + seconds * S })

/** The requests that users sent in the last second. */
function sentPerS(lab: Lab): number {
  const { wires } = flowOf(lab)
  return wires.reduce((sum, { from, perS }) => (/^(users|bots)/.test(from) ? sum + perS : sum), 0)
}

async function expectLinkToReplay(lab: Lab): Promise<void> {
  for (const text of [await lab.link(), (await lab.export('run')).text]) {
    const { trouble, board, frame } = (await openLab(text)).getState()
    expect([trouble, board, frame.fingerprint]).toEqual([null, lab.getState().board, await lab.fingerprint()])
  }
}

test('the load changes at once, and leaves the past and the design as they were', async () => {
  const lab = await run(
    'users: users [rate=1/s]\nbots: users [rate=99/s]\napi: service\nusers -> api\nbots -> api',
  )
  const before = lab.getState()
  await lab.setLoad(500)
  await playFor(lab, 1)
  expect(sentPerS(lab) / 500).toBeCloseTo(1, 0.5)
  expect([loadsOf(lab), lab.getState().board]).toEqual([[500], before.board])
  await expectLinkToReplay(lab)
  expect((await lab.seek({ row: before.frame.row })).frame.fingerprint).toBe(before.frame.fingerprint)
  expect(loadsOf(lab)).toEqual([100])
})

test('a drag is one undo step and one line of the account, and merges the moves of one moment', async () => {
  const lab = await run(FLOWS)
  await lab.setLoad(120)
  await lab.setLoad(150, { isContinued: true })
  await playFor(lab, 0.2)
  const { run: info } = await lab.setLoad(300, { isContinued: true })
  expect(info.interventions.map(({ atUs }) => atUs)).toEqual([2 * S, 2.2 * S])
  const lines = (await lab.account()).actions
  expect(lines.map(({ text }) => text)).toEqual([expect.stringContaining('300')])
  expect((await lab.undo()).run.interventions).toEqual([])
  await lab.redo()
  expect(loadsOf(lab)[0]).toBe(300)
})

test('a change after rewinding replaces the later ones', async () => {
  const lab = await run(FLOWS)
  await lab.setLoad(300)
  await lab.seek({ us: S })
  await lab.setLoad(50)
  await playFor(lab, 2)
  expect(loadsOf(lab)[0]).toBe(50)
})

test('the load of one flow combines with the whole load, with faults and with healing', async () => {
  const lab = await run(FLOWS)
  await lab.setLoad(120, { flow: 'Buy' })
  expect(loadsOf(lab)).toEqual([200, 80, 120])
  await lab.setLoad(100)
  expect(loadsOf(lab)).toEqual([100, 40, 60])
  await lab.inject((await lab.menu('users')).find(({ id }) => id.includes('more'))!.command!)
  await playFor(lab, 1)
  expect(loadsOf(lab)).toEqual([1000, 400, 600])
  expect(flowOf(lab).flows![1]!.perS / 600).toBeCloseTo(1, 0.5)
  await lab.inject({ kind: 'heal' })
  expect(loadsOf(lab)).toEqual([100, 40, 60])
})

test('closed-loop users join and leave', async () => {
  const lab = await run(
    'users: users [concurrent-users=20, think-time=100ms]\napi: service [workers=100]\nusers -> api',
  )
  const before = sentPerS(lab)
  for (const factor of [5, 0.5]) {
    await lab.setLoad(20 * factor)
    await playFor(lab, 2)
    expect(sentPerS(lab) / before / factor).toBeCloseTo(1, 0.3)
  }
})

test('a load outside the range is refused', async () => {
  const lab = await run(FLOWS)
  for (const value of [0, 1e9, Number.NaN]) {
    const { trouble, run: info } = await lab.setLoad(value)
    expect([trouble === null, info.interventions]).toEqual([false, []])
  }
})

const shop = (servers: number, more = '') => `
  users: users [rate=300/s]
  lb: balancer
  api: service * ${servers} "Order API"
  db: database [workers=50]
  users -> lb -> api -> db
  ${more}`

async function edit(lab: Lab, text: string) {
  const state = await lab.setDesign(boardOf(`design 3\n${text}`).design, { isLive: true })
  expect(state.trouble).toBeNull()
  return state
}

const serversOf = (lab: Lab, name: string) =>
  flowOf(lab).boxes.flatMap(({ box, node }) => (box === name ? node : []))
const ratesTo = (lab: Lab, name: string) =>
  flowOf(lab).wires.flatMap(({ to, perS }) => (to.startsWith(name) ? perS : []))
const failedPerS = (lab: Lab) => flowOf(lab).wires.find(({ from }) => from === 'users')!.failedPerS

test('added servers take requests and faults, and the past stays as it was', async () => {
  const lab = await run(shop(1), 4)
  const before = lab.getState().frame
  expect(failedPerS(lab)).toBeGreaterThan(50)
  const { frame, run: info } = await edit(lab, shop(3))
  expect([frame.atUs, info.interventions.map(({ title }) => title)]).toEqual([
    4 * S,
    ['Set Order API to 3 servers'],
  ])
  await playFor(lab, 0.5)
  expect(
    ratesTo(lab, 'api')
      .slice(1)
      .map((perS) => perS > 30 && perS < 70),
  ).toEqual([true, true])
  await playFor(lab, 2)
  expect([serversOf(lab, 'api'), failedPerS(lab)]).toEqual([['api', 'api2', 'api3'], 0])
  await lab.inject({ kind: 'crash', node: 'api3' })
  await playFor(lab, 1)
  expect(flowOf(lab).boxes.find(({ node }) => node === 'api3')!.status).toBe('crashed')
  await expectLinkToReplay(lab)
  expect((await lab.account({ reruns: true })).reruns).toBeDefined()

  const past = (await lab.seek({ row: before.row })).frame
  expect([past.fingerprint, serversOf(lab, 'api')]).toEqual([before.fingerprint, ['api']])
  expect((await lab.inject({ kind: 'crash', node: 'api2' })).trouble).not.toBeNull()
})

test('removed servers finish their requests, get no more, and can return', async () => {
  const lab = await run(shop(4))
  await edit(lab, shop(3))
  await playFor(lab, 1.5)
  expect([serversOf(lab, 'api'), (await lab.outcome()).failed]).toEqual([['api1', 'api2', 'api3'], 0])
  expect(ratesTo(lab, 'api').reduce((a, b) => a + b) / sentPerS(lab)).toBeCloseTo(1, 1)
  await edit(lab, shop(5))
  await playFor(lab, 1.5)
  expect(ratesTo(lab, 'api').map((perS) => perS > 40)).toEqual([true, true, true, true, true])
})

test('the design is always the latest, through undo, redo and rewinding', async () => {
  const lab = await run(shop(2))
  const first = lab.getState()
  const { board, line } = await edit(lab, shop(6))
  const restarted = await run(shop(6))
  expect([board, line]).toEqual([restarted.getState().board, restarted.getState().line])
  expect(await lab.tryLoad(800)).toEqual(await restarted.tryLoad(800))
  expect(await lab.link({ for: 'interviewer' })).toBe(await restarted.link({ for: 'interviewer' }))
  expect(await lab.undo()).toMatchObject({
    board: first.board,
    frame: { fingerprint: first.frame.fingerprint },
  })
  expect((await lab.redo()).board).toEqual(board)

  await lab.inject({ kind: 'crash', node: 'api6' })
  await lab.seek({ us: S })
  expect((await edit(lab, shop(3))).run.interventions.map(({ atUs }) => atUs)).toEqual([S])
  await playFor(lab, 2)
  expect(serversOf(lab, 'api')).toHaveLength(3)
  await expectLinkToReplay(lab)
})

test('a structural edit restarts the run with the live changes and the latest load', async () => {
  const lab = await run(shop(2))
  await lab.setLoad(200)
  await playFor(lab, 1)
  await lab.setLoad(600)
  await edit(lab, shop(4))
  const extended = shop(4, 'audit: service\napi ~> audit')
  const { frame, run: info } = await edit(lab, extended)
  expect(frame.atUs).toBeLessThanOrEqual(S)
  expect([info.interventions.map(({ atUs }) => atUs), loadsOf(lab)]).toEqual([[0], [600]])
  expect(serversOf(lab, 'api')).toHaveLength(4)
  await expectLinkToReplay(lab)
  await edit(lab, extended.replace('300/s', '100/s'))
  expect(loadsOf(lab)).toEqual([100])
})

test('an overload outlasts its cause until the retries are cut', async () => {
  const design = (retries: number) => `
    users: users [rate=140/s]
    api: service [queue-size=1000]
    users -> api [timeout=300ms, retries=${retries}, deadline-propagation=false]`
  const lab = await run(design(3), 4)
  expect(failedPerS(lab)).toBe(0)
  await lab.setLoad(400)
  await playFor(lab, 4)
  await lab.setLoad(140)
  await playFor(lab, 30)
  expect(failedPerS(lab) / sentPerS(lab)).toBeGreaterThan(0.9)
  await edit(lab, design(0))
  const { frame } = await playFor(lab, 30)
  expect([frame.atUs, failedPerS(lab)]).toEqual([68 * S, 0])
  expect(frame.promises.find(({ id }) => id === 'budgetKept')!.broken).toBeNull()
  await expectLinkToReplay(lab)
})

test('an edit after rewinding names the later edit that it brings forward', async () => {
  const lab = await run(shop(2))
  await playFor(lab, 2)
  const [later] = (await edit(lab, shop(4))).run.interventions
  await lab.seek({ us: S })
  const [only, ...others] = (await edit(lab, shop(4, 'api -> db [retries=2]'))).run.interventions
  expect([only.do.name.includes(later.do.name), only.do.name.includes('retries'), others]).toEqual([
    true,
    true,
    [],
  ])
})

async function reopen(link: string, options = {}) {
  const lab = await openLab('#load/own')
  await lab.open(link, { isApart: true, isDocument: true, foldsLiveChanges: true, ...options })
  return lab.seek({ us: 1000 })
}

const timesOf = ({ run }) => run.interventions.map(({ atUs, do: { kind } }) => [kind, atUs])
const countServers = ({ frame }) => frame.flow.boxes.filter(({ box }) => box === 'api').length

test('a document opens with its latest design and load, and its link replays them', async () => {
  const lab = await run('users: users\napi: service\nusers -> api')
  await edit(lab, 'users: users\napi: service * 4\nusers -> api')
  await lab.setLoad(400)
  await lab.inject({ kind: 'crash', node: serversOf(lab, 'api')[3]! })
  const { link } = lab.getState().work!
  for (const kept of [null, toStoredSession(lab.getState())]) {
    const state = await reopen(link, { kept })
    expect([state.trouble, countServers(state), state.frame.flow!.loads![0]!.value]).toEqual([null, 4, 400])
    expect(timesOf(state)).toEqual([
      ['plan', 0],
      ['crash', 2 * S],
    ])
  }
  expect(countServers((await openLab(link)).getState())).toBe(1)
})

test('a document whose only live change is its load opens with that load, unless it is a story', async () => {
  const lab = await run(FLOWS)
  await lab.setLoad(400)
  expect(timesOf(await reopen(lab.getState().work!.link))).toEqual([['plan', 0]])
  const { work } = await lab.setStory({ title: 'Mine', notes: '', learnt: '', steps: [], question: null })
  expect(timesOf(await reopen(work!.link))).toEqual([['plan', 2 * S]])
})

async function expectLiveEdit(lab: Lab, text: string): Promise<void> {
  const { atUs } = lab.getState().frame
  expect((await edit(lab, text)).frame.atUs).toBe(atUs)
  await playFor(lab, 1.5)
}

const calleesOf = (lab: Lab, caller: string) =>
  flowOf(lab).wires.flatMap(({ from, to, perS }) => (from === caller && perS > 0 ? to : []))

test('servers join and leave their own region, and a running server never moves', async () => {
  const design = (servers: string) => `
    users: users in eu
    bots: users in us
    api: service "Order API" * ${servers}
    users -> api
    bots -> api`
  const lab = await run(design('2 in eu, us'))
  const steps = [
    ['3 in eu, us', ['api1', 'api3'], ['api2']],
    ['5 in eu, us', ['api1', 'api3', 'api4'], ['api2', 'api5']],
    ['4 in eu(1), us(3)', ['api1'], ['api2', 'api5', 'api6']],
    ['4 in eu, us', ['api1', 'api3'], ['api2', 'api5']],
  ] as const
  for (const [servers, inEu, inUs] of steps) {
    await expectLiveEdit(lab, design(servers))
    expect([calleesOf(lab, 'users'), calleesOf(lab, 'bots')]).toEqual([inEu, inUs])
  }
  const labels = flowOf(lab).boxes.map(({ node, label = node }) => label)
  expect([new Set(labels).size, (await lab.outcome()).failed]).toEqual([labels.length, 0])
  await expectLinkToReplay(lab)
})

test('a new server gets the flows and return visits of its own component', async () => {
  const design = (count: number) => `
    users: users
    lb: balancer
    catalog: service * ${count}
    orders: service * ${count}
    db: database
    flow Browse from users [rate=120/s] { users -> lb -> catalog }
    flow Any from users [rate=1/s] { users -> lb -> catalog; lb -> orders }
    flow Buy from users [rate=20/s] { users -> lb -> orders -> db -> orders }`
  const lab = await run(design(1))
  for (const count of [3, 2, 4]) {
    await expectLiveEdit(lab, design(count))
    const sharesOf = (name: string, totalPerS: number) =>
      ratesTo(lab, name).map((perS) => Math.round((perS * count) / totalPerS))
    expect(sharesOf('catalog', 120)).toEqual(new Array(count).fill(1))
    expect(sharesOf('orders', 20)).toEqual(new Array(2 * count).fill(1))
  }
  expect((await lab.outcome()).failed).toBe(0)
  await expectLinkToReplay(lab)
})

test.each([
  ['replication=quorum', 'replication=quorum, service-time=9ms'],
  ['capacity=800/s', 'capacity=900/s'],
])('with %s, workers change live, but the speed does not', async (options, faster) => {
  const design = (workers: number) => `
    users: users [rate=300/s]
    db: database [${options}, workers=${workers}]
    users -> db`
  const lab = await run(design(2), 4)
  await expectLiveEdit(lab, design(7))
  await playFor(lab, 1)
  expect(failedPerS(lab)).toBe(0)
  await expectLinkToReplay(lab)
  const { frame } = await edit(lab, design(7).replace(options, faster))
  expect(frame.atUs).toBeLessThanOrEqual(S)
})
