// The account of scripted experiments, with options, deliberate bugs and designs. Each also runs with `npm run experiment`.

import { test } from 'vitest'
import { someCases } from '../effort.ts'
import { runExperiment } from './experiment.ts'
import { checkAccount } from './properties.ts'
import scripts from './scripts.json' with { type: 'json' }

const CASES = Object.entries(scripts).flatMap(([system, all]) =>
  someCases(all).map((script) => [system, script]),
)

test.each(CASES)('%s: %s', async (system, script) => {
  await checkAccount(await runExperiment(system, script))
})
