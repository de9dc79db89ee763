// Chooses Kafka's model in imported text. A new design gets brokers, whereas `--cluster` keeps the one managed node.

import { readComponentOptions } from '../../../../src/design/import/labelOptions.ts'
import { type Design, normalize, parseDesign } from '../../../../src/design/index.ts'
import { BROKER_OPTIONS, MAX_BROKERS } from '../../../../src/design/options/brokers.ts'
import { keepOptions } from '../../../../src/design/options/catalog.ts'
import { findProduct } from '../../../../src/design/products.ts'
import { hasBrokers } from '../../../../src/design/stream.ts'
import type { FreeText } from './freeText.ts'
import { rewriteText } from './rewrites.ts'

/** What the reader says about a log without brokers. */
const OUTDATED_NOTICE = /broker|acks ?= ?(?:1|all)|replicated log|without replication/i

export function addBrokers(imported: FreeText, original: string): FreeText {
  const { text } = rewriteText(original)
  const parsed = parseDesign(text)
  if (!parsed.ok) return imported
  const components = imported.design.components.map((component) => {
    if (component.product !== 'kafka') return component
    const { from, to } = parsed.value.spans.get(component.name) ?? { from: 0, to: 0 }
    const { count, placement } =
      parsed.value.design.components.find(({ name }) => name === component.name) ?? component
    const { managed: _, startsAssigned: __, ...own } = component.options
    const stated = keepOptions(readComponentOptions(text.slice(from, to), 'log'), BROKER_OPTIONS)
    const size = count > 1 ? { brokers: Math.min(MAX_BROKERS, count) } : findProduct('kafka')!.options
    return { ...component, placement, options: { ...own, ...size, ...stated } }
  })
  const names = components.filter(hasBrokers).map(({ name }) => name)
  return {
    ...imported,
    design: normalize({ ...imported.design, components }),
    notices: imported.notices.filter(
      ({ component = '', text }) => !(names.includes(component) && OUTDATED_NOTICE.test(text)),
    ),
  }
}

export function removeBrokers(design: Design): Design {
  const components = design.components.map((component) => {
    if (!hasBrokers(component)) return component
    const own = Object.entries(component.options).filter(
      ([key]) => !BROKER_OPTIONS.some((spec) => spec.key === key),
    )
    return { ...component, options: { managed: true, ...Object.fromEntries(own) } }
  })
  return normalize({ ...design, components })
}
