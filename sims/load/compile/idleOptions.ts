// Warns about options that do nothing, because the feature that they configure is off.

import {
  componentOptions,
  connectionOptions,
  formatValue,
  type OptionSpec,
  type Options,
  type OptionValue,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { ALL_OPTIONS } from '../../../src/design/options/catalog.ts'
import type { Requirement } from '../../../src/design/options/spec.ts'
import { findProduct } from '../../../src/design/products/catalog.ts'
import { callOptionsInEffect, optionsInEffect } from './defaults.ts'
import type { Rule } from './rule.ts'

/** An option is absent if it differs between the component's calls, and then it is on for some of them. */
function isMet(value: OptionValue | undefined, wanted: Requirement[string]): boolean {
  if (typeof wanted !== 'boolean') return wanted.includes(String(value))
  return wanted ? value !== 0 && value !== false : !value
}

function advise(key: string, wanted: Requirement[string]): string {
  const spec = ALL_OPTIONS.find((each) => each.key === key)!
  if (typeof wanted !== 'boolean')
    return `set “${spec.title}” to ${wanted.map((value) => formatValue(spec, value)).join(' or ')}`
  const [on, off] = spec.type === 'switch' ? ['turn on', 'turn off'] : ['set', 'remove']
  return `${wanted ? on : off} “${spec.title}”`
}

function describeIdle(stated: readonly OptionSpec[], all: Options, subject: string): string[] {
  return stated.flatMap(({ title, needs = [{}] }) => {
    const missing = needs.map((each) =>
      Object.entries(each).find(([key, wanted]) => !isMet(all[key], wanted)),
    )
    if (missing.includes(undefined)) return []
    const advice = missing.map((each) => advise(...each!)).join(', or ')
    return `“${title}” has no effect on ${subject} until you ${advice}.`
  })
}

export const checkIdleOptions: Rule = ({ component, name, label, outgoing, wired }) => {
  const { kind, options, product } = component
  const own = optionsInEffect(component, wired)
  // A product brings options for features that its user may never turn on.
  const copied = findProduct(product)?.options ?? {}
  const stated = componentOptions(component).filter(({ key }) => options[key] && options[key] !== copied[key])
  const ofCalls = outgoing.flatMap((wire) =>
    wire.connections
      .filter(({ from }) => from === name)
      .flatMap((call) =>
        describeIdle(
          connectionOptions(kind).filter(({ key }) => call.options[key]),
          { ...own, ...callOptionsInEffect(wire, call) },
          `calls from ${label} to ${labelIn(wired.design, call.to)}`,
        ),
      ),
  )
  return [...describeIdle(stated, own, label), ...ofCalls]
}
