// The sandbox's production incidents: a spike in one flow, a hot key and a bad deployment. Each is a set of `degrade`
// faults. They are not node actions, which the failure search draws from, so that a seed keeps finding the same faults.

import { drawsKeys } from '../../../src/design/options/flows.ts'
import { boxPlan, usersPlan } from '../../../src/design/plan.ts'
import { listNodes, type Plan, percent, type ScenarioNode } from '../../../src/kit/index.ts'
import type { Degradation, ScriptedIncident } from '../../../src/kit/sandbox/sandbox.ts'
import { listBackupIncidents } from './backupOrders.ts'

const SPIKE_FACTOR = 10
const HOT_SHARE = 0.8

interface Group {
  readonly ids: string[]
  readonly plan: Plan
}

export function listIncidents(nodes: readonly ScenarioNode[]): readonly ScriptedIncident[] {
  const users = groupByComponent(nodes.filter(({ process }) => process === 'users'))
  const services = groupByComponent(
    nodes.filter(({ process, plan }) => (process === 'service' || process === 'worker') && !plan?.managed),
  )
  return [
    ...users.flatMap(listSpikes),
    createHotKey(users),
    ...services.map(createBadVersion),
    ...listBackupIncidents(nodes),
  ]
}

function groupByComponent(nodes: readonly ScenarioNode[]): Group[] {
  const groups = new Map<unknown, Group>()
  for (const { id, plan = {} } of nodes) {
    if (!groups.has(plan.box)) groups.set(plan.box, { ids: [], plan })
    groups.get(plan.box)!.ids.push(id)
  }
  return [...groups.values()]
}

function degrade(ids: readonly string[], name: string, plan: Plan): Degradation[] {
  return ids.map((node) => ({ kind: 'degrade', name, node, plan }))
}

function listSpikes(users: Group): ScriptedIncident[] {
  const { rate, flows = {} } = usersPlan(users)
  return Object.entries(flows).flatMap(([index, { name, share }]) => {
    if (rate * share === 0) return []
    return {
      id: `spike.${index}`,
      title: `Spike “${name}”`,
      help: `${SPIKE_FACTOR}× traffic in this flow only`,
      endTitle: `End the spike in “${name}”`,
      // The name keeps the fault from hitting another flow after the design is edited.
      faults: degrade(users.ids, `send ${SPIKE_FACTOR}× “${name}” traffic`, {
        flows: { [index]: { name, factor: SPIKE_FACTOR } },
        canSample: true,
      }),
    }
  })
}

function createHotKey(users: readonly Group[]): ScriptedIncident {
  const ids = users.flatMap((group) => {
    const plan = usersPlan(group)
    const workloads =
      plan.flows === undefined ? [plan] : Object.values(plan.flows).filter(({ action }) => drawsKeys(action))
    return workloads.some(({ keys }) => keys > 1) ? group.ids : []
  })
  const share = `${HOT_SHARE * 100}% of requests`
  const fixed = users
    .flatMap((group) => Object.values(usersPlan(group).flows ?? {}))
    .filter(({ action }) => !drawsKeys(action))
    .map(({ name }) => `“${name}”`)
    .join(' or ')
  const help = [
    ids.length > 0 && `${share} move to the most popular key`,
    fixed && `No effect on ${fixed}, where the action chooses the keys`,
  ]
  return {
    id: 'hotKey',
    title: 'Make one key hot',
    help: help.filter(Boolean).join('. ') || 'Needs a workload with several keys',
    endTitle: 'Cool the hot key',
    faults: degrade(ids, `send ${share} to one key`, { hotShare: HOT_SHARE }),
  }
}

/** A rolling deployment that has reached half of the servers that run at the start. */
function createBadVersion(service: Group): ScriptedIncident {
  const { box, scaled, standsFor = 1 } = boxPlan(service)
  const running = scaled?.first ?? service.ids
  const ids = running.slice(0, Math.max(1, Math.floor(running.length / 2)))
  return {
    id: `badVersion.${box}`,
    title: `Ship a bad version of ${box}`,
    help: `${standsFor > 1 ? `${percent(ids.length / running.length)}% of the servers` : listNodes(ids)} will pass health checks and fail requests`,
    endTitle: `Roll back ${box}`,
    faults: degrade(ids, 'faulty (bad version)', { errors: 1, isBadVersion: true }),
  }
}
