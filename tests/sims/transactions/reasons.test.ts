// What the stage says about why a transaction ends as it does.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/transactions/sim.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import type { NodePicture } from '../../../src/kit/pictures/picture.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'

const lab = createLocalLab([sim])
const PROTOCOLS = ['twoPhase', 'threePhase', 'orchestrated']
const OVERDRAW: Command = {
  kind: 'tell',
  node: 'c1',
  order: { name: 'transfer', from: 'a2', to: 'a1', amount: 500 },
}

async function run(protocol: string, ...commands: [ms: number, Command][]): Promise<void> {
  await lab.open(`#/transactions/sandbox-2?dice=2&set=protocol:${protocol}`)
  for (const [ms, command] of commands) {
    await lab.seek({ us: ms * 1000 })
    await lab.inject(command)
  }
}

async function cardsAt(ms: number): Promise<readonly NodePicture[]> {
  return (await lab.seek({ us: ms * 1000 })).frame.cluster.nodes
}

async function calloutAt(ms: number, id: string): Promise<string[]> {
  const { decisions = [], reason } = (await cardsAt(ms)).find((node) => node.id === id)!
  return [...decisions.map(({ text }) => text), ...(reason ? [reason] : [])]
}

// Later, the random transfers overdraw an account or deadlock, and those aborts are explained.
test.each(PROTOCOLS)('a healthy %s sandbox has no callouts', async (protocol) => {
  await run(protocol)
  for (let ms = 200; ms < 15_000; ms += 37)
    expect(
      (await cardsAt(ms)).filter(({ reason, decisions }) => reason || decisions),
      `at ${ms} ms`,
    ).toEqual([])
})

test.each(PROTOCOLS)('under %s, transactions on the banks’ cards never share a hue', async (protocol) => {
  await run(protocol)
  let mostShown = 0
  for (let ms = 200; ms < 30_000; ms += 170) {
    const rows = (await cardsAt(ms))
      .filter(({ glyph }) => glyph === 'participant')
      .flatMap(({ parts }) => (parts![1]!.kind === 'table' ? parts![1]!.rows : []))
    const hues = new Map(rows.filter(({ hue }) => hue).map(({ key, hue }) => [key.split(' ')[0], hue]))
    expect(new Set(hues.values()).size, `at ${ms} ms`).toBe(hues.size)
    mostShown = Math.max(mostShown, hues.size)
  }
  expect(mostShown).toBeGreaterThan(1)
})

test('a partition under 3PC shows each timeout rule, and the wrong total stays', async () => {
  const links = ['k1', 'BankA'].flatMap((id): [string, string][] => [
    [id, 'BankB'],
    ['BankB', id],
  ])
  await run('threePhase', [3_010, { kind: 'cut', name: 'BankB cut off', links }], [5_900, { kind: 'heal' }])
  expect(await calloutAt(3_400, 'k1')).toEqual([
    '3PC takes silence for a crash: at the timeout, k1 commits c1.2 even without a pre-commit ack from BankB',
  ])
  expect(await calloutAt(3_400, 'BankB')).toEqual([
    'BankB has no pre-commit of c1.2. After a timeout it aborts, unless it reaches a peer that has one',
  ])
  expect(await calloutAt(4_500, 'BankB')).toContain(
    'BankB decides to abort c1.2 without the coordinator, and tells its peers',
  )
  expect((await cardsAt(12_000)).find(({ id }) => id === 'BankA')!.detail).toBe(
    'committed c1.2, others aborted',
  )
  expect(await calloutAt(14_000, 'BankA')).toContain(
    'The accounts add up to $219 instead of $200: c1.2 committed at BankA but aborted at BankB',
  )
})

test('a wiped orchestrator forgets a saga until its client retries', async () => {
  await run(
    'orchestrated',
    [2_200, OVERDRAW],
    [2_280, { kind: 'crash', node: 'k1', loseDisk: true }],
    [2_900, { kind: 'restart', node: 'k1' }],
  )
  expect(await calloutAt(4_000, 'k1')).toEqual([
    'Saga c1.2 is half done, and its log is lost. Nothing finishes or compensates it unless its client retries',
  ])
  expect(await calloutAt(4_000, 'BankA')).toEqual([
    'The accounts add up to $700 instead of $200: saga c1.2 is half done',
  ])
  expect(await calloutAt(7_500, 'k1')).toEqual([
    'k1 lost c1.2 with its disk, and reran it when c1 retried at 4.2 s. It failed and was compensated',
  ])
  expect(await calloutAt(13_000, 'BankA')).toEqual([
    'BankA compensated c1.2 at 4.3 s (Alice −$500), because BankB refused step 2 (Bob −$500): insufficient funds',
  ])
  expect(await calloutAt(14_900, 'BankA')).toEqual([])
})

test('a saga that resumes after a crash answers its client only on a retry', async () => {
  await run(
    'orchestrated',
    [2_200, OVERDRAW],
    [2_280, { kind: 'crash', node: 'k1' }],
    [2_900, { kind: 'restart', node: 'k1' }],
  )
  expect(await calloutAt(3_400, 'c1')).toEqual([
    'c1.2 has finished, but no reply is in flight. c1 retries 2 s after its last attempt',
  ])
})

test('a disk that ignores fsync is named as the cause of a wrong total', async () => {
  await run(
    'twoPhase',
    [500, { kind: 'lyingDisk', node: 'BankA' }],
    [3_500, { kind: 'crash', node: 'BankA' }],
    [3_800, { kind: 'restart', node: 'BankA' }],
  )
  expect(await calloutAt(5_000, 'BankA')).toContain(
    'The accounts add up to $212 instead of $200: BankA acknowledged commits that never reached the disk, and lost them in a crash',
  )
})

test('a duplicated step is recognized', async () => {
  await run('orchestrated', [2_200, { kind: 'duplicate', links: 'all', probability: 1 }], [2_200, OVERDRAW])
  expect(await calloutAt(2_300, 'BankA')).toEqual([
    'BankA recognizes the ID of step c1.2/1 and does not apply it again: it was done',
  ])
})

const cut = (from: string, to: string): Command => ({ kind: 'cut', name: 'one way', links: [[from, to]] })

test('a participant whose replies are lost says what releases it', async () => {
  await run('twoPhase', [2_970, cut('BankA', 'k1')])
  expect(await calloutAt(4_550, 'BankA')).toEqual([
    'k1 says that c1.2 is aborted: BankA rolls back and releases its locks',
    'BankA’s replies are lost, so it is not asked to vote and cannot block. k1’s aborts still arrive and release its locks',
  ])
})

test.each<[Command, string, string]>([
  [
    cut('BankA', 'BankB'),
    'BankA',
    'Transactions run through k1, which reaches both BankA and BankB, so the cut between them stops none',
  ],
  [
    { kind: 'crash', node: 'k1' },
    'k1',
    'No participant has an undecided yes vote, so none is blocked. New transactions cannot start without k1',
  ],
  [
    cut('k1', 'c1'),
    'c1',
    'k1 gets c1’s requests and runs them, but its replies are lost, so c1 learns no outcome',
  ],
])('a fault between transactions names the rule that applies: %j', async (fault, id, reason) => {
  await run('twoPhase', [2_400, fault])
  expect(await calloutAt(3_500, id)).toContain(reason)
})

test('a client whose request the coordinator lost says when it retries', async () => {
  await run(
    'twoPhase',
    [2_970, { kind: 'crash', node: 'k1', loseDisk: true }],
    [3_500, { kind: 'restart', node: 'k1' }],
  )
  expect(await calloutAt(4_000, 'c1')).toEqual([
    'k1 has no record of c1.2: attempt 1 was dropped or lost in a crash. c1 retries 2 s after its last attempt',
  ])
})

test('a participant that crashes as it votes explains both aborts', async () => {
  await lab.open(
    '#/transactions/sandbox-2?dice=2&x=zPY3BCsIwEER_ZdnzCt3YGHLT-hUl5LBIpEGMJVm8SP_dFMTrzLw3IQSUu6Y6p3Y27O3JH5GMd86OjpgGwknK44KRAi4GyTNbO_ac_02kz0ahD7rrKbkgHXZw2JFrlbaAwCpV8y2vUhSkQVZ4vzQ17Lvfa9dwjF8&v=3',
  )
  expect(await calloutAt(3_100, 'k1')).toEqual([
    'A commit needs every yes. k1 sends prepare only once, and aborts c1.2 after 1.5 s without a vote from BankA',
  ])
  expect(await calloutAt(4_990, 'BankA')).toContain(
    'BankA’s crash erased its work on c1.2: it can recover a transaction only if its yes vote is on disk',
  )
  expect(await calloutAt(4_990, 'k1')).toContain(
    'k1 aborted c1.2 at 4.4 s: it had no vote from BankA at the timeout, and never resends prepare',
  )
  expect(await calloutAt(4_990, 'BankB')).toContain(
    'c2.2 timed out at 3.5 s waiting for a lock at BankB: c1.2 held it and had not finished',
  )
})

test('a takeover names who had the pre-commit, for as long as its outcome is shown', async () => {
  await lab.open(
    '#/transactions/sandbox-2?dice=2&set=protocol:threePhase&x=zi46OVkpMK0ktCssvSS12MDIwtrQ0NFPSMTIwNTawtNQx1DHQUco2VIqN1amu1YmO1YkGashNzMxT0tEFyRmAxKqVilNLSjLz0ouVrKpra4GKlILLM0uSMxRK8hWMA5yVgMqgJgPNMYyNBQA&v=3',
  )
  const callout = await calloutAt(6_900, 'BankA')
  expect(callout).toMatchInlineSnapshot(`
    [
      "BankA timed out on k1 at 2.7 s, took over c2.1 and committed it: BankA had received k1’s pre-commit, which means that all voted yes",
    ]
  `)
  expect(await calloutAt(20_000, 'BankA')).toEqual(callout)
})

test('a wiped service says that it lost a step, and why the total is wrong', async () => {
  await run(
    'orchestrated',
    [2_200, OVERDRAW],
    [2_280, { kind: 'crash', node: 'BankA', loseDisk: true }],
    [2_700, { kind: 'restart', node: 'BankA' }],
  )
  expect(await calloutAt(3_700, 'BankA')).toMatchInlineSnapshot(`
    [
      "BankA has no record that step c1.2/1 ran, so it undoes nothing. It leaves a tombstone to reject a late arrival",
      "BankA ran step 1 of c1.2 (Alice +$500), but the wipe at 2.2 s erased it and its record, so the compensation found nothing to undo. The accounts add up to $133 instead of $200: BankA’s wiped balances had no other copy, and count from $0 again",
    ]
  `)
  expect((await calloutAt(3_700, 'BankB')).join()).not.toContain('wiped')
})

test('a compensated saga keeps a line on the card while newer steps arrive', async () => {
  await run('orchestrated', [2_200, OVERDRAW])
  const steps = (await cardsAt(8_000)).find(({ id }) => id === 'BankA')!.parts![1]!
  expect(steps.kind === 'table' && steps.rows.map(({ key }) => key)).toMatchInlineSnapshot(`
    [
      "c1.6 step 1",
      "c1.2 undo 1",
    ]
  `)
})

test('a request that was dropped at a crashed bank is named while it waits and after the abort', async () => {
  await run('twoPhase', [2_500, { kind: 'crash', node: 'BankA', loseDisk: true }])
  expect((await calloutAt(2_990, 'k1')).join()).toContain('request to BankA was dropped while BankA was down')
  await lab.inject({ kind: 'restart', node: 'BankA' })
  const loss = 'c1.2’s request to BankA was dropped while BankA was down. k1 never resends it, so c1.2'
  expect(await calloutAt(3_010, 'k1')).toContain(`${loss} waits out its 1.5 s timeout and aborts`)
  expect(await calloutAt(4_600, 'k1')).toContain(`${loss} timed out at 4.3 s`)
})

test('acks say what they acknowledge', async () => {
  await run('threePhase')
  const captions = new Set<string>()
  for (let ms = 3_200; ms < 3_500; ms += 20) {
    const { frame } = await lab.seek({ us: ms * 1000 })
    for (const [caption] of JSON.stringify(frame).matchAll(/(?<="caption":")[a-z -]*\back c2\.2/g))
      captions.add(caption)
  }
  expect([...captions]).toEqual(['pre-commit ack c2.2', 'commit ack c2.2'])
})
