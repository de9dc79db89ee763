// The account's behavior in particular runs. tests/experiments checks its properties in every system.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { listLines } from '../../../../src/lab/explain/account/picture.ts'
import { runExperiment } from '../../../experiments/experiment.ts'
import summaries from '../../../experiments/summaries.json' with { type: 'json' }
import { openDocument } from './runs.ts'

const accountOf = async (system, script) => (await runExperiment(system, script)).account({ reruns: true })
const findLine = (account, topic) => listLines(account).findLast((line) => line.topic === topic)

test.each(summaries)('the summary leads with $topic when $name', async ({ link, topic }) => {
  const { document } = await readRun(link, SIMS)
  const { summary } = await openDocument(document).account()
  expect(summary.result.topic).toBe(topic)
  expect(summary.reason).not.toBeNull()
})

test('overlapping faults get no single culprit', async () => {
  const account = await accountOf('raft', '2000 crash n1; 2100 crash n2; 2200 crash n3; 5000 heal; 8000')
  const [first, second, third] = account.actions
  const outages = account.reruns.rows
    .filter(({ change }) => change.without)
    .map(({ totals }) => totals.outageMs)
  expect(outages).toHaveLength(4)
  for (const ms of outages) expect(ms).toBeLessThan(account.reruns.totals.outageMs / 2)
  expect([first, second, third].every(({ control }) => control.untilUs === account.untilUs)).toBe(true)
})

test('redundant faults show only in the rerun without any', async () => {
  const account = await accountOf('quorum', '2000 pause n1; 2010 cut n1; 6000')
  expect(findLine(account, 'errors').causes.actions).toEqual(account.actions.map(({ id }) => id))
})

test('a setting shows both its gain and its cost', async () => {
  const account = await accountOf('replication', '2500 trigger afterAck; 8000')
  const { columns, totals, rows } = account.reruns
  const changed = rows.find(({ change }) => change.settings).totals
  expect(columns.map(({ topic }) => topic)).toEqual(['lostWrites', 'outageMs'])
  expect([totals.lostWrites, changed.lostWrites]).toEqual([1, undefined])
  expect(changed.outageMs).toBeGreaterThan(totals.outageMs)
  expect(findLine(account, 'lostWrites').causes).toMatchObject({
    actions: [account.actions[0].id],
    settings: ['acks'],
  })
})

test('a rule that was disabled during the run has its own row, and the event at which it mattered', async () => {
  const session = openDocument((await readRun(summaries.at(-1).link, SIMS)).document)
  const account = await session.account({ reruns: true })
  expect(account.reruns.rows.find(({ change }) => change.restoring).totals.violation).toBeUndefined()
  expect(findLine(account, 'violation').causes.rules).toHaveLength(1)
  expect(
    session.recording.timeline.trace.notes(account.reruns.ruleEffect.row).map(({ code }) => code),
  ).toContain('committed')
})

test('the summary tells whether the harm is over', async () => {
  const session = await runExperiment('raft', '2000 crash n1,n2,n3; 5000')
  expect((await session.account()).summary.now.isOver).toBe(false)
  await session.inject({ kind: 'heal' })
  session.seek({ us: 9_000_000 })
  expect((await session.account()).summary).toMatchObject({
    result: { topic: 'slow' },
    now: { isOver: true },
  })
})

test('repeats share a line, and are counted only up to the playhead', async () => {
  const session = await runExperiment('raft', '2000 crash n1,n2,n3; 9000')
  const late = findLine(await session.account(), 'candidate')
  session.seek({ row: late.until.row - 1 })
  expect(findLine(await session.account(), 'candidate').repeats).toBe(late.repeats - 1)
})

test('the reruns proceed in slices, to the same table', async () => {
  const session = await runExperiment('raft', '2000 crash n1; 30000')
  let [table, slices] = [null, 0]
  for (; table === null; slices++) table = await session.rerun(30_000_000)
  expect(slices).toBeGreaterThan(2)
  expect(table).toEqual((await accountOf('raft', '2000 crash n1; 30000')).reruns)
})

test('Next visits every line once, and Back returns', async () => {
  const session = await runExperiment('replication', '2500 trigger afterAck; 5000')
  const rows = [...new Set(listLines(await session.account()).map(({ row }) => row))]
  session.seek({ row: rows[0] })
  const visited = [rows[0]]
  while (visited.at(-1) < rows.at(-1)) {
    const { row, atUs } = await session.findKeyEvent(1)
    session.seek({ row, us: atUs })
    visited.push(row)
  }
  expect(visited.filter((row) => rows.includes(row))).toEqual(rows)
  expect((await session.findKeyEvent(-1)).row).toBe(visited.at(-2))
})

test('the trace of a late request shows its lost attempt, its retries and its reply', async () => {
  const session = await runExperiment('raft', '2000 crash n1; 5000')
  const { request } = await session.request((await session.account()).summary.example.request)
  const attempts = request.spans.filter(({ kind }) => kind === 'attempt')
  expect(request.spans.find(({ kind }) => kind === 'lost').node).toBe('n1')
  expect(attempts.length).toBeGreaterThan(1)
  expect([attempts[0].fromUs, attempts.at(-1).untilUs]).toEqual([request.fromUs, request.endedUs])
  const cell = { client: request.client, fromUs: request.fromUs, untilUs: request.fromUs + 500_000 }
  expect((await session.request(cell)).request).toEqual(request)
})
