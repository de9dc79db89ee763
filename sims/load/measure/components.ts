// Lists the components of a run, and the number of requests that each has received.

import type { ComponentTotal } from '../../../src/design/index.ts'
import { designOf } from '../../../src/design/support.ts'
import type { Scenario } from '../../../src/kit/index.ts'
import { frozenGrammars } from '../grammars.ts'
import type { Truth } from './observer/observer.ts'
import { estimateTotal } from './sampling.ts'

export function listComponents(scenario: Scenario, truth: Truth): ComponentTotal[] {
  const { line = '', grammar, topology } = scenario
  const resolved = grammar === 2 && !scenario.design ? frozenGrammars().resolveText(line) : null
  const written = (resolved?.ok ? resolved.value : designOf(scenario))?.components ?? []
  const totals = new Map<string, ComponentTotal>()
  topology.forEach(({ process, plan }, i) => {
    if (process === 'scaler' || process === 'backup') return
    const name = String(plan!.box)
    const kind =
      written.find((each) => each.name === name)?.kind ??
      (process === 'worker' ? 'service' : (process as ComponentTotal['kind']))
    const own = estimateTotal(truth, ({ requests }) => requests[i])
    totals.set(name, { name, kind, requests: (totals.get(name)?.requests ?? 0) + own })
  })
  return [...totals.values()]
}
