// Shared helpers for the transaction scenarios: topologies, initial rows, interventions and story queries.

import {
  type Intervention,
  type Json,
  labelNodes,
  MS,
  nodeNamed,
  numberedNodes,
  type Operation,
  type Row as RunRow,
  type ScenarioNode,
  STEADY_LATENCY,
  tell,
} from '../../../src/kit/index.ts'
import { type Disk, isSite, type Row } from '../protocol/state.ts'
import type { Beat, NoteCode, Story, StoryNote } from '../system.ts'

/** The shop's databases, in the sequence in which an order accesses them. */
export const SHOP = ['stock', 'card', 'courier'] as const

export type Rows = Readonly<Record<string, number>>

/** Coordinators, participants with their initial rows, and idle clients. */
export function topology(
  rows: Readonly<Record<string, Rows>>,
  clients: number,
  coordinators = 1,
): ScenarioNode[] {
  return [
    ...numberedNodes('k', coordinators, 'coordinator'),
    ...Object.keys(rows).map((id) => ({ id, process: 'participant', disk: diskWith(rows[id]!) })),
    ...numberedNodes('c', clients, 'client'),
  ]
}

export function diskWith(values: Rows): Json {
  const rows: Record<string, Row> = {}
  for (const key of Object.keys(values)) rows[key] = { value: values[key]!, by: '' }
  const disk: Disk = { rows, log: [], epoch: 0 }
  return disk as unknown as Json
}

/** The initial rows of the stock, card and courier databases. Each database also has one account, for transfers. */
export function shop(items: number): Readonly<Record<string, Rows>> {
  return {
    stock: { item: items, a1: 100 },
    card: { c1: 1_000, c2: 1_000, c3: 1_000, shop: 0, a2: 100 },
    courier: { slot: 50, a3: 100 },
  }
}

/**
 * The shop's topology with its databases relabeled, for lessons about transfers. The node ids cannot change, because
 * released runs refer to them.
 */
export function accountsTopology(noun: 'Bank' | 'DB', clients: number, coordinators: number): ScenarioNode[] {
  const labels: Record<string, string> = { stock: `${noun} A`, card: `${noun} B`, courier: `${noun} C` }
  return withLabels(topology(shop(5), clients, coordinators), labels)
}

/**
 * Labels the nodes. All the labels are also stored in every node's `plan`, so that a node's card can refer to other
 * nodes by the names shown on the stage.
 */
export function withLabels(
  nodes: readonly ScenarioNode[],
  labels: Readonly<Record<string, string>>,
): ScenarioNode[] {
  return labelNodes(nodes, labels).map((node) => ({ ...node, plan: { labels } }))
}

export const SHOP_LABELS = {
  k1: 'Checkout',
  stock: 'Stock',
  card: 'Payment',
  courier: 'Courier',
  psp: 'Bank',
  c1: 'Alice',
  c2: 'Bob',
}

/** The titles of the countdowns on cards. */
export const TIMERS = ['timeout', 'retry', 'resend']

/** Without jitter, a fault can be placed between two particular events on every seed. */
export const FIXED_DELAYS = { latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS, diskSyncUs: 8 * MS }

export function order(id: string, atMs: number, client: string): Intervention {
  return tell(id, atMs, client, { name: 'order' })
}

/** An intervention that drops, holds or delivers the nth in-flight message on a link. */
export function onMessage(
  id: string,
  atMs: number,
  act: 'drop' | 'hold' | 'deliver',
  from: string,
  to: string,
  nth = 0,
): Intervention {
  return { id, atUs: atMs * MS, do: { kind: 'message', act, message: { from, to, nth } } }
}

/** Timeouts long enough to outlast a crash and restart. */
export const LONG_TIMEOUTS = {
  ...STEADY_LATENCY,
  lockTimeoutUs: 2_000 * MS,
  voteTimeoutUs: 2_500 * MS,
  clientTimeoutUs: 1_500 * MS,
} as const

// Helpers that query a recorded run.

export function valueAt(story: Story, id: string, key: string): number | null {
  return nodeNamed(story, id, 'participant').memory?.rows[key]?.value ?? null
}

/** Finds the client request that the given intervention sends, or returns null if there is none. */
export function requestSentBy(story: Story, intervention: string): StoryNote<'asks'> | null {
  const row = story.intervention(intervention)
  return row === null ? null : story.first('asks', (note) => note.row === row)
}

export function isOf(tx: string) {
  return ({ fields }: { readonly fields: { readonly tx: string } }) => fields.tx === tx
}

/** Matches a saga step, such as "c1.2/1". */
export function isStep(name: string) {
  return ({ fields }: { readonly fields: { readonly name: string } }) => fields.name === name
}

export function hasFixedDelays({ settings }: Story): boolean {
  const keys = Object.keys(FIXED_DELAYS) as (keyof typeof FIXED_DELAYS)[]
  return keys.every((key) => settings[key] === FIXED_DELAYS[key])
}

type ParticipantStep = 'worked' | 'votesYes' | 'commits' | 'aborts'

/**
 * Returns the transaction's last note with this code, provided that there are exactly `sites` such notes. Otherwise
 * returns null.
 */
export function lastOf(
  story: Story,
  code: ParticipantStep,
  tx: string,
  sites: number,
): StoryNote<ParticipantStep> | null {
  return story.count(code, isOf(tx)) === sites ? story.last(code, isOf(tx)) : null
}

/** The moment just before the first yes vote arrives. */
export function votesInFlight(story: Story): RunRow | null {
  const heard = story.first('heardVote')
  return heard === null ? null : heard.row - 1
}

export function beatsOnlyIf(isSo: (story: Story) => boolean, beats: readonly Beat[]): Beat[] {
  return beats.map((beat) => ({ ...beat, at: (story) => (isSo(story) ? beat.at(story) : null) }))
}

export function firstAfter<Code extends NoteCode>(
  story: Story,
  id: string,
  code: Code,
  isIt: NoInfer<(note: StoryNote<Code>) => boolean> = () => true,
): StoryNote<Code> | null {
  const from = story.intervention(id) ?? Number.POSITIVE_INFINITY
  return story.first(code, (note) => note.row > from && isIt(note))
}

/** The value of `key` at the site just after trace row `row`. */
export function valueIn(story: Story, site: string, row: RunRow, key: string): number | null {
  return story.node(site, row, 'participant').memory?.rows[key]?.value ?? null
}

/** Whether every site is up and has no open task, so that nothing is locked or in doubt. */
export function isSettled(story: Story): boolean {
  return story.nodes
    .filter(isSite)
    .every(({ memory }) => memory !== null && Object.keys(memory.tasks).length === 0)
}

export function tookUs(one: Operation | null): number | null {
  return one === null || one.completedUs === null ? null : one.completedUs - one.invokedUs
}
