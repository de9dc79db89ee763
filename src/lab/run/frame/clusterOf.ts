// Builds the cluster picture for one moment: the system's node pictures with their faults, links, partitions, and
// messages that are in flight or were just lost.

import { durableCopy } from '../../../engine/disk.ts'
import { monotonicUs } from '../../../engine/node.ts'
import type { World } from '../../../engine/world.ts'
import { isUnstarted } from '../../../kit/account/reachability.ts'
import type { ActiveFault, Link, NodeView } from '../../../kit/engineTypes.ts'
import type { ClusterPicture, LinkPicture, NodePicture } from '../../../kit/pictures/picture.ts'
import type { PictureView, Sim } from '../../../kit/system/sim.ts'
import type { GaugeSamples } from '../timeline/gaugeSamples.ts'
import type { NarrationContext } from '../words/narrate.ts'
import { linkFaultLabel, nodeFaultBadge } from '../words/titles.ts'
import { inFlightPictures, recentlyLostPictures } from './flights.ts'
import { wallOf } from './walls.ts'

export type SimPicture = ReturnType<Sim['picture']>

/** Builds the view of the world from which a system draws its picture. */
export function pictureView(world: World, before: NodeView | null, samples?: GaugeSamples): PictureView {
  const lately = samples?.before(world.nowUs) ?? null
  return {
    lately,
    nowUs: world.nowUs,
    nodes: world.nodes.map((node) => pictureNode(world, node)),
    truth: world.truth,
    history: world.history,
    settings: world.settings,
    broken: world.broken,
    faults: world.faults,
    interventions: world.interventions,
    before,
    inFlight: world.inFlight(),
    durableDisk(id) {
      const { diskState, state } = world.nodes.find((node) => node.id === id)!
      return durableCopy(diskState, state.disk)
    },
  }
}

/** Returns one node's internal state, including its timers, clock and unsynced writes. */
export function pictureNode(world: World, node: NodeView): PictureView['nodes'][number] {
  const { id, process, up, paused, plan, disk, memory } = node
  const { writes, syncedLengths } = world.unsynced(id)
  const timers = Object.fromEntries(
    world.timersOf(id).map(({ name, setUs, dueUs }) => [name, { setUs, dueUs }]),
  )
  const { clock: state, diskState } = world.nodes.find((each) => each.id === id)!
  const localUs = monotonicUs(state, world.nowUs)
  const clock = { monotonicUs: localUs, wallUs: localUs + state.offsetUs }
  const durability = { unsyncedWrites: writes, isSyncing: diskState.syncing > 0, syncedLengths }
  return { id, process, up, paused, plan, disk, memory, ...durability, timers, clock }
}

const UNSTARTED = {
  status: 'up',
  role: 'not started',
  caption: 'not started',
  value: '',
  detail: null,
} as const

export function clusterOf(
  narrated: NarrationContext,
  world: World,
  view: PictureView,
  picture: SimPicture,
): ClusterPicture {
  const { sim } = narrated
  const nodes = view.nodes.map((node, index): NodePicture => {
    const drawn = picture.nodes[index]
    if (drawn === undefined)
      throw new Error(`assertion failed: ${sim.id} pictures every node, ${node.id} too`)
    return {
      ...drawn,
      id: node.id,
      status: statusOf(node),
      ...(isUnstarted(view, node) && UNSTARTED),
      badges: world.faults.flatMap(({ command }) =>
        'node' in command && command.node === node.id ? (nodeFaultBadge(command) ?? []) : [],
      ),
      unsyncedWrites: node.unsyncedWrites,
    }
  })
  const servers = serversOf(sim, world)
  const isClient = (node: string) => !servers.has(node)
  return {
    nodes,
    links: linksOf(nodes, isClient, world.faults),
    walls: world.faults.flatMap(({ id, command }) =>
      command.kind === 'cut' ? [wallOf(id, command, isClient)] : [],
    ),
    flights: [...inFlightPictures(narrated, world), ...recentlyLostPictures(narrated, world)],
  }
}

export function serversOf(sim: Sim, world: World): ReadonlySet<string> {
  return new Set(world.nodes.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id))
}

export function statusOf({
  up,
  paused,
}: {
  readonly up: boolean
  readonly paused: boolean
}): NodePicture['status'] {
  return !up ? 'crashed' : paused ? 'paused' : 'up'
}

/** Returns a link for every pair of nodes, except for pairs of two clients. */
function linksOf(
  nodes: readonly NodePicture[],
  isClient: (node: string) => boolean,
  faults: readonly ActiveFault[],
): LinkPicture[] {
  const cut = new Set(
    faults.flatMap(({ command }) => (command.kind === 'cut' ? command.links.map(arrow) : [])),
  )
  const links: LinkPicture[] = []
  nodes.forEach((a, i) => {
    for (const b of nodes.slice(i + 1)) {
      if (isClient(a.id) && isClient(b.id)) continue
      const [forth, back] = [cut.has(`${a.id}>${b.id}`), cut.has(`${b.id}>${a.id}`)]
      links.push({
        a: a.id,
        b: b.id,
        cut: forth && back ? 'both' : forth ? 'forth' : back ? 'back' : 'none',
        disturbed: disturbanceOf(a.id, b.id, faults),
      })
    }
  })
  return links
}

function disturbanceOf(a: string, b: string, faults: readonly ActiveFault[]): string | null {
  const words = faults.flatMap(({ command }) => {
    if (!('links' in command) || command.kind === 'cut') return []
    const isHere =
      command.links === 'all' || command.links.some(([x, y]) => (x === a && y === b) || (x === b && y === a))
    return isHere ? (linkFaultLabel(command) ?? []) : []
  })
  return words.length === 0 ? null : [...new Set(words)].join(', ')
}

function arrow([from, to]: Link): string {
  return `${from}>${to}`
}
