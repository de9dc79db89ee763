// A command loads only what it needs, because loading everything takes longer than a short run.

import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { moreScenarios } from '../../sims/load/lessons/more.ts'
import { sim as load } from '../../sims/load/sim.ts'

/** Runs a command in a new process, since other tests have loaded every system into this one. */
function systemsLoadedBy(args: readonly string[]): string | undefined {
  const script = `
    const { runCommand } = await import('./src/cli/main.ts')
    const { SYSTEMS } = await import('./src/app/systems.ts')
    process.exitCode = await runCommand(${JSON.stringify(args)})
    console.log(SYSTEMS.loaded().map(({ id }) => id).join())`
  const output = execFileSync(process.execPath, ['--eval', `(async () => {${script}})()`], {
    encoding: 'utf8',
  })
  return output.trimEnd().split('\n').at(-1)
}

test.each([
  [['run', 'raft/leader-dies'], 'raft'],
  [['replay', '#/leases/own?t=100ms'], 'leases'],
  [['sweep', 'leases', '--seeds', '1', '--until', '100ms'], 'leases'],
])('%j loads only %s', (args, system) => {
  expect(systemsLoadedBy(args)).toBe(system)
})

test.each([...load.scenarios, ...moreScenarios].filter(({ grammar }) => grammar === 2))(
  '$id compiles its design on first use, and only once',
  (scenario) => {
    expect(Object.getOwnPropertyDescriptor(scenario, 'topology')?.get).toBeDefined()
    expect(scenario.topology).toBe(scenario.topology)
  },
)
