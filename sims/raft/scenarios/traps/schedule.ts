// Helpers for the fault schedules of scenarios that expose an implementation bug (traps). Times are in ms. Messages
// take 10 ms and syncs 1 ms, so the timing is the same with every seed: n1 is elected at 161 and sends heartbeats at
// 211, 261 and so on. Measured from the client's request, a write is stored after 21 ms, committed after 32 ms and
// acknowledged after 42 ms.

import { oneWay } from '../../../../src/kit/chaos/partitions.ts'
import {
  between,
  type Command,
  type Intervention,
  MS,
  type NodeId,
  type Order,
} from '../../../../src/kit/index.ts'

export const STEADY_NETWORK = { latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS }

/** Schedules a command. The intervention's id combines its name and time: "crash-300", "write-250". */
export function at(atMs: number, command: Command): Intervention {
  const name = command.kind === 'tell' ? command.order.name : command.kind
  return { id: `${name}-${atMs}`, atUs: atMs * MS, do: command }
}

export function during(fromMs: number, untilMs: number, command: Command): readonly Intervention[] {
  const fault = at(fromMs, command)
  return [fault, at(untilMs, { kind: 'heal', fault: fault.id })]
}

export const tell = (node: NodeId, order: Order): Command => ({ kind: 'tell', node, order })
export const crash = (node: NodeId): Command => ({ kind: 'crash', node })
export const restart = (node: NodeId): Command => ({ kind: 'restart', node })
export const timeout = (node: NodeId): Command => tell(node, { name: 'timeout' })
export const compact = (node: NodeId): Command => tell(node, { name: 'compact' })
export const read = (client: NodeId, to: NodeId): Command => tell(client, { name: 'read', key: 'x', to })
export const append = (value: number): Command => tell('c1', { name: 'append', key: 'list', value })

export function write(value: number, client: NodeId = 'c1', to: NodeId = 'n1'): Command {
  return tell(client, { name: 'write', key: 'x', value, to })
}

/** A command that makes a client send an admin request to n1. */
export function adminRequest(name: string, server: NodeId, client: NodeId = 'c1'): Command {
  return tell(client, { name, server, to: 'n1' })
}

export function cut(side: readonly NodeId[], others: readonly NodeId[]): Command {
  const name = `${side.join(', ')} apart from ${others.join(', ')}`
  return { kind: 'cut', name, links: between(side, others) }
}

export function cutOneWay(from: NodeId, to: NodeId): Command {
  return { kind: 'cut', name: `${to} does not hear ${from}`, links: oneWay([from], [to]) }
}
