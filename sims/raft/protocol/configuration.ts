// Cluster membership and quorums (§6; dissertation §4.1). A configuration is a log entry, and takes effect on a server
// as soon as the entry is in that server's log, committed or not.

import type { NodeId, Plan } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, lastLogIndex } from './log.ts'
import type { Configuration, Disk, Members, RaftCtx, State } from './state.ts'

/**
 * The initial voters: those listed in the `founders` option if the cluster has spare servers, otherwise all servers.
 */
export function initialVotersOf(plan: Plan, servers: readonly NodeId[]): readonly NodeId[] {
  return Array.isArray(plan.founders)
    ? servers.filter((id) => (plan.founders as NodeId[]).includes(id))
    : servers
}

/**
 * Returns the latest configuration in the log up to index `upTo`. Falls back to the snapshot's configuration, and then
 * to the initial voters.
 */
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
  return configurationAt(disk, upTo, initialVotersOf(ctx.plan, ctx.group('server')))
}

/** Updates the active configuration after a log change. Truncating the log can restore an earlier configuration. */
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

/** The size of a majority of these voters; 0 if there are none. */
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

/**
 * Whether the servers that satisfy `has` form a quorum. Learners never count. §6: a joint configuration requires
 * "separate majorities from both the old and new configurations".
 */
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

/** The highest log index or heartbeat round that a quorum has reached. `own` is this server's value. */
export function reachedByQuorum(
  { voters, outgoing }: Members,
  others: Readonly<Record<NodeId, number>>,
  own: number,
  ctx: Pick<RaftCtx, 'id' | 'broken'>,
): number {
  const reached = reachedByMajority(voters, others, own, ctx)
  return outgoing.length === 0 ? reached : Math.min(reached, reachedByMajority(outgoing, others, own, ctx))
}

/** A scratch buffer, reused because the quorum is computed for most replies. It carries no state between calls. */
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

export function isQuorumAlone({ memory: { configuration: members } }: State, ctx: RaftCtx): boolean {
  return majorityOf(members.voters, ctx.broken) === 1 && isQuorum(members, (id) => id === ctx.id, ctx.broken)
}

/**
 * Whether this server may start an election. A voter that is being removed may still campaign until it knows that its
 * removal is committed, because that voter may be the only server that can win (dissertation §4.2.2).
 */
export function mayCampaign({ disk, memory }: State, ctx: RaftCtx): boolean {
  const { index } = memory.configuration
  if (isVoter(memory.configuration, ctx.id)) return true
  return index > memory.commitIndex && isVoter(ownConfigurationAt(disk, index - 1, ctx), ctx.id)
}

/**
 * Whether a server with a replaced disk is excluded from the protocol. Such a server has lost its votes and
 * acknowledged entries, so it must not participate under its old id. In a cluster without spare servers no other id is
 * available, so the server rejoins despite the risk.
 */
export function isBarred(disk: Disk, { plan, broken }: Pick<RaftCtx, 'plan' | 'broken'>): boolean {
  return disk.isReplacement === true && plan.founders !== undefined && broken.sameNameNewDisk !== true
}
