// The list of interventions: every edit gives the run that a fresh one with that list would be, in a branch, and can be
// taken back; what is disabled stays in the list and never took place.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { interventionsOf, type RunDocument } from '../../../../src/document/document.ts'
import { readRun, writeFile, writeLink } from '../../../../src/document/links/link.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import type { Command, Intervention } from '../../../../src/kit/engineTypes.ts'
import { startSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import type { InterventionEdit } from '../../../../src/lab/run/document/interventionEdits.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { ping, pingSim } from '../../pingSim.ts'

const PLACE = { sim: pingSim, scenario: ping }
const END_US = 1_000_000

const CRASH: Intervention = { id: 'h1', atUs: 100_000, do: { kind: 'crash', node: 'n2' } }
const PAUSE: Intervention = { id: 'h2', atUs: 100_000, after: 1, do: { kind: 'pause', node: 'n3' } }
const HEAL: Intervention = { id: 'h3', atUs: 200_000, do: { kind: 'heal', fault: 'h1' } }

function sessionOf(list: readonly Intervention[] = [CRASH, PAUSE, HEAL]): Session {
  const session = createDefaultSession([pingSim], PLACE)
  session.setInterventions([...ping.interventions, ...list])
  return session
}

function endPrint(session: Session): string {
  session.seek({ us: END_US })
  return session.fingerprint()
}

/** Of a world that has never heard of anything but these. */
function freshPrint(list: readonly Intervention[]): string {
  const world = createWorld(worldSpec(pingSim, ping, ping.seed, startSettings(pingSim, ping, {}), [], list))
  world.advanceTo(END_US)
  return world.fingerprint()
}

/** "100 Crash n2", with a dash before those that do not take place; the scenario's own are left out. */
function lines(session: Session): readonly string[] {
  return session.state.run.interventions
    .filter(({ isPlanned }) => !isPlanned)
    .map(({ atUs, title, isDisabled }) => `${isDisabled ? '-' : ''}${atUs / 1000} ${title}`)
}

async function edited(edit: InterventionEdit, session = sessionOf()): Promise<Session> {
  await session.editInterventions(edit)
  return session
}

test('what is disabled stays in the list and does not take place, until it is enabled again', async () => {
  const session = sessionOf()
  const whole = endPrint(session)
  await edited({ kind: 'disable', ids: ['h1'] }, session)
  expect(lines(session)).toEqual(['-100 Crash n2', '100 Pause n3', '200 Heal: n2 crashed'])
  expect(endPrint(session)).toBe(freshPrint([...ping.interventions, PAUSE, HEAL]))
  expect(session.state.frame.faults.map(({ title }) => title)).toEqual(['n3 paused'])
  await edited({ kind: 'enable', ids: ['h1'] }, session)
  expect(endPrint(session)).toBe(whole)
})

test('planned ones are disabled, moved and enabled; deleting one disables it', async () => {
  const session = await edited({ kind: 'delete', ids: ['cut'] }, sessionOf([]))
  const cut = () => session.state.run.interventions.find(({ id }) => id === 'cut')
  expect(cut()).toMatchObject({ isDisabled: true, isPlanned: true, atUs: 120_000 })
  expect(session.document.planned).toEqual({ cut: null })
  await edited({ kind: 'move', ids: ['cut'], byUs: 1_000 }, session)
  expect(cut()).toMatchObject({ isDisabled: true, atUs: 121_000 })
  expect(endPrint(session)).toBe(freshPrint(ping.interventions.filter(({ id }) => id !== 'cut')))
  await edited({ kind: 'enable', ids: ['cut'] }, session)
  expect(cut()).toMatchObject({ isDisabled: false, atUs: 121_000 })
  await edited({ kind: 'time', id: 'cut', atUs: 120_000 }, session)
  expect([session.document.planned, session.document.disabled]).toEqual([{}, []])
})

describe('moving', () => {
  test('several by some milliseconds keeps their order', async () => {
    const session = await edited({ kind: 'move', ids: ['h2', 'h1'], byUs: 50_500 })
    expect(lines(session)).toEqual(['150.5 Crash n2', '150.5 Pause n3', '200 Heal: n2 crashed'])
    expect(session.state.lastAction).toBe('Move: 2 interventions')
  })

  test('past another changes their order in the list', async () => {
    expect(lines(await edited({ kind: 'move', ids: ['h1'], byUs: 150_000 }))).toEqual([
      '100 Pause n3',
      '200 Heal: n2 crashed',
      '250 Crash n2',
    ])
  })

  test.each([
    [
      { kind: 'move', ids: ['h1', 'h2'], byUs: -150_000 },
      'Crash n2 cannot be at −50 ms: it must be between 0 and 600,000 ms.',
    ],
    [{ kind: 'time', id: 'h3', atUs: 600_000_001 }, 'Heal: n2 crashed cannot be at 600,000 ms'],
    [
      { kind: 'time', id: 'h3', atUs: 0.5 },
      'Heal: n2 crashed cannot be at 0.5 µs: it must be a whole number.',
    ],
    [{ kind: 'move', ids: ['h1'], byUs: Number.NaN }, 'Crash n2 cannot be at NaN µs'],
    [{ kind: 'disable', ids: ['h1', 'h9'] }, 'There is no intervention h9 in this run.'],
    [{ kind: 'earlier', id: 'first-write' }, 'Tell c1: write 1 is already the first of the list.'],
    [{ kind: 'later', id: 'mend' }, 'Heal: n3 cut off is already the last of the list.'],
  ] satisfies [InterventionEdit, string][])('%j is refused and changes nothing', async (edit, sentence) => {
    const session = sessionOf()
    const before = session.document
    await edited(edit, session)
    expect(session.state.trouble?.sentence).toContain(sentence)
    expect(session.document).toBe(before)
  })
})

describe('another order', () => {
  test('of the same moment is their order in it', async () => {
    const session = await edited({ kind: 'earlier', id: 'h2' })
    expect(lines(session)).toEqual(['100 Pause n3', '100 Crash n2', '200 Heal: n2 crashed'])
    expect(endPrint(session)).toBe(
      freshPrint([...ping.interventions, { ...PAUSE, after: 0 }, { ...CRASH, after: 1 }, HEAL]),
    )
  })

  test('of different moments is to change moments', async () => {
    const session = sessionOf([CRASH, { ...PAUSE, atUs: 110_000 }])
    expect(lines(await edited({ kind: 'later', id: 'h1' }, session))).toEqual([
      '100 Pause n3',
      '110 Crash n2',
    ])
  })

  test('holds against a planned one at its very moment', async () => {
    const session = sessionOf([{ ...CRASH, atUs: 120_000 }])
    const order = () => session.state.run.interventions.map(({ id }) => id)
    expect(order()).toEqual(['first-write', 'cut', 'h1', 'mend'])
    await edited({ kind: 'earlier', id: 'h1' }, session)
    expect(order()).toEqual(['first-write', 'h1', 'cut', 'mend'])
    await edited({ kind: 'later', id: 'h1' }, session)
    expect(order()).toEqual(['first-write', 'cut', 'h1', 'mend'])
  })
})

test('copies stand 10 ms behind, and heal the copies of what their originals heal', async () => {
  const session = await edited({ kind: 'duplicate', ids: ['h1', 'h3'] })
  expect(lines(session)).toEqual([
    '100 Crash n2',
    '100 Pause n3',
    '110 Crash n2',
    '200 Heal: n2 crashed',
    '210 Heal: n2 crashed',
  ])
  const made = session.document.added.filter(({ id }) => !['h1', 'h2', 'h3'].includes(id))
  expect(made.map((each) => each.do)).toEqual([CRASH.do, { kind: 'heal', fault: made[0]?.id }])
})

test('what comes of it is a branch, and further edits of the list go on in it', async () => {
  const session = createDefaultSession([pingSim], PLACE)
  session.seek({ us: 60_000 })
  session.inject({ kind: 'crash', node: 'n2' })
  session.seek({ us: 500_000 })
  const names = () => session.state.branches.map(({ name, parent }) => `${parent}/${name}`)
  const before = session.fingerprint()
  for (let n = 0; n < 3; n++) await edited({ kind: 'move', ids: ['h1'], byUs: 1_000 }, session)
  expect(names()).toEqual(['null/main', 'main/Crash n2', 'b1/Move: Crash n2'])
  expect(session.state.branches[2]?.forkUs).toBe(60_000)
  session.inject({ kind: 'pause', node: 'n3' })
  await edited({ kind: 'disable', ids: ['h1'] }, session)
  expect(names()).toHaveLength(4)
  for (let n = 0; n < 5; n++) session.undo()
  expect(names()).toEqual(['null/main', 'main/Crash n2'])
  expect(session.fingerprint()).toBe(before)
  expect(session.state.frame.atUs).toBe(500_000)
})

const COMMANDS: readonly Command[] = [
  { kind: 'crash', node: 'n2' },
  { kind: 'restart', node: 'n2' },
  { kind: 'pause', node: 'n1' },
  { kind: 'resume', node: 'n1' },
  { kind: 'loss', links: 'all', probability: 0.3 },
  { kind: 'tell', node: 'c1', order: { name: 'write', value: 9 } },
  { kind: 'heal' },
]

const someDeeds = fc
  .array(fc.tuple(fc.integer({ min: 0, max: 40 }), fc.nat(2), fc.constantFrom(...COMMANDS)), { maxLength: 7 })
  .map((deeds) =>
    deeds.map(
      ([tens, after, command], i): Intervention => ({
        id: `h${i + 1}`,
        atUs: tens * 10_000,
        after,
        do: command,
      }),
    ),
  )

test('disabling k of n equals a fresh run without them', async () => {
  await fc.assert(
    fc.property(
      someDeeds,
      fc.iterator(fc.boolean(), { minLength: Number.POSITIVE_INFINITY }),
      async (deeds, coin) => {
        const all = [...ping.interventions, ...deeds]
        const off = all.filter(() => coin.next().value === true)
        const session = await edited({ kind: 'disable', ids: off.map(({ id }) => id) }, sessionOf(deeds))
        const on = all.filter((each) => !off.includes(each))
        expect(endPrint(session)).toBe(freshPrint(on))
        expect(session.state.run.interventions).toHaveLength(all.length)
      },
    ),
    { numRuns: 60 },
  )
})

const someEdit = fc.record({
  kind: fc.constantFrom('disable', 'enable', 'delete', 'duplicate', 'move', 'earlier', 'later' as const),
  which: fc.array(fc.nat(20), { minLength: 1, maxLength: 3 }),
  byUs: fc.integer({ min: -30_000, max: 30_000 }),
})

test('whatever is edited, the list is in order, its run is that of a fresh start, and undo gives all of it back', async () => {
  await fc.assert(
    fc.property(someDeeds, fc.array(someEdit, { maxLength: 6 }), async (deeds, edits) => {
      const session = sessionOf(deeds)
      const seen: { document: RunDocument; print: string }[] = []
      const look = () => ({ document: session.document, print: endPrint(session) })
      for (const { kind, which, byUs } of edits) {
        const list = session.state.run.interventions
        const ids = [...new Set(which.map((n) => list[n % list.length]!.id))]
        const before = look()
        if (kind === 'move') await edited({ kind, ids, byUs }, session)
        else if (kind === 'earlier' || kind === 'later') await edited({ kind, id: ids[0]! }, session)
        else await edited({ kind, ids }, session)
        if (session.document !== before.document) seen.push(before)
        expect(endPrint(session)).toBe(freshPrint(interventionsOf(session.document, ping)))
      }
      for (const was of seen.toReversed()) {
        session.undo()
        expect(session.document).toEqual(was.document)
        expect(endPrint(session)).toBe(was.print)
      }
    }),
    { numRuns: 40 },
  )
})

test('moving one up and down again, through the whole list, leaves the run as it was', async () => {
  await fc.assert(
    fc.property(someDeeds, fc.nat(20), async (deeds, nth) => {
      const session = sessionOf(deeds)
      const order = () => session.state.run.interventions.map(({ id }) => id)
      const [before, print] = [order(), endPrint(session)]
      const id = before[nth % before.length]!
      const steps = before.length - 1 - before.indexOf(id)
      for (let n = 0; n < steps; n++) await edited({ kind: 'later', id }, session)
      expect(order().at(-1)).toBe(id)
      for (let n = 0; n < steps; n++) await edited({ kind: 'earlier', id }, session)
      expect(order()).toEqual(before)
      // Places counted up within a microsecond may differ; what happens may not.
      expect(endPrint(session)).toBe(print)
    }),
    { numRuns: 40 },
  )
})

test('links and files carry what is disabled', async () => {
  const { document } = await edited({ kind: 'disable', ids: ['h2', 'mend'] })
  for (const text of [await writeLink(document, [pingSim]), writeFile(document)]) {
    const reading = await readRun(text, [pingSim])
    expect([reading.problem, reading.document.disabled, reading.document.planned]).toEqual([
      null,
      ['h2'],
      { mend: null },
    ])
  }
})
