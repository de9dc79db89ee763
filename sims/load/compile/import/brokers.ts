// Gives Kafka in free text its brokers. The frozen reader knows only logs without replication.

import { type Design, findComponent, type Notice, normalize } from '../../../../src/design/index.ts'
import type { ParsedDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { MAX_BROKERS, readBrokerOptions } from '../../../../src/design/options/brokers.ts'
import { findProduct } from '../../../../src/design/products.ts'
import { hasBrokers } from '../../../../src/design/stream.ts'

export function addBrokers(design: Design, parsed: ParsedDesign, text: string): Design {
  const components = design.components.map((component) => {
    if (component.product !== 'kafka') return component
    const { from, to } = parsed.spans.get(component.name) ?? { from: 0, to: 0 }
    const { count, placement } = findComponent(parsed.design, component.name) ?? component
    const { startsAssigned: _, ...own } = component.options
    const stated = readBrokerOptions(text.slice(from, to))
    const size = count > 1 ? { brokers: Math.min(MAX_BROKERS, count) } : findProduct('kafka')!.options
    return { ...component, placement, options: { ...own, ...size, ...stated } }
  })
  return normalize({ ...design, components })
}

/** The reader warns that it ignores replication options, but brokers take most of them. */
export function reviseForBrokers(notice: Notice, design: Design): Notice[] {
  const { code, option = '', component: name = '' } = notice
  const component = findComponent(design, name)
  if (code !== 'ignoredReplication' || !component || !hasBrokers(component)) return [notice]
  if (Object.keys(readBrokerOptions(option)).length > 0) return []
  const limits = `Kafka has up to ${MAX_BROKERS} brokers here, up to 3 replicas, and acks=1 or all`
  return [{ ...notice, text: `“${option}” on ${name} is ignored: ${limits}.` }]
}
