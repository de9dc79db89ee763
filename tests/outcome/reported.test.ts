// The outcome as users get it: from the scripting handle, a comparison, a caption and the command line.

import { expect, test } from 'vitest'
import { netsplit, sweep } from '../../src/cli/api.ts'
import { netsplit as runCommand } from '../cli/netsplit.ts'

async function opened(scenario, ms) {
  const handle = netsplit()
  await handle.load(scenario)
  await handle.seek(ms)
  return handle
}

async function printed(scenario, ...options) {
  const { status, out } = await runCommand(['run', scenario, ...options])
  return { code: status, text: out }
}

test('`run` reports a lost write without an all-clear, and still exits 0', async () => {
  const { code, text } = await printed('replication/acked-and-lost')
  expect(text).toContain('1 acknowledged write lost. Async replication does not protect against this.')
  expect(text).not.toContain('every guarantee held')
  expect(code).toBe(0)
})

test('the handle and `run --json` give the same outcome', async () => {
  const { outcome } = JSON.parse((await printed('replication/acked-and-lost', '--json')).text)
  expect(outcome).toMatchObject({ requests: 3, succeeded: 3, failed: 0, lostWrites: 1, duplicateWrites: 0 })
  expect(await (await opened('replication/acked-and-lost', 1500)).outcome()).toEqual(outcome)
})

test('a harm points to the event at which it first counts', async () => {
  const handle = await opened('replication/acked-and-lost', 1500)
  const [{ event }] = (await handle.outcome()).harms
  await handle.lab.seek({ row: event - 1 })
  expect((await handle.outcome()).lostWrites).toBe(1)
  await handle.step(-1)
  expect((await handle.outcome()).lostWrites).toBe(0)
})

test('a write stays lost when the old primary restarts', async () => {
  const handle = await opened('replication/acked-and-lost', 1500)
  await handle.inject({ kind: 'restart', node: 'n1' })
  for (const ms of [1501, 1550, 3000]) {
    await handle.seek(ms)
    expect((await handle.outcome()).lostWrites).toBe(1)
  }
})

test('what is not measured is null', async () => {
  const outcome = await (await opened('raft/first-election', 500)).outcome()
  expect(outcome).toMatchObject({
    requests: 0,
    availability: null,
    p99Ms: null,
    conflictingReads: null,
    harms: [],
  })
})

test('the request of a crashed client stays pending but is no outage', async () => {
  const handle = await opened('raft/own', 2000)
  await handle.inject({ kind: 'tell', node: 'c1', order: { name: 'write', key: 'x', value: 99 } })
  await handle.inject({ kind: 'crash', node: 'c1' })
  await handle.seek(8000)
  expect(await handle.outcome()).toMatchObject({ pending: 1, longestOutageMs: 0, harms: [] })
})

test('a comparison leads with the outcome', async () => {
  const { lab } = await opened('#/replication/cap?set=whenCutOff:answer', 0)
  const { compare } = await lab.compare({ name: 'CP', settings: { whenCutOff: 'refuse' } })
  expect(compare.consequences[0].title).toBe('acknowledged writes lost')
})

test('a sweep counts the seeds in which clients were harmed', async () => {
  const { harms, violations } = await sweep('replication/acked-and-lost', { seeds: [4, 4] })
  expect(violations).toEqual([])
  expect(harms).toContainEqual({
    kind: 'lostWrites',
    title: 'acknowledged writes lost',
    seeds: 1,
    firstSeed: '4',
  })
})
