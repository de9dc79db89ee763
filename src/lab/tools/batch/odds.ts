// Monte Carlo simulation from one moment of a run, to show whether a result was due to chance. All runs have the same
// history up to that moment and the same later interventions, but use different random numbers. Each is an ordinary run
// with one extra intervention that changes the seed, so it can be opened and inspected.

import { type RunDocument, scenarioOf, specOfRun } from '../../../document/document.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { Harm } from '../../../kit/outcome/outcome.ts'
import { harmTitle } from '../../../kit/outcome/text.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { currentTiming } from '../../run/document/checks.ts'
import { Chronicle } from '../../run/timeline/chronicle.ts'
import { findLeaderPeriods, leaderAt, leaderlessUs } from '../../run/timeline/leaderPeriods.ts'
import { type Future, reseedCommand } from './futures.ts'

export interface OddsJob {
  /**
   * The run to branch from. Its playhead is the branch point, after which each Monte Carlo run uses different random
   * numbers.
   */
  readonly document: RunDocument
  readonly horizonUs: number
}

const NEVER_LED = { leader: null, leaderlessUs: null }

/** Executes Monte Carlo runs from one branch point. Their shared history is simulated only once. */
export class Odds {
  private readonly sim: Sim
  private readonly spec: WorldSpec
  private readonly trace: Trace
  private readonly chronicle: Chronicle
  private readonly moment: ReturnType<World['snapshot']>
  private readonly fromUs: number
  private readonly untilUs: number
  private readonly place: ReturnType<typeof currentTiming>
  private readonly harms: readonly Harm[]

  constructor(sims: readonly Sim[], { document, horizonUs }: OddsJob) {
    const { sim, scenario } = scenarioOf(sims, document)
    this.sim = sim
    this.spec = specOfRun({ sim, scenario }, document)
    this.trace = new Trace(this.spec.nodes.map(({ id }) => id))
    const world = createWorld(this.spec, { trace: this.trace })
    const { row, us } = document.at ?? { row: null, us: 0 }
    while (row !== null && world.row < row && world.step());
    if (row === null) world.advanceTo(us)
    this.chronicle = new Chronicle(sim, this.trace, this.spec.interventions)
    this.chronicle.catchUp()
    this.moment = world.snapshot()
    this.place = currentTiming(world)
    this.fromUs = world.nowUs
    this.untilUs = world.nowUs + (sim.ending?.afterUs ?? horizonUs)
    this.harms = measureOutcome(sim, world).outcome.harms
  }

  future(number: number): Future {
    const roll = { id: 'dice', ...this.place, do: reseedCommand(number) }
    const interventions = [...this.spec.interventions, roll]
    // The trace is only needed to find the leaders, and recording it is slow.
    const trace = this.sim.leadership === undefined ? null : this.trace.fork(this.trace.rows)
    const world = createWorld({ ...this.spec, interventions }, { trace })
    world.restore(this.moment)
    const ending = this.endingOf(world)
    while (world.step(this.untilUs));
    return {
      number,
      ending: ending(),
      ...(trace === null ? NEVER_LED : this.led(world, trace, interventions)),
      harms: this.newHarms(world),
      broken: world.violations.slice(this.moment.violations.length).map(({ invariant }) => invariant),
    }
  }

  /**
   * Advances to the start of the final measurement window and samples the gauges. Call the returned function at the end
   * of the run to get the system-specific summary.
   */
  private endingOf(world: World): () => string | null {
    const { ending, gauges } = this.sim
    if (ending === undefined || gauges === undefined) return () => null
    const fromUs = this.untilUs - ending.overUs
    while (world.step(fromUs));
    const before = gauges(world.nodes, fromUs)
    return () => ending.titleOf(before, gauges(world.nodes, this.untilUs), world.nodes)
  }

  /** Returns the final leader and the total time without a leader. */
  private led(
    world: World,
    trace: Trace,
    interventions: readonly Intervention[],
  ): Pick<Future, 'leader' | 'leaderlessUs'> {
    const chronicle = this.chronicle.fork(trace, interventions, this.trace.rows)
    chronicle.catchUp()
    const reigns = findLeaderPeriods(this.sim, chronicle, interventions, world.nodes)
    if (reigns === null) return NEVER_LED
    return {
      leader: leaderAt(reigns, this.untilUs),
      leaderlessUs: leaderlessUs(reigns, this.fromUs, this.untilUs),
    }
  }

  /**
   * Returns the client-visible failures whose count has grown since the Monte Carlo runs diverged. Overdue requests are
   * always included, because they are still pending at the end of this run.
   */
  private newHarms(world: World): string[] {
    const measured = measureOutcome(this.sim, world)
    const isNew = ({ kind, count }: Harm) =>
      kind === 'overdue' || count > (this.harms.find((old) => old.kind === kind)?.count ?? 0)
    return measured.outcome.harms.filter(isNew).map(({ kind }) => harmTitle(measured, kind))
  }
}
