// Parses design text into a board. Nothing is guessed: text that could mean two things is an error.

import { distanceBetween, MAX_DISTANCE_US } from '../../kit/cluster/distances.ts'
import { type Distance, MAX_NODES, type Span, type TextReading } from '../../kit/topology/topology.ts'
import { formatThousands } from '../../kit/util/result.ts'
import type { Board, Canvas } from '../canvas.ts'
import { MAX_ITEMS } from '../canvasSchema.ts'
import {
  type Connection,
  type Design,
  type Flow,
  type Hop,
  MAX_FLOWS,
  MAX_LABEL_LENGTH,
  MAX_SLICE,
  normalize,
  regionsOf,
} from '../design.ts'
import type { Kind } from '../kinds.ts'
import { MAX_SAMPLE } from '../limits.ts'
import { keepUnsampled } from '../migrate.ts'
import { FLOW_OPTIONS } from '../options/flows.ts'
import { checkDesign } from '../schema.ts'
import { DESIGN_VERSION, READABLE_VERSIONS } from '../version.ts'
import { HEADER } from './detect.ts'
import {
  applyChanges,
  fail,
  failUnknown,
  insertAt,
  quote,
  remove,
  replaceWith,
  StatementError,
  type TextProblem,
} from './problem.ts'
import { readGroup, readNote, readPosition } from './readCanvas.ts'
import { readConnections, readHops } from './readChains.ts'
import { readComponent, readReference, readType, type Scope } from './readComponent.ts'
import { listOptions, readOptions, readQuantity } from './readOptions.ts'
import {
  childOf,
  childrenOf,
  lineEnd,
  parseSyntax,
  readInteger,
  readName,
  readString,
  type TextNode,
} from './syntax.ts'
import { findSyntaxError } from './syntaxErrors.ts'
import { printQuantity } from './values.ts'

/** Where each name is declared. */
interface Spans {
  readonly header: Span
  readonly components: ReadonlyMap<string, Span>
  readonly flows: ReadonlyMap<string, Span>
  /** By flow, the callee of each hop. */
  readonly hops: ReadonlyMap<string, readonly Span[]>
}

export interface ParsedBoard extends Board {
  readonly spans: Spans
}

export interface Analysis {
  /** Null if there are problems. */
  readonly board: ParsedBoard | null
  readonly problems: readonly TextProblem[]
}

const MAX_TEXT_LENGTH = 300_000
const MAX_PROBLEMS = 20
const MAX_STATEMENTS = {
  Header: 1,
  Slice: 1,
  Sample: 1,
  Component: MAX_NODES,
  Flow: MAX_FLOWS,
  Note: MAX_ITEMS,
  Group: MAX_ITEMS,
}

export function parseBoard(text: string): TextReading<ParsedBoard> {
  const { board, problems } = analyze(text)
  if (board) return { ok: true, value: board }
  const { message, from, to, fixes } = problems[0]!
  const fixed = fixes[0] && applyChanges(text, fixes[0].changes)
  return {
    ok: false,
    error: message,
    from,
    to,
    ...(fixed && analyze(fixed).board ? { suggestion: fixed } : {}),
  }
}

/** Like `parseBoard`, but reports a problem for every statement that has one. */
export function analyze(text: string): Analysis {
  const problems: TextProblem[] = []
  const [board = null] = readEach([text], problems, () => readBoard(readTree(text), problems))
  return { board, problems: problems.sort((a, b) => a.from - b.from) }
}

/** Finds the place in the text that a problem or notice of the compiler is about. */
export function locate(
  { header, components, flows, hops }: Spans,
  {
    component = '',
    flow = '',
    hop = -1,
  }: { readonly component?: string | undefined; readonly flow?: string | undefined; readonly hop?: number },
): Span {
  return hops.get(flow)?.[hop] ?? flows.get(flow) ?? components.get(component) ?? header
}

/** Reads every item, and records the problems of those that fail. */
function readEach<T, R>(items: readonly T[], problems: TextProblem[], read: (item: T) => R): R[] {
  return items.flatMap((item) => {
    try {
      return problems.length < MAX_PROBLEMS ? [read(item)] : []
    } catch (error) {
      if (!(error instanceof StatementError)) throw error
      problems.push(error.problem)
      return []
    }
  })
}

function readTree(text: string): TextNode {
  if (text.length > MAX_TEXT_LENGTH)
    fail(
      { from: MAX_TEXT_LENGTH, to: text.length },
      `The text has ${formatThousands(text.length)} characters. Shorten it to ${formatThousands(MAX_TEXT_LENGTH)}`,
    )
  const root = parseSyntax(text)
  checkHeader(root)
  const problem = findSyntaxError(text, root)
  if (problem) throw new StatementError(problem)
  for (const [type, max] of Object.entries(MAX_STATEMENTS)) {
    const extra = childrenOf(root, type)[max]
    const limit = `${max} ${type.toLowerCase()}${max > 1 ? 's' : ''}`
    if (extra) fail(extra, `A design can have at most ${limit}. Remove ${quote(extra.text)}`, remove(extra))
  }
  return root
}

function checkHeader(root: TextNode): void {
  const first = root.children.find(({ type }) => type !== 'Comment') ?? root
  if (first.type !== 'Header')
    fail(first, `Design text starts with the line “${HEADER}”`, insertAt(0, `${HEADER}\n`, `Add ${HEADER}`))
  if (!READABLE_VERSIONS.map(String).includes(childOf(first, 'Quantity')?.text ?? ''))
    fail(
      first,
      `${quote(first.text)} is not supported. This version of Netsplit reads “${HEADER}”`,
      replaceWith(first, HEADER),
    )
}

function readBoard(root: TextNode, problems: TextProblem[]): ParsedBoard | null {
  const scope = readScope(root, problems)
  // Without all declarations, every use of a missing one would be reported too.
  if (problems.length > 0) return null
  const hopSpans = new Map<string, Span[]>()
  const design = readDesign(root, scope, problems, hopSpans)
  const canvas = readCanvas(root, scope, problems)
  if (problems.length > 0) return null
  const spans = findSpans(root, design, hopSpans)
  // The schema has the last word, so that accepted text can always be stored in a link.
  const checked = checkDesign(design)
  return checked.ok ? { design, canvas, spans } : fail(spans.header, checked.error)
}

function readScope(root: TextNode, problems: TextProblem[]): Scope {
  const declarations = childrenOf(root, 'Component')
  const kinds = new Map<string, Kind>()
  readEach(declarations, problems, (node) => {
    const word = childOf(node, 'Name')!
    const name = readName(word)
    if ([...kinds.keys()].some((other) => other.toLowerCase() === name.toLowerCase()))
      fail(
        word,
        `${quote(name)} is declared twice. Rename or remove one`,
        replaceWith(word, `${name}-2`),
        remove(node),
      )
    kinds.set(name, readType(node).kind)
  })
  return { kinds, declarationsEnd: lineEnd(root.text, (declarations.at(-1) ?? childOf(root, 'Header')!).to) }
}

function readDesign(
  root: TextNode,
  scope: Scope,
  problems: TextProblem[],
  hopSpans: Map<string, Span[]>,
): Design {
  const read = <T>(type: string, reader: (node: TextNode) => T) =>
    readEach(childrenOf(root, type), problems, reader)
  const isOld = Number(childOf(childOf(root, 'Header')!, 'Quantity')!.text) < 5
  const components = read('Component', (node) => readComponent(node, isOld))
  const regions = regionsOf({ components })
  const distances: Distance[] = []
  if (problems.length === 0)
    read('Distance', (node) => distances.push(readDistance(node, regions, distances)))
  const connections: Connection[] = []
  read('Chain', (node) => readConnections(node, scope, connections))
  const flows: Flow[] = []
  read('Flow', (node) => {
    const hops: Hop[] = []
    const spans = readEach(childrenOf(node, 'Chain'), problems, (chain) =>
      readHops(chain, scope, connections, hops),
    )
    flows.push({ ...readFlowHead(node, scope, flows), hops })
    hopSpans.set(flows.at(-1)!.name, spans.flat())
  })
  const [slice = 1] = read('Slice', (node) => readRatio(node, 'slice', MAX_SLICE))
  const [sample] = read('Sample', (node) => {
    if (slice > 1) fail(node, 'A design cannot have both a slice and a sample. Remove one', remove(node))
    return readRatio(node, 'sample', MAX_SAMPLE)
  })
  const design = normalize({
    version: DESIGN_VERSION,
    components,
    connections,
    ...(flows.length > 0 && { flows }),
    distances,
    slice,
    ...(sample !== undefined && { sample }),
  })
  return isOld ? keepUnsampled(design) : design
}

function readFlowHead(node: TextNode, scope: Scope, earlier: readonly Flow[]): Omit<Flow, 'hops'> {
  const [title, source] = [childOf(node, 'Title')!, childOf(node, 'Name')!]
  const name = readString(title, MAX_LABEL_LENGTH)
  if (name.trim() === '') fail(title, 'A flow needs a name, such as "Checkout"')
  if (earlier.some((flow) => flow.name === name))
    fail(
      title,
      `There are two flows named ${quote(name)}. Rename one`,
      replaceWith(title, JSON.stringify(`${name} 2`)),
    )
  const from = readReference(source, scope)
  const users = [...scope.kinds.keys()].filter((each) => scope.kinds.get(each) === 'users')
  if (!users.includes(from))
    fail(
      source,
      `${quote(from)} sends no requests. Start the flow at a users component`,
      ...users.map((each) => replaceWith(source, each)),
    )
  return { name, from, options: readOptions(listOptions(node), FLOW_OPTIONS, 'a flow') }
}

function readDistance(node: TextNode, regions: readonly string[], earlier: readonly Distance[]): Distance {
  const [a = '', b = ''] = childrenOf(node, 'Name').map((word) => {
    if (regions.includes(readName(word))) return readName(word)
    if (regions.length > 1) failUnknown(word, 'region', regions)
    return fail(
      word,
      `No component is in ${quote(word.text)}. Add ${quote(`in ${word.text}`)} to a component`,
    )
  })
  if (a === b) fail(node, `${quote(node.text)} names one region twice. Use two different regions`)
  if (distanceBetween(earlier, a, b))
    fail(node, `The distance between ${a} and ${b} is set twice. Remove one`, remove(node))
  const value = childOf(node, 'Quantity')!
  const us = readQuantity(value, 'time', 'a distance')
  if (us < 0 || us > MAX_DISTANCE_US)
    fail(
      value,
      `${quote(value.text)} is out of range: a distance must be from 0ms to ${printQuantity('time', MAX_DISTANCE_US)}`,
    )
  return { between: [a, b], us }
}

function readRatio(node: TextNode, keyword: string, max: number): number {
  const [one, factor] = childrenOf(node, 'Quantity')
  if (one!.text !== '1') fail(node, `${quote(node.text)} must start with 1, as in “${keyword} 1:10”`)
  return readInteger(factor!, keyword, 1, max)
}

function readCanvas(root: TextNode, scope: Scope, problems: TextProblem[]): Canvas {
  const placed = childrenOf(root, 'Component').filter((node) => childOf(node, 'Position'))
  return {
    positions: Object.fromEntries(
      readEach(placed, problems, (node) => [readName(childOf(node, 'Name')!), readPosition(node)!]),
    ),
    notes: readEach(childrenOf(root, 'Note'), problems, readNote),
    groups: readEach(childrenOf(root, 'Group'), problems, (node) => readGroup(node, scope)),
  }
}

function findSpans(root: TextNode, { components, flows = [] }: Design, hops: Spans['hops']): Spans {
  const spanOf = (node: TextNode, type: string): Span => {
    const { from, to } = childOf(node, type)!
    return { from, to }
  }
  return {
    hops,
    header: spanOf(root, 'Header'),
    components: new Map(
      childrenOf(root, 'Component').map((node, i) => [components[i]!.name, spanOf(node, 'Name')]),
    ),
    flows: new Map(childrenOf(root, 'Flow').map((node, i) => [flows[i]!.name, spanOf(node, 'Title')])),
  }
}
