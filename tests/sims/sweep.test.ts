// With every rule in force no promise breaks, whatever happens; and once everything is healed the system answers.
// A failure prints the command that shows it again. More seeds: npm run -s netsplit -- sweep raft --seeds 1..1000 --chaos

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { trial } from '../../src/lab/tools/batch/trial.ts'
import { tries } from '../effort.ts'
import { SWITCH_END_US } from './switches.ts'

const SEEDS = Number(process.env.SEEDS ?? tries(30))
const VARIANTS: Readonly<Record<string, Readonly<Record<string, boolean | string>>>> = {
  plain: {},
  'with PreVote and CheckQuorum': { preVote: true, checkQuorum: true },
}

function failures(sim: Sim, settings: Readonly<Record<string, boolean | string>>): readonly string[] {
  const found: string[] = []
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { violations, isStuck } = trial(sim, sim.scenarios[0]!, String(seed), false, {
      settings,
      broken: [],
      isChaotic: true,
      endUs: SWITCH_END_US,
    })
    const command = `npm run -s netsplit -- sweep ${sim.id} --chaos --seeds ${seed}${Object.entries(settings)
      .map(([key, value]) => ` --set ${key}=${value}`)
      .join('')}`
    for (const { invariant } of violations) found.push(`${invariant}: ${command}`)
    if (isStuck) found.push(`no answer after the heal: ${command}`)
  }
  return found
}

/** A system has the variants whose settings it has. */
const SWEEPS = SIMS.flatMap((sim) => {
  const known = new Set(sim.settings.map(({ key }) => key))
  return Object.entries(VARIANTS)
    .filter(([, settings]) => Object.keys(settings).every((key) => known.has(key)))
    .map(([variant, settings]) => [sim.id, variant, sim, settings] as const)
})

test.each(SWEEPS)(
  `%s %s: ${SEEDS} seeds of chaos break nothing`,
  (_id, _variant, sim, settings) => {
    expect(failures(sim, settings)).toEqual([])
  },
  300_000,
)
