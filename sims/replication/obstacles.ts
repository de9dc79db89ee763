// Names the fault that kept one node's messages from another, or that delayed them.

import {
  haltedStatusOf,
  hasLinkFault,
  isCut,
  isLossy,
  joinWithAnd,
  meanLatencyUs,
  type NodeId,
} from '../../src/kit/index.ts'
import type { WorldView } from './system.ts'

type Faults = Pick<WorldView, 'faults'>
type Fault = Faults['faults'][number]

/** Rough costs that make faults of different kinds comparable. */
const EVENTS_PER_EXCHANGE = 4
const LOST_MESSAGE_US = 1_000_000
/** A delay this many times smaller than another is not worth naming. */
const MINOR_DELAY_RATIO = 3

/** Returns a clause in the past tense, or null if no fault blocked the messages. */
export function describeBlock(then: Faults, from: NodeId, to: NodeId): string | null {
  for (const fault of then.faults) {
    const only = { faults: [fault] }
    if (isCut(only, from, to)) return `${to} was cut off from ${from}`
    const { command } = fault
    if (command.kind === 'hold' && command.links.some(([a, b]) => a === from && b === to))
      return `messages from ${from} to ${to} were held on the link`
    const halted = [to, from].find((id) => haltedStatusOf(only, id) !== null)
    if (halted !== undefined) return `${halted} was ${haltedStatusOf(only, halted)}`
  }
  return null
}

/** Null if the fault does not delay these messages. */
function estimateDelayUs(fault: Fault, from: NodeId, to: NodeId): number | null {
  const [{ command }, only] = [fault, { faults: [fault], settings: {} }]
  if ('node' in command && command.node !== from && command.node !== to) return null
  if (command.kind === 'slow') return EVENTS_PER_EXCHANGE * command.serviceUs
  if (command.kind === 'slowDisk') return command.syncUs
  if (command.kind === 'loss' && isLossy(only, from, to)) return command.probability * LOST_MESSAGE_US
  return hasLinkFault(only, 'latency', from, to) ? 2 * meanLatencyUs(only, from, to) : null
}

/** The faults that delay messages from one node to another, without those that a larger delay dwarfs. */
export function findMajorDelays({ faults }: Faults, from: NodeId, to: NodeId): readonly Fault[] {
  const delaysUs = faults.map((fault) => estimateDelayUs(fault, from, to) ?? -1)
  return faults.filter((_, i) => MINOR_DELAY_RATIO * delaysUs[i]! >= Math.max(0, ...delaysUs))
}

/** Returns a clause in the given tense, or null if no fault delayed the messages. */
export function describeSlowness(
  then: Faults,
  from: NodeId,
  to: NodeId,
  tense: 'present' | 'past' = 'past',
): string | null {
  const is = tense === 'past' ? 'was' : 'is'
  const clauses = findMajorDelays(then, from, to).map(({ command }) => {
    if ('node' in command) return `${command.node}${command.kind === 'slow' ? '' : '’s disk'} ${is} slow`
    if (command.kind !== 'latency') return `the network ${is} dropping messages`
    return `the ${command.links === 'all' ? 'network' : `link from ${from} to ${to}`} ${is} slow`
  })
  return joinWithAnd([...new Set(clauses)]) || null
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
