// The `list` command: prints the systems with their scenarios, settings and rule switches, and the code exercises.

import { SIMS } from '../app/registry.ts'
import { EXERCISE_TITLES } from '../kit/code/titles.ts'
import { listScenarios } from '../kit/system/listed.ts'
import { printLine } from './output.ts'

export function list(options: { readonly json?: boolean }): number {
  const systems = SIMS.map((sim) => ({
    sim: sim.id,
    title: sim.title,
    scenarios: listScenarios(sim).map(({ id, title, minutes }) => ({ id, title, minutes })),
    settings: sim.settings.map(({ key, default: value, title }) => ({ key, default: value, title })),
    rules: sim.rules.map(({ id, title, breaks }) => ({ id, title, breaks })),
  }))
  const exercises = Object.entries(EXERCISE_TITLES).map(([id, { title, blurb }]) => ({ id, title, blurb }))
  if (options.json) {
    printLine(JSON.stringify({ systems, exercises }))
    return 0
  }
  for (const system of systems) {
    printLine(`${system.sim}: ${system.title}`)
    printLine('\n  scenarios')
    for (const { id, title } of system.scenarios) printLine(`    ${id.padEnd(28)} ${title}`)
    printLine('\n  settings (--set key=value); scenarios override these defaults')
    for (const { key, default: value, title } of system.settings)
      printLine(`    ${key.padEnd(28)} ${String(value).padEnd(10)} ${title}`)
    printLine('\n  rule switches (--switch id)')
    for (const { id, title, breaks } of system.rules)
      printLine(`    ${id.padEnd(28)} ${title}; breaks ${breaks}`)
  }
  printLine('code: Write your own protocol\n\n  exercises (task <id>, then grade <id> --code <file>)')
  for (const { id, title, blurb } of exercises) printLine(`    ${id.padEnd(28)} ${title}. ${blurb}`)
  return 0
}
