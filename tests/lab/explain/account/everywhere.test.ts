// The handle, the command line, a saved story and a candidate's page all get the same account.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createHandle } from '../../../../src/lab/remote/console/handle.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { netsplit } from '../../../cli/netsplit.ts'

async function crashLeader() {
  const handle = createHandle(createLocalLab(SIMS))
  await handle.load('raft/own')
  await handle.seek(3000)
  await handle.inject({ kind: 'crash', node: 'n1' })
  return handle
}

test('the handle tells nothing past the playhead', async () => {
  const handle = await crashLeader()
  expect((await handle.account()).actions).toMatchObject([
    { text: 'You crashed the leader, n1', consequences: [] },
  ])
  await handle.until('leader change')
  expect((await handle.account()).actions[0]!.consequences.at(-1)!.text).toMatch(/won with 2 of 3 votes/)
})

test('run and replay print the account of the handle, if the user added something', async () => {
  const handle = await crashLeader()
  await handle.seek(8000)
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  const file = join(folder, 'crash.run.json')
  writeFileSync(file, (await handle.export('run')).text)
  for (const verb of ['run', 'replay']) {
    expect(JSON.parse((await netsplit([verb, file, '--json'])).out).account).toEqual(await handle.account())
    expect((await netsplit([verb, file])).out).toMatch(
      /What happened\n +3,000 ms {2}You crashed the leader, n1\n +\+\d+ ms {4}n\d started an election/,
    )
  }
  rmSync(folder, { recursive: true })
  expect((await netsplit(['run', 'raft/leader-dies'])).out).not.toContain('What happened')
})

test('the account becomes a story whose steps stand on its rows, and that can be undone', async () => {
  const handle = await crashLeader()
  await handle.seek(6000)
  const [action] = (await handle.account()).actions
  const { run, story } = await handle.lab.saveAccountAsStory()
  expect(story!.title).toBe('What happened')
  expect(run.beats.map(({ row, say }) => [row, say])).toEqual(
    [action!, ...action!.consequences].map(({ row, text }) => [row, `${text}.`]),
  )
  expect((await handle.lab.undo()).story).toBeNull()
})

test('without an action there is nothing to save', async () => {
  const lab = createLocalLab(SIMS)
  await lab.open('raft/own')
  const { story, trouble } = await lab.saveAccountAsStory()
  expect([story, trouble?.sentence]).toEqual([null, expect.stringMatching(/nothing has happened yet/i)])
})

test('a candidate is told nothing behind the open question', async () => {
  const { lab } = await crashLeader()
  const question = {
    at: lab.getState().here,
    text: 'Who leads next?',
    options: [],
    answer: null,
    probe: null,
    probeAfterUs: 0,
  }
  await lab.setStory({ title: 'Failover', steps: [], question, learnt: '', notes: '' })
  const candidate = createLocalLab(SIMS)
  await candidate.open(await lab.link({ for: 'audience' }))
  expect((await candidate.account()).actions).toMatchObject([{ isPlanned: true, consequences: [] }])
  await candidate.predict('skip')
  expect((await candidate.account()).actions[0]!.consequences.length).toBeGreaterThan(1)
})
