// Runs the benchmarks, each in a process of its own, and prints each figure with its goal and whether it is met. It
// judges nothing: how fast a machine is must never decide whether a change may go in. `npm run bench -- raft` runs
// those whose name has "raft"; `TABLE=rows.md npm run bench` also writes Markdown table rows to that file.
// Further arguments go to the benchmark: `npm run bench -- commands f204fe9`.

import { spawnSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import * as account from './account.bench.ts'
import * as branches from './branches.bench.ts'
import * as breakCommand from './break.bench.ts'
import * as bundle from './bundle.bench.ts'
import * as check from './check.bench.ts'
import * as commands from './commands.bench.ts'
import * as databases from './databases.bench.ts'
import * as design from './design.bench.ts'
import * as diagram from './diagram.bench.ts'
import * as engine from './engine.bench.ts'
import * as futures from './futures.bench.ts'
import * as growth from './growth.bench.ts'
import * as isolation from './isolation.bench.ts'
import * as lessons from './lessons.bench.ts'
import * as load from './load.bench.ts'
import * as longRun from './longRun.bench.ts'
import type { Figure } from './measure.ts'
import * as multileader from './multileader.bench.ts'
import * as mvcc from './mvcc.bench.ts'
import * as opening from './opening.bench.ts'
import * as placement from './placement.bench.ts'
import * as protocols from './protocols.bench.ts'
import * as questions from './questions.bench.ts'
import * as raft from './raft.bench.ts'
import * as requests from './requests.bench.ts'
import * as ring from './ring.bench.ts'
import * as sandbox from './sandbox.bench.ts'
import * as scale from './scale.bench.ts'
import * as step from './step.bench.ts'
import * as timeline from './timeline.bench.ts'
import * as transactions from './transactions.bench.ts'
import * as work from './work.bench.ts'

type Measured = readonly Figure[] | Promise<readonly Figure[]>

const BENCHES: Readonly<Record<string, { readonly measure: (args: readonly string[]) => Measured }>> = {
  engine,
  account,
  'raft-headless': raft.headless,
  'raft-recorded': raft.recorded,
  'raft-checked': raft.checked,
  'raft-recorded-checked': raft.recordedAndChecked,
  growth,
  'long-run': longRun,
  timeline,
  load,
  scale,
  databases,
  futures,
  check,
  isolation,
  transactions,
  multileader,
  mvcc,
  protocols,
  branches,
  placement,
  diagram,
  ring,
  step,
  lessons,
  questions,
  sandbox,
  design,
  work,
  bundle,
  opening,
  commands,
  break: breakCommand,
  requests,
  // Imported late, because it loads the interpreter.
  code: { measure: async (args) => (await import('./code.bench.ts')).measure(args) },
}
const ALONE = '--alone'

const [wanted = '', ...args] = process.argv.slice(2)
const isAlone = args[0] === ALONE
const names = Object.keys(BENCHES).filter((name) => (isAlone ? name === wanted : name.includes(wanted)))
if (names.length === 0) console.log(`no benchmark of that name; try ${Object.keys(BENCHES).join(', ')}`)
for (const name of names) {
  if (isAlone) print(await BENCHES[name]!.measure(args.slice(1)))
  else
    spawnSync(process.execPath, [...process.execArgv, process.argv[1]!, name, ALONE, ...args], {
      stdio: 'inherit',
    })
}

function print(figures: readonly Figure[]): void {
  for (const { name, value, goal, isMet } of figures) {
    const verdict = isMet === null ? '' : isMet ? 'met' : 'NOT MET'
    console.log(`${name.padEnd(62)} ${value.padStart(12)}   ${(goal ?? '').padEnd(18)} ${verdict}`)
  }
  const { TABLE } = process.env
  if (TABLE !== undefined) appendFileSync(TABLE, rowsOf(figures))
}

/** What belongs to the figure before it ("… median") stands in the last cell of its row. */
function rowsOf(figures: readonly Figure[]): string {
  const rows: string[][] = []
  for (const { name, value, goal } of figures) {
    const isMore = name.startsWith('…')
    if (isMore) rows.at(-1)?.push(`${name.slice(1)} ${value}`.trim())
    else rows.push([name, value, goal ?? ''])
  }
  return rows
    .map(([name, value, goal, ...more]) => `| ${name} | ${value} | ${goal} | ${more.join('; ')} |\n`)
    .join('')
}
