// A design in grammar 2, run without a page.

import { sim } from '../../../../sims/load/sim.ts'
import { completeDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { designsOf } from '../../../../src/design/support.ts'
import { isDesignText } from '../../../../src/design/text/detect.ts'
import { parseBoard } from '../../../../src/design/text/parse.ts'
import { placeOf } from '../../../../src/document/document.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../design/designs.ts'
import { memoryOf } from '../running.ts'

const S = 1_000_000
export const OWN = { sim, scenario: sim.scenarios.find(({ id }) => id === 'load/own')! }

export type Fault = readonly [second: number, command: Command]

export const crashAt = (second: number, ...nodes: string[]) =>
  nodes.map((node): Fault => [second, { kind: 'crash', node }])

/** `line` is design text or grammar 2. */
export function run(line: string, seconds: number, faults: readonly Fault[] = [], seed = 1) {
  const { scenario } = placeOf(
    OWN,
    isDesignText(line) ? { design: need(parseBoard(line)).design } : { line, grammar: 2 },
  )
  const interventions = faults.map(([second, command], i) => ({ id: `i${i}`, atUs: second * S, do: command }))
  const world = createWorld(worldSpec(sim, scenario, String(seed), defaultSettings(sim), [], interventions))
  const advanceTo = (until: number) => {
    world.advanceTo(until * S)
    const totals = designsOf(sim)!.listComponents(scenario, world.truth)
    return {
      requests: (name: string) => totals.find((total) => total.name === name)!.requests,
      outcome: measureOutcome(sim, world).outcome,
      memoryOf: (id: string) => memoryOf(world, id),
      violations: world.violations,
      world,
      advanceTo,
    }
  }
  return advanceTo(seconds)
}

/** The model of the converted text, but with the design and the notices that the frozen reader gives. */
export function modelOf(text: string) {
  const parsed = need(parseDesign(text))
  const model = designsOf(sim)!.describe(need(designsOf(sim)!.resolve(text)))
  const nodes = sim.nodesOf!(text, 2)
  return {
    ...model,
    design: completeDesign(parsed.design).design,
    notices: nodes.ok ? nodes.notices! : [...model.notices, ...parsed.notices],
  }
}

export const nodesOf = (text: string) => need(sim.nodesOf!(text, 2))
