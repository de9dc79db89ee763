// Derives the leadership periods of a run from node roles, crashes and partitions. In a majority-based system, a leader
// that cannot reach a majority does not count, even if it still considers itself the leader.

import type { ActiveFault, Intervention, NodeView } from '../../../kit/engineTypes.ts'
import { isDisconnected } from '../../../kit/explain/obstacles.ts'
import type { LanePicture } from '../../../kit/pictures/picture.ts'
import type { Electorate, Sim } from '../../../kit/system/sim.ts'
import type { Chronicle } from './chronicle.ts'
import { endedFaults } from './faultSpans.ts'

/** The period from one change of leader to the next. The last period is open-ended. */
export interface LeaderPeriod {
  readonly fromUs: number
  /** Null if there is no leader during this period. */
  readonly leader: string | null
}

/** Node roles and active partitions at one moment. */
interface ClusterState {
  readonly styles: Map<string, LanePicture['style']>
  readonly faults: Pick<ActiveFault, 'command'>[]
  /**
   * The voter sets in each server's configuration. To count as leader, a server needs a majority in every one of its
   * sets.
   */
  readonly groups: Map<string, readonly (readonly string[])[]>
}

interface Change {
  readonly atUs: number
  readonly make: (cluster: ClusterState) => void
}

/** Returns the leadership periods in order, starting at time 0. Null for a leaderless system. */
export function findLeaderPeriods(
  { leadership, servers: processes }: Pick<Sim, 'leadership' | 'servers'>,
  { lanes, notes }: Pick<Chronicle, 'lanes' | 'notes'>,
  interventions: readonly Intervention[],
  nodes: readonly NodeView[],
): readonly LeaderPeriod[] | null {
  if (leadership === undefined) return null
  const { electorate } = leadership
  const servers = nodes.filter(({ process }) => processes.includes(process)).map(({ id }) => id)
  const groups = new Map(nodes.map(({ id, plan }) => [id, [electorate?.first(plan, servers) ?? servers]]))
  const cluster: ClusterState = { styles: new Map(), faults: [], groups }
  const cuts = leadership.isByMajority ? cutChanges(interventions) : []
  const changes = [...laneChanges(lanes, new Set(servers)), ...cuts, ...groupChanges(notes, electorate)].sort(
    (a, b) => a.atUs - b.atUs,
  )
  const reigns: LeaderPeriod[] = [{ fromUs: 0, leader: null }]
  for (const [i, { atUs, make }] of changes.entries()) {
    make(cluster)
    if (changes[i + 1]?.atUs === atUs) continue
    const leaders = leadersIn(cluster).filter((id) => !leadership.isByMajority || hasMajority(id, cluster))
    const leader = leaders[0] ?? null
    if (leader !== reigns.at(-1)!.leader) reigns.push({ fromUs: atUs, leader })
  }
  return reigns
}

function laneChanges(lanes: Chronicle['lanes'], servers: ReadonlySet<string>): readonly Change[] {
  return lanes
    .filter(({ node }) => servers.has(node))
    .map(({ node, style, fromUs }) => ({ atUs: fromUs, make: ({ styles }) => styles.set(node, style) }))
}

function groupChanges(notes: Chronicle['notes'], electorate: Electorate | undefined): readonly Change[] {
  return notes.flatMap((note): Change[] => {
    const next = electorate?.after(note)
    return next ? [{ atUs: note.atUs, make: ({ groups }) => groups.set(note.node, next) }] : []
  })
}

function cutChanges(interventions: readonly Intervention[]): readonly Change[] {
  return endedFaults(interventions).flatMap(({ fault, end }) => {
    if (fault.do.kind !== 'cut') return []
    const cut = { command: fault.do }
    const begins: Change = { atUs: fault.atUs, make: ({ faults }) => faults.push(cut) }
    if (end === null) return [begins]
    return [begins, { atUs: end.atUs, make: ({ faults }) => faults.splice(faults.indexOf(cut), 1) }]
  })
}

function leadersIn({ styles }: ClusterState): readonly string[] {
  return [...styles].filter(([, style]) => style === 'leads').map(([node]) => node)
}

/**
 * True if the leader can reach a majority of each of its voter groups, counting itself. A node counts only if it is
 * running and reachable in both directions.
 */
function hasMajority(leader: string, { styles, faults, groups }: ClusterState): boolean {
  const goesOn = (id: string) =>
    styles.get(id) !== 'down' && styles.get(id) !== 'paused' && groups.get(id)?.length !== 0
  const isReached = (id: string) => id === leader || (goesOn(id) && !isDisconnected({ faults }, leader, id))
  return groups.get(leader)!.every((group) => 2 * group.filter(isReached).length > group.length)
}

export function leaderlessUs(reigns: readonly LeaderPeriod[], fromUs: number, untilUs: number): number {
  return reigns.reduce((sum, { fromUs: beginUs, leader }, i) => {
    const endUs = Math.min(reigns[i + 1]?.fromUs ?? untilUs, untilUs)
    return leader === null ? sum + Math.max(0, endUs - Math.max(beginUs, fromUs)) : sum
  }, 0)
}

export function leaderAt(reigns: readonly LeaderPeriod[], us: number): string | null {
  return reigns.findLast(({ fromUs }) => fromUs <= us)?.leader ?? null
}
