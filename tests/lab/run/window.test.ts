// A run under load keeps only a window of its trace. Whatever is read outside the window equals a run that keeps it all.

import { afterEach, expect, test, vi } from 'vitest'
import { sim } from '../../../sims/load/sim.ts'
import { findPlace, specOfRun } from '../../../src/document/document.ts'
import { PAGE_ROWS } from '../../../src/engine/pages.ts'
import { LATE_MESSAGES, Trace } from '../../../src/engine/trace.ts'
import { createWorld } from '../../../src/engine/world.ts'
import { S } from '../../../src/kit/util/time.ts'
import type { Recording } from '../../../src/lab/run/recording/recording.ts'
import { BUSY_SPACING, REWIND_ROWS, Timeline } from '../../../src/lab/run/timeline/timeline.ts'
import { createDefaultSession } from '../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../src/lab/session/session.ts'
import { LARGE_DESIGN } from '../../bench/largeDesign.ts'
import { usedMb } from '../../bench/measure.ts'
import { IS_NIGHTLY } from '../../effort.ts'

const DESIGN = `design 3
  users: users [rate=2000/s, writes=10%, keys=50]
  api: service * 3 [workers=16, service-time=5ms]
  cache: cache
  db: database [workers=16, service-time=5ms]
  users -> api -> cache -> db`

afterEach(() => {
  vi.restoreAllMocks()
})

const setWindow = (rows: number) => vi.spyOn(Timeline.prototype, 'windowRows', 'get').mockReturnValue(rows)
const recordingOf = (session: Session) => (session as unknown as { recording: Recording }).recording

async function open(design = DESIGN): Promise<Session> {
  const session = createDefaultSession([sim], findPlace([sim], 'load/own')!)
  await session.setLine(design)
  expect(session.state.trouble).toBeNull()
  return session
}

/** The same run, simulated once from the start with a complete trace. */
function runAfresh(session: Session, untilUs: number) {
  const spec = specOfRun(recordingOf(session).place, session.document)
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  world.advanceTo(untilUs)
  return { world, trace }
}

/** Reads all over every table, jumping back and forth. */
function expectSameTrace(session: Session): void {
  const { trace, endUs } = recordingOf(session).timeline
  const whole = runAfresh(session, endUs).trace
  const read = (each: Trace) =>
    [2, 0, 3, 1].map((quarter) =>
      Array.from({ length: 12 }, (_, i) => {
        const share = (quarter * 12 + (quarter === 1 ? 11 - i : i)) / 48
        const [row, id] = [Math.floor(share * each.rows), Math.floor(share * each.messages)]
        const found = [each.rowAt(share * endUs), each.firstSentFrom(row)]
        return [each.atUs(row), each.label(row), each.cause(row), each.notes(row), each.messageAt(id), found]
      }),
    )
  expect(trace.position).toEqual(whole.position)
  expect(read(trace)).toEqual(read(whole))
  expect(trace.bytes()).toBeLessThan(whole.bytes() / 2)
}

function expectSameMoment(session: Session, us: number): void {
  session.seek({ us })
  const { world } = runAfresh(session, us)
  expect(session.state.frame.fingerprint).toBe(world.fingerprint())
  const stateOf = ({ nodes, truth }: typeof world) => [nodes.map(({ state }) => state), truth]
  expect(stateOf(recordingOf(session).world({ row: world.row, us }))).toEqual(stateOf(world))
}

test('going back beyond the window gives the state, fingerprint and trace of a fresh run, also after a fork', async () => {
  setWindow(2 * PAGE_ROWS)
  const session = await open()
  session.seek({ us: 12 * S })
  expectSameMoment(session, 1.5 * S)
  expectSameTrace(session)

  session.seek({ us: 11 * S })
  session.seek({ us: 3 * S })
  await session.inject({ kind: 'crash', node: 'api1' })
  expectSameMoment(session, 12 * S)
  expectSameMoment(session, 3 * S - 1)
  expectSameMoment(session, 3.1 * S)
  expectSameTrace(session)
  session.undo()
  expectSameMoment(session, 4 * S)
  expectSameTrace(session)
})

test.runIf(IS_NIGHTLY)(
  'messages that waited at a hung server have their ends, and lose them in a fork',
  async () => {
    setWindow(2 * PAGE_ROWS)
    const session = await open()
    session.seek({ us: S })
    await session.inject({ kind: 'pause', node: 'api1' })
    while (recordingOf(session).timeline.trace.messages < 1.4 * LATE_MESSAGES)
      session.seek({ us: session.state.frame.atUs + S })
    const { atUs } = session.state.frame
    await session.inject({ kind: 'resume', node: 'api1' })
    session.seek({ us: atUs + S })
    expect(recordingOf(session).timeline.trace.listLateEnds(0).length).toBeGreaterThan(100)
    expectSameTrace(session)

    session.seek({ us: atUs - 1 })
    await session.inject({ kind: 'crash', node: 'api1' })
    expectSameTrace(session)
  },
)

test('frames, the account, charts and request traces do not depend on the window', async () => {
  const play = async (windowRows: number) => {
    setWindow(windowRows)
    const session = await open()
    session.seek({ us: S })
    await session.inject({ kind: 'crash', node: 'db' })
    session.seek({ us: 2 * S })
    await session.inject({ kind: 'restart', node: 'db' })
    const seen: unknown[] = []
    for (const us of [8 * S, 1.5 * S]) {
      session.seek({ us })
      const { frame } = session.state
      seen.push(frame, await session.account(), await session.charts(), await session.request('slowest'))
    }
    return JSON.parse(JSON.stringify(seen))
  }
  expect(await play(2 * PAGE_ROWS)).toEqual(await play(Number.POSITIVE_INFINITY))
})

test('dragging the load of a busy run simulates nothing ahead, and replays the past only rarely', async () => {
  const session = await open()
  session.seek({ us: 10 * S })
  session.setBrief(true)
  const [MOVES, STEP_US] = [20, 50_021]
  const steps = vi.spyOn(Object.getPrototypeOf(recordingOf(session).timeline.end), 'observe')
  const eventsPerMove: number[] = []
  for (let i = 0; i < MOVES; i++) {
    session.seek({ us: session.state.frame.atUs + STEP_US })
    steps.mockClear()
    await session.setLoad(2000 + i, { isContinued: i > 0 })
    const { frame, run } = session.state
    expect([run.rows, run.isWhole]).toEqual([frame.row + 1, true])
    eventsPerMove.push(steps.mock.calls.length)
  }
  steps.mockRestore()
  expect(eventsPerMove.filter((events) => events > 2_000).length).toBeLessThan(MOVES / 5)
  expectSameMoment(session, 10.5 * S)
  expectSameMoment(session, 12 * S)
})

test('a live edit of a quiet run simulates neither its past nor its future', async () => {
  const session = await open(LARGE_DESIGN)
  const { timeline } = recordingOf(session)
  recordingOf(session).extendTo(4 * S)
  const checkpoint = timeline.marks.find(({ us }) => us > 1.5 * S)!
  // The edit comes as long after a checkpoint as possible.
  const editUs = timeline.trace.atUs(checkpoint.rows - 2) - 1
  session.seek({ us: editUs })
  const { design } = session.state.board
  const components = design.components.map((each) => (each.name === 'catalog' ? { ...each, count: 4 } : each))
  const steps = vi.spyOn(Object.getPrototypeOf(timeline.end), 'observe')
  await session.setDesign({ ...design, components }, { isLive: true })
  const { frame } = session.state
  await session.account()
  await session.vitals()
  const simulated = steps.mock.calls.length
  steps.mockRestore()
  expect([timeline.isBusy, frame.atUs]).toEqual([false, editUs])
  expect(simulated).toBeLessThan(20)
  expectSameMoment(session, editUs + 0.2 * S)
  expectSameMoment(session, editUs - 1)
})

test('a busy run has few checkpoints, and yet stepping back replays little', async () => {
  const session = await open()
  session.seek({ us: 3 * S })
  const { timeline } = recordingOf(session)
  const [older, newer] = timeline.marks.slice(-2)
  expect(newer!.rows - older!.rows).toBeGreaterThanOrEqual(BUSY_SPACING)
  session.seek({ row: newer!.rows - 5 })
  const { row } = session.state.frame
  const steps = vi.spyOn(Object.getPrototypeOf(timeline.end), 'observe')
  for (let back = 1; back <= 3; back++) {
    session.seek({ by: 'event', step: -1 })
    expect(session.state.frame.row).toBe(row - back)
    await session.vitals()
  }
  const simulated = steps.mock.calls.length
  steps.mockRestore()
  expect(simulated).toBeLessThan(3 * 3 * REWIND_ROWS)
  expectSameMoment(session, session.state.frame.atUs - 1)
})

test('the event limit of a design grows with its simulated time', async () => {
  const timeline = recordingOf(await open()).timeline
  const limitAt = (nowUs: number) =>
    Reflect.get(Timeline.prototype, 'maxRows', { ...timeline, headState: { nowUs } })
  expect([0, 10 * S, 600 * S].map(limitAt)).toEqual([2_000_000, 4_500_000, 50_000_000])
})

test('a run that a change of the load has replaced is released', async () => {
  const session = await open()
  // After the scenario's end, forks share the first run's story.
  session.seek({ us: recordingOf(session).place.scenario.durationUs + S })
  const first = new WeakRef(recordingOf(session).timeline)
  for (let i = 0; i < 4; i++) {
    await session.setLoad(2000 + i)
    session.seek({ us: session.state.frame.atUs + 100_000 })
    await session.account()
  }
  // A weak reference holds its target until the end of the current task.
  await new Promise((later) => setTimeout(later))
  usedMb()
  expect(first.deref() === undefined).toBe(true)
})
