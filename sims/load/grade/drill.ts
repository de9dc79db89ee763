// Runs one drill on one seed: warm-up, faults, and time for the last requests to finish.

import type { Link } from '../../../src/engine/intervention.ts'
import { type Command, createWorld, type World } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { unreplicatedIn } from '../measure/databaseFindings.ts'
import { listShards, type Server } from '../model/databases/status.ts'
import { findMostExposed, listClusters } from '../model/kafka/status.ts'
import { listFlows } from '../model/users/flows.ts'
import type { Drill } from './challenge.ts'
import { extraRecoveryS } from './failover.ts'
import { findTarget, type InjectedFault, planFaultInjection } from './faults.ts'
import { type GradedDesign, selectComponents } from './roles.ts'
import { Run } from './run.ts'

export const SAMPLES_PER_S = 2
export const DEFAULT_DEADLINE_S = 2
const DEFAULT_WARMUP_S = 2
/** Extra warm-up time for a log whose consumers start unassigned. Their group takes 4 s to form, and then has to catch up. */
const LOG_STARTUP_S = 6
/** The time allowed for a write to commit. It is long enough for a disk sync. */
const COMMIT_US = 20_000

interface Strike extends InjectedFault {
  readonly atUs: number
}

export interface DrillRun {
  readonly graded: GradedDesign
  /** The run's samples cover the duration of the drill. */
  readonly run: Run
  readonly strikes: readonly Strike[]
  readonly deadlineUs: number
}

/** Runs one drill. If several components match a fault's target, `turn` selects which one is hit. */
export function runDrill(
  graded: GradedDesign,
  drill: Drill,
  turn: number,
  world: World,
  awaitsPushes = false,
): DrillRun {
  const { warmupS = DEFAULT_WARMUP_S, seconds, faults } = drill
  const deadlineUs = (graded.challenge.deadlineS ?? DEFAULT_DEADLINE_S) * S
  const run = new Run(world, extraRecoveryS(graded, drill, turn))
  const awaitsLog =
    warmupS > 0 &&
    !graded.challenge.flows &&
    selectComponents(graded, 'log').some(({ options }) => options.startsAssigned === false)
  run.advanceTo((warmupS + (awaitsLog ? LOG_STARTUP_S : 0)) * S)
  if (faults[0]?.kind === 'destroy') awaitWrite(run, findTarget(graded, faults[0], turn)?.name, world)
  const startUs = run.nowUs
  const strikes: Strike[] = []
  const endings: (readonly Command[])[] = []
  for (let tick = 0; tick <= (seconds + run.extraS) * SAMPLES_PER_S; tick++) {
    if (tick > 0) run.advanceTo(startUs + (tick * S) / SAMPLES_PER_S)
    run.sample()
    faults.forEach((fault, i) => {
      const { atS = 0, forS = Number.POSITIVE_INFINITY } = fault
      if (tick === (atS + forS) * SAMPLES_PER_S) for (const command of endings[i] ?? []) run.inject(command)
      const strike = tick === atS * SAMPLES_PER_S ? planFaultInjection(graded, fault, turn, run) : null
      if (strike === null) return
      const ids = strike.commands.map((command) => run.inject(command))
      if (!(fault.isBackground && fault.kind === 'traffic')) strikes.push({ ...strike, atUs: run.nowUs })
      endings[i] = strike.undo ?? ids.map((id) => ({ kind: 'heal', fault: id }))
    })
  }
  const pending = run.requests.filter(({ endUs }) => endUs === null)
  const hasPushes = awaitsPushes && listFlows(run.nodes).some(({ awaitsPush }) => awaitsPush)
  run.advanceTo(run.nowUs + deadlineUs, () => {
    while (pending.length > 0 && pending.at(-1)!.endUs !== null) pending.pop()
    return pending.length === 0 && !hasPushes
  })
  return { graded, run, strikes, deadlineUs }
}

/**
 * Advances the run until a write is acknowledged to a user. If possible, the run is stopped at a moment when some write
 * has not been replicated yet.
 */
function awaitWrite(run: Run, database: string | undefined, world: World): void {
  const shards = listShards(run.nodes).filter(({ box }) => box === database)
  const { acks, w } = shards[0]?.plan.settings ?? {}
  if (w === 1) dropNextCopies(run, database!, world)
  const cluster = listClusters(run.nodes).find(({ box, plan }) => box === database && plan.acks === '1')
  let seen = run.acknowledgedWrites
  run.advanceTo(run.nowUs + 2 * S, () => {
    if (run.acknowledgedWrites === seen) return false
    seen = run.acknowledgedWrites
    if (cluster) return findMostExposed(cluster) !== null
    return acks !== 'none' || unreplicatedIn(run, shards) > 0
  })
}

/**
 * Drops the replication messages of the next write. A crash alone would not expose the risk of W=1, because messages in
 * flight are still delivered after their sender crashes. A look-ahead run with the same seed finds which server sends
 * those messages, and when.
 */
function dropNextCopies(run: Run, database: string, { spec }: World): void {
  const ahead = new Run(createWorld(spec))
  const servers = listShards(ahead.nodes).flatMap(({ box, members }) => (box === database ? members : []))
  const hasProposed = ({ memory }: Server) =>
    memory!.receipts.atUs > run.nowUs && memory!.receipts.latest.some(({ kind }) => kind === 'proposed')
  ahead.advanceTo(run.nowUs)
  ahead.advanceTo(run.nowUs + 2 * S, () => servers.some(hasProposed))
  const id = servers.find(hasProposed)?.id
  if (id === undefined) return
  run.advanceTo(ahead.nowUs - 1)
  const links = servers.filter((peer) => peer.id !== id).map((peer): Link => [id, peer.id])
  run.inject({ kind: 'cut', name: `${id} cannot replicate`, links })
  run.coordinator = id
  run.advanceTo(run.nowUs + COMMIT_US)
}
