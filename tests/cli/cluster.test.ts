// A cluster of one's own is the same run whether it comes as text, as a link or as a file.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { loadRunDocument } from '../../src/cli/source.ts'
import { writeFile } from '../../src/document/links/link.ts'
import { netsplit } from './netsplit.ts'

const LINE = 'eu[n1 + c1] -40ms- us[n*3]'

test('run, verify, replay and sweep agree', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'run.json')
  writeFileSync(file, writeFile(await loadRunDocument('raft', { cluster: LINE })))
  const commands = [
    ['run', 'raft/own'],
    ['run', file],
    ['verify', `#/raft/own?dice=2&line=${encodeURIComponent(LINE)}&v=4`],
    ['replay', 'raft', '--cluster', LINE],
    ['sweep', 'raft', '--cluster', LINE, '--seeds', '1'],
  ]
  const ended = await Promise.all(commands.map((words) => netsplit([...words, '--json'])))
  expect(ended.filter(({ status }) => status !== 0)).toEqual([])
  const [stock, ...own] = ended.map(({ out }) => JSON.parse(out).events)
  expect(new Set(own).size).toBe(1)
  expect(own).not.toContain(stock)
})

test('a cluster that cannot run is bad input', async () => {
  await expect(loadRunDocument('raft', { cluster: 'eu[n1]; asia[n9]' })).rejects.toThrow(
    '--cluster: n9 is in asia',
  )
  await expect(loadRunDocument('raft/figure-8', { cluster: LINE })).rejects.toThrow('try raft/own')
})

test('--json lists components and notices', async () => {
  const command = [
    'run',
    'load',
    '--cluster',
    'users(300/s, evenly) -> api(4 workers, 20ms) -> kafka -> worker',
    '--until',
    '2s',
    '--json',
  ]
  const latest = await netsplit(command)
  const kinds = (out: string) => JSON.parse(out).components.map(({ kind }: { kind: string }) => kind)
  expect(kinds(latest.out)).toEqual(['users', 'service', 'log', 'service'])
  const { components, notices } = JSON.parse(latest.out)
  expect(components[0]).toEqual({ name: 'users', kind: 'users', requests: expect.closeTo(600, -2) })
  expect(notices[0]).toMatchObject({ severity: 'warning', component: 'api' })
  expect(latest.err).toContain('warning: api needs 300 req/s and can serve 200 req/s')
})

test('an error comes with the corrected text', async () => {
  await expect(loadRunDocument('load', { cluster: 'users(500) -> api' })).rejects.toThrow(
    '\nTry: users(500 req/s) -> api',
  )
})
