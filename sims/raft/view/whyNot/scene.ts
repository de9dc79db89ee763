// Shared input for Raft's "why not" explanations: the servers with their state, the leader, quorum tallies and the
// committed entries.

import { haltText, type NodeId } from '../../../../src/kit/index.ts'
import type { Truth } from '../../observer/truth.ts'
import { compactedIndex, termAt } from '../../protocol/log.ts'
import type { Configuration, Disk, Memory } from '../../protocol/state.ts'
import type { PictureView } from '../../system.ts'
import {
  configurationOf,
  type Half,
  halvesOf,
  isDiskFull,
  type MembershipStatus,
  membershipStatusOf,
  serversIn,
} from '../members.ts'

export interface Server {
  readonly id: NodeId
  readonly disk: Disk
  /** Null while the server is down. */
  readonly memory: Memory | null
  readonly configuration: Configuration
  readonly standing: MembershipStatus
  readonly isFull: boolean
  /** The index of the last durable entry. */
  readonly syncedIndex: number
  readonly unsyncedWrites: number
}

export type Leader = Server & { readonly memory: Memory }

export interface Scene {
  readonly view: PictureView
  readonly servers: readonly Server[]
  /** The leader with the highest term. A leader from an older term may not know yet that it was deposed. */
  readonly leader: Leader | null
  /** All entries that any server has ever committed. */
  readonly committed: Truth['committed']
}

export function sceneOf(view: PictureView): Scene {
  const servers = serversIn(view.nodes).map((node, _, all): Server => {
    const { id, disk, memory, syncedLengths, unsyncedWrites } = node
    return {
      id,
      disk,
      memory,
      unsyncedWrites,
      configuration: configurationOf(node, all),
      standing: membershipStatusOf(node, all, view.broken),
      isFull: isDiskFull(node),
      syncedIndex: compactedIndex(disk) + (syncedLengths.log ?? 0),
    }
  })
  const { truth } = view
  return {
    view,
    servers,
    leader: leaderOf(servers),
    committed: truth.committed,
  }
}

function leaderOf(servers: readonly Server[]): Leader | null {
  const leaders = servers.filter((each): each is Leader => each.memory?.role === 'leader')
  return leaders.reduce<Leader | null>(
    (best, each) => (best === null || each.disk.currentTerm > best.disk.currentTerm ? each : best),
    null,
  )
}

/**
 * The term of the server's entry at `index`. If the entry was compacted, returns the term of the committed entry at
 * that index.
 */
export function termOf({ committed }: Pick<Scene, 'committed'>, { disk }: Server, index: number): number {
  return termAt(disk, index) ?? committed[index - 1]?.entry.term ?? 0
}

export function hasEntry(
  scene: Pick<Scene, 'committed'>,
  server: Server,
  index: number,
  term: number,
): boolean {
  return termOf(scene, server, index) === term
}

export function serverOf({ servers }: Scene, id: NodeId): Server {
  return servers.find((server) => server.id === id)!
}

/** The reason why a server does not respond to any other server, or null if it is responsive. */
export function unresponsiveReason(scene: Scene, id: NodeId): string | null {
  return (
    haltText(scene.view, id) ??
    (serverOf(scene, id).standing === 'barred' ? 'lost its disk and cannot participate' : null)
  )
}

/**
 * The voters in one voter set (a joint configuration has two) that satisfy a condition. `holds` is true if they are a
 * majority of that set.
 */
export interface Tally extends Half {
  readonly ids: readonly NodeId[]
  readonly holds: boolean
  /** The count as text, such as "2 of 5 servers" or "1 of 3 old voters". */
  readonly of: string
}

/**
 * Counts the voters that satisfy `has`. Returns one tally, or two (old and new voters) if the server has a joint
 * configuration.
 */
export function talliesOf(
  { view, servers }: Scene,
  { configuration }: Server,
  has: (id: NodeId) => boolean,
): readonly Tally[] {
  return halvesOf(configuration, view.broken).map((half) => {
    const { age, voters, needed } = half
    const ids = servers.map(({ id }) => id).filter((id) => voters.includes(id) && has(id))
    const noun = age === '' && voters.length === servers.length ? 'servers' : `${age}voters`
    return { ...half, ids, holds: ids.length >= needed, of: `${ids.length} of ${voters.length} ${noun}` }
  })
}

/** The first tally that lacks a majority, or the first tally if all have one. */
export function limitingTally(tallies: readonly Tally[]): Tally {
  return tallies.find(({ holds }) => !holds) ?? tallies[0]!
}

/** Formats the quorum size, such as "3 are needed". */
export function neededText({ needed }: Half): string {
  return `${needed} ${needed === 1 ? 'is' : 'are'} needed`
}
