// What must not compile. `tsc` fails if a line marked as an error is accepted. Each mistake follows its correct form.

import { expect, expectTypeOf, test } from 'vitest'
import type { LeaseSettings } from '../../sims/leases/settings.ts'
import type {
  Ctx,
  NodeView,
  PictureView,
  Process,
  Report,
  Scenario,
  Story,
  StoryNote,
  WorldView,
} from '../../sims/leases/system.ts'
import { breaks } from '../../src/kit/story/claims.ts'
import { commonSetting } from '../../src/kit/system/commonSettings.ts'
import { describeMessages } from '../../src/kit/system/messages.ts'
import type { NotesOf } from '../../src/kit/system/notes.ts'
import { defaultsOf, defineSettings, type SettingsFrom, type Swarm } from '../../src/kit/system/settings.ts'

export function inHandlers(
  ctx: Ctx<object>,
  timer: Parameters<Process<object, object>['onTimer']>[1],
): unknown[] {
  return [
    ctx.note('grants', 'w1', 33, 1_000),
    // @ts-expect-error misspelled note
    ctx.note('grnats', 'w1', 33, 1_000),
    // @ts-expect-error swapped arguments
    ctx.note('grants', 33, 'w1', 1_000),
    // @ts-expect-error missing argument
    ctx.note('grants', 'w1', 33),
    ctx.broken.noFencing,
    // @ts-expect-error misspelled rule
    ctx.broken.noFenceing,
    ctx.setTimer('renew', 1),
    // @ts-expect-error misspelled timer
    ctx.setTimer('renwe', 1),
    timer === 'renew',
    // @ts-expect-error misspelled timer
    timer === 'renwe',
    ctx.group('worker'),
    // @ts-expect-error misspelled process
    ctx.group('workers'),
  ]
}

export function inObserversAndPictures(node: NodeView, report: Report, view: PictureView): unknown[] {
  return [
    node.process === 'worker' && node.memory?.held,
    // @ts-expect-error misspelled state field
    node.process === 'worker' && node.memory?.hled,
    // @ts-expect-error state of another process
    node.process === 'lock' && node.memory?.held,
    view.truth.grants,
    // @ts-expect-error misspelled observer field
    view.truth.grnats,
    report.violate('freed', 'w1', 5),
    // @ts-expect-error misspelled guarantee
    report.violate('fred', 'w1', 5),
  ]
}

export function inStories(story: Story): unknown[] {
  return [
    story.first('grants', ({ fields }) => fields.token === 33),
    // @ts-expect-error misspelled note
    story.first('grnats'),
    // @ts-expect-error field of another note
    story.first('grants', ({ fields }) => fields.holder === 'w1'),
    story.node('lock', 0, 'lock').disk.token,
    // @ts-expect-error misspelled state field
    story.node('lock', 0, 'lock').disk.tokn,
    story.follows('noFencing'),
    // @ts-expect-error misspelled rule
    story.follows('noFenceing'),
    breaks('freed', '') satisfies NonNullable<Scenario['contrast']>['claims'][number],
    // @ts-expect-error misspelled guarantee
    breaks('fred', '') satisfies NonNullable<Scenario['contrast']>['claims'][number],
  ]
}

export function inSettings(ctx: Ctx<object>, world: WorldView, view: PictureView): unknown[] {
  return [
    ctx.settings.ttlUs + 1,
    // @ts-expect-error misspelled setting
    ctx.settings.tllUs,
    world.settings.clock === 'wall',
    // @ts-expect-error choice that is not offered
    world.settings.clock === 'atomic',
    view.settings.renews,
    // @ts-expect-error setting of another system
    view.settings.preVote,
    { clock: 'wall' } satisfies Scenario['settings'],
    // @ts-expect-error misspelled setting
    { clcok: 'wall' } satisfies Scenario['settings'],
    // @ts-expect-error choice that is not offered
    { clock: 'atomic' } satisfies Scenario['settings'],
    { clock: ['wall'] } satisfies Swarm<LeaseSettings>,
    // @ts-expect-error choice that is not offered
    { clock: ['wall', 'atomic'] } satisfies Swarm<LeaseSettings>,
  ]
}

const MODE = {
  key: 'mode',
  title: '',
  help: '',
  type: 'choice',
  choices: [
    { value: 'sync', title: '' },
    { value: 'async', title: '' },
  ],
} as const

// @ts-expect-error a default that is not offered
defineSettings([{ ...MODE, default: 'semiSync' }])

test('the specs give each setting its type and its default', () => {
  const specs = defineSettings([
    { ...MODE, default: 'sync' },
    { key: 'hints', title: '', help: '', type: 'switch', default: true },
    commonSetting('clientRetries', { default: 3 }),
  ])
  expectTypeOf<SettingsFrom<typeof specs>>().toEqualTypeOf<{
    readonly mode: 'sync' | 'async'
    readonly hints: boolean
    readonly clientRetries: number
  }>()
  expectTypeOf<
    Parameters<NonNullable<Process<object, object>['serviceUs']>>[1]
  >().toEqualTypeOf<LeaseSettings>()
  expect(defaultsOf(specs)).toEqual({ mode: 'sync', hints: true, clientRetries: 3 })
})

// @ts-expect-error a message without a row
describeMessages<{ type: 'Ping' } | { type: 'Pong' }>({ Ping: { mark: 'request' } })

test('a signature gives each field its type', () => {
  expectTypeOf<StoryNote<'runsOut'>['fields']>().toEqualTypeOf<{
    readonly worker: string
    readonly token: number
  }>()
  type Notes = NotesOf<{ 'waits(us, why?)': string; idle: string }, { why: string }>
  expectTypeOf<Notes['waits']['params']>().toEqualTypeOf<[number, (string | undefined)?]>()
  expectTypeOf<Notes['idle']['params']>().toEqualTypeOf<[]>()
})
