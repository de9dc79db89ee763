// Exports a board as a Mermaid flowchart. Mermaid has no flows or positions, so flows are listed in comments.

import type { Board, Group } from '../canvas.ts'
import { databaseOf } from '../database.ts'
import { type Component, type Connection, type Flow, fullLabelOf, type Hop, type Options } from '../design.ts'
import { rateOf } from '../flowRates.ts'
import { isQueueKind, type Kind, type KindRole, kindSpecOf } from '../kinds.ts'
import { actionOf, HOP_OPTIONS } from '../operations.ts'
import { connectionOptions, optionsOfKind } from '../options/catalog.ts'
import { formatOption } from '../options/match.ts'
import type { OptionSpec } from '../options/spec.ts'
import { findProduct } from '../products/catalog.ts'
import { printValue } from '../text/values.ts'
import { optionName } from '../text/vocabulary.ts'

const SHAPES: Readonly<Record<KindRole, readonly [open: string, close: string]>> = {
  source: ['([', '])'],
  server: ['[', ']'],
  store: ['[(', ')]'],
  cache: ['(', ')'],
  router: ['{{', '}}'],
  queue: ['[[', ']]'],
}

export function toMermaid({ design: { components, connections, flows = [] }, canvas }: Board): string {
  // Names cannot be ids, because Mermaid reserves words such as "end".
  const ids = new Map(components.map(({ name }, i) => [name, `n${i + 1}`]))
  const lines = [
    ...components.map((component) => ids.get(component.name) + printNode(component)),
    ...components.flatMap(({ name, kind }) =>
      connections
        .filter(({ from }) => from === name)
        .map((call) => `${ids.get(name)} ${printArrow(call, kind)} ${ids.get(call.to)}`),
    ),
    ...printSubgraphs(
      [...canvas.groups].sort((a, b) => b.members.length - a.members.length),
      ids,
      'g',
    ),
    ...canvas.notes.map(({ text }, i) => `t${i + 1}>${printText(text)}]:::netsplit-note`),
    ...flows.map((flow) => printFlow(flow, ids)),
  ]
  return `flowchart LR\n${lines.map((line) => `  ${line}\n`).join('')}`
}

function printFlow(flow: Flow, ids: ReadonlyMap<string, string>): string {
  const action = actionOf(flow)
  const hops = flow.hops.map(
    (hop) => `${ids.get(hop.from)} to ${ids.get(hop.to)}${action ? printOperation(hop) : ''}`,
  )
  return `%% Flow ${printText(flow.name)}${action ? ` (${action})` : ''} at ${rateOf(flow)} req/s: ${hops.join(', ')}`
}

function printOperation({ operation, options = {} }: Hop): string {
  const settings = HOP_OPTIONS.filter(({ key }) => key in options).map(
    (spec) => ` ${optionName(spec)}=${printValue(spec, options[spec.key]!)}`,
  )
  return operation ? ` (${operation}${settings.join('')})` : ''
}

/** The class has no style. It tells the importer what the node is, whatever its label suggests. */
function printNode(component: Component): string {
  const { kind, count, options } = component
  const product = findProduct(component.product)
  const shards = kind === 'store' ? databaseOf(component).shards : 1
  const details = [
    ...(count > 1 && kind !== 'store' ? [`×${count}`] : []),
    ...describeOptions({ ...options, ...(shards > 1 && { shards }) }, optionsOfKind(kind), product?.options),
  ]
  const [open, close] = SHAPES[kindSpecOf(kind).role]
  const label = fullLabelOf(component)
  // A label that already ends in a line in parentheses would be mistaken for the settings.
  if (details.length === 0 && /\n\s*\(/.test(label)) details.push('defaults')
  const text = printText(details.length === 0 ? label : `${label}\n(${details.join(', ')})`)
  return `${open}${text}${close}:::netsplit-${product?.kind === kind ? product.id : kind}`
}

function printArrow({ isAsync, options }: Connection, caller: Kind): string {
  const label = describeOptions(options, connectionOptions(caller)).join(', ')
  return `${isAsync || isQueueKind(caller) ? '-.->' : '-->'}${label && `|${printText(label)}|`}`
}

function describeOptions(options: Options, specs: readonly OptionSpec[], implied: Options = {}): string[] {
  return specs
    .filter(({ key }) => key in options && options[key] !== implied[key])
    .map((spec) => formatOption(spec, options[spec.key]!))
}

/** Takes the largest group first. Subgraphs can nest but not overlap, so a shared node stays in the larger group. */
function printSubgraphs(
  groups: readonly Group[],
  ids: ReadonlyMap<string, string>,
  prefix: string,
): string[] {
  const [pending, free] = [new Set(groups), new Map(ids)]
  return groups.flatMap((group, i) => {
    if (!pending.delete(group)) return []
    const own = new Map([...free].filter(([name]) => group.members.includes(name)))
    if (own.size === 0) return []
    const nested = [...pending].filter(({ members }) => members.every((name) => own.has(name)))
    for (const each of nested) pending.delete(each)
    for (const name of own.keys()) free.delete(name)
    const direct = [...own].filter(([name]) => !nested.some(({ members }) => members.includes(name)))
    const body = [...printSubgraphs(nested, own, `${prefix}${i + 1}_`), ...direct.map(([, id]) => id)]
    return [
      `subgraph ${prefix}${i + 1}[${printText(group.label)}]`,
      ...body.map((line) => `  ${line}`),
      'end',
    ]
  })
}

/** Mermaid reads HTML, Markdown, icons, math and directives even inside quotes, so their characters become entities. */
function printText(text: string): string {
  const syntax = /["“”#&<>`*_~\\$:;|[\]{}\p{Cc}\u2028\u2029]|%(?=%)|^[-+=]|\s(?=TB|TD|BT|LR|RL)/gu
  const lines = text
    .trim()
    .split(/\r?\n/)
    .map((line) => line.replace(syntax, (char) => `#${char.codePointAt(0)};`).replace(/^(\d+)\. /, '$1#46; '))
  return `"${lines.join('<br/>') || ' '}"`
}
