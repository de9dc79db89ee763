// Generates small variations of a failing run that might be simpler. The shrinker keeps the variations that still fail.

import type { Place } from '../../../document/document.ts'
import type { Command } from '../../../engine/intervention.ts'
import type { RandomSource } from '../../../kit/chaos/random.ts'
import type { ClusterNode } from '../../../kit/cluster/cluster.ts'
import { ofKind } from '../../../kit/cluster/nodes.ts'
import { remapInterventions } from '../../run/document/remapInterventions.ts'
import { drawLogUniform, drawRunSeed } from './draws.ts'
import { isReadOrWrite } from './moves.ts'
import type { FailingRun } from './replay.ts'
import { type Candidate, type Move, NEVER } from './schedule.ts'
import { createSetup, placeOfCluster, settingsOf, toCluster, withSeed } from './setups.ts'
import { defaultPlaceOf, type SearchSpace } from './space.ts'

export function withMoves({ place, document }: Candidate, moves: readonly Move[]): Candidate {
  return { place, document, moves }
}

/**
 * Lists candidates with the same fault schedule and either one node fewer or some settings reset to their defaults.
 * Empty for a user's own run.
 */
export function listSimplerSetups(space: SearchSpace, run: Candidate): Candidate[] {
  if (space.fixed !== null) return []
  const keys = Object.keys(run.document.settings).filter((key) => !(key in space.pinned))
  const isTime = (key: string) => space.sim.settings.some((spec) => spec.key === key && spec.type === 'time')
  const groups = [keys, keys.filter(isTime)].filter((group) => group.length > 1)
  return [
    ...listSmallerPlaces(run.place).map((place) => withPlace(run, place)),
    ...[...groups, ...keys.map((key) => [key])].map((group) => withoutSettings(run, group)),
  ]
}

/**
 * Lists clusters with one node fewer. Each keeps at least as many nodes of each kind as the system's smallest preset,
 * so that it stays realistic.
 */
function listSmallerPlaces({ sim, scenario }: Place): Place[] {
  if (sim.kit === undefined || scenario.line === undefined) return []
  const cluster = toCluster(sim, scenario)
  const smallest = toCluster(sim, defaultPlaceOf(sim).scenario)
  return cluster.nodes
    .filter(({ kind }) => ofKind(cluster.nodes, kind).length > ofKind(smallest.nodes, kind).length)
    .filter((node) => node === cluster.nodes.findLast((other) => isAlike(node, other)))
    .reverse()
    .flatMap(
      (node) =>
        placeOfCluster(sim, { ...cluster, nodes: cluster.nodes.filter((each) => each !== node) }) ?? [],
    )
}

/**
 * True if two nodes are interchangeable. Among interchangeable nodes only the last is removed, so that the numbering
 * has no gaps.
 */
function isAlike(a: ClusterNode, b: ClusterNode): boolean {
  return a.kind === b.kind && a.options.includes('spare') === b.options.includes('spare')
}

function withPlace({ place: before, document, moves }: Candidate, after: Place): Candidate {
  const change = { before, after, renamed: new Map() }
  const kept = moves.flatMap((move) =>
    remapInterventions([{ id: '', atUs: 0, do: move.command }], change).map(({ do: command }) => ({
      ...move,
      command,
    })),
  )
  return {
    ...createSetup(after, settingsOf(before, document.settings), document.broken, document.seed),
    moves: kept,
  }
}

function withoutSettings({ place, document, moves }: Candidate, keys: readonly string[]): Candidate {
  const settings = Object.fromEntries(
    Object.entries(document.settings).filter(([key]) => !keys.includes(key)),
  )
  return { place, document: { ...document, settings }, moves }
}

/**
 * Cuts an interval out of the schedule and shifts later steps earlier. Start and end times inside the interval are
 * moved to its beginning.
 */
function closeGap(moves: readonly Move[], fromUs: number, lengthUs: number): Move[] {
  const shift = (us: number) => (us <= fromUs ? us : Math.max(fromUs, us - lengthUs))
  return moves.map((move) => {
    const atUs = Math.max(1, shift(move.atUs))
    return { ...move, atUs, untilUs: Math.max(atUs + 1, shift(move.untilUs)) }
  })
}

/**
 * Keeps only the steps injected shortly before the failure, shifts them to the start of the run, and picks a new seed.
 */
export function drawEnding(run: FailingRun, dice: RandomSource): Candidate {
  const fromUs = Math.max(0, run.endUs - drawLogUniform(dice, 50_000, 3_000_000))
  const moves = run.moves.filter(
    ({ atUs, untilUs }) => atUs >= fromUs || (untilUs !== NEVER && untilUs > fromUs),
  )
  const leadUs = Math.min(fromUs, dice.pick([0, drawLogUniform(dice, 10_000, 1_500_000)]))
  return withSeed(withMoves(run, closeGap(moves, leadUs, fromUs - leadUs)), drawRunSeed(dice))
}

export function drawVariation(space: SearchSpace, run: FailingRun, dice: RandomSource): Candidate {
  const varied = dice.pick(VARIATIONS)(run, dice, space)
  const candidate = withMoves(
    varied,
    [...varied.moves].sort((a, b) => a.atUs - b.atUs),
  )
  return run.moves.length === 0 || dice.unit() < 0.4 ? withSeed(candidate, drawRunSeed(dice)) : candidate
}

type Variation = (run: FailingRun, dice: RandomSource, space: SearchSpace) => Candidate

const shortenGap: Variation = (run, dice) => {
  const timesUs = [
    0,
    ...run.moves.flatMap(({ atUs, untilUs }) => (untilUs === NEVER ? [atUs] : [atUs, untilUs])),
  ]
  timesUs.sort((a, b) => a - b)
  const i = dice.integer(0, Math.max(0, timesUs.length - 2))
  const gapUs = (timesUs[i + 1] ?? 0) - timesUs[i]!
  return withMoves(run, closeGap(run.moves, timesUs[i]!, dice.integer(0, gapUs)))
}

const nudge: Variation = (run, dice) =>
  changeOne(run, dice, (move) => {
    const byUs = dice.pick([-1, -1, 1]) * drawLogUniform(dice, 500, run.endUs / 2)
    const atUs = Math.max(1, move.atUs + byUs)
    return [{ ...move, atUs, untilUs: Math.max(atUs + 1, move.untilUs + dice.pick([0, byUs])) }]
  })

/** Removes a random range of consecutive steps, and shifts the later steps earlier to close the gap. */
const removeSpan: Variation = (run, dice) => {
  const first = dice.integer(0, run.moves.length - 1)
  const next = first + drawLogUniform(dice, 1, run.moves.length)
  const [fromUs = 0, untilUs = fromUs] = [run.moves[first]?.atUs, run.moves[next]?.atUs]
  const kept = run.moves.filter((_, i) => i < first || i >= next)
  return withMoves(run, closeGap(kept, fromUs, untilUs - fromUs))
}

const removeMove: Variation = (run, dice) => changeOne(run, dice, () => [])

const simplifySetup: Variation = (run, dice, space) =>
  dice.pick(listSimplerSetups(space, run)) ?? shortenGap(run, dice, space)

/**
 * Changes the request rate. A lower rate may reproduce the failure with fewer events, and a higher rate may reproduce
 * it sooner.
 */
const changeWorkload: Variation = (run, dice, space) => {
  const everyUs = Number(settingsOf(run.place, run.document.settings).workloadEveryUs ?? 0)
  if (space.fixed !== null || everyUs === 0 || 'workloadEveryUs' in space.pinned)
    return nudge(run, dice, space)
  const workloadEveryUs = Math.min(
    1_000_000,
    Math.max(5_000, 1000 * Math.round((everyUs * dice.pick([0.3, 0.5, 2, 4])) / 1000)),
  )
  const { place, document } = run
  const settings = { ...settingsOf(place, document.settings), workloadEveryUs }
  return { ...createSetup(place, settings, document.broken, document.seed), moves: run.moves }
}

const VARIATIONS: readonly Variation[] = [
  shortenGap,
  shortenGap,
  shortenGap,
  nudge,
  removeMove,
  removeSpan,
  removeSpan,
  simplifySetup,
  simplifySetup,
  changeWorkload,
]

function changeOne(run: FailingRun, dice: RandomSource, change: (move: Move) => Move[]): Candidate {
  const chosen = dice.pick(run.moves)
  return withMoves(
    run,
    run.moves.flatMap((move) => (move === chosen ? change(move) : [move])),
  )
}

/**
 * Lists simplified variants of a step: its fault is made permanent, its request loses the explicit target server, or
 * its start or end time is rounded to a whole millisecond.
 */
export function listTidierMoves(move: Move): Move[] {
  const [up, down] = [Math.ceil, Math.floor].map(
    (round) => (us: number) => Math.max(1000, 1000 * round(us / 1000)),
  )
  return [
    { ...move, untilUs: NEVER },
    { ...move, command: withoutAddress(move.command) },
    ...[up!, down!].map((round) => ({ ...move, atUs: round(move.atUs) })),
    ...[up!, down!].map((round) => ({ ...move, untilUs: round(move.untilUs) })),
  ]
}

function withoutAddress(command: Command): Command {
  if (!isReadOrWrite(command) || command.order.to === undefined) return command
  const { to: _, ...order } = command.order
  return { ...command, order }
}
