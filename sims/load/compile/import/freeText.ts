// Imports free text: rewrites what the frozen reader would misread, reads it, and corrects what it models wrongly.

import {
  type Component,
  type Connection,
  type Design,
  findComponent,
  type Notice,
  normalize,
  type TextReading,
  warning,
  wordsOf,
} from '../../../../src/design/index.ts'
import { isProduct, parseKind } from '../../../../src/design/kindWords.ts'
import { completeDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { type ParsedDesign, parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { migrateProduct } from '../../../../src/design/migrate.ts'
import { IMPLIED_WORKLOAD } from '../../../../src/design/options/servers.ts'
import { guessProduct, type Product } from '../../../../src/design/products.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Wired } from '../defaults.ts'
import { resolveDesign } from '../legacy/resolve.ts'
import { findMisleadingNames } from '../names.ts'
import { wireDesign } from '../wiring.ts'
import { addBrokers, reviseForBrokers } from './brokers.ts'
import { correctPanic, correctProduct } from './corrections.ts'
import { NO_BUDGET_MARKER, rewriteText } from './rewrites.ts'

export interface FreeText {
  readonly design: Design
  /** The corrections and the reader's assumptions. Compiling the design gives the remaining notices. */
  readonly notices: readonly Notice[]
  /** The names of the components whose kind was inferred. */
  readonly inferred: readonly string[]
}

export function importFreeText(original: string): TextReading<FreeText> {
  const { text, changes } = rewriteText(original)
  const reading = parseDesign(text)
  if (!reading.ok) return reading
  const parsed = reading.value
  const completed = completeDesign(parsed.design)
  const resolved = resolveDesign(completed.design)
  const wired = { design: resolved, wires: wireDesign(resolved) }
  const corrections = changes.map((change) => warning(change))
  const components = resolved.components.map((each) =>
    correctComponent(each, { text, parsed, wired }, corrections),
  )
  const corrected = normalize(removeMarkedBudgets({ ...resolved, components }))
  const design = addBrokers(detachChangeCapture(corrected, completed.design, corrections), parsed, text)
  const isCorrected = (notice: Notice) =>
    notice.code === 'guessedReplication' &&
    corrections.some(({ component }) => component === notice.component)
  const notices = [
    ...corrections,
    ...findMisleadingNames(completed.design, { design, wires: wireDesign(design) }),
    ...parsed.notices
      .filter((notice) => !isCorrected(notice))
      .flatMap((notice) => reviseForBrokers(notice, design)),
    ...completed.notices,
  ]
  return { ok: true, value: { design, notices, inferred: parsed.inferred } }
}

interface Source {
  readonly text: string
  readonly parsed: ParsedDesign
  readonly wired: Wired
}

function correctComponent(component: Component, source: Source, corrections: Notice[]): Component {
  const { name } = component
  const { parsed, wired } = source
  const product = findNamedProduct(component, source)
  const isModeGuessed = parsed.notices.some(
    (notice) => notice.component === name && notice.code === 'guessedReplication',
  )
  const correction =
    (product && correctProduct({ component, product, wired, isModeGuessed })) ??
    (product?.id === 'envoy' ? null : correctPanic(component, wired))
  if (correction?.change) corrections.push(warning(correction.change, name))
  const { options } = correction ?? component
  const named = { ...component, ...(product && { product: product.id }), options }
  // The migration adds the product's timing and limits. What the text states wins.
  return { ...named, options: { ...migrateProduct(named, 3).options, ...options } }
}

/** The product is in the name, or given as the type: "orders (DynamoDB)" or "orders:dynamodb". */
function findNamedProduct({ name, kind }: Component, { text, parsed }: Source): Product | undefined {
  const { from = 0, to = 0 } = parsed.spans.get(name) ?? {}
  const parts = text.slice(from, to).split(/[()[\]:,]/)
  const types = parts.map((part) => part.trim()).filter((part) => parseKind(part) !== null)
  const label = [name, ...types].join(' ')
  const product = guessProduct(label, kind) ?? (kind === 'store' ? guessProduct(label, 'cache') : undefined)
  // A generic row would claim options, such as a gateway's service time, that the text never had.
  return product !== undefined && isProduct(product.id) ? product : undefined
}

function removeMarkedBudgets(design: Design): Design {
  const connections = design.connections.map((call) => {
    const { retryBudget, ...options } = call.options
    return Number(retryBudget).toFixed(6) === String(NO_BUDGET_MARKER) ? { ...call, options } : call
  })
  return { ...design, connections }
}

/** A database does not wait for a connector that reads its log. */
function detachChangeCapture(design: Design, written: Design, corrections: Notice[]): Design {
  const captures = design.connections.filter(({ from, to }) => {
    const { kind, options } = findComponent(design, from)!
    const isConnector = wordsOf(to).some((word) => word === 'debezium' || word === 'cdc')
    return isConnector && kind === 'store' && options.replication !== 'quorum'
  })
  if (captures.length === 0) return design
  for (const { from, to } of captures)
    corrections.push(
      warning(`${to} captures the committed writes of ${from}, and no request waits for it.`, to),
    )
  // Without writes there would be nothing to capture.
  const withWrites = (users: Component): Component => {
    const stated = findComponent(written, users.name)!.options
    const { keys, writes } = IMPLIED_WORKLOAD
    if ((users.options.keys !== 0 && users.options.writes !== 0) || stated.keys === 0) return users
    return { ...users, options: { ...users.options, keys: keys * design.slice, writes, ...stated } }
  }
  return {
    ...design,
    components: design.components.map((each) => (each.kind === 'users' ? withWrites(each) : each)),
    connections: design.connections.map((call) => (captures.includes(call) ? toCapture(call, design) : call)),
  }
}

const TIMEOUT_IN_SERVICE_TIMES = 20

/** A change that always outlasts the default timeout would block every later one, so a slow connector gets longer. */
function toCapture(call: Connection, design: Design): Connection {
  const { serviceUs = 0 } = findComponent(design, call.to)!.options
  const timeoutUs = Math.min(3_600 * S, TIMEOUT_IN_SERVICE_TIMES * Number(serviceUs))
  return { ...call, isAsync: true, options: { ...(timeoutUs > S && { timeoutUs }), ...call.options } }
}
