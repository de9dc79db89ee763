// Control characters in the input never reach the terminal.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { netsplit } from './netsplit.ts'

const LABEL = 'api\u001b[2J\u009b31m\u0007'
const folder = mkdtempSync(join(tmpdir(), 'netsplit-output-'))
afterAll(() => rmSync(folder, { recursive: true }))

function createFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

// An overloaded component is named in a warning and in the account.
const design = createFile(
  'design.txt',
  `design 4\nusers: users [rate=600/s]\napi: service ${JSON.stringify(LABEL)}\nusers -> api\n`,
)

test.each([
  ['an imported label', ['import', design]],
  ['a label in JSON', ['import', design, '--json']],
  ['a label in the account', ['run', design, '--until', '1s', '--reruns']],
  ['a seed', ['run', 'raft/leader-dies', '--seed', LABEL, '--until', '10ms']],
  ['an export', ['export', 'raft/leader-dies', '--seed', LABEL, '--until', '10ms', '--as', 'run']],
  ['bad input', ['run', LABEL]],
  ['an unknown command', [LABEL]],
])('%s is escaped', async (_, args) => {
  const { out, err } = await netsplit(args)
  expect(out + err).toContain('\\u001b')
  expect((out + err).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u)
})

test('escaped JSON has the same value', async () => {
  const { out } = await netsplit(['run', 'raft/leader-dies', '--seed', LABEL, '--until', '10ms', '--json'])
  expect(JSON.parse(out).seed).toBe(LABEL)
})
