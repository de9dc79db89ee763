// Every puzzle is won by its stored attack, and that attack fails against the intended fix because the fix acts.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CHAPTERS } from '../../src/catalog/course.ts'
import { PUZZLES } from '../../src/catalog/puzzles.ts'
import { scenarioOf, specOfRun } from '../../src/document/document.ts'
import { readRun } from '../../src/document/links/link.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { findEvidence } from '../../src/lab/session/practice/puzzle.ts'
import { ATTACKS } from './attacks.ts'
import { play } from './play.ts'
import { isSolved } from './solving.ts'

const nameOf = ({ scenario, id }) => `${scenario.split('/')[0]}/${id}`

test('the catalog lists every puzzle, under a chapter of the course', () => {
  expect(PUZZLES.map(nameOf).sort()).toEqual(Object.keys(ATTACKS).sort())
  expect(PUZZLES.filter(({ chapter }) => !CHAPTERS.some(({ title }) => title === chapter))).toEqual([])
})

describe.each(PUZZLES.map((card) => [nameOf(card), card]))('%s', (name, { scenario, id, par, isManual }) => {
  const [system, attack] = [name.split('/')[0], ATTACKS[name]]
  const open = async () => {
    const practice = (await SIMS.find((sim) => sim.id === system).practice()).find((one) => one.id === id)
    const lab = createLocalLab(SIMS)
    await lab.open(scenario)
    await lab.practise(id)
    const judge = async () => (await lab.practice()).current
    return { lab, practice, judge }
  }

  test('doing nothing never wins', async () => {
    const { lab, judge } = await open()
    await lab.seek({ us: 30_000_000 })
    expect(await judge()).toMatchObject({ excess: null, moves: 0 })
    expect(isSolved(await judge())).toBe(false)
  })

  test('the attack wins, and only the intended fixes stop it', async () => {
    const { lab, practice, judge } = await open()
    await play(lab, attack)
    const won = await judge()
    expect(won).toMatchObject({ excess: null, moves: par })
    expect(Boolean(practice.isManual)).toBe(isManual)
    expect(won.parts.filter(({ met }) => met === null)).toEqual([])
    expect(new Set(practice.fixes.map(({ acts }) => acts === undefined)).size).toBe(2)
    for (const [index, { title, acts }] of practice.fixes.entries()) {
      expect((await lab.tryFix(index)).trouble).toBeNull()
      const replay = await judge()
      expect(replay.excess, title).toBeNull()
      expect(isSolved(replay), title).toBe(acts === undefined)
      expect(replay.tried.acts !== null, title).toBe(acts !== undefined)
      if (acts) expect(replay.tried.acts.says).not.toMatch(/[{}]|undefined/)
    }
  })

  test('no fix seems to act in the attack itself', async () => {
    const { lab, practice, judge } = await open()
    await play(lab, attack)
    const won = await judge()
    const { timeline } = await record(lab)
    const goalRow = Math.max(...won.parts.map(({ met }) => met.row))
    for (const { acts, title } of practice.fixes.filter((fix) => fix.acts))
      expect(findEvidence(timeline, acts)?.row ?? Number.POSITIVE_INFINITY, title).toBeGreaterThan(goalRow)
  })
})

test('a leader that hears of a new term secondhand is deposed by the candidate, not by the messenger', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('raft/deaf-follower')
  await lab.practise('keep-the-leader')
  await lab.inject({
    kind: 'cut',
    name: 'n1–n4',
    links: [
      ['n1', 'n4'],
      ['n4', 'n1'],
    ],
  })
  await lab.seek({ us: 2_000_000 })
  expect((await lab.practice()).current.parts[0].met.says).toMatch(/^n1 .* n4\b/)
})

async function record(lab) {
  const { document } = await readRun(await lab.link(), SIMS)
  const timeline = new Timeline(specOfRun(scenarioOf(SIMS, document), document))
  timeline.extendTo(lab.getState().run.endUs)
  return { timeline }
}
