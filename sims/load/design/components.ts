// Lists the components of a run, and the number of requests that each has received.

import type { ComponentTotal } from '../../../src/design/index.ts'
import type { Scenario } from '../../../src/kit/index.ts'
import type { Truth } from '../observer/observer.ts'
import { compile } from './compile.ts'

export function listComponents(
  { line = '', grammar, topology }: Scenario,
  { requests }: Truth,
): ComponentTotal[] {
  const compiled = grammar === 2 ? compile(line) : null
  const written = compiled?.ok ? compiled.value.wired.design.components : []
  const totals = new Map<string, ComponentTotal>()
  topology.forEach(({ process, plan }, i) => {
    if (process === 'scaler') return
    const name = String(plan!.box)
    const kind =
      written.find((each) => each.name === name)?.kind ??
      (process === 'worker' ? 'service' : (process as ComponentTotal['kind']))
    totals.set(name, { name, kind, requests: (totals.get(name)?.requests ?? 0) + requests[i]! })
  })
  return [...totals.values()]
}
