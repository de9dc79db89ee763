// Lists the files of the quick suite that take too much CPU time. It only reports, because machines differ in speed.

import { relative } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'

declare module 'vitest' {
  interface TaskMeta {
    /** Set by setup.ts. */
    cpuS?: number
  }
}

const BUDGET_S = 5

export class CpuBudgetReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const lines = modules
      .map((module) => ({ path: relative('.', module.moduleId), cpuS: module.meta().cpuS ?? 0 }))
      .filter(({ cpuS }) => cpuS > BUDGET_S)
      .toSorted((a, b) => b.cpuS - a.cpuS)
      .map(({ path, cpuS }) => `${cpuS.toFixed(1).padStart(7)} s  ${path}`)
    if (lines.length > 0)
      console.log([`Files over ${BUDGET_S} CPU seconds (see tests/suites.ts):`, ...lines].join('\n'))
  }
}
