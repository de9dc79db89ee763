// What scenarios of the store have in common: clusters with hosts or zones, orders, and claims.

import {
  type Intervention,
  MS,
  nodeNamed,
  numberedNodes,
  type Operation,
  type ScenarioNode,
  type ToldMoment,
  tell,
} from '../../../src/kit/index.ts'
import type { Seat } from '../protocol/directory.ts'
import { allKeys } from '../protocol/keys.ts'
import { type Layout, ownersOf, type View } from '../protocol/layout.ts'
import type { Story, StoryNote } from '../system.ts'

export interface Cluster {
  /** Members at the start: n1, n2 … */
  readonly nodes: number
  /** Nodes that are there and are no members: they are numbered on. */
  readonly spares?: number
  readonly clients: number
  /** What each node fails with, where that is more than itself: "a", "a", "b", "b" … */
  readonly domains?: readonly string[]
  /** What each node weighs, where that is not 1. */
  readonly weights?: Readonly<Record<string, number>>
}

/** Nodes that keep keys, the directory, and clients. */
export function topology(cluster: Cluster): ScenarioNode[] {
  return [...keepers(cluster, 'store'), directory(cluster), ...numberedNodes('c', cluster.clients, 'client')]
}

/** Caches, the directory, the database behind them, and clients. */
export function cacheTopology(cluster: Cluster): ScenarioNode[] {
  const database = { id: 'db', process: 'database' }
  return [
    ...keepers(cluster, 'cache'),
    directory(cluster),
    database,
    ...numberedNodes('c', cluster.clients, 'client'),
  ]
}

function keepers(cluster: Cluster, process: string): ScenarioNode[] {
  return seatsOf(cluster).map((seat) => ({ id: seat.id, process, written: writtenOf(seat) }))
}

/** Stories name their racks and hosts as options do: "a/rack 1/host 1". */
function writtenOf({ id, weight, domain, isSpare }: Seat): NonNullable<ScenarioNode['written']> {
  const [host, rack, region = null] = domain.split('/').reverse()
  const options = [isSpare && 'spare', weight !== 1 && `weight ${weight}`, rack, host !== id && host]
  return { region, options: options.filter((option) => typeof option === 'string') }
}

function seatsOf({ nodes, spares = 0, domains = [], weights = {} }: Cluster): readonly Seat[] {
  return Array.from({ length: nodes + spares }, (_, i): Seat => {
    const id = `n${i + 1}`
    return { id, weight: weights[id] ?? 1, domain: domains[i] ?? id, isSpare: i >= nodes }
  })
}

function directory(cluster: Cluster): ScenarioNode {
  return { id: 'dir', process: 'directory', disk: { seats: seatsOf(cluster), view: null } as never }
}

// Interventions.

export function join(id: string, atMs: number, node: string): Intervention {
  return tell(id, atMs, node, { name: 'join' })
}

export function leave(id: string, atMs: number, node: string): Intervention {
  return tell(id, atMs, node, { name: 'leave' })
}

export function loseDisk(id: string, atMs: number, node: string): Intervention {
  return { id, atUs: atMs * MS, do: { kind: 'crash', node, loseDisk: true } }
}

export function set(id: string, atMs: number, key: string, value: number | boolean | string): Intervention {
  return { id, atUs: atMs * MS, do: { kind: 'set', key, value } }
}

/** Everything takes the node longer, and whatever else comes waits. */
export function slow(id: string, atMs: number, node: string, eachMs: number): Intervention {
  return { id, atUs: atMs * MS, do: { kind: 'slow', node, serviceUs: eachMs * MS } }
}

/** Tells the directory: to remove a node, to split a range, to weigh a node otherwise. */
export function direct(
  id: string,
  atMs: number,
  name: string,
  more: Readonly<Record<string, string | number>>,
): Intervention {
  return tell(id, atMs, 'dir', { name, ...more })
}

// What stories are asked.

export function viewOf(story: Story): View {
  const { view } = nodeNamed(story, 'dir', 'directory').disk
  if (view === null) throw new Error('assertion failed: the directory has announced a view')
  return view
}

/** How long answered operations took that were begun in a stretch of time, µs. */
export function latencies(
  { history }: Story,
  fromMs: number,
  untilMs: number,
  isMeant: (operation: Operation) => boolean = () => true,
): readonly number[] {
  return history
    .filter(({ invokedUs }) => invokedUs >= fromMs * MS && invokedUs < untilMs * MS)
    .filter((operation) => operation.outcome === 'ok' && isMeant(operation))
    .map(({ invokedUs, completedUs }) => completedUs! - invokedUs)
}

const ANSWERS: ReadonlySet<string> = new Set(['hasIt', 'wroteIt', 'found', 'wrote', 'foundNothing'])

/** Of all that clients were answered in a stretch of time, or answered themselves, the share of the busiest node. */
export function busiestShare({ notes }: Story, fromMs: number, untilMs: number): number {
  const counts: Record<string, number> = {}
  const now = notes.filter(({ atUs }) => atUs >= fromMs * MS && atUs < untilMs * MS)
  for (const { node, code } of now) if (ANSWERS.has(code)) counts[node] = (counts[node] ?? 0) + 1
  const answers = Object.values(counts)
  const total = answers.reduce((sum, count) => sum + count, 0)
  return Math.max(0, ...answers) / (total + now.filter(({ code }) => code === 'remembers').length)
}

/** Of all keys, the share that the node is the first to keep. */
export function shareOf(layout: Layout, id: string): number {
  const keys = allKeys(layout.posts)
  return keys.filter((key) => ownersOf(layout, key)[0] === id).length / keys.length
}

/** Keys that get another owner by the next layout that is announced after then. */
export function newOwners(story: Story, fromMs: number): StoryNote<'changesHands'> | null {
  return story.first('changesHands', undefined, fromMs * MS)
}

/** A moment late in the run, if it is still going on then, with what fills the sentence. */
export function endingWith(story: Story, atMs: number, ...values: readonly number[]): ToldMoment | null {
  return values.every(Number.isFinite) ? { row: story.at(atMs * MS), params: values } : null
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}
