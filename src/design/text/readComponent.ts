// Reads a component's declaration, and resolves references to components.

import { findSimilar } from '../../kit/util/suggestions.ts'
import { groupSizeOf, modeOf, replicationOf } from '../database.ts'
import {
  type Component,
  MAX_LABEL_LENGTH,
  MAX_SERVERS,
  type Options,
  type Placement,
  serverCountOf,
  spread,
} from '../design.ts'
import { isQueueKind, KINDS, type Kind, nounOf } from '../kinds.ts'
import { kindOfName } from '../kindWords.ts'
import { toOldPreset, withOldCapacity } from '../migrate.ts'
import { MAX_BROKERS } from '../options/brokers.ts'
import { keepOptions, optionsOfKind } from '../options/catalog.ts'
import { findProduct, PRODUCTS } from '../products/catalog.ts'
import { listNamedProducts } from '../products/names.ts'
import { resolveComponent } from '../products/resolve.ts'
import { hasBrokers } from '../stream.ts'
import { type Fix, fail, failUnknown, insertAt, quote, remove, replaceWith } from './problem.ts'
import { listOptions, type OptionNodes, readOptions, takeOption } from './readOptions.ts'
import { childOf, childrenOf, readInteger, readName, readString, type TextNode } from './syntax.ts'
import { findKind, inheritedOptions, kindName, optionName } from './vocabulary.ts'

export interface Scope {
  readonly kinds: ReadonlyMap<string, Kind>
  /** Where a fix inserts a new line: at the end of the last declaration's line. */
  readonly declarationsEnd: number
}

type ComponentType = Pick<Component, 'kind' | 'product'>

const KIND_NAMES = KINDS.map(({ kind }) => kindName(kind))
const CLAUSES = {
  String: 'label',
  Count: 'count',
  Placement: 'region list',
  Options: 'option list',
  Position: 'position',
}

export function readReference(node: TextNode, { kinds, declarationsEnd }: Scope): string {
  const name = readName(node)
  if (kinds.has(name)) return name
  const declaration = `${name}: ${kindName(kindOfName(name) ?? 'service')}`
  const declare = insertAt(declarationsEnd, `\n${declaration}`, `Add ${declaration}`)
  const meant = findSimilar(name, [...kinds.keys()])
  if (meant === undefined)
    fail(node, `${quote(name)} is not declared. Add a line such as ${quote(declaration)}`, declare)
  return fail(
    node,
    `${quote(name)} is not declared. Did you mean ${quote(meant)}?`,
    replaceWith(node, meant),
    declare,
  )
}

export function findType(word: string): ComponentType | undefined {
  const kind = findKind(word.toLowerCase())
  if (kind) return { kind }
  const product = findProduct(word.toLowerCase())
  return product ? { kind: product.kind, product: product.id } : undefined
}

export function readType(node: TextNode): ComponentType {
  const word = childOf(node, 'Type')!
  const type = findType(word.text) ?? failType(word)
  const override = listOptions(node).get('as')
  if (!override) return type
  const value = childOf(override, 'Value') ?? override
  return { ...type, kind: findKind(value.text) ?? failUnknown(value, 'kind', KIND_NAMES) }
}

function failType(word: TextNode): never {
  const names = [...KIND_NAMES, ...PRODUCTS.map(({ id }) => id)]
  const text = readName(word)
  const kind = kindOfName(text)
  const meant =
    listNamedProducts(text)[0]?.id ?? findSimilar(text, names) ?? (kind ? kindName(kind) : undefined)
  failUnknown(word, 'kind or product', names, meant)
}

/** `isOld` means text of version 4 or earlier, which had other default capacities. */
export function readComponent(node: TextNode, isOld: boolean): Component {
  const name = readName(childOf(node, 'Name')!)
  for (const [clause, noun] of Object.entries(CLAUSES)) {
    const [, second] = childrenOf(node, clause)
    if (second)
      fail(second, `${name} has a second ${noun}, ${quote(second.text)}. Keep only one`, remove(second))
  }
  const type = readType(node)
  const { count, options } = readCount(node, type, readComponentOptions(node, type, isOld))
  const label = childOf(node, 'String')
  if (label?.text === '""')
    fail(label, `The label of ${name} is empty. Write one, or remove the quotes`, remove(label))
  const placement = readPlacement(childOf(node, 'Placement'), count)
  const component = {
    name,
    ...(label && { label: readString(label, MAX_LABEL_LENGTH) }),
    ...type,
    count,
    placement,
    options,
  }
  return isOld ? withOldCapacity(component) : component
}

function readComponentOptions(node: TextNode, { kind, product }: ComponentType, isOld: boolean): Options {
  const nodes = listOptions(node)
  takeOption(nodes, 'as')
  for (const option of nodes.values()) {
    const count = /^(?:x|(?:servers|instances|count) *= *)(\d+)$/.exec(option.text)?.[1]
    if (count)
      fail(
        option,
        `${quote(option.text)} is not an option. Write the count after the kind: ${childOf(node, 'Type')!.text} * ${count}`,
        remove(option),
      )
  }
  const own = readOptions(nodes, optionsOfKind(kind), kind === 'users' ? 'users' : `this ${nounOf(kind)}`)
  const preset = inheritedOptions(
    product,
    kind,
    nodes.has('replication') ? { ...own, replication: modeOf(own) } : own,
  )
  const unstated = optionsOfKind(kind).filter((spec) => !nodes.has(optionName(spec)))
  const options = { ...keepOptions(isOld ? toOldPreset(preset, product) : preset, unstated), ...own }
  if (kind === 'store') checkReplication(node, nodes, options)
  return options
}

function checkReplication(node: TextNode, nodes: OptionNodes, options: Options): void {
  for (const spec of optionsOfKind('store')) {
    const [option, modes] = [nodes.get(optionName(spec)), spec.modes]
    if (!option || !modes || modes.includes(modeOf(options))) continue
    const fixes = nodes.has('replication')
      ? [remove(option)]
      : modes.map((mode) => insertAt(option.from, `replication=${mode}, `, `Add replication=${mode}`))
    fail(option, `${quote(option.text)} needs replication=${modes.join(' or ')}`, ...fixes)
  }
  const group = replicationOf(options)
  if (group.protocol === 'quorum' && (group.n > group.nodes || Math.max(group.r, group.w) > group.n))
    fail(
      childOf(node, 'Options') ?? node,
      `Invalid quorum r=${group.r}, w=${group.w}, n=${group.n}, nodes=${group.nodes}. R and W can be at most N, and N at most the number of nodes`,
    )
}

function readCount(
  node: TextNode,
  type: ComponentType,
  options: Options,
): Pick<Component, 'count' | 'options'> {
  const { kind } = type
  const clause = childOf(node, 'Count')
  const count = clause ? readInteger(childOf(clause, 'Quantity')!, 'count', 1, MAX_SERVERS) : 1
  const actual = serverCountOf({ kind, count, options })
  if (!clause) return { count: actual, options }
  if (hasBrokers({ options })) return readBrokerCount(node, clause, options)
  if (options.managed && count > 1)
    fail(
      clause,
      `${quote(clause.text)} has no effect, because a managed service is simulated as one node. Remove it`,
      remove(clause),
    )
  const isShards = childOf(clause, 'Keyword') !== undefined
  const group = isShards ? null : readGroupSize(node, type, count, options)
  if (group) return group
  const isSetByOptions = kind === 'store' && ('shards' in options || groupSizeOf(options) !== null)
  if (isSetByOptions || (kind === 'store' && count > 1 && !isShards))
    failDatabaseCount(node, clause, count, options)
  if (isQueueKind(kind) && count > 1 && !isShards)
    fail(
      clause,
      `${quote(clause.text)} would be ${count} independent ${nounOf(kind)}s, without replication. ${kind === 'log' ? `Set [brokers=${count}]` : 'Remove it'}, or write “* ${count} shards”`,
      remove(clause),
      replaceWith(clause, `* ${count} shards`),
    )
  if (isShards && kind !== 'store' && kind !== 'cache' && !isQueueKind(kind))
    fail(
      clause,
      `Only components that hold data have shards. Write “* ${count}”`,
      replaceWith(clause, `* ${count}`),
    )
  return { count, options }
}

/** The count of a product that is always replicated is the size of its group, unless that takes a guess. */
function readGroupSize(
  node: TextNode,
  { kind, product: id }: ComponentType,
  count: number,
  options: Options,
): Pick<Component, 'count' | 'options'> | null {
  const product = findProduct(id)
  const isSized = ['replication', 'replicas', 'nodes', 'shards'].some((name) => listOptions(node).has(name))
  if (kind !== 'store' || !product?.family.options.replication || isSized) return null
  const { component, remarks } = resolveComponent({
    name: product.id,
    kind,
    product,
    count,
    placement: [],
    options,
  })
  const { nodes, replicas } = component.options
  return remarks.length > 0
    ? null
    : { count, options: { ...options, ...(nodes && { nodes }), ...(replicas && { replicas }) } }
}

function readBrokerCount(
  node: TextNode,
  clause: TextNode,
  options: Options,
): Pick<Component, 'count' | 'options'> {
  if (childOf(clause, 'Keyword'))
    fail(clause, 'Kafka has partitions instead of shards. Set them as in [partitions=12]', remove(clause))
  if (listOptions(node).has('brokers'))
    fail(clause, 'The number of brokers is set twice. Remove one', remove(clause))
  const count = readInteger(childOf(clause, 'Quantity')!, 'number of brokers', 1, MAX_BROKERS)
  return { count, options: { ...options, brokers: count } }
}

function failDatabaseCount(node: TextNode, clause: TextNode, count: number, options: Options): never {
  const { protocol } = replicationOf(options)
  const size = protocol === 'raft' || protocol === 'quorum' ? `nodes=${count}` : `replicas=${count - 1}`
  const replicated =
    count === 1 ? 'replication=none' : protocol === 'none' ? `replication=async, ${size}` : size
  const list = childOf(node, 'Options')
  const toFix = (items: string): Fix =>
    list
      ? {
          title: `Use [${items}]`,
          changes: [...remove(clause).changes, { from: list.from, to: list.from + 1, insert: `[${items}, ` }],
        }
      : replaceWith(clause, `[${items}]`)
  const message = `${quote(clause.text)} is ambiguous for a database. Write [${replicated}] to set its copies, or [shards=${count}] to split its keys`
  fail(clause, message, toFix(replicated), toFix(`shards=${count}`))
}

function readPlacement(clause: TextNode | undefined, count: number): Placement[] {
  if (!clause) return []
  const sites = childrenOf(clause, 'Site')
  const regions = sites.map((site) => readName(childOf(site, 'Name')!))
  const repeated = sites.find((_, i) => regions.indexOf(regions[i]!) < i)
  if (repeated) fail(repeated, `The region ${quote(repeated.text)} is listed twice. Remove one`)
  const counts = sites
    .flatMap((site) => childrenOf(site, 'Quantity'))
    .map((node) => readInteger(node, 'count', 1, MAX_SERVERS))
  if (counts.length === 0 && regions.length <= count) return spread(count, regions)
  if (counts.length > 0 && counts.length < sites.length)
    fail(clause, `${quote(clause.text)} is incomplete. Give a count for every region or for none`)
  const needed = counts.reduce((sum, each) => sum + each, 0) || regions.length
  if (needed !== count)
    fail(
      clause,
      `${quote(clause.text)} needs a server count of ${needed}, but it is ${count}. Change the count or the regions`,
    )
  return regions.map((region, i) => ({ region, count: counts[i]! }))
}
