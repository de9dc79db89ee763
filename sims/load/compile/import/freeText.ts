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
import { extractStated } from './statedOptions.ts'
import { convertConsumers } from './subscriptions.ts'

export interface FreeText {
  readonly design: Design
  /** The corrections and the reader's assumptions. Compiling the design gives the remaining notices. */
  readonly notices: readonly Notice[]
  /** The names of the components whose kind was inferred. */
  readonly inferred: readonly string[]
}

export function importFreeText(original: string): TextReading<FreeText> {
  const { text: rewritten, changes, unbudgeted } = rewriteText(original)
  const { text, stated } = extractStated(rewritten)
  const reading = parseDesign(text)
  if (!reading.ok) return text === original ? reading : locateError(reading, text, original)
  const parsed = reading.value
  const completed = completeDesign(parsed.design)
  const named = applyProducts({ text, parsed, design: completed.design, stated })
  const subscribed = convertConsumers({ ...completed, design: named.design }, parsed.design)
  const resolved = resolveDesign(subscribed.design)
  const wires = wireDesign(resolved)
  const corrections = changes.map((change) => warning(change))
  const components = resolved.components.map((each, i) => {
    const own = subscribed.design.components[i]!
    // Grammar 2’s defaults for a log are those of a consumer group, which pub/sub lacks.
    if (isPubSub(each)) return own
    const keys = Object.keys(stated.get(each.name)?.options ?? {})
    const corrected = correctDefaults({ ...each, options: omit(each.options, keys) }, wires, corrections)
    const kept = Object.entries(own.options).filter(([key]) => keys.includes(key))
    return { ...corrected, options: { ...corrected.options, ...Object.fromEntries(kept) } }
  })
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

/** Points the error at the original text. The suggested text is dropped, because it lacks the extracted phrases. */
function locateError(
  { error, from, to }: Extract<TextReading<unknown>, { ok: false }>,
  text: string,
  original: string,
): TextReading<never> {
  const at = original.indexOf(text.slice(from, to), from)
  return { ok: false, error, from: at < 0 ? from : at, to: at < 0 ? to : at + to - from }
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
