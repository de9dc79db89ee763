// What scenarios of the store have in common: nodes and clients, orders, and claims about promises.

import {
  type Command,
  type Intervention,
  isWaiting,
  type Json,
  MS,
  nodeNamed,
  numberedNodes,
  type Operation,
  type Row,
  type ScenarioNode,
} from '../../../src/kit/index.ts'
import { preferenceList } from '../protocol/ring.ts'
import { resultOf, type Version } from '../protocol/versions.ts'
import type { NoteCode, Story, StoryNote } from '../system.ts'

/** Empty nodes and idle clients. */
export function topology(nodes: number, clients: number): ScenarioNode[] {
  return stocked(nodes, clients, {})
}

/** Nodes whose three copies of these keys are the same from the beginning, and idle clients. */
export function stocked(
  nodes: number,
  clients: number,
  values: Readonly<Record<string, Json>>,
): ScenarioNode[] {
  const ring = Array.from({ length: nodes }, (_, i) => `n${i + 1}`)
  const version = (value: Json, n: number): Version => ({ value, writer: 'c0', n, stamp: 1, seen: { c0: n } })
  const dataOf = (node: string) =>
    Object.fromEntries(
      Object.entries(values)
        .map(([key, value], i) => [key, [version(value, i + 1)]] as const)
        .filter(([key]) => preferenceList(ring, key, 3).includes(node)),
    )
  return [
    ...ring.map((id) => ({
      id,
      process: 'replica',
      disk: { data: dataOf(id), hints: [] } as unknown as Json,
    })),
    ...numberedNodes('c', clients, 'client'),
  ]
}

export function at(id: string, atMs: number, command: Command): Intervention {
  return { id, atUs: atMs * MS, do: command }
}

/** What a node has under a key, as a reader would be told: null for nothing. */
export function copyAt(story: Story, id: string, key: string): Json {
  const { disk } = nodeNamed(story, id, 'replica')
  return resultOf(disk.data[key] ?? [], 'siblings')
}

/** The nth time that something was noted at a node, from 0. */
export function noted<Code extends NoteCode>(
  story: Story,
  code: Code,
  node: string,
  fromUs = 0,
  where: (note: StoryNote<Code>) => boolean = () => true,
): StoryNote<Code> | null {
  return story.first(code, (note) => note.node === node && where(note), fromUs)
}

/** What a node has under a key just after the event. */
export function copyIn(story: Story, id: string, row: Row, key: string): Json {
  const { disk } = story.node(id, row, 'replica')
  return resultOf(disk.data[key] ?? [], 'siblings')
}

/** Does this client still wait for an answer just after the event? */
export function isAsking(story: Story, client: string, row: Row): boolean {
  return story.history.some((one) => one.client === client && isWaiting(one, row))
}

/** On how many nodes a key has this value just after the event; hints do not count. */
export function copiesOf(story: Story, row: Row, key: string, value: Json): number {
  const nodes = story.nodes.filter((node) => node.process === 'replica')
  return nodes.filter(({ id }) => JSON.stringify(copyIn(story, id, row, key)) === JSON.stringify(value))
    .length
}

/** The usual store: three home replicas for each key, of which two are read and two written. */
export function isTwoOfThree({ settings }: Story): boolean {
  return settings.n === 3 && settings.r === 2 && settings.w === 2
}

export function tookUs(asked: Operation | null): number | null {
  return asked === null || asked.completedUs === null ? null : asked.completedUs - asked.invokedUs
}

/** The first such note after another; null if there was no other. */
export function noteAfter<Code extends NoteCode>(
  story: Story,
  earlier: StoryNote | null,
  code: Code,
  where: (note: StoryNote<Code>) => boolean = () => true,
): StoryNote<Code> | null {
  if (earlier === null) return null
  return story.first(code, (note) => note.row > earlier.row && where(note), earlier.atUs)
}
