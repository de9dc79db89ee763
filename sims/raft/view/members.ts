// Membership and majority helpers for display. Each server uses its own configuration.

import type { NodeId } from '../../../src/kit/index.ts'
import { nodesRunning } from '../../../src/kit/index.ts'
import {
  configurationAt,
  initialVotersOf,
  isBarred,
  isJoint,
  isMember,
  isVoter,
  majorityOf,
} from '../protocol/configuration.ts'
import { lastLogIndex, lastLogTerm } from '../protocol/log.ts'
import { type Configuration, type Disk, isRunning, type Members } from '../protocol/state.ts'
import type { NodeView, PictureView, ServerView } from '../system.ts'

type Broken = PictureView['broken']

export function serversIn<Node extends NodeView>(nodes: readonly Node[]): (Node & { process: 'server' })[] {
  return nodesRunning(nodes, 'server')
}

/** The server's active configuration or, if the server is down, the configuration that it will restart with. */
export function configurationOf(
  { disk, memory, plan }: ServerView,
  servers: readonly ServerView[],
): Configuration {
  const ids = servers.map(({ id }) => id)
  return memory?.configuration ?? configurationAt(disk, lastLogIndex(disk), initialVotersOf(plan, ids))
}

/** The server with the most up-to-date log (§5.4.1), which has every entry that the latest leader has. */
export function latestLog<Server extends { readonly disk: Disk }>(servers: readonly Server[]): Server {
  const lead = (a: Disk, b: Disk) => lastLogTerm(a) - lastLogTerm(b) || lastLogIndex(a) - lastLogIndex(b)
  return servers.reduce((best, each) => (lead(each.disk, best.disk) > 0 ? each : best))
}

export function latestConfiguration(servers: readonly ServerView[]): Configuration {
  return configurationOf(latestLog(servers), servers)
}

/** Whether membership can change or has changed in this run. If not, the views omit configurations. */
export function hasDynamicMembership(servers: readonly ServerView[]): boolean {
  return servers.some(({ plan, memory }) => plan.founders !== undefined || (memory?.lastChangeIndex ?? 0) > 0)
}

export type MembershipStatus =
  'voter' | 'learner' | 'joining' | 'spare' | 'removed' | 'not a member' | 'barred'

/**
 * The server's membership status according to its own disk. If a new server is not yet listed in its own log, the
 * cluster's most up-to-date log is used instead. A snapshot does not record former members, so a removed server may be
 * reported as 'not a member'.
 */
export function membershipStatusOf(
  node: ServerView,
  servers: readonly ServerView[],
  broken: Broken,
): MembershipStatus {
  const { id, disk, plan } = node
  const own = configurationOf(node, servers)
  if (isBarred(disk, { plan, broken })) return 'barred'
  if (isMember(own, id)) return isVoter(own, id) ? 'voter' : 'learner'
  const latest = latestConfiguration(servers)
  if (isMember(latest, id)) return isVoter(latest, id) ? 'joining' : 'learner'
  if (own.index === 0) return 'spare'
  const wasMember =
    initialVotersOf(plan, [id]).length > 0 || isMember(configurationAt(disk, own.index - 1, []), id)
  return wasMember ? 'removed' : 'not a member'
}

/**
 * A set of voters from which a quorum needs a majority. A joint configuration has two such sets, the old and the new.
 */
export interface Half {
  readonly age: '' | 'new ' | 'old '
  readonly voters: readonly NodeId[]
  readonly needed: number
}

export function halvesOf(members: Members, broken: Broken): readonly Half[] {
  const half = (age: Half['age'], voters: readonly NodeId[]) => ({
    age,
    voters,
    needed: majorityOf(voters, broken),
  })
  return isJoint(members)
    ? [half('new ', members.voters), half('old ', members.outgoing)]
    : [half('', members.voters)]
}

/** Formats a quorum requirement, such as "2 of n1 n2 n3". */
export function halfText({ needed, voters }: Half): string {
  return `${needed} of ${voters.join(' ')}`
}

/** Formats a configuration's quorum and learners, such as "majority: 2 of n1 n4 n5 and 2 of n1 n2 n3; learners: n6". */
export function membersText(members: Members, broken: Broken): string {
  const learners = members.learners.length === 0 ? '' : `; learners: ${members.learners.join(' ')}`
  return `majority: ${halvesOf(members, broken).map(halfText).join(' and ')}${learners}`
}

export function isDiskFull({ disk, plan }: ServerView): boolean {
  return typeof plan.logLimit === 'number' && disk.log.length >= plan.logLimit
}

/** The running servers that consider themselves the leader, highest term first. */
export function leadersIn({ nodes }: { readonly nodes: readonly NodeView[] }): readonly ServerView[] {
  const leaders = nodes.filter(isRunning).filter(({ memory }) => memory.role === 'leader')
  return leaders.sort((a, b) => b.disk.currentTerm - a.disk.currentTerm)
}
