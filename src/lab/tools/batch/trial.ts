// One trial of a sweep: a run of one seed with all guarantees checked, with or without chaos. A chaos run checks both
// safety and liveness: no guarantee may be violated, and the system must serve requests again after the faults are
// healed.

import { nodesOf, placeOf } from '../../../document/document.ts'
import type { Intervention } from '../../../engine/intervention.ts'
import type { Violation } from '../../../engine/observer.ts'
import type { Settings } from '../../../engine/process.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { chaos, drawPlan, drawSettings } from '../../../kit/chaos/chaos.ts'
import type { FaultPlan } from '../../../kit/chaos/faultPlan.ts'
import { drawOne } from '../../../kit/chaos/random.ts'
import { chaosScenario } from '../../../kit/chaos/scenarios.ts'
import { allowsFault, type Exercise } from '../../../kit/code/exercise.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { harmTitle } from '../../../kit/outcome/text.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { startSettings, worldSpec } from '../../../kit/system/worldSpec.ts'
import { drawCluster } from './anyCluster.ts'

export interface TrialOptions {
  readonly settings: Settings
  readonly broken: readonly string[]
  readonly isChaotic: boolean
  readonly endUs: number
  /**
   * If true, each seed uses a random cluster size and set of regions. This requires the system's custom-cluster
   * scenario (`own`).
   */
  readonly isAnyCluster?: boolean
}

export interface Trial {
  readonly seed: string
  readonly events: number
  readonly lastEventUs: number
  readonly fingerprint: string
  readonly violations: readonly Violation[]
  readonly answered: number
  readonly harms: readonly { readonly kind: string; readonly title: string }[]
  /**
   * True if no request succeeded after the faults were healed, or if the run reached `MAX_EVENTS`. Always false without
   * chaos.
   */
  readonly isStuck: boolean
}

/**
 * Fault injection begins after the system has had time to start, and ends with a third of the run left for recovery.
 */
const CHAOS_FROM_US = 300_000
const CHAOS_SHARE = 2 / 3
/** The event limit, about fifty times the event count of a healthy sweep run. Reaching it indicates a message storm. */
export const MAX_EVENTS = 1_000_000

/**
 * Runs one seed. A sweep of a whole system uses the topology of the system's first scenario, without that scenario's
 * interventions.
 */
export function trial(
  sim: Sim,
  scenario: Scenario,
  seed: string,
  isScenario: boolean,
  options: TrialOptions,
): Trial {
  const { isChaotic, endUs } = options
  const healUs = healUsOf(endUs)
  const world = createWorld(trialSpec(sim, scenario, seed, isScenario, options))
  runWithinEventLimit(world, endUs)
  const answeredAfterHeal = world.history.some(
    ({ outcome, invokedUs }) => outcome === 'ok' && invokedUs > healUs,
  )
  const hasClients = world.nodes.some(({ process }) => !sim.servers.includes(process))
  const measured = measureOutcome(sim, world)
  return {
    seed,
    events: world.rows,
    lastEventUs: world.nowUs,
    fingerprint: world.fingerprint(),
    violations: world.violations,
    answered: measured.outcome.succeeded,
    harms: measured.outcome.harms.map(({ kind }) => ({ kind, title: harmTitle(measured, kind) })),
    isStuck: isChaotic && ((hasClients && !answeredAfterHeal) || world.rows >= MAX_EVENTS),
  }
}

/**
 * The loop has its own function so that V8 does not recompile the loop whenever the caller's later code is deoptimized.
 */
function runWithinEventLimit(world: World, endUs: number): void {
  while (world.rows < MAX_EVENTS && world.step(endUs));
}

/** Builds the `WorldSpec` for one seed, including its random faults. */
export function trialSpec(
  sim: Sim,
  given: Scenario,
  seed: string,
  isScenario: boolean,
  options: TrialOptions,
): WorldSpec {
  const { scenario, settings, rules, faults } = drawTrial(sim, given, seed, isScenario, options)
  return worldSpec(sim, scenario, seed, settings, rules, [...scenario.interventions, ...faults])
}

export interface TrialSetup {
  /**
   * The scenario to run: the requested one, on the generated cluster if there is one. A sweep of a whole system uses a
   * chaos scenario instead.
   */
  readonly scenario: Scenario
  /** All settings, including the defaults. */
  readonly settings: Settings
  readonly rules: readonly string[]
  readonly faults: readonly Intervention[]
}

export function drawTrial(
  sim: Sim,
  given: Scenario,
  seed: string,
  isGivenScenario: boolean,
  options: TrialOptions,
): TrialSetup {
  const { settings: chosen, broken, isChaotic, endUs, isAnyCluster = false } = options
  const scenario = isAnyCluster ? drawScenario(sim, given, seed) : given
  const isScenario = isGivenScenario || isAnyCluster
  const isBuilt = scenario.isOwn === true && sim.kit !== undefined
  // A user-built cluster already has traffic, with timeouts that suit its network latencies.
  const traffic = (isChaotic && !isBuilt) || !isScenario ? sim.traffic : {}
  const isDrawn = isChaotic && !isScenario
  const isRandomDesign = isAnyCluster && sim.randomDesigns !== undefined
  const plan = isDrawn || isRandomDesign ? drawPlan(seed, sim.faultPlans ?? []) : null
  const drawn = isDrawn ? drawChaosSettings(sim, plan, seed) : {}
  // A whole-system sweep borrows the system's first scenario, but ignores that scenario's settings.
  const own = isScenario ? scenario : { ...scenario, settings: {} }
  const settings = startSettings(sim, own, { ...traffic, ...drawn, ...chosen })
  const ground = isDrawn ? drawTopology(sim, scenario, plan, seed) : scenario.topology
  const used = isScenario ? scenario : chaosScenario(sim, ground, settings)
  const faults = isChaotic ? chaosFor(sim, used.topology, settings, plan, seed, healUsOf(endUs)) : []
  const rules = [...new Set([...used.rules, ...broken])]
  return { scenario: used, settings, rules, faults: withUnusedIds(faults, used.interventions) }
}

/**
 * Renames the faults if their ids are already in use. This happens when a chaos sweep starts from the link of an
 * earlier chaos run.
 */
function withUnusedIds(
  faults: readonly Intervention[],
  taken: readonly Intervention[],
): readonly Intervention[] {
  const ids = new Set(taken.map(({ id }) => id))
  if (!faults.some(({ id }) => ids.has(id))) return faults
  const renamed = faults.map(({ id, do: command, ...time }) => ({
    ...time,
    id: `${id}+`,
    do: command.kind === 'heal' && command.fault ? { ...command, fault: `${command.fault}+` } : command,
  }))
  return withUnusedIds(renamed, taken)
}

/**
 * Builds a scenario with a random cluster and random settings. Settings that the scenario defines override the random
 * ones, because they account for the latency between regions.
 */
function drawScenario(sim: Sim, own: Scenario, seed: string): Scenario {
  const { scenario } = placeOf({ sim, scenario: own }, { line: drawCluster(sim, seed) })
  return {
    ...scenario,
    settings: { ...drawSettings(seed, sim.swarm), ...sim.randomDesigns?.settings, ...own.settings },
  }
}

export function drawChaosSettings(
  { swarm, corners = [] }: Sim,
  plan: FaultPlan | null,
  seed: string,
): Settings {
  return { ...drawSettings(seed, swarm), ...drawOne(seed, 'swarm corner', plan?.settings ?? corners) }
}

/**
 * Picks a chaos run's topology from the system's `chaosTopologies`, preferring one that suits the fault plan. Falls
 * back to the scenario's topology.
 */
export function drawTopology(
  { chaosTopologies = [] }: Sim,
  { topology }: Scenario,
  plan: FaultPlan | null,
  seed: string,
): Scenario['topology'] {
  const suits = (one: Scenario['topology'] | null) => plan?.suits?.(one ?? topology) ?? true
  const drawn = drawOne(seed, 'swarm ground', chaosTopologies) ?? topology
  return suits(drawn) ? drawn : (drawOne(seed, 'planned ground', chaosTopologies.filter(suits)) ?? topology)
}

function healUsOf(endUs: number): number {
  return Math.floor(endUs * CHAOS_SHARE)
}

export function chaosFor(
  sim: Sim,
  topology: Scenario['topology'],
  settings: Settings,
  plan: FaultPlan | null,
  seed: string,
  untilUs: number,
): readonly Intervention[] {
  const servers = topology.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id)
  const everyone = topology.map(({ id }) => id)
  const faults = chaos({
    seed,
    servers,
    everyone,
    located: topology,
    fromUs: CHAOS_FROM_US,
    untilUs,
    timer: sim.alignable?.timer ?? null,
    chaosOrders: sim.chaosOrders,
    chaosCommands: sim.chaosCommands ?? [],
    plan,
    operations: sim.chaosOperations ?? null,
    settings,
  })
  if (sim.code) return keepAllowed(faults, sim.code.exercise, servers)
  // A system's chaos commands hard-code the node ids used in its stories, so drop any command that names a node missing
  // from this topology.
  return faults.filter((fault) => nodesOf(fault.do).every((id) => everyone.includes(id)))
}

function keepAllowed(
  faults: readonly Intervention[],
  exercise: Exercise,
  servers: readonly string[],
): Intervention[] {
  const ids = new Set(faults.filter((fault) => allowsFault(exercise, servers, fault.do)).map(({ id }) => id))
  return faults.filter(({ id, do: command }) =>
    command.kind === 'heal' ? command.fault === undefined || ids.has(command.fault) : ids.has(id),
  )
}
