// An outage counts even if the client timeout is longer.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { runScripted, type Step } from './scripted.ts'

const pause = (node: string, atMs = 2000): Step[] => [
  [atMs, { kind: 'pause', node }],
  [atMs + 2500, { kind: 'resume', node }],
]

test.each([
  ['leases', ['lock'], {}],
  ['raft', ['n1', 'n2', 'n3'], { cluster: 'n*3 + c1', set: ['clientTimeoutUs=5000000'] }],
  ['load', ['api'], { cluster: 'users(20/s, 10s timeout) -> api(10ms, 20 workers)' }],
])(
  '%s: a pause within the client timeout is a stall, while it lasts and afterwards',
  async (id, nodes, options) => {
    for (const endMs of [4499, 10_000]) {
      const { outcome } = await runScripted(
        id,
        nodes.flatMap((node) => pause(node)),
        options,
        endMs,
      )
      expect(outcome.harms).toMatchObject([{ kind: 'stalls', count: 1 }])
      expect(outcome.longestOutageMs).toBeGreaterThan(1500)
      expect(outcome.longestOutageMs).toBeLessThan(3200)
    }
  },
)

test.each(SIMS.map(({ id }) => id))('%s: a harmless fault causes no stall', async (id) => {
  const { outcome } = await runScripted(id, [[2000, { kind: 'loss', links: 'all', probability: 0 }]])
  expect(outcome.harms.map(({ kind }) => kind)).not.toContain('stalls')
})

test('a service that is always slow does not stall, with or without a fault', async () => {
  const cluster = 'users(1/s, 10s timeout) -> api(2s, always the same, 20 workers)'
  const harmless: Step = [10_000, { kind: 'slowDisk', node: 'api', syncUs: 5000 }]
  for (const steps of [[], [harmless]])
    expect((await runScripted('load', steps, { cluster }, 60_000)).outcome).toMatchObject({
      harms: [],
      longestOutageMs: 0,
    })
})

test('failures and the stall after them are one outage', async () => {
  const steps: Step[] = [
    [2000, { kind: 'crash', node: 'file' }],
    [10_000, { kind: 'restart', node: 'file' }],
  ]
  const { outcome } = await runScripted('leases', steps, { set: ['clientRetries=0'] }, 14_000)
  expect(outcome.harms.map(({ kind }) => kind)).toEqual(['errors', 'stalls'])
  expect(outcome.longestOutageMs).toBeGreaterThan(8000)
  expect(outcome.longestOutageMs).toBeLessThan(10_000)
})
