// Runs a design that is written in the explicit text form.

import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import type { Truth } from '../../../../../sims/load/measure/observer/observer.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import type { Design } from '../../../../../src/design/design.ts'
import { parseBoard } from '../../../../../src/design/text/parse.ts'
import type { Command } from '../../../../../src/engine/intervention.ts'
import type { Trace } from '../../../../../src/engine/trace.ts'
import { createWorld } from '../../../../../src/engine/world.ts'
import { measureOutcome } from '../../../../../src/kit/outcome/measure.ts'
import { defaultSettings, worldSpec } from '../../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../../design/designs.ts'
import { type Fault, OWN } from '../../compile/running.ts'
import { S } from '../../running.ts'

/** Semicolons stand for line breaks. The users are declared here. */
const textOf = (text: string, version: number) =>
  `design ${version}\nusers: users\n${text.replaceAll(';', '\n')}`

/** Version 3 has small default capacities, so a few hundred requests per second overload a server. */
export const designOf = (text: string, version = 3): Design => need(parseBoard(textOf(text, version))).design

export const warningsOf = (text: string): string[] =>
  compileDesign(designOf(text)).notices.flatMap(({ severity, text }) => (severity === 'warning' ? text : []))

export const degrade = (
  second: number,
  node: string,
  plan: Extract<Command, { kind: 'degrade' }>['plan'],
): Fault => [second, { kind: 'degrade', name: 'degraded', node, plan }]

export const stopAt = (second: number): Fault => degrade(second, 'users', { rate: 0 })

export function run(
  design: string | Design,
  seconds: number,
  faults: readonly Fault[] = [],
  seed = 1,
  trace: Trace | null = null,
) {
  const topology = need(compileDesign(typeof design === 'string' ? designOf(design) : design).nodes)
  const interventions = faults.map(([second, command], i) => ({
    id: `i${i}`,
    atUs: Math.round(second * S),
    do: command,
  }))
  const spec = worldSpec(
    sim,
    { ...OWN.scenario, topology },
    String(seed),
    defaultSettings(sim),
    [],
    interventions,
  )
  const world = createWorld(spec, { trace })
  world.advanceTo(seconds * S)
  const { outcome } = measureOutcome(sim, world)
  return {
    world,
    outcome,
    flow: (name: string) => outcome.flows!.find((flow) => flow.name === name)!,
    node: (id: string) => world.nodes.find((node) => node.id === id)!,
    requests: (box: string): number =>
      topology.reduce(
        (sum, { plan }, i) => sum + (plan!.box === box ? (world.truth as Truth).requests[i]! : 0),
        0,
      ),
  }
}

export const SHOP = `
  lb: balancer; catalog: service * 2; orders: service; cache: cache; db: store; payments: service
  flow browse from users [rate=150/s] { users -> lb -> catalog -> cache; catalog -> db }
  flow checkout from users [rate=50/s] { users -> lb -> orders -> db.read; orders -> payments; orders -> db.write; orders -> cache.write }`
