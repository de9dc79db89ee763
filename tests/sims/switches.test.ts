// A check that cannot fail is a defect: every rule switch must be caught by the invariant it names. The table is
// published; npm run rewrite looks for the first seeds and writes it anew; docs/rule-switches.md has it too.
// The gate holds each line to its seed.

import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { switchesOf } from '../../src/lab/session/cards.ts'
import { ruleSwitchesPage } from '../docs/pages.ts'
import { EVERY_SIM } from './everySim.ts'
import { told } from './running.ts'
import { isCaughtAs, killTable } from './switches.ts'

const MAX_SEEDS = 300

test.each(EVERY_SIM.map((sim) => [sim.id, sim] as const))(
  '%s: each switch breaks the promise it names',
  async (id, sim) => {
    const path = `tests/golden/switches-${id}.txt`
    if (process.env.REWRITE === '1') writeFileSync(path, killTable(sim, MAX_SEEDS))
    const rows = readFileSync(path, 'utf8').trim().split('\n')
    expect(rows.map((row) => row.split(/\s+/)[0])).toEqual(sim.rules.map((rule) => rule.id))
    for (const [i, rule] of sim.rules.entries()) {
      const [, breaks, ...how] = rows[i]!.split(/\s+/)
      expect(breaks).toBe(rule.breaks)
      expect(isCaughtAs(sim, rule, how.join(' ')), rows[i]).toBe(true)
    }
  },
  300_000,
)

test.each(SIMS)('$id: where a switch links to a run, its promise breaks in that run', (sim) => {
  const harmless = sim.rules.filter(({ id, breaks }) => {
    const run = sim.scenarios.find((one) => one.isRetired !== true && switchesOf(one).includes(id))
    if (run === undefined) return false
    const { violations } = told(sim, run, run.seed, { rules: [id] }).story
    return !violations.some(({ invariant }) => invariant === breaks)
  })
  expect(harmless.map(({ id }) => id)).toEqual([])
})

// Here, as it is made from the tables above.
test('docs/rule-switches.md lists every rule switch, and what first shows it', async () => {
  await expect(ruleSwitchesPage(SIMS)).toMatchFileSnapshot('../../docs/rule-switches.md')
})
