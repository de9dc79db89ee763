// Runs before each test file.

import { enableCompileCache } from 'node:module'
import * as fc from 'fast-check'
import { beforeAll } from 'vitest'

// Saves stripping the sources' types again in each test process.
enableCompileCache()

// Many tests write their designs in the frozen grammars. `tests/design/onDemand.test.ts` checks who else loads them.
await (await import('../sims/load/grammars.ts')).loadGrammars()

// For cpuBudget.ts. Imports are left out, because the first file in a process loads the sources for the others.
// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures from this pattern.
beforeAll(({}, file) => {
  const start = process.cpuUsage()
  return () => {
    const { user, system } = process.cpuUsage(start)
    file.meta.cpuS = (user + system) / 1e6
  }
})

// A fixed seed makes a failure reproducible. Set FC_SEED to try other examples.
fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 20_261_120) })
