// A stored design and its canvas in a session: undo, branches, links, recovery and the tools.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/load/sim.ts'
import { findComponent } from '../../../src/design/design.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { toStoredSession } from '../../../src/lab/session/storedSession.ts'
import { withRate } from '../../../src/ui/features/build/withRate.ts'
import { forAudience, readSetList, writeSetList } from '../../../src/ui/state/setList/setList.ts'
import { need } from '../../design/designs.ts'
import { canvas, design, openLab, openShop, SHOP_TEXT } from '../../document/shop.ts'

const documentOf = ({ tree }) =>
  tree.versions[tree.at].branches.find(({ id }) => id === tree.current).document
const moved = { ...canvas, positions: { api: { x: -8, y: 16 } } }

async function crashInShop(node: string) {
  const lab = await openShop()
  await lab.seek({ us: 1_000_000 })
  await lab.inject({ kind: 'crash', node })
  await lab.seek({ us: 2_500_000 })
  return lab
}

test('a canvas edit keeps the recording and the playhead, and is an undo step', async () => {
  const lab = await crashInShop('payments')
  await expect.poll(() => lab.getState().run.isWhole).toBe(true)
  const before = lab.getState()
  const after = await lab.setCanvas(moved)
  expect(after.run).toBe(before.run)
  expect(documentOf(after)).toBe(documentOf(before))
  expect(after.frame).toEqual(before.frame)
  expect(await lab.undo()).toMatchObject({ board: { design, canvas }, frame: before.frame })
  expect((await lab.redo()).board).toEqual({ design, canvas: moved })
})

test('a link, a file and a handout restore the board and the run', async () => {
  const lab = await crashInShop('payments')
  const texts = [
    await lab.link(),
    (await lab.export('run')).text,
    await lab.link({ for: 'audience', at: 'playhead' }),
  ]
  for (const text of texts) {
    const state = (await openLab(text)).getState()
    expect([state.board, state.trouble]).toEqual([{ design, canvas }, null])
    expect(state.frame.fingerprint).toBe(await lab.fingerprint())
    expect(documentOf(state)).toEqual(documentOf(lab.getState()))
  }
  expect(JSON.parse((await lab.candidateFile()).text)).toMatchObject({ v: 9, design, canvas })
})

test('opening the same run with another drawing leaves the document alone', async () => {
  const lab = await openShop()
  for (const text of [await lab.link(), (await lab.export('run')).text]) {
    const { session } = await lab.setCanvas(moved)
    const state = await lab.open(text)
    expect([state.board.canvas, state.work, state.session === session]).toEqual([canvas, null, false])
  }
})

test('a new worker restores the board and the undo history', async () => {
  const lab = await crashInShop('payments')
  const stored = structuredClone(toStoredSession(await lab.setCanvas(moved)))
  const state = await createLocalLab([sim]).open('load/own', { kept: stored })
  expect([state.board, state.canUndo]).toEqual([{ design, canvas: moved }, true])
  expect(state.frame.fingerprint).toBe(await lab.fingerprint())
})

test('two designs are different runs from the start, and a link keeps their comparison', async () => {
  const lab = await openLab((await (await openShop()).export('run')).text)
  const faster = withRate(design, 160)
  expect(faster.flows!.map(({ options }) => options.rate)).toEqual([120, 40])
  expect((await lab.setDesign(faster)).branches[0]!.partsUs).toBe(0)
  await lab.compare({ branch: 'main' })
  const other = await openLab(await lab.link())
  expect(other.getState()).toMatchObject({
    board: { design: faster },
    compare: { against: { branch: 'main' } },
  })
  expect((await other.branch('main')).board.design).toEqual(design)
})

test('setLine takes explicit text, including the text that the lab shows', async () => {
  const lab = await openLab('load/own')
  const { board, line, tree } = await lab.setLine(SHOP_TEXT)
  expect(board).toEqual({ design, canvas })
  expect((await lab.setLine(line!.text)).tree).toBe(tree)
  expect(await lab.checkLine(SHOP_TEXT.replace('workers', 'wrkers'))).toMatchObject({
    from: SHOP_TEXT.indexOf('workers'),
  })
  expect((await lab.setLine('users -> api')).board.design!.components).toHaveLength(2)
})

test('bad input is refused and changes nothing', async () => {
  const lab = await openShop()
  const { tree } = lab.getState()
  for (const edit of [
    () => lab.setDesign(null as never),
    () => lab.setDesign(withRate(design, 1e9)),
    () => lab.setDesign(withRate(design, 10), { canvas: 'x' as never }),
    () => lab.setCanvas({ ...canvas, notes: 3 as never }),
    () => lab.setLine('design 3\napi: nonsense'),
  ]) {
    lab.dismiss()
    const state = await edit()
    expect(state.trouble, String(edit)).not.toBeNull()
    expect(state.trouble!.sentence).not.toContain('cannot be computed')
    expect(state.tree).toBe(tree)
  }
})

test('a large estimate goes straight into the design', async () => {
  const lab = await openShop()
  const { trouble, board, frame } = await lab.setDesign(withRate(design, 100_000))
  expect([trouble, board.design!.components]).toEqual([null, design.components])
  expect(frame.flow!.loads![0]!.value).toBeCloseTo(100_000)
})

test('the account blames a crash that fails only one flow', async () => {
  const lab = await crashInShop('payments')
  expect((await lab.outcome()).flows!.map(({ failed }) => failed > 0)).toEqual([false, true])
  const [action] = (await lab.account()).actions
  expect(action!.consequences.map(({ tone }) => tone)).toContain('harm')
})

test('a sandbox control edits one option, and keeps the flows, the fault and the canvas', async () => {
  const lab = await crashInShop('db-1')
  expect((await lab.sandbox()).alternatives[0].name).toBe('Semi-sync')
  const { settings } = (await lab.sandbox()).controls[0]!.options[2]!
  const { board, run } = await lab.editSandbox({ kind: 'settings', title: 'Sync', settings })
  expect(findComponent(board.design!, 'db')!.options.replication).toBe('sync')
  expect([board.design!.flows, board.canvas, run.interventions.length]).toEqual([design.flows, canvas, 1])
})

test('no question or practice task can depend on a partly recorded design', async () => {
  const practiced = (await sim.practice!()).map(({ scenario }) => scenario)
  const editable = sim.scenarios.filter(({ isOwn }) => isOwn)
  expect(editable.filter(({ id, predict }) => predict || practiced.includes(id))).toEqual([])
  const lesson = await openLab('load/slow-one')
  const { board } = lesson.getState()
  expect((await lesson.setDesign(design)).board).toEqual(board)
})

test('a fault is not called harmless before the run is recorded', async () => {
  const { run, frame } = await (await openShop()).inject({ kind: 'pause', node: 'logs' })
  expect([run.isWhole, run.endUs]).toEqual([false, 20_000_000])
  expect(frame.faults.map(({ effect }) => effect)).toEqual(['no effect yet'])
})

test('a set list hands a board and its faults to an audience', async () => {
  const lab = await crashInShop('payments')
  const items = [{ title: 'Shop', link: await lab.link() }]
  const handed = need(await forAudience(createLocalLab([sim]), { title: 'Review', items }))
  const { list } = need(await readSetList(await writeSetList(handed)))
  const { board, trouble, frame } = await (await openLab(list.items[0]!.link)).seek({ us: 2_500_000 })
  expect([board, trouble, frame.fingerprint]).toEqual([{ design, canvas }, null, await lab.fingerprint()])
})

test('a refused action shows no JSON, and the next change clears it but not an input error', async () => {
  const lab = await openShop()
  const { trouble } = await lab.inject({ kind: 'crash', node: 'nobody' })
  expect(trouble).toMatchObject({ sentence: expect.stringContaining('nobody'), original: '' })
  expect((await lab.inject({ kind: 'crash', node: 'payments' })).trouble).toBeNull()
  await lab.setLine('design 3\napi ->')
  expect((await lab.undo()).trouble?.original).toContain('api ->')
})

test('a refused operation is located at its step', async () => {
  const text = `design 3
    users: users; api: service; a: service; db: database
    flow Buy from users [action=buy] {
      users -> api -> db.write
      users -> api -> a -> db.update
      api -> db.read [again]
    }`
  const { from, to } = (await (await openShop()).checkLine(text))!
  expect(text.slice(from, to)).toBe('db.update')
})
