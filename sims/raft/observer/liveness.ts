// What must come about in the end, looked at now and then. While nothing is broken and a leader stays, servers that lack
// committed entries get them. And with CheckQuorum a leader that no majority answers steps down, whatever is broken.

import { atFarthest, type CommandKind } from '../../../src/kit/index.ts'
import { whyMayStall, whyMayStay } from '../guaranteeLimits.ts'
import { isMember, reachedByQuorum } from '../protocol/configuration.ts'
import { isRunning } from '../protocol/state.ts'
import type { RaftSettings } from '../settings.ts'
import type { Report, RunningServer, ServerView, WorldView } from '../system.ts'
import { lookAtHandover, lookAtJoint, lookAtVacancy, staysOut } from './memberChecks.ts'
import type { Patience, ServerMemo, Truth } from './truth.ts'

const LOOK_EVERY_US = 50_000
const SLACK_US = 1_000_000
/** Faults that keep a node from knowing how long it has waited. */
const UNTIMELY: ReadonlySet<CommandKind> = new Set(['pause', 'slow', 'clock'])

export function checkLiveness(state: Truth, world: WorldView, report: Report): void {
  state.nextLookUs = world.nowUs + LOOK_EVERY_US
  state.patience = longer(state.patience, atFarthest(world).settings)
  const leader = leaderIn(world)
  // The memos know nothing yet of this event, in which a leader may have stepped down.
  if (leader === null && !state.servers.some((memo) => memo?.leads)) lookAtVacancy(state, world, report)
  lookAtHandover(state, world, report)
  for (const [i, memo] of state.servers.entries()) {
    const view = world.nodes[i]!
    if (memo === null || !isRunning(view)) continue
    if (leader !== null) lookAtProgress(state, world, view, memo, leader, report)
    lookAtClock(world, view, memo)
    if (view.memory.role !== 'leader') continue
    lookAtQuorum(state, world, view, memo, report)
    lookAtJoint(view, memo, report)
  }
}

/** Settings can change while a timer runs that was set by the old ones, so the longest patience so far counts. */
function longer({ progressUs, quorumUs, electionUs }: Patience, settings: RaftSettings): Patience {
  const { electionMinUs, electionMaxUs, heartbeatUs, latencyMaxUs, diskSyncUs } = settings
  return {
    progressUs: Math.max(
      progressUs,
      Math.max(SLACK_US, 2 * electionMinUs) + 3 * heartbeatUs + 20 * (latencyMaxUs + diskSyncUs),
    ),
    quorumUs: Math.max(quorumUs, 2 * electionMinUs),
    electionUs: Math.max(electionUs, SLACK_US, 20 * Math.max(electionMinUs, electionMaxUs)),
  }
}

/** The leader of the highest term. */
function leaderIn({ nodes }: WorldView): RunningServer | null {
  let leader: RunningServer | null = null
  for (const node of nodes) {
    if (!isRunning(node) || node.memory.role !== 'leader') continue
    if (leader === null || node.disk.currentTerm > leader.disk.currentTerm) leader = node
  }
  return leader
}

/** A server gets on if it applies more, gets more of a snapshot, or if its leader goes further back to where their logs agree. */
function lookAtProgress(
  state: Truth,
  world: WorldView,
  view: RunningServer,
  memo: ServerMemo,
  leader: RunningServer,
  report: Report,
): void {
  const before = memo.progress
  const nextIndex: number = leader.memory.nextIndex[view.id] ?? 0
  const received: number = view.memory.incoming?.data.length ?? 0
  const isServed = isMember(leader.memory.configuration, view.id) && !staysOut(view)
  const lacksSome = isServed && memo.lastApplied < state.committed.length
  const isStill =
    memo.lastApplied === before.lastApplied && nextIndex >= before.nextIndex && received === before.received
  const sinceUs = lacksSome && isStill ? before.sinceUs : world.nowUs
  const lowest = sinceUs > state.reignUs && sinceUs < world.nowUs ? before.nextIndex : nextIndex
  memo.progress = { lastApplied: memo.lastApplied, nextIndex: lowest, received, sinceUs }
  if (world.faults.length > 0 || whyMayStall(world.settings) !== null) return
  if (world.nowUs - Math.max(sinceUs, state.reignUs, world.disturbedUs) > state.patience.progressUs)
    report.violate('catchesUp', view.id, memo.lastApplied, state.committed.length)
}

/** Each election timeout it asks whether a majority answered since it last asked: two are enough to find out. */
function lookAtQuorum(
  state: Truth,
  world: WorldView,
  view: RunningServer,
  memo: ServerMemo,
  report: Report,
): void {
  const term: number = view.disk.currentTerm
  const round = roundOnMajority(view)
  if (term !== memo.quorum.term || round !== memo.quorum.round)
    memo.quorum = { term, round, sinceUs: world.nowUs }
  if (whyMayStay(world.settings) !== null || !memo.keepsTime) return
  const stillUs = world.nowUs - Math.max(memo.quorum.sinceUs, world.disturbedUs)
  if (stillUs > state.patience.quorumUs)
    report.violate('stepsDown', view.id, term, Math.floor(stillUs / 1000))
}

/** The latest heartbeat round that a majority acknowledged, the leader included. One server alone acknowledges each. */
function roundOnMajority({ id, memory }: RunningServer): number {
  return reachedByQuorum(memory.configuration, memory.ackedRound, memory.round, { id, broken: {} })
}

/** A timer that was set on a slow node, or by a clock that drifts, may run out late, also when the fault is over. */
export function lookAtClock({ faults }: WorldView, { id }: ServerView, memo: ServerMemo): void {
  if (faults.some(({ command }) => UNTIMELY.has(command.kind) && 'node' in command && command.node === id))
    memo.keepsTime = false
  memo.mayBeBacklogged ||= faults.some(({ command }) => command.kind === 'slow' && command.node === id)
  memo.wasLiedTo ||= faults.some(({ command }) => command.kind === 'lyingDisk' && command.node === id)
}
