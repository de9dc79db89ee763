// The editor of the Design page over a real lab: gestures as edits, drafts, undo, and the fields of the panel.

import { expect, onTestFinished, test, vi } from 'vitest'
import { resolveText } from '../../sims/load/compile/legacy/resolve.ts'
import { type Canvas, EMPTY_CANVAS } from '../../src/design/canvas.ts'
import { renameComponent, setConnectionOption, setCount } from '../../src/design/edit.ts'
import { renameFlow, setFlowOption } from '../../src/design/flowEdits.ts'
import type { Kind } from '../../src/design/kinds.ts'
import type { StageItem } from '../../src/ui/base/selectable.ts'
import { type Edit, Editor } from '../../src/ui/features/design/editor.ts'
import { addAt, connectTo, remove } from '../../src/ui/features/design/edits.ts'
import { parseField } from '../../src/ui/features/design/parseField.ts'
import { arrange } from '../../src/ui/figures/board/arrange.ts'
import { createPlayer, type Player } from '../../src/ui/state/player.ts'
import { createView } from '../../src/ui/state/view.ts'
import { need } from '../design/designs.ts'
import { summarize, summarizeRunning } from '../design/summarize.ts'
import { openDesign } from './flow/systems.ts'

const node = (id: string): StageItem => ({ kind: 'node', id })
const link = (a: string, b: string): StageItem => ({ kind: 'link', a, b })

function applyTo(text: string, { apply }: Edit): string {
  const edited = apply(need(resolveText(text)), '')
  return edited.ok ? summarize(edited.value) : edited.error
}

const CHAIN = 'users -> api -[timeout 200ms]-> db'

test.each<[Kind, StageItem | null, string[]]>([
  ['cache', link('api', 'db'), ['api -[timeout 200ms]-> cache -> db']],
  ['cache', node('api'), ['-> db', 'api -> cache']],
  ['cache', node('db'), ['-> db', 'api -> cache']],
  ['store', link('users', 'api'), ['users -> db-2']],
  ['users', node('api'), ['users-2 -> api']],
  ['queue', null, [`${CHAIN}\nqueue`]],
])('a %s is added at %j', (kind, target, parts) => {
  for (const part of parts) expect(applyTo(CHAIN, addAt(kind, target))).toContain(part)
})

test.each<[Kind, string, string, string]>([
  ['balancer', 'api', 'users -> api x3 -> db', 'users -> lb -> api x3 -> db'],
  ['cdn', 'users', 'users -> api', 'users -> cdn -> api'],
  ['limiter', 'db', CHAIN, 'users -> api -[timeout 200ms]-> rate-limiter -> db'],
  ['balancer', 'api', 'users -> api; mobile -> api', 'users -> lb -> api\nmobile -> lb'],
  ['balancer', 'web', 'users -> api; web', 'users -> api\nlb -> web'],
])('a %s goes in front when it is added at %s in %j', (kind, name, before, after) => {
  expect(applyTo(before, addAt(kind, node(name)))).toBe(after)
})

test('deleting closes the gap, keeps the options of the call, and spares the last users', () => {
  expect(applyTo('users -> api -[timeout 200ms]-> cache -> db', remove(node('cache')))).toBe(CHAIN)
  expect(applyTo(CHAIN, remove(node('users')))).toMatch(/^users cannot be deleted/)
})

async function openEditor(text: string, grammar = 2, draft: string | null = null) {
  const [lab, view] = [await openDesign(text, grammar), createView()]
  if (draft !== null)
    await lab.open(`${await lab.link()}&see=draft:${encodeURIComponent(draft)}`, { isApart: true })
  const player = { play() {}, pause() {}, suspendFor: (edit) => edit() } as Player
  const editor = new Editor({ lab, view, player })
  await editor.sync()
  return { lab, view, editor, texts: () => [summarizeRunning(lab.getState()), lab.getState().draft] }
}

const SERVICES = 'users (5 req/s) -> api -> billing'
const START = 'users (5 req/s) -> api -> db'

test('a design that cannot run is kept as a draft, in links and files too, and undo visits every state', async () => {
  const { lab, editor, texts } = await openEditor(SERVICES)
  const states = [texts()]
  for (const edit of [
    connectTo('billing', 'api'),
    addAt('cache', null),
    remove(link('billing', 'api')),
    connectTo('api', 'cache'),
  ]) {
    await editor.edit(edit)
    await editor.sync()
    states.push(texts())
    if (lab.getState().draft === null) continue
    expect(editor.store.get().model?.problem?.error).toMatch(/^Circular dependency/)
    for (const text of [await lab.link(), (await lab.export('run')).text]) {
      const other = await openDesign(START, 2)
      expect((await other.open(text, { isApart: true })).draft?.content).toEqual(editor.store.get().board)
    }
  }
  expect(states.map(([line, draft]) => [line === SERVICES, draft !== null])).toEqual([
    [true, false],
    [true, true],
    [true, true],
    [false, false],
    [false, false],
  ])
  for (const state of states.toReversed().slice(1)) expect(await editor.undo().then(texts)).toEqual(state)
  for (const state of states.slice(1)) expect(await editor.redo().then(texts)).toEqual(state)
})

test('quick edits build on each other, and the first cache gives requests keys', async () => {
  const { editor, view, texts } = await openEditor(START)
  await Promise.all([editor.edit(addAt('cache', node('api'))), editor.edit(addAt('queue', node('api')))])
  expect(texts()).toEqual([`${START}\napi -> cache\napi -> queue`, null])
  expect(editor.store.get().board!.design.components[0]!.options).toEqual({ rate: 5 })
  expect(view.get().notice).toMatch(/^Requests now have keys/)
})

test('a text draft from an earlier release opens, and an unreadable draft leaves the running design', async () => {
  const open = async (draft: string) => (await openEditor(START, 2, draft)).editor.store.get()
  expect((await open('users -> a -> b -> a')).model?.problem?.error).toMatch(/^Circular dependency/)
  const { board, draftError } = await open('users -> api (3 wheels)')
  expect([summarize(board!.design), draftError]).toEqual([START, expect.stringContaining('wheels')])
  for (const draft of ['board.3.AAAA', 'board.3.%']) {
    const { lab, texts } = await openEditor(START, 2, draft)
    expect([...texts(), lab.getState().trouble?.sentence]).toEqual([
      START,
      null,
      expect.stringContaining('incomplete'),
    ])
  }
})

const rename = (name: string, typed: string): Edit => ({
  title: 'Rename',
  apply: (design) => renameComponent(design, name, typed),
})
const drawAt = (name: string, x: number): Canvas => ({
  positions: { [name]: { x, y: 0 } },
  notes: [],
  groups: [{ label: 'Backend', kind: 'group', members: [name] }],
})

test.each([false, true])('faults, positions and groups follow a rename (in a draft: %s)', async (isDraft) => {
  const { lab, editor } = await openEditor('users (5/s) -> api x2 -> billing')
  await lab.inject({ kind: 'crash', node: 'api2' })
  await editor.editCanvas('Move', () => drawAt('api', 10))
  if (isDraft) await editor.connect('billing', 'api')
  await editor.edit(rename('api', 'app'))
  await editor.edit(rename('app', 'web'))
  if (isDraft) await editor.edit(remove(link('billing', 'web')))
  expect(lab.getState().run.interventions.map((one) => one.do)).toEqual([{ kind: 'crash', node: 'web2' }])
  expect(lab.getState().board.canvas).toEqual(drawAt('web', 10))
  await editor.edit(remove(node('web')))
  expect(lab.getState()).toMatchObject({ board: { canvas: EMPTY_CANVAS }, run: { interventions: [] } })
})

test.each([false, true])(
  'faults outlive a replaced design unless it is unrelated (%s)',
  async (isUnrelated) => {
    const { lab, editor } = await openEditor(START)
    const board = editor.store.get().board!
    await editor.edit(rename('users', 'shoppers'))
    await lab.inject({ kind: 'crash', node: 'api' })
    await editor.replace(board, 'Import a design', isUnrelated)
    expect(lab.getState().run.interventions).toHaveLength(isUnrelated ? 0 : 1)
  },
)

test('moves, design edits and faults share one undo history', async () => {
  const { lab, editor } = await openEditor(START)
  const read = () => [editor.store.get().board, lab.getState().board, lab.getState().run.interventions.length]
  const states = [read()]
  for (const change of [
    () => editor.editCanvas('Move', () => drawAt('api', 10)),
    () => editor.edit(rename('api', 'web')),
    () => editor.editCanvas('Move', () => drawAt('web', 20)),
    () => lab.inject({ kind: 'crash', node: 'web' }).then(() => editor.sync()),
    () => editor.editCanvas('Move', () => drawAt('web', 30)),
    () => editor.edit(remove(node('web'))),
  ])
    states.push(await change().then(read))
  for (const state of states.toReversed().slice(1)) expect(await editor.undo().then(read)).toEqual(state)
  for (const state of states.slice(1)) expect(await editor.redo().then(read)).toEqual(state)
})

test('changing only the drawing keeps the run and its text', async () => {
  const { lab, editor } = await openEditor(START)
  const { row, fingerprint } = (await lab.seek({ row: 150 })).frame
  await editor.editCanvas('Move', () => drawAt('api', 10))
  await editor.replace({ ...editor.store.get().board!, canvas: drawAt('api', 20) }, 'Edit the text')
  await editor.undo()
  expect(lab.getState()).toMatchObject({
    frame: { row, fingerprint },
    board: { design: null, canvas: drawAt('api', 10) },
  })
})

test('an edit shows its first second before the rest of the run is simulated', async () => {
  const { lab } = await openEditor(START)
  const text = 'users (50 req/s) -> api x2 -> db'
  const { frame, run } = await lab.setDesign(need(resolveText(text)))
  const whole = await openDesign(text, 2)
  expect([run.isWhole, frame.fingerprint]).toEqual([false, whole.getState().frame.fingerprint])
  const [end, expected] = await Promise.all([lab, whole].map((each) => each.seek({ to: 'end' })))
  expect(end!.frame.fingerprint).toBe(expected!.frame.fingerprint)
})

test('a flow is recorded from pressed and drawn arrows, while it is renamed', async () => {
  const { lab, editor } = await openEditor(`${START}; kafka -> mailer`)
  await editor.startFlow('users')
  await Promise.all([
    editor.edit({ title: 'Rename', apply: (design, flow) => renameFlow(design, flow, '__proto__') }),
    editor.edit({ title: 'Write', apply: (design, flow) => setFlowOption(design, flow, 'writes', 1) }),
    editor.pressConnection('api', 'db'),
    editor.connect('db', 'kafka'),
  ])
  const { flows, connections } = lab.getState().board.design!
  expect(flows).toMatchObject([
    {
      name: '__proto__',
      options: { rate: 5, writes: 1 },
      hops: [{ to: 'api' }, { to: 'db' }, { to: 'kafka' }],
    },
  ])
  expect(connections.filter(({ isAsync }) => isAsync)).toMatchObject([{ from: 'db', to: 'kafka' }])
})

test.each([
  [START, { retries: 3 }],
  ['users (5/s) -> api -[1 retry]-> db', { retries: 3, retryBudget: 0.1 }],
])('three retries in %s have a budget only if the text had one', async (text, options) => {
  const { lab, editor } = await openEditor(text)
  await editor.edit({
    title: 'Retry',
    apply: (design) => setConnectionOption(design, 'api', 'db', 'retries', 3),
  })
  expect(lab.getState().board.design!.connections[1]!.options).toEqual(options)
})

test('the first edit converts an old design, with a notice if that changes its run', async () => {
  const changed = await openEditor('users(5/s) -> api -> kafka', 1)
  expect(await changed.editor.tryEdit(addAt('store', null))).toBeNull()
  expect(changed.lab.getState().board.design?.components[2]?.kind).toBe('log')
  expect(changed.view.get().notice).toMatch(/^Converted/)
  await changed.editor.undo()
  expect(changed.lab.getState().line?.grammar).toBe(1)
  const same = await openEditor('users(5/s) -> api', 1)
  expect(await same.editor.tryEdit(addAt('store', node('api')))).toBeNull()
  expect(same.view.get().notice).toBeFalsy()
  expect(summarize(same.lab.getState().board.design!)).toBe(START)
})

test('a draft of any size can be drawn', async () => {
  const { editor } = await openEditor(START)
  await editor.replace(
    {
      design: need(resolveText('users -> api x900000 -> db (raft, 5 nodes, 400 shards)')),
      canvas: EMPTY_CANVAS,
    },
    'Grow',
  )
  const { cards } = arrange(editor.store.get().board!)
  expect(cards.map(({ title }) => title)).toEqual(['users', 'api ×900,000', 'db, 400 shards'])
})

test.each([
  ['time', '1.5 s', 1_500_000],
  ['time', '5m', 300_000_000],
  ['time', '200', undefined],
  ['rate', '2k', 2_000],
  ['rate', '120/min', 2],
  ['count', '5m', 5_000_000],
  ['count', '-3', undefined],
  ['count', '8 or 9', undefined],
  ['count', 'unlimited', 0],
  ['count', ' ', null],
  ['share', '10%', 0.1],
  ['share', '0.25', 0.25],
  ['share', '1', undefined],
] as const)('a %s field reads “%s” as %s', (type, typed, value) => {
  const parsed = parseField({ type, zero: 'unlimited' }, typed)
  expect(parsed.ok ? parsed.value : undefined).toBe(value)
})

test('an edit never pauses playback, which continues after a live change and restarts after another', async () => {
  const requestFrame = vi.fn<typeof requestAnimationFrame>()
  const tick = () => requestFrame.mock.lastCall![0](performance.now() + 1000)
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  vi.stubGlobal('requestAnimationFrame', requestFrame)
  onTestFinished(() => void vi.unstubAllGlobals())
  const { lab, view } = await openEditor(START)
  const player = createPlayer(lab, () => {}, { get: () => false, subscribe: () => () => {} })
  const editor = new Editor({ lab, view, player })
  // The first edit converts the text, which restarts the run.
  await editor.edit(addAt('balancer', node('api')))
  const setDesign = lab.setDesign.bind(lab)
  const playAndEdit = async (edit: Edit) => {
    // Animation frames keep coming while the lab works on the edit.
    vi.spyOn(lab, 'setDesign').mockImplementationOnce((...values) => setDesign(...values).finally(tick))
    await editor.edit(edit)
    await lab.settled()
    return player.nowUs()
  }
  player.seek({ us: 5e6 })
  await lab.settled()
  player.play()
  const onChange = vi.fn()
  player.subscribe(onChange)
  const resize: Edit = { title: 'Resize', apply: (design) => setCount(design, 'api', 3) }
  expect(await playAndEdit(resize)).toBe(5e6)
  expect(await playAndEdit(addAt('cache', node('db')))).toBeLessThan(2e6)
  expect(onChange).not.toHaveBeenCalled()
})
