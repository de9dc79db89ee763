// The guarantees of every program: it runs without errors and within limits, and its nodes agree where it says they do.

import { CODE_ERROR } from '../../../src/kit/code/program.ts'
import { defineGuarantees, MS, type Report, type WorldView } from '../../../src/kit/index.ts'
import type { NodeMemory } from '../protocol/node.ts'

export interface ProgramTruth {
  /** By quoted name, the first node to call `agree` and its value. */
  readonly agreed: Record<string, readonly [node: string, json: string]>
}

export const PROGRAM_GUARANTEES = defineGuarantees([
  {
    id: CODE_ERROR,
    title: 'The code runs without errors',
    formal: 'No exceptions',
    paper: '',
    fields: ['message', 'line'],
    broken: '{message}',
  },
  {
    id: 'agreement',
    title: 'Nodes agree on each name passed to agree()',
    formal: 'Agreement',
    paper: '',
    fields: ['name', 'first', 'second'],
    broken: 'Nodes disagree on {name}: {first}, but {second}',
  },
])

/** A run may send this many messages, and this many more per node and simulated millisecond. */
const MESSAGE_BUDGET = { burst: 10_000, perMs: 1 }
const MAX_VALUE_LENGTH = 80

export function checkProgram(
  { agreed }: ProgramTruth,
  world: WorldView,
  index: number,
  report: Report,
): void {
  const { id, process, memory } = world.nodes[index]!
  // An error at boot waits for the last node, because those that have not booted would look crashed.
  if (world.nowUs > 0 || index === world.nodes.length - 1) reportError(world, report)
  if (process !== 'node' || memory === null) return
  const { runtime } = memory as NodeMemory
  if (isFlooded(world, runtime.inbox.length))
    return report.violate(CODE_ERROR, describeFlood(id, runtime.calls), 0)
  for (const [name, json] of runtime.agreed) {
    agreed[`“${name}”`] ??= Object.freeze([id, json] as const)
    const first = agreed[`“${name}”`]!
    if (first[1] !== json) report.violate('agreement', `“${name}”`, quote(...first), quote(id, json))
  }
}

function reportError({ nodes, nowUs }: WorldView, report: Report): void {
  const failed = nodes.find(({ memory }) => memory?.runtime?.error)
  if (failed === undefined) return
  const { message, line, method } = (failed.memory as NodeMemory).runtime.error!
  const place = nowUs === 0 && failed === nodes[0] ? '' : `${method} on ${failed.id}`
  const where = line > 0 ? `Line ${line}${place && `, during ${place}`}: ` : place && `During ${place}: `
  report.violate(CODE_ERROR, where + message.replace(/\.$/, ''), line)
}

const quote = (node: string, json: string): string => `${node} said ${json.slice(0, MAX_VALUE_LENGTH)}`

function isFlooded({ row, messages = 0, nowUs, nodes }: WorldView, waiting: number): boolean {
  return (
    Math.max(row, messages) + waiting >
    MESSAGE_BUDGET.burst + (MESSAGE_BUDGET.perMs * nodes.length * nowUs) / MS
  )
}

function describeFlood(id: string, calls: Readonly<Record<string, number>>): string {
  const [method] = Object.entries(calls).reduce((a, b) => (b[1] > a[1] ? b : a))
  return `Too many messages: ${method} on ${id} keeps running. Check for a very short timer (delays are in milliseconds), a value that is forwarded every time, or an answer to an acknowledgement`
}
