// Reads chains of arrows into connections and hops. An arrow that was already written refers to the same call, so that
// several lines can share the start of a path.

import type { Span } from '../../kit/topology/topology.ts'
import { type Connection, type Hop, MAX_CONNECTIONS, MAX_HOPS } from '../design.ts'
import { hopOptions } from '../operations.ts'
import { connectionOptions } from '../options/catalog.ts'
import { chooseVisit, findLatestVisit, fromStops, startOf, stopOf } from '../visits.ts'
import { isSameHop, isSamePair } from './printChains.ts'
import { fail, insertAt, quote, remove, replaceWith } from './problem.ts'
import { readReference, type Scope } from './readComponent.ts'
import { readOperation } from './readOperation.ts'
import { listOptions, type OptionNodes, readOptions, takeOption } from './readOptions.ts'
import { childOf, childrenOf, descendantsOf, type TextNode } from './syntax.ts'
import { optionName } from './vocabulary.ts'

/** One arrow from one caller to one callee, as written. */
interface Call {
  readonly hop: Hop
  readonly arrow: TextNode
  readonly target: TextNode
  readonly options: OptionNodes
}

/** Adds the connections of a chain outside a flow. */
export function readConnections(chain: TextNode, scope: Scope, connections: Connection[]): void {
  const isKnown = ({ hop }: Call) => connections.some((each) => isSamePair(each, hop))
  let isRedundant = true
  for (const stage of listStages(chain, scope)) {
    const repeated = stage.find(isKnown)
    if (repeated && !isSameStep(stage, connections))
      fail(
        repeated.target,
        `${describe(repeated)} is already declared as a separate step. Keep only one of the two`,
      )
    for (const call of stage) {
      if (call.hop.operation)
        fail(
          call.target,
          `${quote(call.target.text)} only works inside a flow. On a connection, write [operations=${call.hop.operation === 'read' ? 'reads' : 'writes'}]`,
        )
      if (!isKnown(call) || call.options.size > 0) isRedundant = false
      checkParallel(call, connections)
      const index = declare(call, connections, call.hop.isParallel)
      connections[index] = addOptions(connections[index]!, call, scope)
    }
  }
  if (isRedundant)
    fail(chain, `${quote(chain.text)} is already declared. Remove the duplicate`, remove(chain))
}

function isSameStep(stage: readonly Call[], connections: readonly Connection[]): boolean {
  return new Set(stage.map(({ hop }) => connections.find((each) => isSamePair(each, hop))?.step)).size === 1
}

function addOptions(connection: Connection, call: Call, { kinds }: Scope): Connection {
  const specs = connectionOptions(kinds.get(connection.from)!)
  const options = readOptions(call.options, specs, describe(call))
  for (const spec of specs.filter(({ key }) => key in connection.options)) {
    const node = call.options.get(optionName(spec))
    if (node && options[spec.key] !== connection.options[spec.key])
      fail(
        node,
        `${quote(node.text)} conflicts with an earlier value for ${describe(call)}. Keep only one`,
        remove(node),
      )
  }
  return { ...connection, options: { ...connection.options, ...options } }
}

/** Adds the hops of a chain inside a flow, and any connections that they need. Returns each new hop's span. */
export function readHops(chain: TextNode, scope: Scope, connections: Connection[], hops: Hop[]): Span[] {
  const spans: Span[] = []
  let last: Call | undefined
  const arrivals = new Map<string, Call>()
  for (const written of listStages(chain, scope)) {
    const repeats: Call[] = []
    const stage = written.map((each) => {
      const call = withVisits(each, hops, arrivals)
      arrivals.set(call.hop.to, call)
      if (addHop(call, scope, connections, hops)) spans.push({ from: call.target.from, to: call.target.to })
      else repeats.push(call)
      return call
    })
    const isSameGroup = stage.every(
      (call, i) =>
        repeats.includes(call) && (i === 0 || hops.some((hop) => hop.isParallel && isSameHop(hop, call.hop))),
    )
    if (repeats[0] && !isSameGroup) failRepeated(repeats[0])
    last = stage[0]
  }
  if (spans.length === 0) failRepeated(last!)
  return spans
}

/** A call continues from the latest arrival at its caller. `arrivals` holds those of the current chain. */
function withVisits(call: Call, hops: readonly Hop[], arrivals: ReadonlyMap<string, Call>): Call {
  const { hop, options, target } = call
  const [atCaller, atCallee] = [arrivals.get(hop.from), arrivals.get(hop.to)]
  const latest = findLatestVisit(atCaller ? [atCaller.hop] : hops, hop.from)
  const from = stopOf(hop.from, takeVisit(options, 'from-visit') ?? latest)
  // In `(a + b) -> c`, both calls return to the same visit.
  const shared = atCallee?.target.from === target.from ? atCallee.hop.toVisit : undefined
  const visit = takeVisit(options, 'visit') ?? shared ?? chooseVisit(hops, from, hop.to)
  if (visit > MAX_HOPS)
    fail(target, `${quote(hop.to)} has no visit after ${MAX_HOPS}. Use lower visit numbers`)
  return { ...call, hop: fromStops({ ...hop, from, to: stopOf(hop.to, visit) }) }
}

function takeVisit(options: OptionNodes, name: string): number | undefined {
  const node = takeOption(options, name)
  if (!node) return undefined
  const visit = Number(childOf(node, 'Value')?.text)
  if (!Number.isInteger(visit) || visit < 1 || visit > MAX_HOPS)
    fail(node, `${quote(name)} takes a whole number from 1 to ${MAX_HOPS}. Write [${name}=2], for example`)
  return visit
}

/** Returns false if the call only refers to an earlier hop. */
function addHop(call: Call, scope: Scope, connections: Connection[], hops: Hop[]): boolean {
  const { hop } = call
  const isAgain = takeFlag(call.options, 'again')
  if (call.options.size > 0) failHopOptions(call, scope)
  declare(call, connections)
  const earlier = isAgain ? [] : hops.filter((each) => isSameHop(each, hop))
  if (earlier.some(({ operation }) => !hop.operation || operation === hop.operation)) return false
  if (earlier.length > 0) failRepeated(call)
  checkParallel(call, hops)
  if (hops.length >= MAX_HOPS)
    fail(call.target, `A flow can have at most ${MAX_HOPS} steps. Remove ${describe(call)}`)
  hops.push(hop)
  return true
}

function failRepeated(call: Call): never {
  const { target } = call
  const list = childOf(target, 'Options')
  const fix = insertAt(list ? list.from + 1 : target.to, list ? 'again, ' : ' [again]', 'Call it again')
  fail(
    target,
    `This flow already has the step ${describe(call)}. Remove it, or add [again] to make a second call`,
    fix,
  )
}

function failHopOptions(call: Call, scope: Scope): never {
  const { hop, arrow, target, options } = call
  const own = hopOptions(hop.operation, scope.kinds.get(hop.to)!)
  readOptions(options, [...own, ...connectionOptions(scope.kinds.get(hop.from)!)], describe(call))
  const nodes = [...options.values()]
  const line = `${hop.from} ${arrow.text} ${hop.to} [${nodes.map(({ text }) => text).join(', ')}]`
  const message = `${quote(nodes[0]!.text)} belongs to the connection, which all flows share. Write ${quote(line)} outside the flow`
  const list = childOf(target, 'Options')
  if (!list || childrenOf(list, 'Option').length !== nodes.length) fail(nodes[0]!, message)
  const { title, changes } = insertAt(scope.declarationsEnd, `\n${line}`, 'Move it to the connection')
  fail(list, message, { title, changes: [...changes, ...remove(list).changes] })
}

/** Returns the index of the call's connection, adding the connection if it is new. */
function declare(call: Call, connections: Connection[], isParallel = false): number {
  const { from, to } = call.hop
  const isAsync = call.arrow.text === '~>'
  const index = connections.findIndex((each) => isSamePair(each, call.hop))
  if (index >= 0) {
    if (Boolean(connections[index]!.isAsync) === isAsync) return index
    const other = isAsync ? '->' : '~>'
    const message = `${describe(call)} is also written with ${other}. A connection is either synchronous or asynchronous, so use the same arrow`
    fail(call.arrow, message, replaceWith(call.arrow, other))
  }
  if (connections.length >= MAX_CONNECTIONS)
    fail(call.target, `A design can have at most ${MAX_CONNECTIONS} connections. Remove ${describe(call)}`)
  const step = (connections.findLast((each) => each.from === from)?.step ?? -1) + (isParallel ? 0 : 1)
  return connections.push({ from, to, step, ...(isAsync && { isAsync }), options: {} }) - 1
}

function checkParallel(call: Call, earlier: readonly Hop[]): void {
  const { from, isParallel } = call.hop
  if (isParallel && !earlier.some((each) => startOf(each) === startOf(call.hop)))
    fail(
      call.target,
      `${describe(call)} is the first call of ${from}. Put [parallel] on the call that joins it`,
    )
}

/** Yields the calls that each caller makes at each arrow. It is lazy so that the limits can stop a huge chain. */
function* listStages(chain: TextNode, scope: Scope): Generator<Call[]> {
  const stages = childrenOf(chain, 'Stage')
  const [misplaced] = ['Operation', 'Options'].flatMap((type) => descendantsOf(stages[0]!, type))
  if (misplaced)
    fail(misplaced, `${quote(misplaced.text)} describes a call. Move it after the component that is called`)
  for (const [i, arrow] of childrenOf(chain, 'Arrow').entries()) {
    const callers = childrenOf(stages[i], 'Target').map((node) =>
      readReference(childOf(node, 'Name')!, scope),
    )
    for (const from of new Set(callers)) yield readStage(from, arrow, stages[i + 1]!, scope)
  }
}

function readStage(from: string, arrow: TextNode, stage: TextNode, scope: Scope): Call[] {
  return childrenOf(stage, 'Target').map((target, i) => {
    const to = readReference(childOf(target, 'Name')!, scope)
    if (to === from) fail(target, `${quote(to)} cannot call itself. Remove this arrow`)
    if (scope.kinds.get(to) === 'users')
      fail(target, `${quote(to)} only sends requests. Responses need no arrow, so remove this one`)
    const options = listOptions(target, stage)
    if (options.has('async')) failAsyncOption(options.get('async')!, `${from} ~> ${to}`, arrow, stage)
    const operation = readOperation(target, to, scope.kinds.get(to)!, options)
    const isParallel = takeFlag(options, 'parallel') || i > 0
    return {
      hop: { from, to, ...(isParallel && { isParallel }), ...operation },
      arrow,
      target,
      options,
    }
  })
}

function failAsyncOption(node: TextNode, call: string, arrow: TextNode, stage: TextNode): never {
  const message = `“async” is not an option. An asynchronous call has its own arrow: ${quote(call)}`
  // Changing the arrow would be wrong for `async=off`, and for the other targets of a parallel call.
  if (childrenOf(stage, 'Target').length > 1 || /false|off|no/.test(node.text)) fail(node, message)
  const list = descendantsOf(stage, 'Options').find(({ children }) => children.includes(node))!
  const others = childrenOf(list, 'Option').flatMap((each) => (each === node ? [] : each.text))
  const rest = replaceWith(list, others.length > 0 ? `[${others.join(', ')}]` : '')
  const { title, changes } = replaceWith(arrow, '~>')
  fail(node, message, { title, changes: [...changes, ...rest.changes] })
}

function takeFlag(options: OptionNodes, name: string): boolean {
  const node = takeOption(options, name)
  if (node && childOf(node, 'Value'))
    fail(node, `${quote(name)} takes no value. Write [${name}] or remove it`)
  return node !== undefined
}

function describe({ hop, arrow }: Call): string {
  return `“${hop.from} ${arrow.text} ${hop.to}”`
}
