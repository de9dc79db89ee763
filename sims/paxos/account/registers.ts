// Describes what became of a write whose client gave up, and how a register came to have two chosen values.

import {
  type AccountView,
  formatThousands,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import type { System } from '../system.ts'

type View = AccountView<System>

const CONFLICT_TOPICS = ['agreement', 'conflicts', 'lostWrites']

const CONFLICT_CAUSES: Readonly<Record<string, string>> = {
  ignoresAccepted: 'A proposer ignored the accepted value that phase 1 reported, and proposed its own.',
  adoptsFirstReported: 'A proposer adopted the first reported value, not the one with the highest ballot.',
  ignoresPromise: 'An acceptor accepted an old ballot after it had promised a higher one.',
}

export function resolution(operation: Operation, view: View): string | null {
  const { key, value } = operation
  const chosen = view.truth.registers[key]?.chosen ?? []
  const chosenUs = view.truth.registers[key]?.chosenUs[chosen.indexOf(Number(value))]
  if (chosenUs !== undefined) {
    const when = chosenUs > operation.completedUs! ? 'after' : 'before'
    const time = `${formatThousands(Math.round(chosenUs / 1000))} ms`
    return `took effect: the acceptors chose ${key}=${value} at ${time}, ${when} ${operation.client} gave up`
  }
  if (chosen.length > 0) return `never took effect: ${key}=${chosen[0]} was chosen instead`
  return mayBeProposed(operation, view) ? null : 'never took effect: no acceptor or proposer had it'
}

/** True if the value is on a node or in a message, including one that may be queued at a paused or slow node. */
function mayBeProposed({ key, value }: Operation, view: View): boolean {
  return (
    view.faults.some(({ command }) => ['pause', 'slow', 'hold'].includes(command.kind)) ||
    view.inFlight?.().some(({ message }) => 'key' in message && message.key === key) === true ||
    nodesRunning(view.nodes, 'proposer').some(({ memory }) => memory !== null && key in memory.attempts) ||
    nodesRunning(view.nodes, 'acceptor').some(({ disk }) =>
      disk.log.some((record) => record.key === key && record.value === value),
    )
  )
}

export function explainHarm(topic: string, row: number, view: View): string | null {
  const key = CONFLICT_TOPICS.includes(topic) ? findConflictedKey(row, view) : undefined
  if (key === undefined) return null
  const { chosen } = view.truth.registers[key]!
  const [first, second] = chosen.map((value) => acceptorsOf(key, value, view)) as [NodeId[], NodeId[]]
  if (first.length === 0 || second.length === 0) return null
  const votes = `${listNodes(first)} accepted ${key}=${chosen[0]}, and ${listNodes(second)} accepted ${key}=${chosen[1]}.`
  const forgetful = first.filter((id) =>
    view.truth.forgotten[id]?.some((record) => record.key === key && record.value === chosen[0]),
  )
  if (forgetful.length > 0)
    return `${listNodes(forgetful)} had accepted ${key}=${chosen[0]} but lost that record in a crash, so the next proposer was free to propose ${key}=${chosen[1]}.`
  if (!first.some((id) => second.includes(id))) return `${votes} The quorums did not overlap.`
  const cause = explainDisabledRule(view)
  return cause === undefined ? votes : `${votes} ${cause}`
}

/** Explains a conflict that only one disabled rule can have caused. */
function explainDisabledRule({ truth, broken = {} }: View): string | undefined {
  const rules = Object.entries(broken).flatMap(([rule, isDisabled]) => (isDisabled ? [rule] : []))
  return truth.hasLostState ? undefined : CONFLICT_CAUSES[rules.join()]
}

function findConflictedKey(row: number, { truth, history }: View): string | undefined {
  const keys = truth.keys.filter((key) => truth.registers[key]!.chosen.length > 1)
  const lost = truth.wrong.find(({ incident }) => incident.row === row)
  if (lost !== undefined) return keys.find((key) => key === history[lost.operation]!.key)
  return keys.length === 1 ? keys[0] : undefined
}

function acceptorsOf(key: string, value: number, { truth }: View): NodeId[] {
  const votes = Object.entries(truth.registers[key]!.votes)
  return [...new Set(votes.flatMap(([proposal, ids]) => (proposal.endsWith(`:${value}`) ? ids : [])))].sort()
}
