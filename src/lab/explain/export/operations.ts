// The history as Jepsen and the checkers around it read it: an invocation and a completion for every operation, in
// real-time order. A process does one thing at a time, and after an operation whose outcome is not known it never
// does another; so a client whose operation stays open goes on under another process number, as Jepsen's workers do.
// Values are tuples of key and value, as for independent keys. What others need not know stands in fields of its own.

import { scenarioOf } from '../../../document/document.ts'
import type { Json, NodeId, Operation } from '../../../kit/engineTypes.ts'
import type { Recorded } from '../../run/recording/recorded.ts'
import { type Beginning, beginningOf, meantFor } from '../verdicts/beginning.ts'
import { type OperationEvent, operationEvents } from '../verdicts/operationEvents.ts'

export interface JepsenOp {
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly f: string
  readonly value: readonly [key: string, value: Json]
  /** What was told, where the value is what was asked: the list after an append, whether a cas found what it expected. */
  readonly answer?: Json
  readonly process: number
  /** Nanoseconds since the start. */
  readonly time: number
  readonly index: number
  readonly client: NodeId
  /** With the first operation on a key: what it held before, if it held anything. */
  readonly initial?: Json
  /** Not for those who judge reads and writes of one value. */
  readonly judged?: false
}

export function jepsenOps(run: Recorded): JepsenOp[] {
  const { narrated, endUs } = run
  const beginning = beginningFor(run)
  const history = [...earlier(beginning), ...run.history]
  const processes = new Processes(clientsOf(history, narrated.trace.nodeIds))
  const remarks = new Remarks(beginning, meantFor(narrated.sim, run.history))
  const ops = operationEvents(history).map((event, index) => ({
    ...opOf(event, processes, index),
    ...remarks.on(event),
  }))
  const open = history.filter(({ outcome }) => outcome === 'pending')
  const ends = open.map((operation, n) => ({
    ...common(operation, processes, ops.length + n),
    type: 'info' as const,
    value: asked(operation),
    time: endUs * 1000,
    ...remarks.on({ operation, isInvoke: false }),
  }))
  return [...ops, ...ends]
}

function beginningFor({ narrated: { sim }, document }: Recorded): Beginning {
  return beginningOf(sim, scenarioOf([sim], document).scenario.topology)
}

const BEFORE = 'before'

/** What clients of before have left unsettled stands first, and never ends. */
function earlier({ unsettled }: Beginning): readonly Operation[] {
  return unsettled.map((change, i) => ({
    ...change,
    id: i - unsettled.length,
    client: BEFORE,
    invokedUs: 0,
    invokedRow: -1,
    completedUs: null,
    completedRow: null,
    outcome: 'pending',
    result: null,
  }))
}

function opOf({ operation, isInvoke }: OperationEvent, processes: Processes, index: number): JepsenOp {
  if (isInvoke) {
    processes.begin(operation)
    const time = operation.invokedUs * 1000
    return { ...common(operation, processes, index), type: 'invoke', value: asked(operation), time }
  }
  const type = typeOf(operation)
  const value = type === 'ok' ? answered(operation) : asked(operation)
  const time = operation.completedUs! * 1000
  const op = { ...common(operation, processes, index), type, value, time, ...answerOf(operation) }
  if (type !== 'info') processes.end(operation)
  return op
}

function common({ id, f, client }: Operation, processes: Processes, index: number) {
  return { f, process: processes.of(id), index, client }
}

/** A compare-and-set that found another value did nothing, which is what `fail` says. */
function typeOf({ f, outcome, result }: Operation): 'ok' | 'fail' | 'info' {
  if (outcome === 'ok') return f === 'cas' && result === false ? 'fail' : 'ok'
  return outcome === 'fail' ? 'fail' : 'info'
}

function asked({ key, value }: Operation): JepsenOp['value'] {
  return [key, value]
}

/** What was asked without a value has its answer for one. */
function answered({ key, value, result }: Operation): JepsenOp['value'] {
  return [key, value ?? result]
}

/** What did not end well has nothing to tell. */
function answerOf({ value, outcome, result }: Operation): { readonly answer?: Json } {
  return outcome === 'ok' && value !== null && result !== null ? { answer: result } : {}
}

/** In the order of the topology, and last who is not in it. */
function clientsOf(history: readonly Operation[], nodeIds: readonly NodeId[]): readonly NodeId[] {
  const asking = new Set(history.map(({ client }) => client))
  return [...nodeIds, BEFORE].filter((id) => asking.has(id))
}

/** What checkers that know of it go by, and others pass over. */
class Remarks {
  private readonly beginning: Beginning
  private readonly meant: ReadonlySet<number>
  private readonly keysTold = new Set<string>()

  constructor(beginning: Beginning, meant: readonly Operation[]) {
    this.beginning = beginning
    this.meant = new Set(meant.map(({ id }) => id))
  }

  on({
    operation,
    isInvoke,
  }: Pick<OperationEvent, 'operation' | 'isInvoke'>): Pick<JepsenOp, 'initial' | 'judged'> {
    const { id, key, client } = operation
    if (client !== BEFORE && !this.meant.has(id)) return { judged: false }
    if (!isInvoke || this.keysTold.has(key)) return {}
    this.keysTold.add(key)
    const { held, initial } = this.beginning
    const before = Object.hasOwn(held, key) ? held[key]! : initial
    return before === null ? {} : { initial: before }
  }
}

/** Which process number does what: of n clients the first has 0, n, 2n and so on. */
class Processes {
  private readonly clients: readonly NodeId[]
  private readonly byOperation = new Map<number, number>()
  private readonly busy = new Set<number>()

  constructor(clients: readonly NodeId[]) {
    this.clients = clients
  }

  of(operation: number): number {
    return this.byOperation.get(operation) ?? -1
  }

  begin({ id, client }: Operation): void {
    let process = this.clients.indexOf(client)
    while (this.busy.has(process)) process += this.clients.length
    this.busy.add(process)
    this.byOperation.set(id, process)
  }

  end({ id }: Operation): void {
    this.busy.delete(this.of(id))
  }
}

/** What checkers are meant for, key by key in the order in which they were first asked for. */
export function judgedByKey(ops: readonly JepsenOp[]): ReadonlyMap<string, readonly JepsenOp[]> {
  const byKey = new Map<string, JepsenOp[]>()
  for (const op of ops) {
    if (op.judged === false) continue
    const [key] = op.value
    const group = byKey.get(key)
    if (group === undefined) byKey.set(key, [op])
    else group.push(op)
  }
  return byKey
}

/** More than any process number, and one more that is free. */
export function spacing(ops: readonly JepsenOp[]): number {
  return ops.reduce((most, { process }) => Math.max(most, process), -1) + 2
}
