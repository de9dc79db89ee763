// Describes what became of a write whose client gave up, and how conflicts and stale reads came about.

import {
  type AccountEvent,
  type AccountView,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  hasDiskWipe,
  listNodes,
  mayStillArrive,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import type { LogRecord, System } from '../system.ts'

type View = AccountView<System>

const CONFLICT_TOPICS = ['agreement', 'conflicts', 'lostWrites']
const READ_TOPICS = ['freshReads', 'staleReads']

const CONFLICT_CAUSES: Readonly<Record<string, string>> = {
  ignoresAccepted: 'A proposer ignored the accepted value that phase 1 reported, and proposed its own.',
  adoptsFirstReported: 'A proposer adopted the first reported value, not the one with the highest ballot.',
  ignoresPromise: 'An acceptor accepted an old ballot after it had promised a higher one.',
  sharesBallots: 'Two proposers used the same ballot number for different values.',
}

/** Reports a value that is chosen while its proposer cannot learn of it. */
export function describeUnnoticedChoice(
  { key, value }: System['notes']['truth']['fields'],
  _: NodeId,
  view: View,
): AccountEvent | null {
  const proposals = Object.entries(view.truth.registers[key]!.votes).filter(([each]) =>
    each.endsWith(`:${value}`),
  )
  const [first] = proposals.sort(([, a], [, b]) => b.length - a.length)
  if (first === undefined || view.broken?.sharesBallots) return null
  const proposers = nodesRunning(view.nodes, 'proposer')
  const { id } = proposers[(Number.parseInt(first[0], 10) - 1) % proposers.length]!
  const status = haltedStatusOf(view, id)
  return (
    status && {
      topic: `chosen without ${id}`,
      text: `${key}=${value} was chosen when ${listNodes([...first[1]].sort())} accepted it, but ${id} was ${status} and could not tell the client`,
    }
  )
}

export function fate({ f, key, value }: Operation, { truth }: View): string | null {
  const register = truth.registers[key]
  return f === 'write' && register !== undefined && register.chosen[0] === value
    ? `it succeeded, and the value was chosen at ${milliseconds(register.chosenUs[0]!)} ms`
    : null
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
  return mayBeProposed(operation, view)
    ? null
    : 'never took effect: no acceptor held it, and no proposer was still proposing it'
}

/** True if the value is on a node or in a message, including one that may be queued at a paused or slow node. */
function mayBeProposed({ key, value }: Operation, view: View): boolean {
  return (
    mayStillArrive(view, (message) => 'key' in message && message.key === key) ||
    nodesRunning(view.nodes, 'proposer').some(({ memory }) => memory !== null && key in memory.attempts) ||
    nodesRunning(view.nodes, 'acceptor').some(({ disk }) =>
      disk.log.some((record) => record.key === key && record.value === value),
    )
  )
}

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (READ_TOPICS.includes(topic)) return explainRead(row, view)
  const key = CONFLICT_TOPICS.includes(topic) ? findConflictedKey(topic, row, view) : undefined
  if (key === undefined) return null
  const { chosen } = view.truth.registers[key]!
  const loss = describeForgetting(key, view)
  const rule = view.broken?.skipsFsync ? 'Acceptors replied without an fsync. ' : ''
  if (loss !== null) return `${rule}${loss}, so the next proposer was free to propose ${key}=${chosen[1]}.`
  const [first, second] = chosen.map((value) => acceptorsOf(key, value, view)) as [NodeId[], NodeId[]]
  const isDisjoint = first.length > 0 && second.length > 0 && !first.some((id) => second.includes(id))
  const quorums = `${listNodes(first)} accepted ${key}=${chosen[0]}, and ${listNodes(second)} accepted ${key}=${chosen[1]}.`
  const cause = explainDisabledRule(view)
  if (!view.broken?.quorumTooSmall) return cause ? `${cause} ${quorums}` : null
  return isDisjoint
    ? `${quorums} The quorums did not overlap.`
    : 'Quorums that are smaller than a majority need not overlap, so a proposer could miss the chosen value.'
}

function explainRead(row: number, view: View): string | null {
  const read = view.history.findLast(({ completedRow }) => completedRow === row)
  if (read === undefined) return null
  const { client, key, result, completedUs } = read
  if (result !== null)
    return `More than one value had been chosen for ${key}, and the read returned an earlier one.`
  const loss = describeForgetting(key, view)
  if (loss !== null) return `${loss}, so the read found no value.`
  return view.broken?.quorumTooSmall
    ? `${client} found ${key} empty at ${milliseconds(completedUs!)} ms, because the read’s quorum included no acceptor that had accepted it.`
    : null
}

/** Names the acceptors that have lost the register's first chosen value. Null if there are none. */
function describeForgetting(key: string, view: View): string | null {
  const { truth, nodes } = view
  const value = truth.registers[key]?.chosen[0]
  const isIt = (record: LogRecord) => record.key === key && record.value === value
  const ids = nodesRunning(nodes, 'acceptor')
    .filter(({ id, disk }) => truth.forgotten[id]?.some(isIt) && !disk.log.some(isIt))
    .map(({ id }) => id)
  if (ids.length === 0) return null
  const { faults } = faultsDuring(view, 0, view.nowUs)
  const isWiped = (id: NodeId) => hasDiskWipe({ faults }, id)
  return `${listNodes(ids)} had accepted ${key}=${value} but lost that record in a ${ids.every(isWiped) ? 'disk wipe' : 'crash'}`
}

/** Explains a conflict that only one disabled rule can have caused. */
function explainDisabledRule({ truth, broken = {} }: View): string | undefined {
  const rules = Object.entries(broken).flatMap(([rule, isDisabled]) => (isDisabled ? [rule] : []))
  return truth.hasLostState ? undefined : CONFLICT_CAUSES[rules.join()]
}

function findConflictedKey(topic: string, row: number, { truth, history }: View): string | undefined {
  const keys = truth.keys.filter((key) => truth.registers[key]!.chosen.length > 1)
  const lost = truth.wrong.find(({ incident }) => incident.row === row)
  if (lost !== undefined) return keys.find((key) => key === history[lost.operation]!.key)
  // Agreement is reported once, for the first conflict.
  keys.sort((a, b) => truth.registers[a]!.chosenUs[1]! - truth.registers[b]!.chosenUs[1]!)
  return keys.length === 1 || topic === 'agreement' ? keys[0] : undefined
}

export function acceptorsOf(key: string, value: number, { truth }: View): NodeId[] {
  const votes = Object.entries(truth.registers[key]!.votes)
  return [...new Set(votes.flatMap(([proposal, ids]) => (proposal.endsWith(`:${value}`) ? ids : [])))].sort()
}
