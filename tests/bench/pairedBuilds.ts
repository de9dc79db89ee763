// Runs a command on two builds of the command line: the working tree and an earlier commit. The builds run alternately,
// and each ratio is taken within a pair of runs, so that a drift in the machine's speed affects both sides equally.

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { type Figure, median, told } from './measure.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const DEFAULT_PAIRS = 5

/** The current location of the Node build's configuration, and its location in earlier commits. */
const CONFIG_PATHS = ['dev/vite.node.config.ts', 'vite.node.config.ts']

/** A preloaded module that writes the CPU time of all threads to file descriptor 3 when the process exits. */
const CPU_REPORTER = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.cpuUsage())))
`)}`

interface Timing {
  /** The CPU time of all threads. */
  readonly cpuMs: number
  /** The wall-clock time until the command first writes to standard output. */
  readonly firstOutputMs: number
  readonly wallMs: number
  readonly output: string
}

/** The roots of the earlier commit and of the working tree. */
export interface Sources {
  readonly before: string
  readonly now: string
}

interface Pair {
  readonly before: Timing
  readonly now: Timing
}

interface Comparison {
  readonly commit: string
  readonly pairs: readonly Pair[]
}

/** Builds both versions and times each command on them. Every run must exit with `exitCode`. */
export function compareBuilds(
  commit: string,
  pairsText: string | undefined,
  commands: readonly string[],
  exitCode: number,
): Promise<Comparison[]> {
  const pairCount = countPairs(pairsText)
  return withSources(commit, async (sources, folder) => {
    const before = build(sources.before, join(folder, 'before'))
    const now = build(sources.now, join(folder, 'now'))
    const comparisons: Comparison[] = []
    for (const command of commands) {
      const time = (entry: string) => timeNode([entry, ...command.split(' ')], exitCode)
      const pairs: Pair[] = []
      for (let i = 0; i < pairCount; i++)
        pairs.push(
          i % 2 === 0
            ? { before: await time(before), now: await time(now) }
            : { now: await time(now), before: await time(before) },
        )
      comparisons.push({ commit, pairs })
    }
    return comparisons
  })
}

export function countPairs(text: string | undefined): number {
  const count = Number(text ?? DEFAULT_PAIRS)
  if (!Number.isInteger(count) || count < 1)
    throw new Error(`The number of pairs must be a positive integer, not "${text}".`)
  return count
}

/** Extracts the commit into a temporary folder, which `use` may also write to. */
export async function withSources<Result>(
  commit: string,
  use: (sources: Sources, folder: string) => Promise<Result>,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'))
  try {
    return await use({ before: extract(commit, folder), now: ROOT }, folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Reports the median ratio of one kind of time. `limit` is the highest acceptable ratio, or null if there is no goal. */
export function listRatioFigures(
  name: string,
  { commit, pairs }: Comparison,
  kind: Exclude<keyof Timing, 'output'>,
  limit: number | null,
): Figure[] {
  const ratios = pairs.map(({ before, now }) => now[kind] / before[kind])
  const ratio = median(ratios)
  const figure = told(`${name}, to ${commit}`, `× ${ratio.toFixed(2)}`)
  const clock = kind === 'cpuMs' ? 'CPU time' : 'wall-clock time'
  const seconds = (side: keyof Pair) =>
    `${(median(pairs.map((pair) => pair[side][kind])) / 1000).toFixed(2)} s`
  return [
    limit === null ? figure : { ...figure, goal: `at most × ${limit.toFixed(2)}`, isMet: ratio <= limit },
    told('… range of the pairs', `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`),
    told(`… ${clock} now`, seconds('now')),
    told(`… ${clock} at ${commit}`, seconds('before')),
  ]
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

/** Builds the command line, and returns its entry point. */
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

/** Times a Node process, which must print something and exit with `exitCode`. */
async function timeNode(args: readonly string[], exitCode: number): Promise<Timing> {
  const startMs = performance.now()
  const child = spawn(process.execPath, ['--import', CPU_REPORTER, ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  })
  let firstOutputMs: number | null = null
  child.stdout!.once('data', () => {
    firstOutputMs = performance.now() - startMs
  })
  const [[status], output, errors, usage] = await Promise.all([
    once(child, 'close'),
    text(child.stdout!),
    text(child.stderr!),
    text(child.stdio[3] as Readable),
  ])
  const wallMs = performance.now() - startMs
  if (status !== exitCode) throw new Error(`"${args.join(' ')}" exited with ${status}.\n${errors}`)
  if (firstOutputMs === null) throw new Error(`"${args.join(' ')}" printed nothing.`)
  const { user, system } = JSON.parse(usage) as NodeJS.CpuUsage
  return { cpuMs: (user + system) / 1000, firstOutputMs, wallMs, output }
}
