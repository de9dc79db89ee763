// What every answer of Raft starts from: the servers with their states, who leads, how many are needed, and what has
// ever been committed.

import { haltOf, type NodeId } from '../../../../src/kit/index.ts'
import type { Truth } from '../../observer/truth.ts'
import { compactedIndex, termAt } from '../../protocol/log.ts'
import type { Configuration, Disk, Memory } from '../../protocol/state.ts'
import type { PictureView } from '../../system.ts'
import {
  configurationOf,
  type Half,
  halvesOf,
  isDiskFull,
  type Standing,
  serversIn,
  standingOf,
} from '../members.ts'

export interface Server {
  readonly id: NodeId
  readonly disk: Disk
  /** null while it is down. */
  readonly memory: Memory | null
  readonly configuration: Configuration
  readonly standing: Standing
  readonly isFull: boolean
  /** The last entry that a crash would leave. */
  readonly syncedIndex: number
  readonly unsyncedWrites: number
}

export type Leader = Server & { readonly memory: Memory }

export interface Scene {
  readonly view: PictureView
  readonly servers: readonly Server[]
  /** The one of the highest term; an older one may not know yet that it was deposed. */
  readonly leader: Leader | null
  /** Entries that some server ever committed. */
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
      standing: standingOf(node, all, view.broken),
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

/** What a snapshot covers is the committed entry. */
export function termOf({ committed }: Pick<Scene, 'committed'>, { disk }: Server, index: number): number {
  return termAt(disk, index) ?? committed[index - 1]?.entry.term ?? 0
}

/** An entry is known by its index and its term. */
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

/** Why a server answers no other; null if it does. */
export function stoppedBy(scene: Scene, id: NodeId): string | null {
  return (
    haltOf(scene.view, id) ??
    (serverOf(scene, id).standing === 'barred' ? 'lost its disk and cannot participate' : null)
  )
}

/** Those of one half of a configuration of whom something is true. */
export interface Tally extends Half {
  readonly ids: readonly NodeId[]
  readonly holds: boolean
  /** "2 of 5 servers", "1 of 3 old voters" */
  readonly of: string
}

/** By the configuration of this server. */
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

/** The half that lacks its majority; the first if none does. */
export function lacking(tallies: readonly Tally[]): Tally {
  return tallies.find(({ holds }) => !holds) ?? tallies[0]!
}

/** "3 are needed" */
export function needs({ needed }: Half): string {
  return `${needed} ${needed === 1 ? 'is' : 'are'} needed`
}
