// Raises a run's sample factor to suit the highest load that its interventions bring. Counters and backlogs cannot change
// their meaning in mid-run, so the factor applies from the start. Documents do not store it, so the choice is frozen.

import { max, sum } from 'd3-array'
import { MAX_RATE, MAX_UNSAMPLED_RATE } from '../../../src/design/limits.ts'
import { closedLoopRateOf } from '../../../src/design/offeredLoad.ts'
import { type UsersPlan, usersPlan } from '../../../src/design/plan.ts'
import { designOf, type RunStart } from '../../../src/design/support.ts'
import { type ActiveFault, sortInterventions } from '../../../src/engine/intervention.ts'
import { effectivePlan, mergePlan } from '../../../src/engine/plan.ts'
import type { Command, Intervention, Plan, ScenarioNode } from '../../../src/kit/index.ts'
import { realPeopleOf, realRateOf } from '../model/users/flows.ts'
import { costPerRequestOf, MAX_SIMULATED_PEOPLE } from './sampleFactor.ts'
import { withSample } from './sampleNodes.ts'

/** Each step replays the run, so there are few of them. */
const STEPS = [1, 2, 5, 10]

/** The nodes with which a run starts. */
export function nodesOfRun(start: RunStart, interventions: readonly Intervention[]): readonly ScenarioNode[] {
  const sample = sampleOfRun(start, interventions)
  return sample === sampleOfRun(start, []) ? start.topology : withSample(start.topology, sample)
}

export function sampleOfRun(start: RunStart, interventions: readonly Intervention[]): number {
  const users = start.topology.filter(({ process }) => process === 'users')
  const [first, ...later] = listMoments(users, interventions)
  const own = first![0]?.sample ?? 1
  // Without the flag the factor stays, as stored runs and the failure search need.
  if (!later.flat().some(({ canSample }) => canSample)) return own
  const factorOf = (plans: readonly UsersPlan[]) => factorFor(plans, start, own)
  const needed = max(later, factorOf) ?? 0
  return needed > Math.max(own, factorOf(first!)) ? roundUpToStep(needed) : own
}

/** The users' plans at the start, and after each intervention that may change them. */
function listMoments(users: readonly ScenarioNode[], interventions: readonly Intervention[]): UsersPlan[][] {
  const ownPlans = new Map(users.map(({ id, plan = {} }) => [id, plan]))
  let faults: ActiveFault[] = []
  const listPlans = () =>
    [...ownPlans].map(([id, ownPlan]) => usersPlan({ plan: effectivePlan({ id, ownPlan }, faults) }))
  const moments = [listPlans()]
  for (const { id, atUs, do: command } of sortInterventions(interventions)) {
    if (command.kind === 'degrade' && command.plan.canSample) faults.push({ id, sinceUs: atUs, command })
    else if (command.kind === 'heal') faults = faults.filter((each) => each.id !== (command.fault ?? each.id))
    else if (!applyPlans(command, ownPlans)) continue
    moments.push(listPlans())
  }
  return moments
}

/** Returns false if the command changes none of the plans. */
function applyPlans(command: Command, ownPlans: Map<string, Plan>): boolean {
  const changes = command.kind === 'reconfigure' ? command.plans : command.kind === 'plan' ? [command] : []
  const own = changes.flatMap(({ nodes, plan }) =>
    nodes.flatMap((id) => (ownPlans.has(id) ? { id, plan } : [])),
  )
  for (const { id, plan } of own) ownPlans.set(id, mergePlan(ownPlans.get(id)!, plan))
  return own.length > 0
}

/** A factor that the design states is kept for as long as the load can be simulated at all. */
function factorFor(plans: readonly UsersPlan[], start: RunStart, sample: number): number {
  const design = designOf(start)
  const perS = sum(plans, (plan) => realRateOf(plan) + closedLoopRateOf(realPeopleOf(plan), plan.thinkUs))
  const people = max(plans, realPeopleOf) ?? 0
  if (design?.sample !== undefined) return Math.max(perS, people) / MAX_RATE
  const cost =
    design === undefined || (sample === 1 && perS <= MAX_UNSAMPLED_RATE) ? 1 : costPerRequestOf(design)
  return Math.max((perS * cost) / MAX_UNSAMPLED_RATE, people / MAX_SIMULATED_PEOPLE)
}

function roundUpToStep(factor: number): number {
  let unit = 1
  while (unit * 10 < factor) unit *= 10
  return unit * STEPS.find((step) => step * unit >= factor)!
}
