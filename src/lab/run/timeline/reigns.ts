// Who led when, read off the run: who took itself for the leader, who was down, and what was cut. Where it takes a majority
// to lead, a leader that is cut off from it leads nobody, whatever it believes.

import type { ActiveFault, Intervention, NodeView } from '../../../kit/engineTypes.ts'
import { isApart } from '../../../kit/explain/obstacles.ts'
import type { LanePicture } from '../../../kit/pictures/picture.ts'
import type { Electorate, Sim } from '../../../kit/system/sim.ts'
import type { Chronicle } from './chronicle.ts'
import { endedFaults } from './faultSpans.ts'

/** From one change of leader to the next; the last one lasts. */
export interface Reign {
  readonly fromUs: number
  /** null while there is none. */
  readonly leader: string | null
}

/** Who is what, and what is cut, at one moment. */
interface ClusterState {
  readonly styles: Map<string, LanePicture['style']>
  readonly faults: Pick<ActiveFault, 'command'>[]
  /** By server, the groups of which it needs a majority each. */
  readonly groups: Map<string, readonly (readonly string[])[]>
}

interface Change {
  readonly atUs: number
  readonly make: (cluster: ClusterState) => void
}

/** In order, the first from the start; null for systems in which nobody ever leads. */
export function reignsIn(
  { leadership, servers: processes }: Pick<Sim, 'leadership' | 'servers'>,
  { lanes, notes }: Pick<Chronicle, 'lanes' | 'notes'>,
  interventions: readonly Intervention[],
  nodes: readonly NodeView[],
): readonly Reign[] | null {
  if (leadership === undefined) return null
  const { electorate } = leadership
  const servers = nodes.filter(({ process }) => processes.includes(process)).map(({ id }) => id)
  const groups = new Map(nodes.map(({ id, plan }) => [id, [electorate?.first(plan, servers) ?? servers]]))
  const cluster: ClusterState = { styles: new Map(), faults: [], groups }
  const cuts = leadership.isByMajority ? cutChanges(interventions) : []
  const changes = [...laneChanges(lanes, new Set(servers)), ...cuts, ...groupChanges(notes, electorate)].sort(
    (a, b) => a.atUs - b.atUs,
  )
  const reigns: Reign[] = [{ fromUs: 0, leader: null }]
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

/** It hears, and is heard by, so many that go on that with itself they are most of each of its groups. */
function hasMajority(leader: string, { styles, faults, groups }: ClusterState): boolean {
  const goesOn = (id: string) =>
    styles.get(id) !== 'down' && styles.get(id) !== 'paused' && groups.get(id)?.length !== 0
  const isReached = (id: string) => id === leader || (goesOn(id) && !isApart({ faults }, leader, id))
  return groups.get(leader)!.every((group) => 2 * group.filter(isReached).length > group.length)
}

/** How much of a stretch of time had no leader. */
export function leaderlessUs(reigns: readonly Reign[], fromUs: number, untilUs: number): number {
  return reigns.reduce((sum, { fromUs: beginUs, leader }, i) => {
    const endUs = Math.min(reigns[i + 1]?.fromUs ?? untilUs, untilUs)
    return leader === null ? sum + Math.max(0, endUs - Math.max(beginUs, fromUs)) : sum
  }, 0)
}

export function leaderAt(reigns: readonly Reign[], us: number): string | null {
  return reigns.findLast(({ fromUs }) => fromUs <= us)?.leader ?? null
}
