// The output and exit codes of `list`, `run`, `verify` and `replay`, and the errors for bad input.

import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { netsplit } from './netsplit.ts'

test('list names every scenario, setting and rule switch', async () => {
  const { status, out } = await netsplit(['list', '--json'])
  expect(status).toBe(0)
  const [raft] = JSON.parse(out).systems
  expect(raft.sim).toBe('raft')
  expect(raft.scenarios.length).toBeGreaterThanOrEqual(8)
  expect(raft.rules.length).toBeGreaterThanOrEqual(8)
})

test('run gives one JSON object with the figures of the run', async () => {
  const { status, out } = await netsplit(['run', 'raft/leader-dies', '--json'])
  expect(status).toBe(0)
  const report = JSON.parse(out)
  expect(report).toMatchObject({ scenario: 'raft/leader-dies', simulatedUs: 2_500_000, violations: [] })
  expect(report.fingerprint).toMatch(/^[0-9a-f]{16}$/)
  expect(report.history).toEqual({ ok: 1, fail: 0, unknown: 0, pending: 0 })
})

test('run takes a link, with what was done in it, and says why an unquoted one is missing', async () => {
  const link = '#/raft/two-leaders?seed=7&t=900ms'
  const { out } = await netsplit(['run', link, '--json'])
  expect(JSON.parse(out)).toMatchObject({ scenario: 'raft/two-leaders', seed: '7' })
  expect((await netsplit(['run'])).err).toContain('link in quotes')
})

test('a thrown switch breaks the promise, and the exit code says so', async () => {
  const { status, out } = await netsplit(['run', 'raft/leader-dies', '--switch', 'noDedup', '--json'])
  expect(status).toBe(1)
  expect(JSON.parse(out).violations[0].invariant).toBe('exactlyOnce')
})

test('settings, seed and length can be changed, and change the run', async () => {
  const args = ['run', 'raft/first-election', '--json', '--until', '900ms']
  const stock = JSON.parse((await netsplit(args)).out)
  const other = JSON.parse((await netsplit([...args, '--seed', '77', '--set', 'heartbeatUs=20ms'])).out)
  expect(stock.simulatedUs).toBe(900_000)
  expect(other.seed).toBe('77')
  expect(other.fingerprint).not.toBe(stock.fingerprint)
})

test('run --events prints a line for every event', async () => {
  const { out } = await netsplit(['run', 'raft/figure-8', '--events'])
  const events = JSON.parse((await netsplit(['run', 'raft/figure-8', '--json'])).out).events
  expect(out.split('\n').filter((line) => / ms {2}n\d|c\d/.test(line)).length).toBeGreaterThanOrEqual(events)
})

test('run --events --json has every event, and a time without a unit is said to be milliseconds', async () => {
  const { out, err } = await netsplit(['run', 'raft/figure-8', '--events', '--json', '--until', '20'])
  const { events, trace, simulatedUs } = JSON.parse(out)
  expect([trace.length, simulatedUs]).toEqual([events, 20_000])
  expect(trace[0]).toMatchObject({ row: 0, kind: 'boot', node: 'n1' })
  expect(err).toBe('--until 20 has no unit: assuming 20 ms\n')
})

test('verify finds every way to the end the same', async () => {
  const { status, out } = await netsplit(['verify', 'raft/two-leaders', '--json'])
  expect(status).toBe(0)
  expect(JSON.parse(out)).toMatchObject({ scenario: 'raft/two-leaders', same: true })
})

test('replay runs a link, and a saved file, up to the playhead', async () => {
  const link = await netsplit(['replay', '#/raft/two-leaders?seed=7&t=3400ms', '--json'])
  expect(JSON.parse(link.out)).toMatchObject({
    scenario: 'raft/two-leaders',
    seed: '7',
    simulatedUs: 3_400_000,
  })
  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'run.json')
  writeFileSync(file, '{ "v": 1, "sim": "raft", "scen')
  const broken = await netsplit(['replay', file])
  expect(broken.status).toBe(2)
  expect(broken.err).toContain('not complete JSON')
})

test('replay says from which event on a run is another than the link was made for', async () => {
  const link = '#/raft/leader-dies?seed=10&t=2000ms&f=0123456789abcdef&w=AAAAAA&v=2'
  const { status, out } = await netsplit(['replay', link])
  expect(status).toBe(1)
  expect(out).toContain('different by event 8')
})

test.each([
  [['run', 'raft/nope'], 'raft/nope'],
  [['run', 'raft/leader-dies', '--set', 'electionMinUs=5'], 'electionMinUs is 5'],
  [['run', 'raft/leader-dies', '--set', 'nonsense=1'], 'nonsense'],
  [['run', 'raft/leader-dies', '--set', 'preVote'], 'key=value'],
  [['run', 'raft/leader-dies', '--switch', 'beGood'], 'beGood'],
  [['run', 'raft/leader-dies', '--until', 'soon'], 'soon'],
  [['run', 'raft/leader-dies', '--frobnicate'], '--frobnicate'],
  [['sweep', 'raft', '--seeds', 'many'], 'many'],
  [['sweep', 'raft', '--seeds', '9..1'], '9..1'],
  [['sweep', 'raft'], '--seeds'],
  [['replay', '#/raft/two-leaders?seed=7&x=!!!'], 'incomplete'],
  [['dance'], 'dance'],
])('bad input %j exits 2 and names the thing', async (args, named) => {
  const { status, err } = await netsplit(args)
  expect(status).toBe(2)
  expect(err).toContain(named)
})
