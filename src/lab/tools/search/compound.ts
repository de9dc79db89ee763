// Searches for failures that need several specific steps in a row, which independent random steps rarely produce. The
// first run pairs each fault with an operator command, on a small cluster. If a disabled rule makes a difference in that
// run (a near miss), further runs try to turn the difference into a failure.

import type { RandomSource } from '../../../kit/chaos/random.ts'
import { MS, S } from '../../../kit/util/time.ts'
import { AimedRun } from './aimedRun.ts'
import { drawFavorite, drawLogUniform } from './draws.ts'
import { playEndings } from './endings.ts'
import { MOVES, type MoveKind } from './moves.ts'
import { findNearMissUs } from './nearMiss.ts'
import { type FinishedRun, MAX_RUN_EVENTS, type Meter } from './replay.ts'
import { type Move, NEVER, trimMoves } from './schedule.ts'
import { drawSmallSetup } from './setups.ts'
import type { SearchSpace } from './space.ts'
import { withStartUpOf } from './startUp.ts'
import { drawTactic, measurePace, type Pace, type Tactic } from './tactic.ts'

/** One-way partitions. They leave two nodes with different beliefs about what was delivered. */
const ONE_WAY = ['deaf', 'mute', 'cutOneWay']
/** Partitions that leave the clients connected, so that a command can still reach either side. */
const AMONG_SERVERS = ['alone', 'splitGroup']
const REPEATS = 12

/** Yields the first run and, if it was a near miss, the runs that continue from it. */
export function* playCompound(whole: SearchSpace, dice: RandomSource, meter: Meter): Generator<FinishedRun> {
  const setup = drawSmallSetup(whole, dice)
  const space = withStartUpOf(whole, setup)
  const first = new AimedRun(setup, space.limits, dice)
  const play = (run: AimedRun, tactic: Tactic) => {
    run.play(tactic, space.goal, MAX_RUN_EVENTS, meter)
    return run
  }
  const paired = drawPairedTactic(space, dice, measurePace(space.goal, first))
  yield play(first, paired)
  const nearMissUs = findNearMissUs(first.candidate, first.world, meter)
  if (nearMissUs === null) return
  const prefix = trimMoves(first.candidate.moves, nearMissUs)
  yield* playEndings(space, first.candidate, nearMissUs, dice, meter)
  // A violation of another guarantee shows that the steps so far did real damage, so more of them are worth trying.
  if (first.world.violations.length === 0) return
  for (let i = 0; i < REPEATS; i++)
    yield play(new AimedRun(setup, space.limits, dice, prefix), drawRepeat(paired, prefix, nearMissUs, dice))
}

/** Generates a short tactic with one kind of fault and one operator command, which follows each fault. */
function drawPairedTactic(space: SearchSpace, dice: RandomSource, pace: Pace): Tactic {
  const base: Tactic = {
    ...drawTactic(space, dice, pace, 0),
    filterActions: drawFavorite(dice),
    sameNodeChance: 0,
    maxActive: 1,
    maxFaults: NEVER,
    durationUs: dice.pick([null, null, [2 * pace.hopUs, 32 * pace.hopUs]]),
    tailUs: 2 * S,
    tailEvents: 100,
    healsAtEnd: true,
  }
  return dice.pick([withRaces, withSteadyState])(base, space, dice, pace.hopUs)
}

/** Injects the fault right after a landmark event, such as an election, and sends the command at once. */
function withRaces(tactic: Tactic, space: SearchSpace, dice: RandomSource, hopUs: number): Tactic {
  return {
    ...tactic,
    shapes: drawShapes(space, dice, [AMONG_SERVERS, AMONG_SERVERS, listShapes('crash')]),
    commands: { count: 1, gapUs: [hopUs / 16, hopUs], victimChance: 0 },
    landmarkShare: 0.5,
    eventShare: dice.pick([0, 0, 0.2]),
    moveGapUs: null,
    maxMoves: dice.pick([1, 2, 4]),
    startUs: space.startUpUs,
    activeEvents: 200,
  }
}

/** Injects the fault into a running cluster, and leaves time for requests before and between the commands. */
function withSteadyState(tactic: Tactic, space: SearchSpace, dice: RandomSource, hopUs: number): Tactic {
  return {
    ...tactic,
    shapes: drawShapes(space, dice, [ONE_WAY, ONE_WAY, listShapes('partition'), listShapes('delay')]),
    commands: { count: 2, gapUs: [2 * hopUs, 16 * hopUs], victimChance: 0.5 },
    landmarkShare: 0,
    eventShare: 0,
    moveGapUs: drawLogUniform(dice, 2 * hopUs, 16 * hopUs),
    maxMoves: 8,
    startUs: Math.max(space.startUpUs, drawLogUniform(dice, 250 * MS, S)),
    activeEvents: 500,
  }
}

function listShapes(kind: MoveKind): string[] {
  return Object.keys(MOVES).filter((name) => MOVES[name]!.kind === kind && !name.endsWith('All'))
}

/** Picks one of the groups whose faults are allowed. If there is none, the run sends only operator commands. */
function drawShapes({ faults }: SearchSpace, dice: RandomSource, groups: readonly string[][]): string[] {
  const allowed = groups.filter(([name]) => faults.some((kind) => kind === MOVES[name!]!.kind))
  return dice.pick(allowed) ?? ['operator']
}

/** Generates a tactic that continues at `startUs` and reacts to the same trigger as the last step of `prefix`. */
function drawRepeat(paired: Tactic, prefix: readonly Move[], startUs: number, dice: RandomSource): Tactic {
  const trigger = prefix.at(-1)?.origin?.trigger ?? null
  return {
    ...paired,
    startUs: Math.max(paired.startUs, startUs),
    focus: paired.shapes.map((shape) => ({ shape, trigger })),
    landmarkShare: dice.pick([0, 0.3]),
    eventShare: 0,
    moveGapUs: null,
    strikeChance: 1,
    rareEvents: 1,
    maxMoves: dice.pick([1, 1, 2]),
    healsAtEnd: false,
    tailEvents: 300,
  }
}
