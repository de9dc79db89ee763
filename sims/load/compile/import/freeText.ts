// Imports free text: rewrites what the frozen reader would misread, reads it, and corrects what it models wrongly.

import {
  type Component,
  type Design,
  type Notice,
  normalize,
  type TextReading,
  warning,
} from '../../../../src/design/index.ts'
import { completeDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { omit } from '../../../../src/design/products/resolve.ts'
import { isPubSub } from '../../../../src/design/stream.ts'
import { findMisleadingNames } from '../legacy/names.ts'
import { resolveDesign } from '../legacy/resolve.ts'
import { type Wire, wireDesign, wiresFrom } from '../wiring.ts'
import { detachChangeCapture } from './changeCapture.ts'
import { applyProducts } from './products.ts'
import { rewriteText } from './rewrites.ts'
import { convertConsumers } from './subscriptions.ts'

export interface FreeText {
  readonly design: Design
  /** The corrections and the reader's assumptions. Compiling the design gives the remaining notices. */
  readonly notices: readonly Notice[]
  /** The names of the components whose kind was inferred. */
  readonly inferred: readonly string[]
}

export function importFreeText(original: string): TextReading<FreeText> {
  const { text, changes, unbudgeted } = rewriteText(original)
  const reading = parseDesign(text)
  if (!reading.ok) return reading
  const parsed = reading.value
  const completed = completeDesign(parsed.design)
  const named = applyProducts({ text, parsed, design: completed.design })
  const subscribed = convertConsumers({ ...completed, design: named.design }, parsed.design)
  const resolved = resolveDesign(subscribed.design)
  const wires = wireDesign(resolved)
  const corrections = changes.map((change) => warning(change))
  const components = resolved.components.map((each, i) =>
    // Grammar 2’s defaults for a log are those of a consumer group, which pub/sub lacks.
    isPubSub(each) ? subscribed.design.components[i]! : correctDefaults(each, wires, corrections),
  )
  const connections = resolved.connections.map((call) =>
    unbudgeted.some(({ from, to }) => from === call.from && to === call.to)
      ? { ...call, options: omit(call.options, ['retryBudget']) }
      : call,
  )
  const design = normalize(
    detachChangeCapture({ ...resolved, components, connections }, completed.design, corrections),
  )
  const notices = [
    ...corrections,
    ...findMisleadingNames(subscribed.design, { design, wires: wireDesign(design) }),
    ...named.notices,
    ...subscribed.notices,
  ]
  return { ok: true, value: { design, notices, inferred: parsed.inferred } }
}

/** Removes the defaults of grammar 2 that gave wrong results. */
function correctDefaults(component: Component, wires: readonly Wire[], corrections: Notice[]): Component {
  const { name, product, options } = component
  if (product !== undefined && 'startsAssigned' in options)
    return { ...component, options: omit(options, ['startsAssigned']) }
  // Stating a health check interval also turned on Envoy's panic mode. It matters from three servers on.
  const hasPool = wiresFrom(wires, component).some(
    ({ targets: [callee] }) => callee!.count > 2 && callee!.kind !== 'store' && callee!.kind !== 'log',
  )
  if (!options.panicMode || !hasPool || options.healthCheckUs === 0) return component
  corrections.push(
    warning(
      `${name} keeps avoiding unhealthy servers when most are down. Only Envoy has panic mode by default.`,
      name,
    ),
  )
  return { ...component, options: omit(options, ['panicMode']) }
}
