// Runs one seed of `sweep load --chaos --any-cluster` and audits its recovery more strictly than the sweep, which is
// satisfied by one successful request.

import { own } from '../../../sims/load/lessons/own.ts'
import { committedOffsetOf } from '../../../sims/load/model/logs/coordinator.ts'
import type { LogMemory } from '../../../sims/load/model/logs/records.ts'
import type { ServiceMemory } from '../../../sims/load/model/servers/service.ts'
import { randomDesigns } from '../../../sims/load/randomDesigns.ts'
import { sim } from '../../../sims/load/sim.ts'
import type { NodeView } from '../../../src/engine/observer.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { trialSpec } from '../../../src/lab/tools/batch/trial.ts'
import { S } from './running.ts'

const END_US = randomDesigns.durationUs
const AUDIT_US = 30 * S

/** Everything that is wrong with the run of this seed. */
export function auditDesign(seed: string): string[] {
  const world = runDesign(seed, true)
  const checks = world.nodes.map(watchProgress)
  const served = measureService(world)
  const outages = served.flatMap(({ id, succeeded, sent }, i) => {
    if (succeeded > 0.95 * sent) return []
    // Rate limits reject requests in a healthy system too, so compare with the same design without faults.
    const expected = measureService(runDesign(seed, false))[i]!.succeeded
    return succeeded > 0.7 * expected ? [] : [`${id}: ${succeeded} succeeded, ${expected} without faults`]
  })
  return [
    ...world.violations.map(({ invariant, params, atUs }) => `${invariant} at ${atUs}: ${params.join(', ')}`),
    ...outages,
    ...checks.flatMap((check) => check()),
  ]
}

export function startDesign(seed: string, isChaotic: boolean): World {
  const options = { settings: {}, broken: [], isChaotic, endUs: END_US, isAnyCluster: true }
  return createWorld(trialSpec(sim, own, seed, true, options))
}

function runDesign(seed: string, isChaotic: boolean): World {
  const world = startDesign(seed, isChaotic)
  world.advanceTo(END_US)
  return world
}

function measureService(world: World) {
  const users = world.nodes.filter(({ process }) => process === 'users')
  const before = users.map(({ memory }) => ({ ...memory }))
  world.advanceTo(END_US + AUDIT_US)
  return users.map(({ id, memory }, i) => ({
    id,
    sent: memory.wanted - before[i].wanted,
    succeeded: memory.inTime - before[i].inTime,
  }))
}

/** Records the node's pending work. The returned function reports what has not moved since. */
function watchProgress(node: NodeView): () => string[] {
  const before = new Set(pendingWork(node))
  return () =>
    pendingWork(node)
      .filter((work) => before.has(work))
      .map((work) => `${node.id} is stuck on ${work}`)
}

function pendingWork({ process, memory, disk }: NodeView): string[] {
  if (process === 'scaler') return []
  if (process === 'queue') {
    const finished = new Set([...disk.done, ...disk.dead])
    const oldest = disk.jobs.findIndex((_: unknown, at: number) => !finished.has(at))
    return oldest < 0 ? [] : [`job ${oldest}`]
  }
  if (process === 'log')
    return (memory as LogMemory).parts.flatMap((records, part) => {
      const offset = committedOffsetOf(disk, 'consumer', part)
      return offset < records.length ? [`partition ${part}, offset ${offset}`] : []
    })
  const { jobs, calls }: ServiceMemory = memory
  const breakers = calls.flatMap((call) => (call.active === 0 ? call.breakers : []))
  return [
    ...jobs.list.flatMap((job) => (job === null ? [] : [`request ${job.n} from ${job.atUs}`])),
    ...breakers.filter(({ probes, outcomes }) => probes > outcomes.length).map(() => 'a lost probe'),
  ]
}
