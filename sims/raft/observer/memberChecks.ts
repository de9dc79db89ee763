// Checks on membership changes and leadership transfer. Configurations are read from the disks, not from a server's
// memory.

import { nodeNamed, withMaxLatency } from '../../../src/kit/index.ts'
import { whyMayNotElect, whyMayStall } from '../guaranteeLimits.ts'
import {
  configurationAt,
  initialVotersOf,
  isBarred,
  isJoint,
  isMember,
  isQuorum,
  isVoter,
} from '../protocol/configuration.ts'
import { lastLogIndex, lastLogTerm, termAt } from '../protocol/log.ts'
import type { Configuration } from '../protocol/state.ts'
import { isRunning } from '../protocol/state.ts'
import type { NodeView, Report, RunningServer, ServerView, WorldView } from '../system.ts'
import type { ServerMemo, Truth } from './truth.ts'

export function configurationOf(
  { disk, plan }: ServerView,
  nodes: readonly NodeView[],
  upTo = lastLogIndex(disk),
): Configuration {
  const servers = nodes.filter((node) => node.process === 'server').map(({ id }) => id)
  return configurationAt(disk, upTo, initialVotersOf(plan, servers))
}

/** Checks a configuration `next` that a leader has just appended. */
export function checkChange(
  state: Truth,
  world: WorldView,
  { id, disk, memory }: RunningServer,
  last: Configuration,
  next: Configuration,
  report: Report,
): void {
  const { commitIndex, matchIndex } = memory
  let firstOfTerm = next.index
  while (termAt(disk, firstOfTerm - 1) === disk.currentTerm) firstOfTerm--
  const awaited = Math.max(last.index, firstOfTerm)
  if (awaited > commitIndex) report.violate('changesInTurn', id, next.index, awaited)
  for (const voter of next.voters.filter((one) => one !== id && !isVoter(last, one))) {
    const stored = matchIndex[voter] ?? 0
    const lacked = stored < commitIndex ? state.committed[stored] : undefined
    if (lacked !== undefined && world.nowUs - lacked.atUs > state.patience.quorumUs)
      report.violate('readyVoters', id, voter, stored, commitIndex)
  }
}

/**
 * Checks that a leader was not deposed by a non-member. Skipped if a newer leader exists, or if the leader sent
 * TimeoutNow.
 */
export function checkDeposed(
  state: Truth,
  { id, disk, memory }: RunningServer,
  memo: ServerMemo,
  report: Report,
): void {
  const { termFrom, hasSentTimeoutNow } = memory
  if (disk.currentTerm === memo.term || state.ledTerm > memo.term || hasSentTimeoutNow) return
  state.deposal = { leader: id, term: memo.term, by: state.newestTerm.candidate! }
  if (termFrom !== null && !isMember(memo.configuration, termFrom))
    report.violate('steadyLeader', id, termFrom, disk.currentTerm)
}

/**
 * Checks that a leader moves to the final configuration once the joint configuration is committed. Only a leadership
 * transfer can delay that move, so there is no grace period.
 */
export function checkLeavesJoint(
  { id, disk, memory }: RunningServer,
  { configuration }: ServerMemo,
  report: Report,
): void {
  if (!isJoint(configuration) || memory.lastChangeIndex > configuration.index || memory.transfer !== null)
    return
  if (memory.commitIndex >= configuration.index && termAt(disk, memory.commitIndex) === disk.currentTerm)
    report.violate('leavesJoint', id, configuration.index)
}

export function watchTransfer(state: Truth, world: WorldView, { id, disk, memory }: RunningServer): void {
  const { transfer, matchIndex } = memory
  // If TimeoutNow was sent to a lagging target, keep `state.handover` unchanged until it has been checked, even if the
  // operator has since retried the transfer.
  if (transfer?.isSent !== true || state.handover?.isBehind === true) return
  const term: number = disk.currentTerm
  if (state.handover?.term !== term)
    state.handover = { from: id, to: transfer.target, term, sentUs: world.nowUs, isBehind: false }
  state.handover.isBehind = matchIndex[transfer.target]! < lastLogIndex(disk)
}

/**
 * Checks the outcome of the latest leadership transfer. It is not a violation if another server times out at the same
 * moment and wins the election.
 */
export function checkTransfer(state: Truth, world: WorldView, report: Report): void {
  if (state.handover === null) return
  const { from, to, term, sentUs, isBehind } = state.handover
  const isDecided = isBehind && state.ledTerm > term
  if (!isDecided && world.nowUs - sentUs < state.patience.progressUs) return
  state.handover = null
  if (world.faults.length > 0 || world.disturbedUs >= sentUs || whyMayStall(world.settings) !== null) return
  // Skip the check if the transfer target was removed from the voters, because the removal cancels the transfer.
  const sender = state.servers[world.nodes.findIndex(({ id }) => id === from)]!
  if (!isBehind && !isVoter(sender.configuration, to)) return
  const { disk } = nodeNamed(world, to, 'server')
  if (state.leaders[`t${term + 1}`] !== to && (isBehind || disk.currentTerm === term))
    report.violate('handsOver', from, to, term + 1)
}

/**
 * Checks that a cluster without a leader elects one in time. The check applies despite crashes, as long as the running
 * servers could elect a leader among themselves.
 */
export function checkElectsLeader(state: Truth, world: WorldView, report: Report): void {
  const vacantUs = world.nowUs - Math.max(state.reignUs, world.disturbedUs)
  if (vacantUs <= state.patience.electionUs || world.faults.some(({ command }) => command.kind !== 'crash'))
    return
  if (whyMayNotElect(withMaxLatency(world).settings) !== null) return
  const present = world.nodes.filter(isRunning).filter((node) => !isExcludedAfterDiskLoss(node))
  const electable = present.find((node) => {
    const { configuration, mayBeBacklogged } = state.servers[world.nodes.indexOf(node)]!
    if (mayBeBacklogged) return false
    const wouldVote = (id: string) => present.some((voter) => voter.id === id && !isAhead(voter, node))
    // Include voters of the previous configuration, because a voter that is being removed may be the only server that
    // can win.
    const before = configurationOf(node, world.nodes, configuration.index - 1)
    return (isVoter(configuration, node.id) || isVoter(before, node.id)) && isQuorum(configuration, wouldVote)
  })
  if (electable !== undefined) report.violate('leadsAgain', electable.id, Math.floor(vacantUs / 1000))
}

/** Whether the server is barred from participating because it lost its disk. Liveness checks ignore such servers. */
export function isExcludedAfterDiskLoss({ disk, plan }: ServerView): boolean {
  return isBarred(disk, { plan, broken: {} })
}

function isAhead({ disk: a }: ServerView, { disk: b }: ServerView): boolean {
  return (lastLogTerm(a) - lastLogTerm(b) || lastLogIndex(a) - lastLogIndex(b)) > 0
}
