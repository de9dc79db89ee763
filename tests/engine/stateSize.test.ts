// Runs whose state explodes stop with a clear error, at the same event every time.

import { execFileSync } from 'node:child_process'
import { afterEach, expect, test, vi } from 'vitest'
import { sim } from '../../sims/load/sim.ts'
import { scenarioOf, specOfRun, stockDocument } from '../../src/document/document.ts'
import { checkStateSize, MAX_TRACE_ROWS, stateLimitBytes } from '../../src/engine/stateSize.ts'
import { Trace } from '../../src/engine/trace.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'
import { runLimitText } from '../../src/lab/run/timeline/limits.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { spawnBuilt } from '../cli/spawn.ts'

const FAN_OUT = 'users(500/s, 1000 jobs each) -> jobs -> worker'
const S = 1_000_000

function specOf(line: string): WorldSpec {
  const scenario = sim.scenarios.find(({ id }) => id === 'load/own')!
  const document = { ...stockDocument({ sim, scenario }), v: 3 as const, line, design: undefined }
  return specOfRun(scenarioOf([sim], document), document)
}

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['run load', FAN_OUT],
  ['sweep load --seeds 1..2', FAN_OUT],
  ['knee load', 'users(20000/s, 100000 jobs each) -> jobs -> worker'],
])(
  '%s exits 2 in a 512 MB heap: %s',
  async (command, line) => {
    vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=512')
    const { status, err } = await spawnBuilt([...command.split(' '), '--cluster', line])
    expect(err).toMatch(/^The run stopped at .* 200 MB \(largest part: jobs\)\. Lower the request rate/m)
    expect(status).toBe(2)
  },
  120_000,
)

test('a run that ends just below the limit reports its outcome in a 512 MB heap', async () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=512')
  const { status, out } = await spawnBuilt([
    'run',
    'load',
    '--until',
    '1150ms',
    '--json',
    '--cluster',
    FAN_OUT,
  ])
  expect(status).toBe(0)
  expect(JSON.parse(out).outcome.requests).toBeGreaterThan(500)
}, 120_000)

test('a whole session, as in the page, reaches its limit within a 512 MB heap', () => {
  const script = `const handle = (await import('./src/cli/api.ts')).netsplit()
    await handle.load('load/own')
    await handle.lab.setLine('${FAN_OUT}')
    console.log((await handle.lab.seek({ us: ${20 * S} })).run.limit)`
  const flags = ['--max-old-space-size=512', '--input-type=module']
  expect(execFileSync('node', [...flags, '-e', script], { encoding: 'utf8' })).toContain('limit of 50 MB')
}, 120_000)

test('a sweep says when it cut a run short', async () => {
  const { out } = await spawnBuilt([
    'sweep',
    'load',
    '--seeds',
    '1',
    '--until',
    '900s',
    '--cluster',
    'users(600/s) -> db',
  ])
  expect(out).toContain('1 seed stopped early at the limit of 1,000,000 events')
}, 120_000)

test('a restored world measures the same size at the same events', () => {
  const spec = specOf('users(500/s, 100 jobs each, 500 keys) -> api*4 -> jobs -> worker -> db')
  const [original, restored] = [createWorld(spec), createWorld(spec)]
  original.advanceTo(S)
  restored.restore(original.snapshot())
  const { bytes } = restored.stateSize
  for (const world of [original, restored]) world.advanceTo(5 * S)
  expect(restored.stateSize.bytes).toBeGreaterThan(bytes)
  expect([restored.stateSize, restored.sizeCheckRow]).toEqual([original.stateSize, original.sizeCheckRow])
})

test.each([FAN_OUT, 'users(500/s, 1000 jobs each) -> log(1000 partitions) -> (a + b + c)'])(
  'a timeline ends early and can still be replayed: %s',
  (line) => {
    const timeline = new Timeline(specOf(line))
    timeline.extendTo(20 * S)
    expect(runLimitText(timeline)).toContain('exceeds the limit of 50 MB')
    expect(timeline.end.stateSize.bytes).toBeLessThan(100_000_000)
    expect(timeline.marks.length).toBeLessThan(20)
    expect(timeline.at(timeline.rows - 1).fingerprint()).toBe(timeline.end.fingerprint())
  },
)

test('items sent in batches count before they arrive', () => {
  const spec = specOf('users(500/s, 1000 jobs each) -> log(1000 partitions) -> (a + b + c)')
  const timeline = new Timeline({ ...spec, observer: null })
  timeline.extendTo(20 * S)
  expect(timeline.isStateTooLarge).toBe(true)
  expect(timeline.end.stateSize.bytes).toBeLessThan(100_000_000)
})

test('only a recorded run is limited in its number of events', () => {
  const world = createWorld(specOf('users -> api'))
  world.rows = MAX_TRACE_ROWS + 1
  expect(() => checkStateSize(world)).not.toThrow()
  world.trace = new Trace([])
  expect(() => checkStateSize(world)).toThrow('50 million recorded events')
})

test('a large heap extends the limit for long runs only', () => {
  expect([1e5, 1.5e6, 5e7].map((events) => stateLimitBytes(events, 1e9))).toEqual([200e6, 600e6, 1e9])
  expect(stateLimitBytes(5e7, 150e6)).toBe(200e6)
})
