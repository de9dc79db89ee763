// Refuses a design that is past the simulator's limits, and names the limit.

import { sum } from 'd3-array'
import {
  type Component,
  componentOptions,
  type Design,
  findFreeName,
  formatOption,
  formatThousands,
  labelOf,
  renameComponent,
} from '../../../src/design/index.ts'
import { MAX_RATE, MAX_SHARDS, MAX_TOTAL_RATE, MAX_TOTAL_SERVERS } from '../../../src/design/limits.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { listOfferedLoads, offeredRateOf } from '../../../src/design/offeredLoad.ts'
import { MAX_NODES } from '../../../src/kit/topology/topology.ts'
import { hasBackups, storageIdOf } from './backups.ts'
import { countUnits, isReplicated, listNodes } from './databases.ts'
import { isAutoscaled } from './defaults.ts'
import { hasFlows, totalRateOf } from './flowCalls.ts'
import { fixOf, formatRate, type Problem } from './problem.ts'
import { countAllNodes } from './sampleLayout.ts'
import { maxSimulatedPartitionsOf } from './streams.ts'

/** `simulated` has only the servers that would run. Unless it is a slice, its load is still the real one. */
export function findSizeProblem(design: Design, simulated: Design, sample: number): Problem | null {
  const real = design.slice > 1 ? simulated : design
  return (
    findRangeProblem(real) ??
    findTotalProblem(real) ??
    findExcess(design, simulated, sample) ??
    findIdCollision(design, simulated)
  )
}

function findRangeProblem(real: Design): Problem | null {
  for (const component of real.components) {
    const { name, options } = component
    const spec = componentOptions(component).find(
      ({ key, max }) => Number(options[key]) > max && key !== 'rateLimit',
    )
    if (spec === undefined) continue
    const error = `${labelOf(component)} has “${formatOption(spec, options[spec.key]!)}”, and the limit is “${formatOption(spec, spec.max)}”. Lower it`
    return { error, component: name }
  }
  return null
}

function findTotalProblem(design: Design): Problem | null {
  const { components } = design
  const perS = offeredRateOf(design)
  if (perS > MAX_TOTAL_RATE)
    return {
      error: `The users send ${formatRate(perS)}, and the limit is ${formatRate(MAX_TOTAL_RATE)}. Lower the load`,
      component: listOfferedLoads(design).toSorted((a, b) => b.perS - a.perS)[0]!.users.name,
    }
  const sharded = components.find((each) => each.kind === 'store' && countUnits(each) > MAX_SHARDS)
  if (sharded !== undefined)
    return {
      error: `${labelOf(sharded)} has ${formatThousands(countUnits(sharded))} shards, and the limit is ${formatThousands(MAX_SHARDS)}. Lower it`,
      component: sharded.name,
    }
  const servers = sum(components, countServers)
  if (servers <= MAX_TOTAL_SERVERS) return null
  return {
    error: `This design has ${formatThousands(servers)} servers, and the limit is ${formatThousands(MAX_TOTAL_SERVERS)}. Remove some`,
    component: components.toSorted((a, b) => countServers(b) - countServers(a))[0]!.name,
  }
}

function countServers(component: Component): number {
  if (component.kind === 'users') return 0
  return component.count * (isReplicated(component) ? countUnits(component) : 1)
}

/** Only a slice, a stated sample or a great many components can leave too much to simulate. */
function findExcess(design: Design, simulated: Design, sample: number): Problem | null {
  const excess = describeExcess(simulated, sample)
  if (excess === null) return null
  const { error } = excess
  const { sample: stated, ...automatic } = design
  const fix = { ...automatic, slice: 1 }
  if (design.slice > 1)
    return { ...excess, error: `In the 1:${design.slice} slice, ${error}. Remove the slice`, fix }
  if (stated !== undefined)
    return {
      ...excess,
      error: `With “sample 1:${stated}”, ${error}. Remove it, and Netsplit chooses the sample`,
      fix,
    }
  return { ...excess, error: `In this design, ${error}. Remove some components` }
}

function describeExcess(design: Design, sample: number): Problem | null {
  const nodes = countAllNodes(design.components)
  if (nodes > MAX_NODES)
    return {
      error: `${formatThousands(nodes)} nodes would be simulated, and the limit is ${MAX_NODES}, users included`,
    }
  for (const component of design.components) {
    const error = describeComponentExcess(component, design, sample)
    if (error !== null) return { error, component: component.name }
  }
  return null
}

function describeComponentExcess(component: Component, design: Design, sample: number): string | null {
  const { name, options } = component
  const rate = hasFlows(design) ? totalRateOf(design, name) : Number(options.rate ?? 0)
  const [perS, people] = [rate / sample, Number(options.concurrentUsers ?? 0) / sample]
  const partitions = maxSimulatedPartitionsOf(component)
  if (perS > MAX_RATE)
    return `${formatRate(perS)} from ${labelOf(component)} would be simulated, and the limit is ${formatRate(MAX_RATE)}`
  if (people > MAX_RATE)
    return `${formatThousands(Math.round(people))} of ${labelOf(component)} would be simulated, and the limit is ${formatThousands(MAX_RATE)}`
  if (Number(options.partitions ?? 0) > partitions)
    return `${formatThousands(Number(options.partitions))} partitions of ${labelOf(component)} would be simulated, and the limit is ${formatThousands(partitions)}`
  return null
}

function findIdCollision(design: Design, simulated: Design): Problem | null {
  const owners = new Map<string, string>()
  for (const component of simulated.components) {
    const { name } = component
    for (const id of [
      ...listNodes(component).map((node) => node.id),
      ...(isAutoscaled(component) ? [`${name}-scaler`] : []),
      ...(hasBackups(component) ? [storageIdOf(component)] : []),
    ]) {
      const other = owners.get(id)
      owners.set(id, name)
      if (other === undefined) continue
      const renamed = id === other ? other : name
      return {
        error: `${labelIn(design, other)} and ${labelOf(component)} both have a server named ${id}. Rename one of them`,
        component: name,
        fix: fixOf(renameComponent(design, renamed, findFreeName(design, `${renamed}-b`))),
      }
    }
  }
  return null
}
