// Puzzles travel as links: without the solution, with one that verifies itself, or set by a user.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { SANDBOXES } from '../../../../src/catalog/index.ts'
import { readRun, writeLink } from '../../../../src/document/links/link.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { ATTACKS } from '../../../practice/attacks.ts'
import { play } from '../../../practice/play.ts'
import { isSolved } from '../../../practice/solving.ts'

async function open(link) {
  const lab = createLocalLab(SIMS)
  expect((await lab.open(link)).trouble).toBeNull()
  return { lab, judge: async () => (await lab.practice()).current }
}

async function win() {
  const { lab, judge } = await open('raft/intro')
  await lab.practise('forgotten-vote')
  await play(lab, ATTACKS['raft/forgotten-vote'])
  return { lab, judge }
}

test('a shared puzzle has the score to beat and none of the moves, also after a fix was tried', async () => {
  const { lab, judge } = await win()
  const { moves } = await judge()
  for (const fix of [null, 1]) {
    if (fix !== null) await lab.tryFix(fix)
    const link = (await lab.puzzleLink()).value
    const friend = await open(link)
    expect(await friend.judge()).toMatchObject({ toBeat: moves, moves: 0, tried: null })
    expect(friend.lab.getState().branches.length).toBeLessThanOrEqual(2)
    expect((await readRun(link, SIMS)).document.added).toHaveLength(1)
    await play(friend.lab, 'fire n1 election')
    await friend.lab.practise('forgotten-vote')
    expect(await friend.judge()).toMatchObject({ toBeat: moves, moves: 0 })
  }
})

test('a link to a solution is judged by replay', async () => {
  const { lab, judge } = await win()
  const reader = await open(await lab.link())
  expect(await reader.judge()).toEqual({ ...(await judge()), isOwnAttempt: false })
})

test('a solution from a link is not the reader’s own, until they play it from the start', async () => {
  const { lab, judge } = await win()
  await lab.tryFix(0)
  await lab.undo()
  expect((await judge()).isOwnAttempt).toBe(true)
  const link = await lab.link()
  const reader = await open(link)
  const isOwn = async () => (await reader.judge()).isOwnAttempt
  const edits = [
    () => reader.lab.tryFix(0),
    () => reader.lab.undo(),
    () => reader.lab.renameBranch(reader.lab.getState().tree.current, 'Mine'),
    () => play(reader.lab, 'n1 crash'),
  ]
  for (const edit of edits) {
    await edit()
    expect(await isOwn()).toBe(false)
  }
  const { current } = reader.lab.getState().tree
  await reader.lab.practise('forgotten-vote')
  const start = reader.lab.getState().frame
  await play(reader.lab, ATTACKS['raft/forgotten-vote'])
  expect(await isOwn()).toBe(true)
  await reader.lab.branch(current)
  expect(await isOwn()).toBe(false)
  await reader.lab.seek({ row: start.row })
  await play(reader.lab, ATTACKS['raft/forgotten-vote'])
  expect(await isOwn()).toBe(true)
})

test('a shared puzzle without its solution can be won', async () => {
  const friend = await open((await (await win()).lab.puzzleLink()).value)
  await play(friend.lab, ATTACKS['raft/forgotten-vote'])
  expect((await friend.judge()).isOwnAttempt).toBe(true)
})

test('leaving manual mode is not a way to win', async () => {
  const { lab, judge } = await open('raft/intro')
  await lab.practise('forgotten-vote')
  await lab.inject({ kind: 'heal', fault: lab.getState().frame.manual.fault })
  expect((await judge()).excess).not.toBeNull()
})

test('the replay finds the attack’s messages in a run that has sent more of them', async () => {
  const { lab, judge } = await open('raft/leader-dies-2')
  const { fixes } = (await SIMS.find(({ id }) => id === 'raft').practice()).find(
    ({ id }) => id === 'lose-deposit',
  )
  await lab.practise('lose-deposit')
  await play(lab, ATTACKS['raft/lose-deposit'])
  await lab.tryFix(fixes.findIndex(({ settings }) => settings?.heartbeatUs))
  expect((await judge()).tried).not.toBeNull()
  expect(isSolved(await judge())).toBe(true)
})

/** A quorum store that acknowledges and reads at one replica. */
async function setPuzzle() {
  const { lab } = await open('#/quorum/fast-or-consistent?dice=2')
  await lab.practise('miss-the-write')
  expect((await lab.puzzleGoals()).map(({ id }) => id)).toContain('staleReads')
  return (await lab.puzzleLink({ goal: 'staleReads', faults: 0 })).value
}

test('a student solves a teacher’s puzzle, and the teacher’s replay of the link confirms it', async () => {
  const student = await open(await setPuzzle())
  const { code } = await student.judge()
  expect(isSolved(await student.judge())).toBe(false)
  await play(student.lab, ATTACKS['quorum/miss-the-write'])
  const teacher = await open(await student.lab.link())
  expect(await teacher.judge()).toMatchObject({ code, moves: 3 })
  expect(isSolved(await teacher.judge())).toBe(true)
  await student.lab.inject({ kind: 'crash', node: 'n1' })
  expect(isSolved(await student.judge())).toBe(false)
})

test('a solution to an altered puzzle is refused, or has another code', async () => {
  const student = await open(await setPuzzle())
  await play(student.lab, ATTACKS['quorum/miss-the-write'])
  const { document } = await readRun(await student.lab.link(), SIMS)
  const judgeAltered = async (change) =>
    (await open(await writeLink({ ...document, ...change }, SIMS))).judge()
  expect(
    (await judgeAltered({ settings: { ...document.settings, lossProbability: 0.01 } })).excess,
  ).not.toBeNull()
  const puzzle = { ...document.puzzle, own: { ...document.puzzle.own, faults: 5 } }
  expect((await judgeAltered({ puzzle })).code).not.toBe((await student.judge()).code)
})

const DEFAULT_GOAL_ATTACKS = {
  replication: 'trigger afterAck',
  isolation: 'trigger beforeCommit, db restart',
}

test.each(SANDBOXES)(
  '$id: the default goal can be reached, and the author sees the code',
  async ({ id, system }) => {
    const { lab } = await open(id)
    const { nodes } = (await lab.seek({ us: 2_000_000 })).frame.cluster
    const [goal] = await lab.puzzleGoals()
    const { value, code } = await lab.puzzleLink({ goal: goal.id, faults: 2 })
    const student = await open(value)
    expect(await student.judge()).toMatchObject({ code, parts: [{ met: null }] })
    const client = nodes.find(({ glyph }) => glyph === 'client').id
    await play(student.lab, `${DEFAULT_GOAL_ATTACKS[system] ?? `cut ${client}`}, at 12000`)
    expect(isSolved(await student.judge())).toBe(true)
  },
)

test('the default goal is what a disabled rule breaks', async () => {
  const { id, breaks } = SIMS.find((sim) => sim.id === 'raft').rules[0]
  const { lab } = await open(`#/raft/sandbox?dice=2&off=${id}`)
  expect((await lab.puzzleGoals())[0].id).toBe(`violate:${breaks}`)
})

test('a goal that is met without any move is refused', async () => {
  const { lab } = await open('replication/acked-and-lost')
  await lab.practise('lose-a-write')
  await lab.inject({ kind: 'crash', node: 'n1' })
  expect((await lab.puzzleLink({ goal: 'lostWrites', faults: 1 })).ok).toBe(false)
})

test('a repeated click on a message that is gone costs no move', async () => {
  const { lab, judge } = await open('raft/intro')
  await lab.practise('forgotten-vote')
  const [{ ref }] = (await play(lab, 'fire n1 election')).frame.manual.messages
  await lab.inject({ kind: 'message', act: 'deliver', message: ref })
  expect((await lab.inject({ kind: 'message', act: 'drop', message: ref })).trouble).not.toBeNull()
  expect((await lab.inject({ kind: 'timer', node: 'n2', timer: 'heartbeat' })).trouble).not.toBeNull()
  expect(await judge()).toMatchObject({ moves: 2, left: ['1 fault'] })
})

test('Deliver all delivers both copies of a duplicated message, in one move', async () => {
  const { lab, judge } = await open('raft/intro')
  await lab.practise('forgotten-vote')
  const { frame } = await play(lab, 'fire n1 election, duplicate n1 n2, all')
  expect(frame.manual.messages.map(({ from }) => from).sort()).toEqual(['n2', 'n2', 'n3'])
  expect((await judge()).moves).toBe(3)
})

test('the requests that a puzzle adds are not the player’s', async () => {
  const { lab } = await open('quorum/conflict-at-heal')
  await lab.practise('two-carts')
  await play(lab, 'n1 crash, at 2000')
  const { actions } = await lab.account()
  expect(actions.filter(({ text }) => text.startsWith('You'))).toHaveLength(1)
})
