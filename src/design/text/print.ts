// Prints a board as design text that parses back to the same board. It does not need the parser.

import type { Board, Canvas, Group, Point } from '../canvas.ts'
import { EMPTY_CANVAS } from '../canvas.ts'
import { groupSizeOf, modeOf } from '../database.ts'
import {
  type Component,
  type Design,
  type Flow,
  findComponent,
  type Hop,
  type Options,
  spread,
} from '../design.ts'
import { isQueueKind } from '../kinds.ts'
import { HOP_OPTIONS } from '../operations.ts'
import { connectionOptions, optionsOfKind } from '../options/catalog.ts'
import { FLOW_OPTIONS } from '../options/flows.ts'
import type { OptionSpec } from '../options/spec.ts'
import { findProduct } from '../products/catalog.ts'
import { chooseVisit, findLatestVisit, startOf } from '../visits.ts'
import { HEADER } from './detect.ts'
import { isSameHop, isSamePair, printChains, withOptions } from './printChains.ts'
import { printQuantity, printValue } from './values.ts'
import { IDENTIFIER, inheritedOptions, kindName, optionName } from './vocabulary.ts'

/** The kinds of statement in printing order, named as in the grammar. */
export const SECTIONS = [
  'Header',
  'Slice',
  'Sample',
  'Component',
  'Distance',
  'Chain',
  'Flow',
  'Group',
  'Note',
] as const
export type Section = (typeof SECTIONS)[number]

export function printDesign(design: Design): string {
  return printBoard({ design, canvas: EMPTY_CANVAS })
}

export function printBoard(board: Board): string {
  const statements = printStatements(board)
  const blocks = SECTIONS.map((section) => statements[section].join(section === 'Flow' ? '\n\n' : '\n'))
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`
}

export function printStatements({ design, canvas }: Board): Record<Section, string[]> {
  return {
    Header: [HEADER],
    Slice: design.slice === 1 ? [] : [`slice 1:${design.slice}`],
    Sample: design.sample === undefined ? [] : [`sample 1:${design.sample}`],
    Component: design.components.map((component) => printComponent(component, canvas)),
    Distance: design.distances.map(
      ({ between, us }) => `distance ${between.join(' ')} ${printQuantity('time', us)}`,
    ),
    Chain: design.components.flatMap((caller) => printConnections(design, caller)),
    Flow: (design.flows ?? []).map((flow) => printFlow(design, flow)),
    Group: canvas.groups.map((group) => printGroup(design, group)),
    Note: canvas.notes.map(({ text, at }) => `note ${printString(text)}${printPosition(at)}`),
  }
}

function printComponent(component: Component, { positions }: Canvas): string {
  const { name, label, kind, options } = component
  const product = findProduct(component.product)
  const inherited = inheritedOptions(product?.id, kind, { ...options, replication: modeOf(options) })
  const head = [
    `${name}: ${product?.id ?? kindName(kind)}`,
    label === undefined ? '' : printString(label),
    printCount(component),
    printPlacement(component),
  ]
  const items = [
    ...(product && product.kind !== kind ? [`as=${kindName(kind)}`] : []),
    ...printOptions(options, optionsOfKind(kind), inherited),
  ]
  return withOptions(head.filter((part) => part !== '').join(' '), items) + printPosition(positions[name])
}

function printCount({ kind, count, options }: Component): string {
  if (
    count === 1 ||
    options.brokers ||
    (kind === 'store' && ('shards' in options || groupSizeOf(options) !== null))
  )
    return ''
  return kind === 'store' || isQueueKind(kind) ? `* ${count} shards` : `* ${count}`
}

function printPlacement({ count, placement }: Component): string {
  if (placement.length === 0) return ''
  const regions = placement.map(({ region }) => region)
  const isEven = spread(count, regions).every((site, i) => site.count === placement[i]!.count)
  return `in ${(isEven ? regions : placement.map((site) => `${site.region}(${site.count})`)).join(', ')}`
}

function printOptions(options: Options, specs: readonly OptionSpec[], inherited: Options = {}): string[] {
  return specs
    .filter(({ key }) => options[key] !== inherited[key])
    .map((spec) => {
      const value = options[spec.key]
      if (value === true) return optionName(spec)
      return `${optionName(spec)}=${value === undefined ? 'default' : printValue(spec, value)}`
    })
}

/** Prints a caller's connections, except for the last ones if the flows already declare them in the same order. */
export function printConnections({ connections, flows = [] }: Design, { name, kind }: Component): string[] {
  const calls = connections.filter(({ from }) => from === name).sort((a, b) => a.step - b.step)
  const arrows = calls.map((call, i) => ({
    ...call,
    isParallel: calls[i - 1]?.step === call.step,
    items: printOptions(call.options, connectionOptions(kind)),
  }))
  const callees = flows.flatMap(({ hops }) => hops.filter(({ from }) => from === name).map(({ to }) => to))
  for (let next = callees.length; arrows.length > 0; arrows.pop()) {
    const { to, items, isParallel } = arrows.at(-1)!
    const firstUse = callees.indexOf(to)
    if (items.length > 0 || isParallel || firstUse < 0 || firstUse > next) break
    next = firstUse
  }
  return printChains(arrows)
}

function printFlow({ connections }: Design, { name, from, options, hops }: Flow): string {
  const arrows = hops.map((hop, i) => {
    const earlier = hops.slice(0, i).filter((each) => startOf(each) === startOf(hop))
    return {
      ...hop,
      isAsync: connections.find((call) => isSamePair(call, hop))?.isAsync,
      isParallel: hop.isParallel === true && earlier.length > 0,
      items: [
        ...printOptions(hop.options ?? {}, HOP_OPTIONS),
        ...(earlier.some((each) => isSameHop(each, hop)) ? ['again'] : []),
        ...printVisits(hop, hops.slice(0, i)),
      ],
    }
  })
  const head = withOptions(`flow ${printTitle(name)} from ${from}`, printOptions(options, FLOW_OPTIONS))
  return [`${head} {`, ...printChains(arrows).map((line) => `  ${line}`), '}'].join('\n')
}

/** Prints only the visits that the parser would not infer. */
function printVisits(hop: Hop, earlier: readonly Hop[]): string[] {
  const { from, to, fromVisit = 1, toVisit = 1 } = hop
  return [
    ...(fromVisit === findLatestVisit(earlier, from) ? [] : [`from-visit=${fromVisit}`]),
    ...(toVisit === chooseVisit(earlier, startOf(hop), to) ? [] : [`visit=${toVisit}`]),
  ]
}

function printGroup(design: Design, { label, kind, members, bounds }: Group): string {
  const head = withOptions(`group ${printTitle(label)}`, kind === 'group' ? [] : [`style=${kind}`])
  const names = members.filter((name) => findComponent(design, name)).join(', ')
  return `${head} { ${names} }${bounds ? `${printPosition(bounds)} size ${bounds.width},${bounds.height}` : ''}`
}

function printPosition(at: Point | undefined): string {
  return at ? ` @ ${at.x},${at.y}` : ''
}

function printTitle(title: string): string {
  return IDENTIFIER.test(title) ? title : printString(title)
}

/** Also escapes the control characters and line separators that JSON leaves as they are. */
function printString(text: string): string {
  const toEscape = (char: string) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify(text).replace(/[\u007f-\u009f\u2028\u2029\ufffe\uffff]/g, toEscape)
}
