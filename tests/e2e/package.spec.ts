// The lab as people get it without a checkout: packed, or from a git address, installed into an empty folder.

import { type ChildProcess, exec, spawn } from 'node:child_process'
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { EXERCISE_TITLES } from '../../src/kit/code/titles.ts'
import { listCodeRuns } from '../engines/codeRuns.ts'
import { expectSameCodeRuns } from './codeFingerprints.ts'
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

const BIN = 'node_modules/netsplit/bin/netsplit.js'
const netsplit = (...args: readonly string[]) => run('npx', ['netsplit', ...args], { cwd: folder })

/** What `netsplit open` says it serves. */
function opened(...args: readonly string[]): Promise<string> {
  const child = spawn('node', [BIN, 'open', '--no-browser', '--port=0', ...args], {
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

async function installPacked(): Promise<void> {
  // Packing would run the build that ran before the tests began.
  expect(JSON.parse(readFileSync('package.json', 'utf8')).scripts.prepare).toBe('npm run -s build')
  const { stdout } = await run('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder])
  await install(join(folder, stdout.trim().split('\n').at(-1)!))
}

test('packed, it opens, runs, and is imported', async ({ page }) => {
  test.slow()
  await installPacked()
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
  expect(answer).toEqual([expect.stringContaining('leads term 2'), true])
})

test('packed, it types, runs and opens user code', { tag: '@nightly' }, async ({ page }) => {
  test.slow()
  await installPacked()
  const print = async (...args: readonly string[]) =>
    (await run('node', [BIN, ...args], { cwd: folder })).stdout
  for (const id of Object.keys(EXERCISE_TITLES))
    writeFileSync(join(folder, `${id.split('/')[1]}.ts`), await print('task', id, '--starter'))
  // This line is an error only if the types were found.
  appendFileSync(
    join(folder, 'echo.ts'),
    '// @ts-expect-error\nexport const misuse = (node: Node) => node.send(1)\n',
  )
  const compilerOptions = { strict: true, noEmit: true, module: 'nodenext', types: [] }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }))
  expect(await run('npx', ['tsc', '-p', folder]).catch(({ stdout }) => stdout)).toMatchObject({ stdout: '' })

  for (const { link, fingerprint } of (await listCodeRuns()).slice(-2))
    expect(await print('replay', link).catch(({ stdout }) => stdout)).toContain(fingerprint)
  for (const build of ['node', 'page']) {
    const licenses = readFileSync(
      join(folder, `node_modules/netsplit/dist/${build}/third-party-licenses.md`),
      'utf8',
    )
    for (const name of ['quickjs-emscripten-core', 'Fabrice Bellard', 'sucrase', '@lezer/javascript'])
      expect(licenses).toContain(name)
  }

  await page.goto(await opened('code/echo', '--code', 'echo.ts'))
  await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page.getByRole('textbox', { name: 'Shared code' })).toContainText('misuse')
  await expectSameCodeRuns(page)
})

// Npm installs all that a build needs, which takes more than a minute: npm run test:package has it.
if (process.env.GIT === 'all')
  test('from a git address it builds itself', async ({ page }) => {
    test.slow()
    await install(`git+file://${process.cwd()}`)
    await killsTheLeader(page)
  })
