// Builds a node's local view from its own history alone: its current state, and other nodes as of their last message to
// it. In-flight messages, partitions and other nodes' crashes are invisible; the node observes only silence.

import { PLAIN } from '../../../kit/pictures/drawNodes.ts'
import type { Heard, Knowing, KnownNode, OwnPast, SenderClaim } from '../../../kit/pictures/localView.ts'
import type { ClusterPicture, NodePicture } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { statusOf } from '../../run/frame/clusterOf.ts'
import { lanesKnown, trailsKnown } from './past.ts'
import type { Acquaintance, SeenPicture } from './picture.ts'
import { ownSentence } from './says.ts'

/** The parts of a system that a local view may use: text and appearance, but never the observer. */
export type Interpreter = Pick<
  Sim,
  'servers' | 'look' | 'describe' | 'arrival' | 'lane' | 'operation' | 'words' | 'landmarks'
> & { readonly knowing: Knowing | undefined }

export async function interpreterOf(sim: Sim): Promise<Interpreter> {
  return { ...sim, knowing: await sim.knowing?.() }
}

export function knownBy(past: OwnPast, sim: Interpreter): SeenPicture {
  const self = drawnSelf(past, sim)
  const own = past.operations.map((operation) => {
    const { id, client, invokedUs, completedUs, outcome } = operation
    return { id, client, invokedUs, completedUs, outcome, ...sim.operation(operation), broken: null }
  })
  return {
    node: past.self.id,
    caption: self.caption,
    says: ownSentence(past, sim),
    others: othersOf(past).map(({ id, heard }) => acquaintance(past, sim, id, heard)),
    frame: {
      cluster: clusterKnown(past, sim, self),
      table: past.self.up ? (sim.knowing?.table?.(past) ?? null) : null,
      charts: [],
      keys: [],
      operations: own.length > 0 ? own : (sim.knowing?.operations?.(past) ?? []),
      truth: [],
      lanes: lanesKnown(past, sim),
      holds: [],
      clocks: [],
      trails: trailsKnown(past, sim),
      clients: null,
      promises: [],
      metrics: [],
      changes: [],
    },
  }
}

function othersOf({ nodes, lastHeard, self }: OwnPast) {
  return nodes.flatMap(({ id, process }, i) =>
    id === self.id ? [] : [{ id, process, heard: lastHeard[i] ?? null }],
  )
}

function acquaintance(past: OwnPast, sim: Interpreter, node: string, heard: Heard | null): Acquaintance {
  if (heard === null) return { node, caption: null, line: null, agoUs: null }
  const { message, atUs } = heard
  return {
    node,
    caption: claimOf(sim, heard, past).caption,
    line: sim.describe(message),
    agoUs: past.nowUs - atUs,
  }
}

// Node and cluster pictures.

const UNKNOWN: KnownNode = { ...PLAIN, glyph: 'follower', letter: '?' }

function clusterKnown(past: OwnPast, sim: Interpreter, drawn: KnownNode): ClusterPicture {
  const { self, nodes, lastHeard } = past
  const isClient = (process: string) => !sim.servers.includes(process)
  const pictures = nodes.map(({ id, process }, i): NodePicture => {
    const rest = { id, badges: [], unsyncedWrites: 0 }
    if (id === self.id)
      return { ...drawn, ...rest, status: statusOf(self), unsyncedWrites: self.unsyncedWrites }
    return {
      ...drawnOther(past, sim, isClient(process), lastHeard[i] ?? null),
      ...rest,
      status: 'up',
      isHearsay: true,
    }
  })
  const links = nodes
    .filter(({ id, process }) => id !== self.id && !(isClient(process) && isClient(self.process)))
    .map(({ id }) => ({ a: self.id, b: id, cut: 'none' as const, disturbed: null }))
  return { nodes: pictures, links, walls: [], flights: [] }
}

function drawnSelf(past: OwnPast, sim: Interpreter): KnownNode {
  const { self } = past
  if (!self.up) return { ...UNKNOWN, letter: '', caption: 'crashed: it knows nothing' }
  const drawn = sim.knowing?.self?.(past)
  if (drawn !== undefined) return drawn
  const isClient = !sim.servers.includes(self.process)
  return {
    ...UNKNOWN,
    glyph: isClient ? 'client' : 'follower',
    letter: initial(self.process),
    caption: self.process,
  }
}

function drawnOther(past: OwnPast, sim: Interpreter, isClient: boolean, heard: Heard | null): KnownNode {
  const glyph = isClient ? 'client' : 'follower'
  if (heard === null) return { ...UNKNOWN, glyph, letter: isClient ? 'c' : '?', caption: 'not heard from' }
  const { lane: _, ...claim } = claimOf(sim, heard, past)
  const own = isClient ? ({ glyph, letter: 'c', hue: null } as const) : {}
  return { ...UNKNOWN, ...claim, ...own, detail: `heard ${milliseconds(past.nowUs - heard.atUs)} ms ago` }
}

/**
 * Infers the sender's state from a message. Falls back to the message's label if the system provides no interpretation.
 */
export function claimOf(
  sim: Interpreter,
  { message, from }: Pick<Heard, 'message' | 'from'>,
  past: OwnPast,
): SenderClaim {
  const claim = sim.knowing?.claim?.(message, from, past) ?? null
  if (claim !== null) return claim
  const { hue, label } = sim.look(message)
  return { glyph: 'follower', letter: '·', hue, caption: `said ${label}`, lane: 'follows' }
}

function initial(process: string): string {
  return process.charAt(0).toUpperCase()
}
