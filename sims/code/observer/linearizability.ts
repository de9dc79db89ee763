// Runs the linearizability checker after every reply, on the part of the key's history that can still matter.

import type { HistoryOperation } from '../../../src/check/history.ts'
import { judge } from '../../../src/check/judge.ts'
import type { Json, Operation } from '../../../src/kit/index.ts'
import { labelOf, showValue } from '../protocol/requests.ts'
import type { Completion, Requirement, Truth } from '../system.ts'

const MAX_STEPS = 50_000

export const linearizable: Requirement = {
  id: 'linearizable',
  title: 'The store is linearizable',
  formal: 'Linearizability',
  text: 'Each request takes effect at one instant between its sending and its reply. A refused request never takes effect. An unanswered one may take effect once, at any later time.',
  checkRequest(completion, { history }, { windows }) {
    const { operation } = completion
    const { key, f, outcome } = operation
    if (outcome === 'unknown') return null
    const typeProblem = findTypeProblem(completion)
    if (typeProblem !== null) return typeProblem
    const { firstId = 0, open = [] } = windows[key] ?? {}
    const window = [
      ...open.map((id) => history[id]!),
      ...history.slice(firstId).filter((each) => each.key === key),
    ]
    if (f === 'write' && outcome === 'ok') advanceWindow(windows, window, operation)
    const { verdict } = judge(window.map(toChecked), {
      model: 'cas',
      consistency: 'linearizable',
      steps: MAX_STEPS,
    })
    return verdict === 'broken'
      ? { text: describeViolation(completion, window), requests: window.map(({ id }) => id) }
      : null
  },
}

function findTypeProblem({ operation, node }: Completion): string | null {
  const { f, outcome, result } = operation
  if (outcome !== 'ok' || f === 'write') return null
  if (f === 'cas' ? typeof result === 'boolean' : result === null || typeof result === 'number') return null
  return `${node} answered “${labelOf(operation)}” with ${showValue(result)}, not ${f === 'cas' ? 'true or false' : 'a number or null'}`
}

const isOpen = ({ outcome }: Operation): boolean => outcome === 'pending' || outcome === 'unknown'
const writtenBy = ({ value }: Operation): Json => (Array.isArray(value) ? value[1] : value)

/** A write that overlaps no other request overwrites the past, except for timed-out updates that nobody has read. */
function advanceWindow(windows: Truth['windows'], window: readonly Operation[], write: Operation): void {
  const hasEnded = ({ completedRow, abandonedUs }: Operation) =>
    completedRow === null ? abandonedUs !== undefined : completedRow <= write.invokedRow
  if (!window.every((each) => each === write || (each.id < write.id && hasEnded(each)))) return
  const read = new Set(window.flatMap(({ f, result }) => (f === 'read' ? [result] : [])))
  const open = window.filter((each) => isOpen(each) && each.f !== 'read' && !read.has(writtenBy(each)))
  windows[write.key] = { firstId: write.id, open: open.map(({ id }) => id) }
}

/** A client can complete one request and send the next in the same event, so each event has two positions. */
function toChecked(operation: Operation): HistoryOperation {
  const { id, client, f, key, value, result, outcome, invokedRow, completedRow } = operation
  return {
    id,
    process: client,
    f,
    key,
    input: value,
    output: f === 'write' ? null : result,
    outcome: outcome === 'pending' ? 'unknown' : outcome,
    calledAt: 2 * invokedRow + 1,
    endedAt: isOpen(operation) ? null : 2 * completedRow!,
    invokedUs: null,
    completedUs: null,
  }
}

function describeViolation({ operation, node }: Completion, window: readonly Operation[]): string {
  const { client, result, outcome } = operation
  const request = `${client}’s “${labelOf(operation)}” at ${node}`
  if (outcome === 'fail') return `${request} was refused, but another client had already seen its effect`
  const returned = `${request} returned ${showValue(result)}`
  if (result !== null && window.some((each) => each.outcome === 'fail' && writtenBy(each) === result))
    return `${returned}, although that update was refused`
  return `${returned}${describeContext(operation, window)}. No order of the requests explains that`
}

/** Names the latest other reply that revealed the key's value. */
function describeContext(operation: Operation, window: readonly Operation[]): string {
  const last = window.findLast((each) => each !== operation && each.outcome === 'ok' && each.result !== false)
  if (last === undefined) return ''
  const when = last.completedRow! <= operation.invokedRow ? 'after' : 'while'
  const what = last.f === 'read' ? `read ${last.key}=${last.result}` : `completed “${labelOf(last)}”`
  return ` ${when} ${last.client} ${what}`
}
