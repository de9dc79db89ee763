// Follows "Add a system" in docs/extending.md in a copy of the repository, with the guide's own commands.
// NIGHTLY=1 also runs the tests that every system must pass on the new one.

import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { IS_NIGHTLY } from '../effort.ts'

const GENERATED = /^(\.git|node_modules|dist|test-results|playwright-report)$/
/** Tests that look at all systems at once. */
const SHARED = 'tests/architecture tests/catalog tests/ui/course tests/ui/glossary tests/ui/deeper'
/** Tests with one case per system or story. */
const PER_SYSTEM = 'tests/stories tests/sims/scenarios tests/sims/sweep tests/lab/run/document/contrast'

function copyRepository(): string {
  const root = mkdtempSync(join(tmpdir(), 'netsplit-guide-'))
  onTestFinished(() => rmSync(root, { recursive: true }), 120_000)
  for (const name of readdirSync('.'))
    if (!GENERATED.test(name)) cpSync(name, join(root, name), { recursive: true })
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'))
  return root
}

function runShell(cwd: string, script: string): string {
  const { status, stdout, stderr } = spawnSync('sh', ['-ec', script], { cwd, encoding: 'utf8' })
  expect(status, `${script}\n${stdout}\n${stderr}`).toBe(0)
  return stdout
}

// The guide's commands need a POSIX shell.
test.skipIf(process.platform === 'win32')('the guide adds a system that runs and passes the tests', () => {
  const guide = readFileSync('docs/extending.md', 'utf8').split('\n## Add a system\n')[1]!
  const [copy, entry, commands, output] = [...guide.matchAll(/```\w*\n(.*?)```/gs)].map((match) => match[1]!)
  const root = copyRepository()
  runShell(root, copy!)
  const systems = join(root, 'src/app/systems.ts')
  writeFileSync(systems, readFileSync(systems, 'utf8').replace('\n  },\n', `\n    ${entry}  },\n`))
  expect(runShell(root, commands!)).toContain(output)
  if (!IS_NIGHTLY) return
  runShell(root, /`(npm run rewrite -- [^`]+)`/.exec(guide)![1]!)
  runShell(root, `npx vitest run --maxWorkers=1 ${SHARED}`)
  runShell(root, `npx vitest run --maxWorkers=1 ${PER_SYSTEM} -t counter`)
})
