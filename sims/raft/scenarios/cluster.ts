// What scenarios of Raft have in common: clusters, logs written as their terms, and the usual beginning.

import {
  type Intervention,
  type Json,
  numberedNodes,
  type Row,
  type ScenarioNode,
  tell,
} from '../../../src/kit/index.ts'
import { isRunning } from '../protocol/state.ts'
import type { Claim, NodeView, RaftSystem, ServerView, Story } from '../system.ts'

export function servers(count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`)
}

/** Empty servers and idle clients. */
export function topology(serverCount: number, clientCount: number): ScenarioNode[] {
  return [...numberedNodes('n', serverCount, 'server'), ...numberedNodes('c', clientCount, 'client')]
}

/** The same with more servers, which run but are no members yet. */
export function withSpares(founderCount: number, spareCount: number, clientCount: number): ScenarioNode[] {
  const plan = { founders: servers(founderCount) }
  return topology(founderCount + spareCount, clientCount).map((node) =>
    node.process === 'server'
      ? { ...node, plan, written: { options: plan.founders.includes(node.id) ? [] : ['spare'] } }
      : node,
  )
}

/** An entry from before the story began, by a client that is long gone. */
export function entry(term: number, key: string, value: Json, sequenceNum: number): Json {
  return { term, op: 'write', key, value, expect: null, clientId: 'c0', sequenceNum }
}

/** A disk whose log has entries of these terms. Entries of the same index and term are the same entry. */
export function diskWith(
  currentTerm: number,
  terms: readonly number[],
  votedFor: string | null = null,
): Json {
  return {
    currentTerm,
    votedFor,
    log: terms.map((term, i) => entry(term, 'x', 10 * (i + 1) + term, 100 * (i + 1) + term)),
  }
}

/** Nobody else times out before 150 ms, so n1 leads, in every seed. */
export const n1Stands: Intervention = timeout('n1-stands', 20, 'n1')

export function timeout(id: string, atMs: number, node: string): Intervention {
  return tell(id, atMs, node, { name: 'timeout' })
}

/** Terms of the entries of a node's log. */
export function termsOf(node: ServerView): readonly number[] {
  return node.disk.log.map((one) => one.term)
}

export function isServer(node: NodeView): node is ServerView {
  return node.process === 'server'
}

/** Unlike the kit’s `breaks`, the text is the whole caption. */
export function violates(invariant: keyof RaftSystem['guarantees'], text: string): Claim {
  return {
    text,
    holds: (story: Story) => story.violations.some((violation) => violation.invariant === invariant),
  }
}

export function leads(node: NodeView): boolean {
  return isRunning(node) && node.memory.role === 'leader'
}

/** An intervention on a server that leads just then; null if it does not lead in this run. */
export function onLeader(story: Story, intervention: string, server: string): Row | null {
  const row = story.intervention(intervention)
  return row !== null && leads(story.node(server, row - 1)) ? row : null
}

/** Does its log hold this write of a client? */
export function stores({ disk }: ServerView, key: string, value: Json): boolean {
  return disk.log.some((one) => one.key === key && one.value === value)
}

/** Does the server know that this write is committed? */
export function isCommitted({ disk, memory }: ServerView, key: string, value: Json): boolean {
  const log = disk.log.slice(0, memory?.commitIndex ?? 0)
  return log.some((one) => one.key === key && one.value === value)
}
