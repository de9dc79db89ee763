// Who belongs to the cluster, and what a majority of it is (§6; dissertation §4.1). A configuration is an entry of the log,
// and is in force on a server as soon as that has it, committed or not.

import type { NodeId, Plan } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, lastLogIndex } from './log.ts'
import type { Configuration, Disk, Members, RaftCtx, State } from './state.ts'

/** The first voters. Where there are spare servers, every server has them as its option `founders`; otherwise all are. */
export function foundersOf(plan: Plan, servers: readonly NodeId[]): readonly NodeId[] {
  return Array.isArray(plan.founders)
    ? servers.filter((id) => (plan.founders as NodeId[]).includes(id))
    : servers
}

/** The latest one in the log up to an index, else that of the snapshot, else the founders. */
export function configurationAt(disk: Disk, upTo: number, founders: readonly NodeId[]): Configuration {
  for (let index = Math.min(upTo, lastLogIndex(disk)); index > compactedIndex(disk); index--) {
    const entry = entryAt(disk, index)
    if (entry.op === 'configure') return configuration(index, entry.value as Members)
  }
  const first = disk.snapshot?.configuration ?? { index: 0, voters: founders, outgoing: [], learners: [] }
  return configuration(first.index, first)
}

function configuration(index: number, members: Members): Configuration {
  return Object.freeze({ index, ...copyOfMembers(members) })
}

export function copyOfMembers({ voters, outgoing, learners }: Members): Members {
  return { voters: [...voters], outgoing: [...outgoing], learners: [...learners] }
}

export function ownConfigurationAt(disk: Disk, upTo: number, ctx: RaftCtx): Configuration {
  return configurationAt(disk, upTo, foundersOf(ctx.plan, ctx.group('server')))
}

/** After the log has changed: a truncated one brings the earlier configuration back. */
export function adoptConfiguration({ disk, memory }: State, ctx: RaftCtx): void {
  const latest = ownConfigurationAt(disk, lastLogIndex(disk), ctx)
  const next = ctx.broken.adoptsAtCommit === true ? ownConfigurationAt(disk, memory.commitIndex, ctx) : latest
  memory.lastChangeIndex = latest.index
  if (next.index === memory.configuration.index && isSameMembers(next, memory.configuration)) return
  const code = next.index < memory.configuration.index ? 'configurationReverted' : 'configurationAdopted'
  memory.configuration = next
  ctx.note(code, next.index, next.voters.join(', '), next.outgoing.join(', '), next.learners.join(', '))
}

export function isSameMembers(a: Members, b: Members): boolean {
  const isSame = (x: readonly NodeId[], y: readonly NodeId[]) =>
    x.length === y.length && x.every((id) => y.includes(id))
  return isSame(a.voters, b.voters) && isSame(a.outgoing, b.outgoing) && isSame(a.learners, b.learners)
}

export function isJoint({ outgoing }: Members): boolean {
  return outgoing.length > 0
}

export function isVoter({ voters, outgoing }: Members, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id)
}

export function isMember(members: Members, id: NodeId): boolean {
  return isVoter(members, id) || members.learners.includes(id)
}

/** Of these voters; none of none. */
export function majorityOf(voters: readonly NodeId[], broken: RaftCtx['broken'] = {}): number {
  if (voters.length === 0) return 0
  const needed = Math.floor(voters.length / 2) + 1
  return broken.quorumTooSmall === true ? Math.max(1, needed - 1) : needed
}

export function countOf(voters: readonly NodeId[], has: (id: NodeId) => boolean): number {
  let count = 0
  for (let i = 0; i < voters.length; i++) if (has(voters[i]!)) count++
  return count
}

/** §6: in a joint configuration, "separate majorities from both the old and new configurations". Learners count nowhere. */
export function isQuorum(
  { voters, outgoing }: Members,
  has: (id: NodeId) => boolean,
  broken: RaftCtx['broken'] = {},
): boolean {
  return (
    countOf(voters, has) >= majorityOf(voters, broken) &&
    countOf(outgoing, has) >= majorityOf(outgoing, broken)
  )
}

/** The highest number that a quorum has reached, this server with `own`: an index, or a heartbeat round. */
export function reachedByQuorum(
  { voters, outgoing }: Members,
  others: Readonly<Record<NodeId, number>>,
  own: number,
  ctx: Pick<RaftCtx, 'id' | 'broken'>,
): number {
  const reached = reachedByMajority(voters, others, own, ctx)
  return outgoing.length === 0 ? reached : Math.min(reached, reachedByMajority(outgoing, others, own, ctx))
}

/** Reused, since this is asked for most answers. It holds nothing between two calls. */
const descending: number[] = []

function reachedByMajority(
  voters: readonly NodeId[],
  others: Readonly<Record<NodeId, number>>,
  own: number,
  { id, broken }: Pick<RaftCtx, 'id' | 'broken'>,
): number {
  for (let i = 0; i < voters.length; i++) {
    const value = voters[i] === id ? own : (others[voters[i]!] ?? 0)
    let place = i
    for (; place > 0 && descending[place - 1]! < value; place--) descending[place] = descending[place - 1]!
    descending[place] = value
  }
  return descending[majorityOf(voters, broken) - 1]!
}

/** This server is a quorum all by itself. */
export function decidesAlone({ memory: { configuration: members } }: State, ctx: RaftCtx): boolean {
  return majorityOf(members.voters, ctx.broken) === 1 && isQuorum(members, (id) => id === ctx.id, ctx.broken)
}

/**
 * Dissertation §4.2.2: a voter that is being removed still starts elections until it knows that to be committed, for it may
 * be the only one that can win.
 */
export function mayStand({ disk, memory }: State, ctx: RaftCtx): boolean {
  const { index } = memory.configuration
  if (isVoter(memory.configuration, ctx.id)) return true
  return index > memory.commitIndex && isVoter(ownConfigurationAt(disk, index - 1, ctx), ctx.id)
}

/**
 * Its votes and acknowledgements were promises that stood on the old disk, so it takes no part under the old name. A cluster
 * without spare servers has no other name to give it: there it comes back, at that risk.
 */
export function isBarred(disk: Disk, { plan, broken }: Pick<RaftCtx, 'plan' | 'broken'>): boolean {
  return disk.isReplacement === true && plan.founders !== undefined && broken.sameNameNewDisk !== true
}
