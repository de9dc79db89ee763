// Runs a design with backups under entries of the Incident menu.

import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { listIncidents } from '../../../../../sims/load/view/incidents.ts'
import { Trace } from '../../../../../src/engine/trace.ts'
import { need } from '../../../../design/designs.ts'
import type { Fault } from '../../compile/running.ts'
import { designOf, run } from '../requestFlows/running.ts'

export type Step = Fault | readonly [second: number, incident: string]

export const MODES = ['none', 'async', 'semi-sync', 'sync', 'raft']

export const shop = (options: string, rate = 40) =>
  `db: store [${options}]; flow buy from users [rate=${rate}/s] { users -> db.write }`

export function runSteps(text: string, seconds: number, steps: readonly Step[], seed = 1) {
  const nodes = need(compileDesign(designOf(text)).nodes)
  const faults = steps.flatMap(([second, step]) =>
    (typeof step === 'string'
      ? listIncidents(nodes).find(({ id }) => id === `${step}.db`)!.faults
      : [step]
    ).map((command): Fault => [second, command]),
  )
  const trace = new Trace(nodes.map(({ id }) => id))
  return { trace, ...run(text, seconds, faults, seed, trace) }
}
