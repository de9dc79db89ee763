// Gives the components of free text their products. The frozen reader supplies the structure, and whatever it guessed
// about a product gives way to the product table.

import { groupSizeOf } from '../../../../src/design/database.ts'
import type { ShapeRole } from '../../../../src/design/import/imported.ts'
import { readCount } from '../../../../src/design/import/labelOptions.ts'
import { kindOfRole } from '../../../../src/design/import/roleProducts.ts'
import { findTerm, type Meaning } from '../../../../src/design/import/vocabulary.ts'
import {
  type Component,
  componentOptions,
  type Design,
  findComponent,
  type Kind,
  type Notice,
  normalize,
  pairsOf,
  warning,
  withZoneDistances,
} from '../../../../src/design/index.ts'
import { kindOfName } from '../../../../src/design/kindWords.ts'
import type { ParsedDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import {
  MAX_BROKERS,
  readBrokerOptions,
  replicationFactorOf,
} from '../../../../src/design/options/brokers.ts'
import type { Product } from '../../../../src/design/products/family.ts'
import { findNamedProduct } from '../../../../src/design/products/names.ts'
import { readReplicationFactor } from '../../../../src/design/products/replicationTerms.ts'
import { applySettings, omit, resolveComponent } from '../../../../src/design/products/resolve.ts'
import { mentionsProvisioning } from '../../../../src/design/products/serverless.ts'
import { hasBrokers } from '../../../../src/design/stream.ts'
import { BETWEEN_ZONES_US } from '../../../../src/kit/topology/regionText.ts'
import { distanceUs } from '../defaults.ts'
import { listCaptures } from './changeCapture.ts'
import type { Stated } from './statedOptions.ts'

const NAME = /^ *\p{L}[\p{L}\p{N} _./-]*$/u

export interface Source {
  readonly text: string
  readonly parsed: ParsedDesign
  /** The parsed design with the parts that the text leaves implicit. */
  readonly design: Design
  /** What the text states besides, by component name. */
  readonly stated: ReadonlyMap<string, Stated>
}

export function applyProducts(source: Source): { design: Design; notices: Notice[] } {
  const resolved = source.design.components.map((component) => applyProduct(component, source))
  const design = normalize({ ...source.design, components: resolved.map(({ component }) => component) })
  const remarks = resolved.flatMap(({ component, remarks }) =>
    remarks.map((text) => warning(text, component.name)),
  )
  const standing = source.parsed.notices
    .filter((notice) => !isAboutProvisioning(notice, source, design))
    .flatMap((notice) => reviseNotice(notice, source.design, design))
  return { design, notices: [...remarks, ...standing] }
}

function textOf(name: string, { text, parsed }: Source): string {
  const { from = 0, to = 0 } = parsed.spans.get(name) ?? {}
  return text.slice(from, to)
}

/** The reader takes provisioned concurrency for workers, which a serverless product does not. */
function isAboutProvisioning({ option, component = '' }: Notice, source: Source, design: Design): boolean {
  const isServerless = findComponent(design, component)?.options.concurrencyLimit !== undefined
  return option === 'workers' && isServerless && mentionsProvisioning(textOf(component, source))
}

function applyProduct(read: Component, source: Source) {
  const text = textOf(read.name, source)
  const found = identify(read, text, source)
  const stated = source.stated.get(read.name)
  if (found === null)
    return stated ? applySettings(read, stated.options, stated.levels) : { component: read, remarks: [] }
  const isMultiRegion = spansRegions(read, source.design)
  const { options, count } = findStated(read, found.product, isMultiRegion, source)
  return resolveComponent({
    ...read,
    ...found,
    ...stated,
    options: { ...options, ...stated?.options },
    // The reader gives a count of one both for “x1” and for no count at all.
    count: read.count === 1 ? readCount(text, found.kind) : count,
    text,
    isMultiRegion,
    hasChangeCapture: listCaptures(source.design).some((call) => call.from === read.name),
  })
}

/**
 * The product is in the name, or given as the type: "orders (DynamoDB)" or "orders:dynamodb". A word for a role, such as
 * "gateway", names none, because the text can size its own gateway.
 */
function identify(read: Component, text: string, source: Source): { kind: Kind; product: Product } | null {
  const [, ...parts] = text.split(/[()[\]:,]/)
  const labels = [read.name, ...parts.filter((part) => NAME.test(part) && findTerm(part)?.isHead)]
  const roles = labels.toReversed().flatMap((label) => findRole(label, read, source) ?? [])
  for (const role of [...roles, read.kind]) {
    const product = findNamedProduct(labels.join(', '), role)
    if (product) return { product, kind: role === 'telemetry' ? product.kind : kindOfRole(role) }
  }
  return null
}

/** The role that the words give, as in a diagram, if the component can take it. */
function findRole(
  label: string,
  read: Component,
  { parsed, design }: Source,
): ShapeRole | 'telemetry' | null {
  const term = findTerm(label)
  const role = term && toRole(term.meaning)
  if (!term || !role) return null
  const isLeaf = design.connections.every(({ from }) => from !== read.name)
  // A name such as "twitter-api" with a database behind it is the user's own service.
  if ((role === 'provider' || role === 'telemetry') && !(isLeaf && term.isHead)) return null
  const kind = role === 'telemetry' ? 'service' : kindOfRole(role)
  if (kind === read.kind) return role
  // The frozen reader takes a product that it does not know for a service.
  const isUnknown =
    read.kind === 'service' && parsed.inferred.includes(read.name) && kindOfName(read.name) === null
  const specs = componentOptions({ kind, options: read.options })
  const fits = Object.keys(read.options).every((key) => specs.some((spec) => spec.key === key))
  return isUnknown && term.isHead && fits ? role : null
}

function toRole(meaning: Meaning): ShapeRole | 'telemetry' | null {
  if (meaning === 'frontend' || meaning === 'worker' || meaning === 'tooling' || meaning === 'dns')
    return null
  return meaning === 'note' ? null : meaning
}

/** Separates what the text states from what the reader guessed. */
function findStated(read: Component, product: Product, isMultiRegion: boolean, { parsed }: Source) {
  const { name, kind, count } = read
  // The reader turns a cache beside a rate limiter into a database, with a service time of its own.
  const options = findComponent(parsed.design, name)?.kind === 'cache' && kind === 'store' ? {} : read.options
  const isGroup = groupSizeOf(options) !== null
  const isGuessed = parsed.notices.some(
    (each) => each.component === name && each.code === 'guessedReplication',
  )
  const isKnown = 'replication' in product.options || (product.options.managed && !isMultiRegion)
  if (isGuessed && isKnown) {
    const hasReplicas = 'replicas' in options
    return { options: omit(options, ['replication', 'nodes']), count: hasReplicas ? undefined : count }
  }
  // The reader guesses sync only for Multi-AZ, where the provider replaces a lost standby.
  const isMultiAz = isGuessed && options.replication === 'sync' && product.options.waitsForStandby
  return {
    options: isMultiAz ? { ...options, waitsForStandby: false } : options,
    count: isGroup || 'shards' in options ? undefined : count,
  }
}

function spansRegions({ placement }: Component, design: Design): boolean {
  const pairs = pairsOf(placement.map(({ region }) => region))
  return pairs.some((pair) => distanceUs(withZoneDistances(design), ...pair) > BETWEEN_ZONES_US)
}

/** Drops or rewords what the reader says about replication, where the product has decided otherwise. */
function reviseNotice(notice: Notice, read: Design, design: Design): Notice[] {
  const { code, option = '', component: name = '' } = notice
  const component = findComponent(design, name)
  if (component === undefined) return [notice]
  if (code === 'guessedReplication')
    return component.options.replication === findComponent(read, name)!.options.replication ? [notice] : []
  if (code !== 'ignoredReplication' || !hasBrokers(component)) return [notice]
  if (Object.keys(readBrokerOptions(option)).length > 0) return []
  if (readReplicationFactor(option) === replicationFactorOf(component.options)) return []
  const limits = `Kafka has up to ${MAX_BROKERS} brokers here, a replica on each of up to 3, and acks=1 or all`
  return [{ ...notice, text: `“${option}” on ${name} is ignored: ${limits}.` }]
}
