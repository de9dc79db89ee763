// The editor of the Design page over a real lab: gestures as edits, drafts, undo, and the fields of the panel.

import { expect, test } from 'vitest'
import { renameComponent } from '../../src/design/edit.ts'
import type { Kind } from '../../src/design/kinds.ts'
import { parseDesign } from '../../src/design/legacy/grammar2/parse.ts'
import { serializeDesign } from '../../src/design/legacy/grammar2/serialize.ts'
import type { StageItem } from '../../src/ui/base/selectable.ts'
import { drawDraft } from '../../src/ui/features/design/draftPicture.ts'
import { type Edit, Editor } from '../../src/ui/features/design/editor.ts'
import { addAt, connectTo, remove } from '../../src/ui/features/design/edits.ts'
import { parseField } from '../../src/ui/features/design/parseField.ts'
import { layOut } from '../../src/ui/figures/flow/layout.ts'
import type { Player } from '../../src/ui/state/player.ts'
import { createView } from '../../src/ui/state/view.ts'
import { readView, writeView } from '../../src/ui/state/viewParts.ts'
import { openDesign } from './flow/systems.ts'

const node = (id: string): StageItem => ({ kind: 'node', id })
const link = (a: string, b: string): StageItem => ({ kind: 'link', a, b })

function applyTo(text: string, { apply }: Edit): string {
  const reading = parseDesign(text)
  const edited = reading.ok ? apply(reading.value.design) : reading
  return edited.ok ? serializeDesign(edited.value) : edited.error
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

async function openEditor(text: string, grammar = 2) {
  const [lab, view] = [await openDesign(text, grammar), createView()]
  const editor = new Editor({ lab, view, player: { play() {}, pause() {} } as Player })
  await editor.sync()
  return { lab, view, editor, texts: () => [lab.getState().line!.text, view.get().draft] }
}

const START = 'users (5 req/s) -> api -> db'

test('a design that cannot run is kept as a draft, in the link too, and undo visits every state', async () => {
  const { lab, view, editor, texts } = await openEditor(START)
  const states = [texts()]
  for (const edit of [
    connectTo('db', 'api'),
    addAt('cache', null),
    remove(link('db', 'api')),
    connectTo('api', 'cache'),
  ]) {
    await editor.edit(edit)
    await editor.sync()
    states.push(texts())
    if (view.get().draft === null) continue
    expect(editor.store.get().problem?.error).toMatch(/^Circular dependency/)
    expect(readView(writeView(view.get(), lab.getState()), lab.getState()).seen.draft).toBe(view.get().draft)
  }
  expect(states.map(([line, draft]) => [line === START, draft !== null])).toEqual([
    [true, false],
    [true, true],
    [true, true],
    [false, false],
    [false, false],
  ])
  for (const state of states.toReversed().slice(1)) expect(await editor.undo().then(texts)).toEqual(state)
  for (const state of states.slice(1)) expect(await editor.redo().then(texts)).toEqual(state)
})

test('quick edits build on each other, and text that cannot be parsed keeps the last model', async () => {
  const { editor, texts } = await openEditor(START)
  await Promise.all([editor.edit(addAt('cache', node('api'))), editor.edit(addAt('queue', node('api')))])
  await editor.write('users -> api (3 wheels)')
  const { model, isParsed } = editor.store.get()
  expect([isParsed, ...model!.components.map(({ name }) => name)]).toEqual([
    false,
    'users',
    'api',
    'db',
    'cache',
    'queue',
  ])
  expect(texts()[1]).toBe('users -> api (3 wheels)')
})

test('faults follow the servers of a renamed component', async () => {
  const { lab, editor } = await openEditor('users (5/s) -> api x2')
  await lab.inject({ kind: 'crash', node: 'api2' })
  await editor.edit({
    title: 'Rename',
    apply: (design) => renameComponent(design, 'api', 'web'),
    isRename: true,
  })
  expect(lab.getState().run.interventions.map((one) => one.do)).toEqual([{ kind: 'crash', node: 'web2' }])
})

test('an old design is edited only if the upgrade changes nothing', async () => {
  const changed = await openEditor('users(5/s) -> api -> kafka', 1)
  expect(await changed.editor.tryEdit(addAt('store', null))).toMatch(/Upgrade it first/)
  expect(changed.lab.getState().line?.grammar).toBe(1)
  const same = await openEditor('users(5/s) -> api', 1)
  expect(await same.editor.tryEdit(addAt('store', node('api')))).toBeNull()
  expect(same.lab.getState().line).toMatchObject({ text: START, grammar: 2 })
})

test('a draft of any size can be drawn', async () => {
  const { editor } = await openEditor(START)
  await editor.write('users -> api x900000 -> db (raft, 5 nodes, 400 shards)')
  const { components } = layOut(drawDraft(editor.store.get().model!).graph, { width: 900, height: 500 }, 1)
  expect(components.map(({ title }) => title)).toEqual(['users', 'api ×900000', 'db, 400 shards'])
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
