// Helpers for the load lessons, whose captions and claims use measurements between two times of a run.

import type { Intervention, NarratedMoment, Plan, Row, Scalar } from '../../../src/kit/index.ts'
import { asProcess } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { isServer } from '../model/roles.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import { busyUsAt } from '../model/servers/work.ts'
import { lengthOf } from '../model/structures/fifo.ts'
import type { LoadSystem, NodeView, ProcessName, Story } from '../system.ts'

/** The outcomes of the requests that ended in an interval. */
export interface RequestStats {
  readonly inTime: number
  readonly failed: number
  /** The success rate, from 0 to 1. */
  readonly share: number
  /** The mean latency, including failed requests. */
  readonly meanUs: number
}

/**
 * Measures the requests that ended in an interval. Returns null if no request ended, the load generator was down, or
 * the run ends before the interval does.
 */
export function requestStatsOf(story: Story, fromS: number, toS: number): RequestStats | null {
  const [from, to] = snapshotsAt(story, fromS, toS, (row) => nodeAt(story, 'users', row, 'users').memory)
  if (from === null || to === null) return null
  const inTime = to.inTime - from.inTime
  const failed = to.failed - from.failed
  const over = inTime + failed
  return over <= 0
    ? null
    : { inTime, failed, share: inTime / over, meanUs: (to.waitedUs - from.waitedUs) / over }
}

/** A server's activity in an interval. */
export interface ServerStats {
  readonly came: number
  readonly served: number
  readonly refused: number
  /** The utilization of the server's workers, from 0 to 1. */
  readonly busy: number
  /** The queue length at the end of the interval. */
  readonly waiting: number
}

export function serverStatsOf(story: Story, box: string, fromS: number, toS: number): ServerStats | null {
  const [from, to] = snapshotsAt(story, fromS, toS, (row) => serverAt(story, box, row))
  if (from === null || to === null || to.came < from.came) return null
  const busyUs = busyUsAt(to.workers, toS * S) - busyUsAt(from.workers, fromS * S)
  return {
    came: to.came - from.came,
    served: to.served - from.served,
    refused: to.refused - from.refused,
    busy: busyUs / ((toS - fromS) * S) / Math.max(1, to.workers.jobs.length),
    waiting: lengthOf(to.queue),
  }
}

function snapshotsAt<Memory>(
  story: Story,
  fromS: number,
  toS: number,
  at: (row: Row) => Memory | null,
): [Memory | null, Memory | null] {
  return story.endUs < toS * S ? [null, null] : [at(story.at(fromS * S)), at(story.at(toS * S))]
}

const nodeCache = new WeakMap<Story, Map<string, NodeView>>()

/**
 * A node's state after the given trace row. Results are cached, because most states are requested several times and
 * each lookup costs a replay.
 */
export function nodeAt<P extends ProcessName = ProcessName>(
  story: Story,
  id: string,
  row: Row,
  process?: P,
): NodeView & { readonly process: P } {
  const known = nodeCache.get(story) ?? new Map<string, NodeView>()
  nodeCache.set(story, known)
  const key = `${id} ${row}`
  const node = known.get(key) ?? story.node(id, row)
  known.set(key, node)
  return asProcess(node, process ?? (node.process as P))
}

/** The server's memory after the given row, or null while it is down. */
export function serverAt(story: Story, id: string, row: Row): ServiceMemory | null {
  const node = nodeAt(story, id, row)
  return isServer(node) ? node.memory : null
}

export function isMostlySuccessful(story: Story, fromS: number, toS: number, min = 0.9): boolean {
  const found = requestStatsOf(story, fromS, toS)
  return found !== null && found.share >= min
}

export function fewSucceed(story: Story, fromS: number, toS: number, max = 0.05): boolean {
  const found = requestStatsOf(story, fromS, toS)
  return found !== null && found.share <= max
}

// Helpers that locate a story's steps in the run.

export function captionMoment(
  row: Row | null,
  node: string,
  params: readonly Scalar[] | null,
): NarratedMoment | null {
  return row === null || params === null ? null : { row, node, params }
}

/** A node's plan after the given row. */
export function planAt<T>(story: Story, node: string, row: Row): T {
  return nodeAt(story, node, row).plan as unknown as T
}

// Interventions.

export function plan(
  id: string,
  atS: number,
  name: string,
  nodes: readonly string[],
  plan: Plan,
): Intervention {
  return { id, atUs: atS * S, do: { kind: 'plan', name, nodes, plan } }
}

export function degrade(id: string, atS: number, name: string, node: string, plan: Plan): Intervention {
  return { id, atUs: atS * S, do: { kind: 'degrade', name, node, plan } }
}

export function heal(id: string, atS: number, fault: string): Intervention {
  return { id, atUs: atS * S, do: { kind: 'heal', fault } }
}

export function enforceRule(rule: LoadSystem['rule'], atS = 0): Intervention {
  return { id: `${rule} in force`, atUs: atS * S, do: { kind: 'rule', rule, broken: false } }
}
