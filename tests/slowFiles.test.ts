// Which files Vitest runs by default, with LONG=1 and when a path is named.

import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ISOLATED_FILES, SLOW_FILES, skippedFiles } from './slowFiles.ts'

test('every slow file exists', () => {
  expect([...SLOW_FILES, ...ISOLATED_FILES].filter((path) => !existsSync(path))).toEqual([])
})

test.each([
  ['run', {}, SLOW_FILES],
  ['run --maxWorkers 1 -t raft', {}, SLOW_FILES],
  ['run', { LONG: '1' }, []],
  ['run --update=all', { REWRITE: '1' }, []],
  ['run tests/stories', {}, []],
  ['related sims/raft/protocol/raft.ts', {}, []],
])('vitest %s, with %j', (args, env, skipped) => {
  expect(skippedFiles(args.split(' '), env)).toEqual(skipped)
})
