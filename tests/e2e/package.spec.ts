// The lab as people get it without a checkout: packed, or from a git address, installed into an empty folder.

import { type ChildProcess, exec, spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { GOLDEN } from './golden.ts'
import { expect, node, ready, test } from './page.ts'

/** Runs in a shell, because npm and npx are batch files on Windows. */
const run = (command: string, args: readonly string[], options: { cwd?: string } = {}) =>
  promisify(exec)([command, ...args.map((arg) => `"${arg}"`)].join(' '), options)
const QUIET = ['--no-audit', '--no-fund', '--prefer-offline']

let folder = ''
let server: ChildProcess | null = null

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
})
test.afterEach(() => {
  server?.kill('SIGINT')
  rmSync(folder, { recursive: true, force: true })
})

async function install(what: string): Promise<void> {
  await run('npm', ['install', ...QUIET, what], { cwd: folder })
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual([
    'netsplit',
  ])
}

const netsplit = (...args: readonly string[]) => run('npx', ['netsplit', ...args], { cwd: folder })

/** What `netsplit open` says it serves. */
function opened(): Promise<string> {
  const child = spawn('node', ['node_modules/netsplit/bin/netsplit.js', 'open', '--no-browser'], {
    cwd: folder,
  })
  server = child
  return new Promise((settle, fail) => {
    let said = ''
    child.stdout.on('data', (text) => {
      said += text
      const address = /http:\S+/.exec(said)?.[0]
      if (address !== undefined) settle(address)
    })
    child.on('close', () => fail(new Error(`netsplit open has ended: ${said}`)))
  })
}

async function killsTheLeader(page: Page): Promise<void> {
  await page.goto(new URL('#/raft/leader-dies', await opened()).href)
  await ready(page)
  await page.getByRole('button', { name: 'Kill the leader' }).click()
  await expect(node(page, 'n1')).toContainText('crashed')
}

test('packed, it opens, runs, and is imported', async ({ page }) => {
  test.slow()
  // Packing would run the build that ran before the tests began.
  expect(JSON.parse(readFileSync('package.json', 'utf8')).scripts.prepare).toBe('npm run -s build')
  const { stdout } = await run('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder])
  await install(join(folder, stdout.trim().split('\n').at(-1)!))
  await killsTheLeader(page)

  const { id, fingerprint } = GOLDEN[0]!
  expect((await netsplit('run', id)).stdout).toContain(fingerprint)
  expect((await netsplit('sweep', 'raft', '--seeds', '1..4', '--chaos')).stdout).toContain('4 seeds, ')
  const example = /```js\n(import .*? from 'netsplit'.*?)```/s.exec(
    readFileSync('docs/console.md', 'utf8'),
  )?.[1]
  writeFileSync(
    join(folder, 'example.js'),
    `${example}\nconsole.log(JSON.stringify([says, violations.length > 0]))`,
  )
  const answer = JSON.parse((await run('node', ['example.js'], { cwd: folder })).stdout)
  expect(answer).toEqual([expect.stringContaining('leads term 4'), true])
})

// Npm installs all that a build needs, which takes more than a minute: npm run test:package has it.
if (process.env.GIT === 'all')
  test('from a git address it builds itself', async ({ page }) => {
    test.slow()
    await install(`git+file://${process.cwd()}`)
    await killsTheLeader(page)
  })
