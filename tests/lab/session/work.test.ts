// What changes the user's document, and what does not.

import { expect, test } from 'vitest'
import { SIMS } from '../../../src/app/registry.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'

const STORY = { title: 'Mine', notes: '', learnt: '', steps: [], question: null }
const crash = (node) => ({ kind: 'crash', node })

async function open(text, options?) {
  const lab = createLocalLab(SIMS)
  await lab.open(text, options)
  return lab
}

async function reopen(lab) {
  const { line, run, story, branches, board, draft, trouble } = (
    await open(lab.getState().work.link)
  ).getState()
  expect(trouble).toBeNull()
  const crashed = run.interventions.flatMap(({ do: command }) => command.node ?? [])
  return { line: line.text, crashed, notes: story?.notes, branches: branches.length, board, draft }
}

async function writeStory() {
  const lab = await open('raft/own')
  await lab.setLine('n*7 + c1')
  await lab.inject(crash('n1'))
  await lab.setStory(STORY)
  return lab
}

test('faults and settings alone make no document, but an edit of the design does', async () => {
  const lab = await open('load/sandbox')
  await lab.inject(crash('api1'))
  for (const { options } of (await lab.sandbox()).controls.slice(0, 2))
    await lab.editSandbox({ kind: 'settings', title: 'Change', settings: options[1].settings })
  expect(lab.getState().work).toBeNull()
  await lab.setLine(lab.getState().line.text.replace('api: service * 3', 'api: service * 4'))
  expect(lab.getState().work).toMatchObject({ kind: 'design' })
})

test('playing, switching branches and comparing leave the document as it is', async () => {
  const lab = await writeStory()
  const { work, tree } = lab.getState()
  await lab.seek({ us: 3_000_000 })
  await lab.branch('main')
  await lab.compare({ branch: tree.current })
  await lab.rehearse()
  expect(lab.getState().work).toEqual(work)
  await lab.setStory({ ...STORY, notes: 'Later' })
  expect(await reopen(lab)).toMatchObject({ line: 'n*7 + c1', crashed: ['n1'], notes: 'Later' })
})

test('an edit of another branch keeps the earlier one in the document', async () => {
  const lab = await writeStory()
  const { current } = lab.getState().tree
  await lab.branch('main')
  await lab.inject(crash('n2'))
  const other = await open(lab.getState().work.link)
  expect(await reopen(lab)).toMatchObject({ crashed: ['n2'] })
  expect((await other.branch(current)).line.text).toBe('n*7 + c1')
})

test('a presentation saves edits of the cluster and the story, but not its faults', async () => {
  const lab = await writeStory()
  const before = await reopen(lab)
  await lab.setPresenting(true)
  await lab.inject(crash('n5'))
  await lab.setSeed('talk')
  expect(await reopen(lab)).toEqual(before)
  await lab.setLine('n*6 + c1')
  expect(lab.getState().run.interventions).toHaveLength(2)
  await lab.setPresenting(false)
  await lab.setStory({ ...STORY, notes: 'Later' })
  await lab.inject(crash('n2'))
  expect(await reopen(lab)).toMatchObject({ line: 'n*6 + c1', crashed: ['n1', 'n2'], notes: 'Later' })
})

test('undo, redo and removing the saved branch are edits', async () => {
  const lab = await writeStory()
  await lab.undo()
  await lab.undo()
  expect(await reopen(lab)).toMatchObject({ line: 'n*7 + c1', crashed: [], notes: undefined })
  await lab.redo()
  expect(await reopen(lab)).toMatchObject({ crashed: ['n1'] })
  await lab.removeBranch(lab.getState().tree.current)
  expect((await reopen(lab)).line).toBe(lab.getState().line.text)
})

test('a cluster that cannot run is saved as it stands', async () => {
  const lab = await open('raft/own')
  await lab.setDraft({ content: 'eu[n1]; us[n2]' }, { title: 'Add regions' })
  expect(await reopen(lab)).toMatchObject({ draft: { content: 'eu[n1]; us[n2]' } })
})

test('a document with more branches than a link holds still opens, with its named ones', async () => {
  const lab = await writeStory()
  await lab.renameBranch(lab.getState().tree.current, 'Keep me')
  for (let seed = 0; seed < 55; seed++) {
    await lab.branch('main')
    await lab.setSeed(`seed ${seed}`)
  }
  const state = (await open(lab.getState().work.link)).getState()
  expect([state.trouble, state.seed, state.branches.length]).toEqual([null, 'seed 54', 50])
  expect(state.branches.map(({ name }) => name)).toContain('Keep me')
})

test('a candidate’s answer makes a document, whose origin is the link or file that they were given', async () => {
  const author = await open('raft/leader-dies')
  const given = [await author.link({ for: 'audience' }), (await author.candidateFile()).text]
  const [byLink, byFile] = await Promise.all(given.map((text) => open(text)))
  expect(byLink.getState()).toMatchObject({ work: null, origin: byFile.getState().origin })
  expect(byLink.getState().origin).not.toBe(author.getState().origin)
  const { work } = await byLink.predict(1)
  expect((await open(work.link)).getState()).toMatchObject({
    isHanded: true,
    prediction: { chosen: 1 },
    work: null,
  })
})

test('a stored link that is damaged is refused, and one that opens in part is no document yet', async () => {
  const lab = await writeStory()
  const { session, work } = lab.getState()
  const options = { isApart: true, isDocument: true, isStored: true }
  for (const link of [work.link.slice(0, -20), work.link.replace('x=z', 'x=zz')])
    expect(await lab.open(link, options)).toMatchObject({ session, trouble: { isDamaged: true } })
  for (const link of [`${work.link}&set=gravity:9`, work.link.replace(/x=z.*/, 'x=y&v=99')]) {
    const state = await lab.open(link, options)
    expect([state.work, state.trouble.isDamaged]).toEqual([null, undefined])
  }
})

test('the lab is editing from an edit’s call to its answer, but not while it seeks', async () => {
  const lab = await open('raft/own')
  void lab.seek({ us: 1000 })
  expect(lab.isEditing()).toBe(false)
  const edit = lab.setLine('n*7 + c1')
  expect(lab.isEditing()).toBe(true)
  await edit
  expect(lab.isEditing()).toBe(false)
})

test('a rerun is marked, and becomes the document only when it is edited', async () => {
  const lab = await open('raft/own')
  await lab.setLine('n*3 + c1')
  const { work, tree } = await lab.inject(crash('n1'))
  const current = () => lab.getState().branches.find(({ isCurrent }) => isCurrent)
  await lab.seek({ us: 2_000_000 })
  expect((await lab.openRerun(0, 2_000_000)).work).toEqual(work)
  expect(current()).toMatchObject({ isRerun: true, parent: tree.current })
  await lab.inject(crash('n2'))
  const reopened = await open(lab.getState().work.link)
  const { frame } = await reopened.seek({ us: 2_001_000 })
  const crashed = frame.nodes.filter(({ status }) => status === 'crashed').map(({ id }) => id)
  expect([current().isRerun, crashed]).toEqual([undefined, ['n2']])
})
