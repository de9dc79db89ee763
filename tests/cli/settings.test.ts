// The command line says when a setting does not do what its value suggests.

import { afterEach, expect, test, vi } from 'vitest'
import { knee } from '../../src/cli/knee.ts'
import { list } from '../../src/cli/list.ts'
import { run } from '../../src/cli/run.ts'

afterEach(() => vi.restoreAllMocks())

async function capture(command: () => number | Promise<number>) {
  const log = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  const error = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await command()).toBe(0)
  return { out: log.mock.calls.join(''), warnings: error.mock.calls.flat() }
}

test.each([
  ['quorum', 'w=3', []],
  ['quorum', 'w=4', ['w=4 is more than n=3 allows; using w=3']],
  ['quorum', 'n=1', ['using r=1', 'using w=1']],
  ['quorum', 'n=5', ['a cluster of 3 replicas allows; using n=3']],
  ['replication', 'acksNeeded=3', ['using acksNeeded=2']],
])('%s with %s warns of %j', async (id, setting, expected) => {
  const { warnings } = await capture(() => run(`${id}/own`, { set: [setting], switch: [], until: '1s' }))
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)))
})

test.each([
  [100, true],
  [600, false],
])('a 400 ms service with a p99 target of %d ms', async (goalMs, isMissed) => {
  const options = {
    cluster: 'users(20/s) -> api(400ms, always the same, 20 workers)',
    set: [`goalUs=${goalMs * 1000}`],
    switch: [],
  }
  const { out } = await capture(
    async () => (await run('load/own', options)) + (await knee('load/own', options)),
  )
  expect(/p99 target missed by 3\d\d/.test(out)).toBe(isMissed)
  expect(out).toContain(`p99 target of ${goalMs} ms. ${isMissed ? 'No' : 'The highest'} sustained load`)
})

test('`list` says that its values are only defaults', async () => {
  expect((await capture(() => list({}))).out).toContain('scenarios override these defaults')
})
