// Names the fault that kept one node's messages from another, or that delayed them.

import { haltedStatusOf, isCut, isLossy, isSlow, type NodeId, slownessText } from '../../src/kit/index.ts'
import { hasSlowLink } from './replicas.ts'
import type { WorldView } from './system.ts'

type Faults = Pick<WorldView, 'faults'>

/** Returns a clause in the past tense, or null if no fault blocked the messages. */
export function describeBlock(then: Faults, from: NodeId, to: NodeId): string | null {
  for (const fault of then.faults) {
    const only = { faults: [fault] }
    if (isCut(only, from, to)) return `${to} was cut off from ${from}`
    const halted = [to, from].find((id) => haltedStatusOf(only, id) !== null)
    if (halted !== undefined) return `${halted} was ${haltedStatusOf(only, halted)}`
  }
  return null
}

/** Returns a clause in the given tense, or null if no fault delayed the messages. */
export function describeSlowness(
  { faults }: Faults,
  from: NodeId,
  to: NodeId,
  tense: 'present' | 'past' = 'past',
): string | null {
  const is = tense === 'past' ? 'was' : 'is'
  const network = { faults, settings: {} }
  if (hasSlowLink(network, from, to)) return `the link from ${from} to ${to} ${is} slow`
  const slow = [to, from].find((id) => slownessText(network, id) !== null)
  if (slow !== undefined) return isSlow(network, slow) ? `${slow} ${is} slow` : `${slow}’s disk ${is} slow`
  if (isLossy(network, from, to)) return `the network ${is} dropping messages`
  const isLagging = faults.some(({ command }) => command.kind === 'latency' && command.links === 'all')
  return isLagging ? `the network ${is} slow` : null
}

export function describeObstacle(then: Faults, from: NodeId, to: NodeId): string | null {
  return describeBlock(then, from, to) ?? describeSlowness(then, from, to)
}

/** Describes what hindered a message or its reply. A block in either direction outranks slowness. */
export function describeRoundTripObstacle(then: Faults, from: NodeId, to: NodeId): string | null {
  return (
    describeBlock(then, from, to) ??
    describeBlock(then, to, from) ??
    describeSlowness(then, from, to) ??
    describeSlowness(then, to, from)
  )
}
