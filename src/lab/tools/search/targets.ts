// Failure detection for the search. Client-visible failures, such as lost writes and outages, are read from a run's
// outcome, so the search can target any failure that a system measures.

import type { Place } from '../../../document/document.ts'
import type { World } from '../../../engine/world.ts'
import { CODE_ERROR } from '../../../kit/code/program.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { Harm, RunOutcome } from '../../../kit/outcome/outcome.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { describeViolation } from '../../run/words/violations.ts'
import { isSoleInstance } from './cluster.ts'
import type { Candidate } from './schedule.ts'
import type { Failure, TargetId } from './types.ts'

export interface Goal {
  readonly targets: readonly Failure['target'][]
  /** Ids of the guarantees or client-visible anomalies that count as a failure. Null means all of them. */
  readonly ids: readonly string[] | null
  /** Ids that do not count, even if `ids` is null. */
  readonly excluded?: readonly string[]
}

export const HARM_FIELDS = {
  lostWrite: 'lostWrites',
  duplicate: 'duplicateWrites',
  staleRead: 'staleReads',
} as const

/** The failure id of an outage that is fully explained by a fault on a component without a replica. */
export const SINGLE_POINT_OF_FAILURE = 'singlePointOfFailure'

/** The minimum duration that counts as an outage. It must be longer than a failover, including the client's retries. */
const MIN_WAIT_US = 3_000_000
const MIN_WAIT_TIMEOUTS = 3

/** Returns the minimum duration at which an outage or a blocked transaction counts as a failure. */
export function minWaitUs({ settings }: Pick<World, 'settings'>): number {
  return Math.max(MIN_WAIT_US, MIN_WAIT_TIMEOUTS * Number(settings.clientTimeoutUs ?? 0))
}

/**
 * Lists the targets that apply to a system. `world` is a sample run, whose outcome shows which client-visible failures
 * the system measures.
 */
export function listTargets(sim: Sim, world: World): TargetId[] {
  // An exercise states all its requirements as guarantees, including availability.
  if (sim.code) return ['any', 'guarantee']
  const { outcome, details } = measureOutcome(sim, world)
  const applies: Record<TargetId, boolean> = {
    any: true,
    guarantee: sim.invariants.length > 0,
    lostWrite: outcome.lostWrites !== null,
    duplicate: outcome.duplicateWrites !== null,
    staleRead: outcome.staleReads !== null,
    anomaly: details.some(({ harm, value }) => harm !== undefined && value !== null),
    blocked: sim.blocked !== undefined,
    outage: world.nodes.some(({ process }) => !sim.servers.includes(process)),
  }
  return (Object.keys(applies) as TargetId[]).filter((id) => applies[id])
}

/**
 * True if the goal requires measuring the outcome. Guarantee violations are the only failures that can be detected
 * without that measurement.
 */
export function needsOutcome({ targets }: Goal): boolean {
  return targets.some((target) => target !== 'guarantee')
}

/** Checks the goal's targets in order and returns the first failure that has occurred so far, or null. */
export function detectFailure(goal: Goal, candidate: Candidate, world: World): Failure | null {
  const { sim } = candidate.place
  let measured: RunOutcome | undefined
  const outcome = () => (measured ??= measureOutcome(sim, world).outcome)
  for (const target of goal.targets) {
    const failure = listFailures(target, goal, candidate, world, outcome).find(
      ({ id }) => goal.ids?.includes(id) ?? !goal.excluded?.includes(id),
    )
    if (failure !== undefined) return { target, ...failure }
  }
  return null
}

type Finding = Omit<Failure, 'target'>

function listFailures(
  target: Failure['target'],
  { targets }: Goal,
  candidate: Candidate,
  world: World,
  outcome: () => RunOutcome,
): Finding[] {
  switch (target) {
    case 'guarantee':
      return listViolations(candidate.place, world)
    case 'blocked':
      return listBlocked(candidate, world)
    case 'outage':
      return listOutages(candidate, world, outcome())
    case 'anomaly':
      // A backlog behind a crashed worker is expected, so anomalies count only after every fault has ended.
      if (world.faults.length > 0) return []
      return outcome()
        .harms.filter(({ kind }) => kind in outcome().details)
        .map(fromHarm)
    default: {
      const own = target === 'duplicate' && !targets.includes('anomaly') ? candidate.place.sim.duplicates : []
      return outcome()
        .harms.filter(({ kind }) => kind === HARM_FIELDS[target] || own?.includes(kind))
        .map(fromHarm)
    }
  }
}

function fromHarm({ kind, text, explanation, event, atMs }: Harm): Finding {
  return { id: kind, text, explanation, event, atMs }
}

function listViolations({ sim }: Place, world: World): Finding[] {
  return world.violations.map((violation) => ({
    id: violation.invariant,
    text: describeViolation(sim, violation),
    explanation: `This breaks the guarantee “${sim.invariants.find(({ id }) => id === violation.invariant)?.title}”.`,
    event: violation.row + 1,
    atMs: violation.atUs / 1000,
    ...(violation.invariant === CODE_ERROR && { line: Number(violation.params[1]) }),
  }))
}

/**
 * Lists healthy nodes that have been blocked too long. Nodes that were themselves faulty are excluded, because they
 * would block under any protocol.
 */
function listBlocked({ place, moves }: Candidate, world: World): Finding[] {
  const waitUs = minWaitUs(world)
  const isHealthy = (node: string) => moves.every(({ victims }) => !victims.includes(node))
  return (place.sim.blocked?.(world.truth) ?? [])
    .filter(({ node, sinceUs }) => world.nowUs - sinceUs >= waitUs && isHealthy(node))
    .map(({ node }) => ({
      id: 'blocked',
      text: `${node} is healthy, but has been blocked with its locks held for ${roundedSecondsText(waitUs)}`,
      explanation: `${node} voted to commit, so it can neither commit nor abort until it learns the decision.`,
      ...now(world),
    }))
}

function listOutages({ place, moves }: Candidate, world: World, outcome: RunOutcome): Finding[] {
  const [outageUs, waitUs] = [(outcome.longestOutageMs ?? 0) * 1000, minWaitUs(world)]
  if (outageUs < waitUs) return []
  const text = `No request succeeded for ${roundedSecondsText(waitUs)}`
  const onSoleInstances = moves.filter(
    ({ atUs, victims }) => atUs <= world.nowUs && victims.some((node) => isSoleInstance(place, node)),
  )
  const excusedUs = onSoleInstances.reduce(
    (sum, move) => sum + Math.min(move.untilUs, world.nowUs) - move.atUs,
    0,
  )
  if (outageUs - excusedUs >= waitUs) {
    const explanation =
      world.faults.length === 0 && moves.length > 0 ? 'The outage outlasted the fault.' : null
    return [{ id: 'outage', text, explanation, ...now(world) }]
  }
  const [node] = onSoleInstances[0]!.victims
  const { process, plan } = world.nodes[world.indexOf[node!]!]!
  // One node stands for all the servers of a managed service, so its fault is a provider outage.
  if (!place.sim.servers.includes(process) || plan?.managed) return []
  return [
    {
      id: SINGLE_POINT_OF_FAILURE,
      text,
      explanation: `${node} is a single point of failure.`,
      ...now(world),
    },
  ]
}

function now({ row, nowUs }: World): Pick<Failure, 'event' | 'atMs'> {
  return { event: row + 1, atMs: nowUs / 1000 }
}

export function roundedSecondsText(us: number): string {
  return `${Math.round(us / 100_000) / 10} s`
}
