// Why a field is what it is: the event found is the one that a slow walk through the whole run finds.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { interventionsOf } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { startSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { type Field, lastChange } from '../../../../src/lab/explain/why/lastChange.ts'
import { statusOf } from '../../../../src/lab/run/frame/clusterOf.ts'
import { Timeline } from '../../../../src/lab/run/timeline/timeline.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import { busy, ping, pingSim } from '../../pingSim.ts'

const place = { sim: pingSim, scenario: ping }

const FIELDS: readonly (readonly [string, readonly (string | number)[]])[] = [
  ['n1', ['memory', 'pings']],
  ['n1', ['memory', 'seen', 'n2']],
  ['n1', ['memory', 'seen']],
  ['n1', ['disk', 'log']],
  ['n1', ['disk', 'log', 0, 'n']],
  ['n1', ['disk', 'epoch']],
  ['n2', ['memory', 'heard']],
  ['n3', ['memory']],
  ['n3', ['status']],
  ['c1', ['memory', 'asked', 'w1']],
]

function openBroken() {
  const session = createDefaultSession([pingSim], place)
  session.seek({ us: 200_000 })
  session.inject({ kind: 'crash', node: 'n3' })
  session.seek({ us: 400_000 })
  session.inject({ kind: 'heal' })
  return session
}

/** Row by row through a fresh run. */
function slowly(
  session: ReturnType<typeof openBroken>,
  node: string,
  path: readonly (string | number)[],
  until: number,
) {
  const { document } = session
  const list = interventionsOf(document, ping)
  const settings = startSettings(pingSim, ping, document.settings)
  const world = createWorld(worldSpec(pingSim, ping, document.seed, settings, document.broken, list))
  const read = () => {
    const { disk, memory, up, paused } = world.nodes.find(({ id }) => id === node)!
    const all = { disk, memory, status: statusOf({ up, paused }) }
    const value = path.reduce<unknown>(
      (part, key) => (part as Record<string, unknown> | null | undefined)?.[key],
      all,
    )
    return JSON.stringify(value ?? null)
  }
  let known = read()
  let found = -1
  for (let row = 0; row <= until; row++) {
    world.step()
    if (read() === known) continue
    known = read()
    found = row
  }
  return found
}

test('the event that changed a field last is found, wherever the playhead stands', async () => {
  const session = openBroken()
  const { rows } = session.state.run
  await fc.assert(
    fc.property(
      fc.integer({ min: 5, max: rows - 1 }),
      fc.constantFrom(...FIELDS),
      async (row, [node, path]) => {
        session.seek({ row })
        const found = slowly(session, node, path, row)
        const { lines } = await session.why({ node, path })
        if (found >= 0) expect(lines[0]?.row).toBe(found)
        else expect(lines[0]?.kind).toBe('boot')
        expect(lines.at(-1)?.cause).toBeNull()
      },
    ),
    { numRuns: 60 },
  )
})

test('a message on its way was caused by what sent it; one that ended is its end', async () => {
  const session = openBroken()
  session.seek({ us: 150_000 })
  const { frame } = session.state
  expect(frame.cluster.flights.length).toBeGreaterThan(0)
  for (const { id, from } of frame.cluster.flights) {
    const [line] = (await session.why({ message: id })).lines
    expect(line!.row).toBeLessThanOrEqual(frame.row)
    if (line!.kind !== 'lost') expect(line!.node).toBe(from)
  }
  const trail = frame.trails[0]!
  expect((await session.why({ message: trail.id })).lines[0]!.atUs).toBe(trail.endUs)
})

test('what is not there has no chain', async () => {
  const session = openBroken()
  for (const asked of [
    { row: -1 },
    { row: 1e9 },
    { message: -1 },
    { message: 1e9 },
    { node: 'n9', path: ['disk'] },
  ])
    expect(await session.why(asked)).toEqual({ lines: [], effect: null })
})

test('about a node the last event on it is asked; about nothing, what matters most', async () => {
  const session = openBroken()
  session.seek({ us: 52_000 })
  expect((await session.why({ node: 'n1', path: [] })).lines[0]!.node).toBe('n1')
  expect((await session.whyNot(null)).map(({ ask }) => ask)).toEqual(['Why hasn’t c1 received a reply?'])
  expect(await session.whyNot('c1')).toEqual(await session.whyNot(null))
})

test('in a run of a hundred thousand events too', () => {
  const settings = startSettings(pingSim, busy, {})
  const timeline = new Timeline(worldSpec(pingSim, busy, busy.seed, settings, [], busy.interventions))
  timeline.extendTo(16_000_000)
  expect(timeline.rows).toBeGreaterThan(100_000)
  const at = (id: string, field: Field) =>
    lastChange(timeline, timeline.rows - 1, timeline.trace.nodeIds.indexOf(id), field)
  const written = timeline.trace.rowAt(50_000)
  const asked = at('c1', ({ memory }) => memory?.asked.w1 ?? null)!
  expect([timeline.trace.kind(asked), timeline.trace.label(asked)]).toEqual(['intervention', 'first-write'])
  expect(at('c1', ({ memory }) => memory === null)).toBeLessThan(written)
  expect(at('n2', ({ disk }) => disk.log)).toBeNull()
})
