// The command-line interface, which computes the same runs as the web app. Exit codes: 0 success, 1 a guarantee was
// violated or two runs differed, 2 bad input, 3 undecided, 70 internal error. Each command's code is imported only when
// that command runs.

import { Command, Option } from 'commander'
import about from '../../package.json' with { type: 'json' }
import { CONSISTENCIES } from '../check/judge.ts'
import { MODEL_NAMES } from '../check/models/models.ts'
import { FORMATS } from '../lab/explain/export/format.ts'
import { FAULT_TITLES, TARGET_TITLES } from '../lab/tools/search/types.ts'
import { CHECK_HELP } from './checkOptions.ts'
import { COMMAND } from './command.ts'
import { printErrorAndGetExitCode } from './exitCode.ts'
import { textFrom } from './files.ts'
import { allowLongRuns } from './heap.ts'
import { escapeControls, printError } from './output.ts'
import { tuneV8 } from './v8Tuning.ts'

export async function main(args: readonly string[]): Promise<void> {
  allowLongRuns()
  tuneV8(args[0])
  process.stdout.on('error', exitOnOutputError)
  // An unhandled error would exit with 1, which means a violated guarantee.
  process.stderr.on('error', () => {})
  process.exitCode = await runCommand(args)
}

/** Runs one command and returns its exit code. Unlike `main`, it does not configure the process. */
export function runCommand(args: readonly string[]): Promise<number> {
  return dispatch(args).catch(printErrorAndGetExitCode)
}

/**
 * Browser storage belongs to an origin, so changing this port hides everyone's saved work. It is unassigned, and below
 * the ephemeral range.
 */
const DEFAULT_PORT = '27182'

const collect = (value: string, before: readonly string[]) => [...before, value]
const repeatable = (flags: string, help: string) =>
  new Option(flags, `${help} (repeatable)`).argParser(collect).default([])

/** The options that several commands share. */
const OPTIONS = {
  cluster: new Option(
    '--cluster <text>',
    "your own cluster, e.g. 'eu[n*3 + c1] -40ms- us[n*2]'; for load, what --design reads, e.g. 'users -> api x4 -> db'",
  ),
  design: new Option(
    '--design <file>',
    'your design as text, JSON, Mermaid, Excalidraw or draw.io; - reads standard input',
  ),
  code: new Option(
    '--code <file>',
    'your TypeScript class, for an exercise such as code/broadcast; - reads standard input',
  ),
  seed: new Option('--seed <seed>', "random seed (default: the scenario's)"),
  until: new Option('--until <time>', 'simulated duration of a run, e.g. 20s or 3400ms'),
  set: repeatable('--set <key=value>', 'change a setting'),
  switch: repeatable('--switch <rule>', 'disable a protocol rule'),
  reruns: new Option('--reruns', 'print what happened and rerun without each fault, even under load'),
  json: new Option('--json', 'print the result as JSON'),
}
const TOPOLOGY = ['cluster', 'design', 'code'] as const
const CHANGES = ['set', 'switch'] as const

const HELP = `
Examples:
  ${COMMAND} open
  ${COMMAND} run raft/two-leaders --set preVote=true
  ${COMMAND} run '#/raft/two-leaders?seed=3&dice=2'
  ${COMMAND} sweep raft --seeds 1..1000 --chaos
  ${COMMAND} break replication --set acks=none
  ${COMMAND} grade code/broadcast --code mine.ts
  ${COMMAND} check history.edn --model register

Exit: 0 no guarantee broke; 1 a guarantee broke, a failure was found, a requirement failed, or two runs differed; 2 bad input or unwritable output; 3 undecided; 130 interrupted.`

/** A hint for a missing argument. The shell treats an unquoted link, which starts with "#", as a comment. */
function hintFor(error: string): string {
  return error.includes('missing required argument') ? "Put the link in quotes: '#/raft/…'\n" : ''
}

/** Adds the text to each option that names a file. Workers then get the text, since they cannot read standard input. */
async function readFileOptions(command: Command): Promise<void> {
  for (const name of ['design', 'code']) {
    const file: string | undefined = command.getOptionValue(name)
    if (file !== undefined) command.setOptionValue(name, { file, text: await textFrom(file) })
  }
}

async function dispatch(args: readonly string[]): Promise<number> {
  let status = 0
  const program = new Command('netsplit')
    .description('Break a distributed system. Ask it why.')
    .version(about.version)
    .exitOverride()
    .configureOutput({ outputError: (text, write) => write(`${escapeControls(text)}${hintFor(text)}`) })
    .addHelpText('after', HELP)
    .hook('preAction', (_, command) => readFileOptions(command))
  const define = (usage: string, description: string, shared: readonly (keyof typeof OPTIONS)[] = []) =>
    shared.reduce(
      (command, name) => command.addOption(OPTIONS[name]),
      program.command(usage).description(description),
    )

  define('open [scenario-link-or-file]', 'open the lab in the browser, from this machine', ['code'])
    .option(
      '--port <number>',
      'port to listen on, or 0 for any free one; saved work belongs to the address',
      DEFAULT_PORT,
    )
    .option('--no-browser', 'only print the address')
    .action(async (source, options) => {
      const { open } = await import('./open.ts')
      status = await open(source, options)
    })
  define('list', 'the systems, their scenarios, settings and rule switches, and the code exercises', [
    'json',
  ]).action(async (options) => {
    const { list } = await import('./list.ts')
    status = list(options)
  })
  define('run <scenario-or-link>', 'run a scenario, link, saved run or design file and report the outcome', [
    ...TOPOLOGY,
    'seed',
    'until',
    ...CHANGES,
    'reruns',
    'json',
  ])
    .addOption(repeatable('--incident <id@time>', 'start an incident in a design, e.g. badDelete.db@5s'))
    .option('--events', 'print one sentence per event; with --json, every event as `trace`')
    .action(async (scenario, options) => {
      const { run } = await import('./run.ts')
      status = await run(scenario, options)
    })
  define(
    'sweep <target>',
    'run a system, a scenario, a link or a file on many seeds and check every guarantee',
    [...TOPOLOGY, 'until', ...CHANGES, 'json'],
  )
    .requiredOption('--seeds <range>', 'e.g. 1..1000')
    .option('--any-cluster', 'each seed draws a cluster of 1 to 9 nodes and its regions, or a load design')
    .option('--chaos', 'with random faults, healed at the end')
    .option(
      '--shard <i/n>',
      'run only the i-th of n parts of the seeds; `merge` combines their --json results',
    )
    .action(async (target, options) => {
      const { sweep } = await import('./sweep.ts')
      status = await sweep(target, options)
    })
  define(
    'merge <files...>',
    'combine the --json results of `sweep --shard` into the result of the whole sweep',
    ['json'],
  ).action(async (files, options) => {
    const { merge } = await import('./sweep.ts')
    status = await merge(files, options)
  })
  define(
    'break <system-scenario-link-or-file>',
    'search for a failure, shrink it, and print its steps and link; exits 1 if it finds one',
    [...TOPOLOGY, ...CHANGES, 'json'],
  )
    .option('--any-cluster', 'vary the cluster and settings too (the default for a system with --switch)')
    .option('--seed <seed>', 'seed of the search (default: 1)')
    .option('--target <failure>', Object.keys(TARGET_TITLES).join(', '))
    .option('--faults <kinds>', `none, or some of ${Object.keys(FAULT_TITLES).join(',')}`)
    .option('--max-faulty <n>', 'faulty nodes at a time (default: 1, or a minority under consensus)')
    .option('--max-faults <n>', 'faults in one run (default: 5, or 2 for an outage)')
    .option('--budget <events>', 'events to search, e.g. 500k (default: 2M, or 20M when the cluster varies)')
    .action(async (source, options) => {
      const { runBreakCommand } = await import('./break.ts')
      status = await runBreakCommand(source, options)
    })
  define('task <exercise>', 'print the task of a code exercise, such as code/broadcast')
    .addOption(new Option('--starter', 'print the starter code').conflicts(['hints', 'solution', 'json']))
    .addOption(new Option('--hints', 'print the hints').conflicts(['solution', 'json']))
    .addOption(new Option('--solution', 'print the reference solution').conflicts('json'))
    .option('--json', 'print the task, hints and starter code as JSON')
    .action(async (name, options) => {
      const { task } = await import('./task.ts')
      status = await task(name, options)
    })
  define(
    'grade <challenge-link-or-file>',
    'grade the design for a challenge or the code for an exercise; exits 1 if it fails a requirement',
    [...TOPOLOGY, 'json'],
  ).action(async (source, options) => {
    const { grade } = await import('./grade.ts')
    status = await grade(source, options)
  })
  define('knee <scenario-or-link>', 'find the capacity limit and the bottleneck of a design', [
    'cluster',
    'design',
    'seed',
    ...CHANGES,
    'json',
  ]).action(async (name, options) => {
    const { knee } = await import('./knee.ts')
    status = await knee(name, options)
  })
  define(
    'verify <scenario-link-or-file>',
    'prove that a run is reproducible: twice, in odd steps, through checkpoints, forked',
    [...TOPOLOGY, 'seed', 'json'],
  ).action(async (scenario, options) => {
    const { verify } = await import('./verify.ts')
    status = await verify(scenario, options)
  })
  define('replay <link-or-file>', 'run what a link or a saved file describes, up to its playhead', [
    ...TOPOLOGY,
    'reruns',
    'json',
  ]).action(async (source, options) => {
    const { replay } = await import('./replay.ts')
    status = await replay(source, options)
  })

  define('export <scenario-link-or-file>', 'export a run for other tools', [
    ...TOPOLOGY,
    'seed',
    'until',
    ...CHANGES,
  ])
    .requiredOption('--as <format>', FORMATS.join(', '))
    .option('--out <file>', 'write to a file')
    .action(async (source, options) => {
      const { exportTo } = await import('./export.ts')
      status = await exportTo(source, options)
    })

  define('import <file>', 'convert a diagram or free text to an explicit design; - reads standard input')
    .option('--page <page>', 'the title or number of the page, in a file with several diagrams')
    .option('--json', 'print the design, its canvas and the guesses as JSON')
    .addOption(new Option('--mermaid', 'print a Mermaid flowchart').conflicts('json'))
    .action(async (file, options) => {
      const { importCommand } = await import('./import.ts')
      status = await importCommand(file, options)
    })

  define(
    'check <file>',
    'check a Jepsen, Elle or Maelstrom history (EDN, JSON or history.txt); - reads standard input',
    ['json'],
  )
    .requiredOption('--model <model>', MODEL_NAMES.join(', '))
    .option(
      '--consistency <name>',
      `${CONSISTENCIES.join(', ')} (default: linearizable, or serializable for transactions)`,
    )
    .option('--initial <json>', 'initial value of every key (default: inferred from the history, or empty)')
    .option('--keyed', 'values are [key value] (default: detected)')
    .option('--no-keyed', 'values are single values')
    .option('--healed-at <time>', 'convergence: when the last fault ended, e.g. 20s or 3400ms')
    .option('--within <time>', 'convergence: time allowed after the last fault or write')
    .option('--stale-versions <n>', 'staleness: how many versions a read may be behind')
    .option('--stale-for <time>', 'staleness: how long a read may lag')
    .option('--steps <n>', 'search step limit (default: 5 million)')
    .addHelpText('after', CHECK_HELP)
    .action(async (file, options) => {
      const { check } = await import('./check.ts')
      status = await check(file, options)
    })
  define('table <id>', 'compare simulated results with published ones', ['json'])
    .option('--short', 'the short form that the tests run')
    .action(async (id, options) => {
      const { table } = await import('./table.ts')
      status = await table(id, options)
    })

  await program.parseAsync(args, { from: 'user' })
  return status
}

/** EPIPE is not a failure: it means that a reader such as `head` has had enough. */
function exitOnOutputError(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') {
    printError(`standard output cannot be written: ${error.message}`)
    process.exitCode = 2
  }
  process.exit()
}
