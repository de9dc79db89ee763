// Validates the faults that only some nodes of a design accept. Links and scripts can contain any values.

import { MAX_RATE, MAX_TOTAL_RATE } from '../../src/design/limits.ts'
import { type UsersPlan, usersPlan } from '../../src/design/plan.ts'
import { type Command, type Json, type Plan, quoted, type ScenarioNode } from '../../src/kit/index.ts'

/** A tenfold spike of the largest design. */
const MAX_SPIKE_RATE = 10 * MAX_TOTAL_RATE

export function faultProblem(
  { id, label = id, process, plan = {} }: ScenarioNode,
  command: Command,
): string | null {
  if (command.kind === 'crash' && command.loseDisk && plan.managed)
    return `${label} is a managed service, so it cannot lose its disk; crash it for a provider outage`
  if (
    process === 'controller' &&
    (command.kind === 'lyingDisk' || (command.kind === 'crash' && command.loseDisk))
  )
    return `${label} stands for a replicated quorum, so it cannot lose data; crash it instead`
  if (command.kind !== 'degrade') return null
  const { hotShare, flows, isBadVersion, errors, canSample } = command.plan
  if (isBadVersion !== undefined && process !== 'service' && process !== 'worker')
    return `${label} is not a service, so it cannot run a bad version`
  if (isBadVersion !== undefined && !isUpTo(errors, 1)) return 'errors must be a number from 0 to 1'
  if (hotShare === undefined && flows === undefined) return null
  if (process !== 'users') return `${label} sends no traffic; choose a users node`
  if (hotShare !== undefined && !isUpTo(hotShare, 1)) return 'hotShare must be a number from 0 to 1'
  return flows === undefined ? null : spikeProblem(usersPlan({ plan }), flows, canSample === true)
}

function spikeProblem(
  { box, rate, sample = 1, flows = {} }: UsersPlan,
  spikes: Json,
  canSample: boolean,
): string | null {
  const usage = 'flows must map the index of a flow to its factor, as in {"0":{"factor":10}}'
  if (!isRecord(spikes)) return usage
  const maxRate = canSample ? MAX_SPIKE_RATE : MAX_RATE * sample
  for (const [index, spike] of Object.entries(spikes)) {
    if (!isRecord(spike)) return usage
    const flow = Object.entries(flows).find(([key]) => key === index)?.[1]
    const { name = flow?.name, factor, ...others } = spike
    if (flow === undefined || name !== flow.name) return `unknown flow of ${box}: ${quoted(name ?? index)}`
    if (Object.keys(others).length > 0) return usage
    const max = Math.floor(maxRate / Math.max(1, rate * flow.share))
    if (!isUpTo(factor, max)) return `factor must be a number from 0 to ${max}`
  }
  return null
}

function isUpTo(value: Json | undefined, max: number): boolean {
  return typeof value === 'number' && value >= 0 && value <= max
}

function isRecord(value: unknown): value is Plan {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
