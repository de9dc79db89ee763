// Parses a design from plain text or a Mermaid flowchart (grammar version 2). The load system checks separately whether
// the design can run.

import { distanceBetween, MAX_DISTANCE_US } from '../../../kit/cluster/distances.ts'
import { type Notice, note, ParseError, tryParse, warning } from '../../../kit/topology/grammar.ts'
import {
  type Distance,
  MAX_LINE_LENGTH,
  type Span,
  type TextReading,
} from '../../../kit/topology/topology.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Component, type Connection, type Design, normalize, regionsOf } from '../../design.ts'
import { buildComponent } from './component.ts'
import { buildConnections } from './connections.ts'
import { type Draft, emptyDraft } from './draft.ts'
import { inferKind } from './inferKind.ts'
import { moveLabels, takePurposes } from './labels.ts'
import { isMermaid, parseMermaid } from './mermaid.ts'
import { keyOf } from './name.ts'
import { parseStatements } from './statements.ts'
import { buildGraph } from './subjects.ts'

export interface ParsedDesign {
  readonly design: Design
  /** The names of the components whose kind was inferred rather than stated in the text. */
  readonly inferred: readonly string[]
  /** The position of each component's first mention in the text. */
  readonly spans: ReadonlyMap<string, Span>
  readonly notices: readonly Notice[]
}

export function parseDesign(text: string): TextReading<ParsedDesign> {
  const reading = tryParse(text, parse)
  if (reading.ok || reading.suggestion === undefined) return reading
  // A suggested fix that removes an option can leave a stray comma or empty brackets.
  const tidy = reading.suggestion
    .replace(/([(,]\s*),\s*/g, '$1')
    .replace(/,\s*\)/g, ')')
    .replace(/ ?\(\s*\)/g, '')
  return tryParse(tidy, parse).ok ? { ...reading, suggestion: tidy } : reading
}

function parse(text: string): ParsedDesign {
  if (text.length > MAX_LINE_LENGTH)
    throw new ParseError(
      `The text has ${formatThousands(text.length)} characters; the limit is ${formatThousands(MAX_LINE_LENGTH)}`,
      { from: MAX_LINE_LENGTH, to: text.length },
    )
  const draft = emptyDraft()
  const source = { text: text.replace(/[\r\t\u00a0]/g, ' '), from: 0, to: text.length }
  if (isMermaid(source.text)) parseMermaid(source, draft)
  else parseStatements(source, draft)
  const graph = moveLabels(buildGraph({ ...draft, ...takePurposes(draft.mentions, draft.arrows) }))
  const { notices } = draft
  const types = new Map(graph.subjects.map((subject) => [subject, inferKind(subject, graph)]))
  const built = [...types].map(([subject, typed]) => buildComponent(subject, typed, graph, notices))
  const { components, distances } = unifyRegions(built, draft.distances)
  const connections = buildConnections(graph, types, notices)
  return {
    design: normalize({
      components: moveIdempotencyKeys(components, connections, notices),
      connections,
      distances: checkDistances(distances, regionsOf({ components })),
      slice: draft.slice,
    }),
    inferred: [...types].filter(([, { isInferred }]) => isInferred).map(([{ name }]) => name),
    spans: new Map(
      graph.subjects.map(({ name, mentions: [first] }) => [name, { from: first!.from, to: first!.to }]),
    ),
    notices: notices.filter(
      (notice, i) => notices.findIndex(({ text: other }) => other === notice.text) === i,
    ),
  }
}

/** Merges region names that differ only in spelling, such as "EU" and "eu". The first spelling is used. */
function unifyRegions(
  components: readonly Component[],
  distances: Draft['distances'],
): { components: Component[]; distances: Draft['distances'] } {
  const regions = regionsOf({ components })
  const unify = (name: string) => regions.find((region) => keyOf(region) === keyOf(name)) ?? name
  const merge = (placement: Component['placement']) =>
    [...new Set(placement.map(({ region }) => unify(region)))].map((region) => ({
      region,
      count: placement.reduce((sum, each) => sum + (unify(each.region) === region ? each.count : 0), 0),
    }))
  return {
    components: components.map(({ placement, options, ...rest }) => ({
      ...rest,
      placement: merge(placement),
      options:
        'managerRegion' in options
          ? { ...options, managerRegion: unify(String(options.managerRegion)) }
          : options,
    })),
    distances: distances.map((each) => ({
      ...each,
      between: [unify(each.between[0]), unify(each.between[1])],
    })),
  }
}

/**
 * Moves the idempotency key option from the users component to the downstream databases, because the databases check
 * the keys.
 */
function moveIdempotencyKeys(
  components: readonly Component[],
  connections: readonly Connection[],
  notices: Notice[],
): Component[] {
  const keyed = new Set<Component>()
  for (const { name } of components.filter(
    ({ kind, options }) => kind === 'users' && options.idempotencyKeys,
  )) {
    const reached = new Set([name])
    for (const caller of reached)
      for (const { from, to, options } of connections)
        if (from === caller && !options.sharedLimit && !options.leaseOnly) reached.add(to)
    const stores = components.filter(
      (each) => each.kind === 'store' && reached.has(each.name) && each.options.idempotencyKeys !== false,
    )
    for (const store of stores) keyed.add(store)
    notices.push(
      stores.length === 0
        ? warning(
            `The idempotency keys of ${name} have no effect: no database behind them checks them.`,
            name,
          )
        : note(
            `The idempotency keys of ${name} are checked by ${stores.map((each) => each.name).join(' and ')}.`,
            name,
          ),
    )
  }
  return components.map((each) => {
    const { idempotencyKeys: _, ...options } = each.options
    if (each.kind === 'users') return { ...each, options }
    return keyed.has(each) ? { ...each, options: { ...options, idempotencyKeys: true } } : each
  })
}

function checkDistances(distances: Draft['distances'], regions: readonly string[]): Distance[] {
  const checked: Distance[] = []
  for (const { between, us, ...span } of distances) {
    const [a, b] = between
    if (a === b) throw new ParseError(`${a} cannot have a distance to itself`, span)
    if (us > MAX_DISTANCE_US)
      throw new ParseError(`${a} is ${us / 1000} ms from ${b}: the maximum is 10 s`, span)
    const known = distanceBetween(checked, a, b)
    if (known !== undefined && known.us !== us) throw new ParseError(`${a} has two distances to ${b}`, span)
    if (known === undefined) checked.push({ between, us })
  }
  if (checked.length > 0 && regions.length === 0)
    throw new ParseError(
      `No component is in a region. Place one, as in “api (in ${checked[0]!.between[0]})”`,
      distances[0]!,
      '',
    )
  return checked
}
