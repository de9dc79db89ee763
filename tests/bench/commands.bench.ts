// The CPU time of the built command line, as a ratio to that of an earlier commit. The two builds run alternately, and
// each ratio is taken within a pair of runs, so that a drift in the machine's speed affects both sides equally.

import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Figure, median, told } from './measure.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const DEFAULT_COMMIT = 'f204fe9'
const DEFAULT_PAIRS = 5

/** Each command with its highest acceptable ratio to `DEFAULT_COMMIT`. */
const COMMANDS: Readonly<Record<string, number>> = {
  'run raft/leader-dies': 1,
  'sweep replication --seeds 1..20 --chaos': 1.2,
  'sweep load --seeds 1..20 --chaos': 1.2,
}

/** The current location of the Node build's configuration, and its location in earlier commits. */
const CONFIG_PATHS = ['dev/vite.node.config.ts', 'vite.node.config.ts']

/** A preloaded module that writes the CPU time of all threads to file descriptor 3 when the process exits. */
const CPU_REPORTER = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.cpuUsage())))
`)}`

interface Pair {
  readonly beforeMs: number
  readonly nowMs: number
}

export function measure([commit = DEFAULT_COMMIT, pairsText]: readonly string[]): readonly Figure[] {
  const pairCount = Number(pairsText ?? DEFAULT_PAIRS)
  if (!Number.isInteger(pairCount) || pairCount < 1)
    throw new Error(`The number of pairs must be a positive integer, not "${pairsText}".`)
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'))
  try {
    const before = build(extract(commit, folder), join(folder, 'before'))
    const now = build(ROOT, join(folder, 'now'))
    return Object.keys(COMMANDS).flatMap((command) => {
      const pairs = Array.from({ length: pairCount }, (_, i) => runPair(before, now, command, i % 2 === 0))
      return figuresOf(command, commit, pairs)
    })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Extracts a commit and returns its root. It uses the checkout's dependencies, so only Netsplit's code differs. */
function extract(commit: string, folder: string): string {
  const [archive, root] = [join(folder, 'source.tar'), join(folder, 'source')]
  mkdirSync(root)
  execFileSync('git', ['archive', '--output', archive, commit], { cwd: ROOT })
  execFileSync('tar', ['-xf', archive, '-C', root])
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction')
  return root
}

/** Builds the command line and returns the path of its entry point. */
function build(root: string, outDir: string): string {
  const config = CONFIG_PATHS.find((path) => existsSync(join(root, path)))
  if (config === undefined) throw new Error('The commit has no Node build of the command line.')
  const vite = join(ROOT, 'node_modules/vite/bin/vite.js')
  const args = [vite, 'build', '--logLevel', 'error', '--config', config, '--outDir', outDir]
  execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
  // Node needs the package's "type" field to load the build as ES modules.
  copyFileSync(join(root, 'package.json'), join(outDir, 'package.json'))
  return join(outDir, 'netsplit.js')
}

function runPair(before: string, now: string, command: string, isBeforeFirst: boolean): Pair {
  if (isBeforeFirst) return { beforeMs: cpuMsOf(before, command), nowMs: cpuMsOf(now, command) }
  return { nowMs: cpuMsOf(now, command), beforeMs: cpuMsOf(before, command) }
}

function cpuMsOf(entry: string, command: string): number {
  const args = ['--import', CPU_REPORTER, entry, ...command.split(' ')]
  const { status, output } = spawnSync(process.execPath, args, {
    stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
  })
  if (status !== 0) throw new Error(`"${command}" exited with ${status} in ${entry}.`)
  const { user, system } = JSON.parse(String(output[3])) as NodeJS.CpuUsage
  return (user + system) / 1000
}

function figuresOf(command: string, commit: string, pairs: readonly Pair[]): readonly Figure[] {
  const ratios = pairs.map(({ beforeMs, nowMs }) => nowMs / beforeMs)
  const ratio = median(ratios)
  const figure = told(`${command}, to ${commit}`, `× ${ratio.toFixed(2)}`)
  const limit = COMMANDS[command]!
  const seconds = (side: keyof Pair) => `${(median(pairs.map((pair) => pair[side])) / 1000).toFixed(2)} s`
  return [
    commit.startsWith(DEFAULT_COMMIT)
      ? { ...figure, goal: `at most × ${limit.toFixed(2)}`, isMet: ratio <= limit }
      : figure,
    told('… range of the pairs', `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`),
    told('… CPU time now', seconds('nowMs')),
    told(`… CPU time at ${commit}`, seconds('beforeMs')),
  ]
}
