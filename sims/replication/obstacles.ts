// Names the fault that kept one node's messages from another, or that delayed them.

import {
  dropMinorDelays,
  estimateDelayUs,
  haltedStatusOf,
  hasLinkFault,
  isCut,
  isLossy,
  joinWithAnd,
  type NodeId,
} from '../../src/kit/index.ts'
import type { WorldView } from './system.ts'

type Faults = Pick<WorldView, 'faults'>
type Fault = Faults['faults'][number]

/** The rough cost of a resend, which makes loss comparable with a slowdown. */
const LOST_MESSAGE_US = 1_000_000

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

function delaysMessages(fault: Fault, from: NodeId, to: NodeId): boolean {
  const [{ command }, only] = [fault, { faults: [fault], settings: {} }]
  if (command.kind === 'slow' || command.kind === 'slowDisk') return [from, to].includes(command.node)
  return isLossy(only, from, to) || hasLinkFault(only, 'latency', from, to)
}

/** The faults that delay messages from one node to another, without those that a larger delay dwarfs. */
export function findMajorDelays({ faults }: Faults, from: NodeId, to: NodeId): readonly Fault[] {
  return dropMinorDelays(
    faults.filter((fault) => delaysMessages(fault, from, to)),
    ({ command }) =>
      command.kind === 'loss' ? command.probability * LOST_MESSAGE_US : estimateDelayUs(command),
  )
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
