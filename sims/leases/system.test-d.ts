// Type tests of the kit, with this system as the example. They are here because `tsc` checks only the sources, and nothing
// imports them. `tsc` fails if a line marked as an error is accepted. Each mistake follows its correct form.

import * as kit from '../../src/kit/index.ts'
import type { LeaseSettings } from './settings.ts'
import type {
  Claim,
  Ctx,
  NodeView,
  PictureView,
  Process,
  Report,
  Scenario,
  Story,
  StoryNote,
  WorldView,
} from './system.ts'

/** Unlike mutual assignability, this tells `any` from other types, and readonly fields from mutable ones. */
type IsEqual<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
type Assert<Condition extends true> = Condition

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
    kit.breaks('freed', '') satisfies Claim,
    // @ts-expect-error misspelled guarantee
    kit.breaks('fred', '') satisfies Claim,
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
    { clock: ['wall'] } satisfies kit.Swarm<LeaseSettings>,
    // @ts-expect-error choice that is not offered
    { clock: ['wall', 'atomic'] } satisfies kit.Swarm<LeaseSettings>,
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
kit.defineSettings([{ ...MODE, default: 'semiSync' }])

// @ts-expect-error a message without a row
kit.describeMessages<{ type: 'Ping' } | { type: 'Pong' }>({ Ping: { mark: 'request' } })

const SPECS = kit.defineSettings([
  { ...MODE, default: 'sync' },
  { key: 'hints', title: '', help: '', type: 'switch', default: true },
  kit.commonSetting('clientRetries', { default: 3 }),
])

export type SpecsTypeTheSettings = [
  Assert<
    IsEqual<
      kit.SettingsFrom<typeof SPECS>,
      { readonly mode: 'sync' | 'async'; readonly hints: boolean; readonly clientRetries: number }
    >
  >,
  Assert<IsEqual<Parameters<NonNullable<Process<object, object>['serviceUs']>>[1], LeaseSettings>>,
]

type Notes = kit.NotesOf<{ 'waits(us, why?)': string; idle: string }, { why: string }>

export type SignaturesTypeTheFields = [
  Assert<IsEqual<StoryNote<'runsOut'>['fields'], { readonly worker: string; readonly token: number }>>,
  Assert<IsEqual<Notes['waits']['params'], [number, (string | undefined)?]>>,
  Assert<IsEqual<Notes['idle']['params'], []>>,
]
