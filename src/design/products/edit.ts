// The edit that changes a component's product.

import { isSameJson } from '../../kit/util/sameJson.ts'
import { groupSizeOf, modeOf } from '../database.ts'
import { type Component, type Design, findComponent, normalize, type Options } from '../design.ts'
import { type DesignEditResult, setKind } from '../edit.ts'
import { componentOptions, keepOptions, optionsOfKind } from '../options/catalog.ts'
import { canServeAs, findProduct } from './catalog.ts'
import type { Product } from './family.ts'
import { omit, resolveComponent } from './resolve.ts'

/** The user's own choice of these survives a change of product. */
const SIZE_OPTIONS = ['replicas', 'brokers']

/** Makes a component a product, or with null a generic component. Options that the user changed are kept. */
export function setProduct(design: Design, name: string, id: string | null): DesignEditResult {
  const component = findComponent(design, name)
  if (component === undefined) return { ok: false, error: `There is no component named ${name}` }
  const generic = replaceComponent(design, withoutProduct(component))
  if (id === null) return { ok: true, value: generic }
  const product = findProduct(id)
  if (product === undefined) return { ok: false, error: `There is no product named ${id}` }
  const retyped: DesignEditResult = canServeAs(product, component.kind)
    ? { ok: true, value: generic }
    : setKind(generic, name, product.kind)
  if (!retyped.ok) return retyped
  const chosen = withProduct(findComponent(retyped.value, name)!, product)
  return { ok: true, value: replaceComponent(retyped.value, chosen) }
}

/**
 * Like `setProduct`, but choices in a row all start from the design before the first. The keyboard chooses every product
 * that it passes in the list, and each would drop the options that it lacks.
 */
export function createProductPicker(): typeof setProduct {
  let latest: { readonly name: string; readonly start: Design; readonly result: Design } | undefined
  return (design, name, id) => {
    const start = latest?.name === name && isSameJson(latest.result, design) ? latest.start : design
    const isBack = (findComponent(start, name)?.product ?? null) === id
    const edited: DesignEditResult = isBack ? { ok: true, value: start } : setProduct(start, name, id)
    if (edited.ok) latest = { name, start, result: edited.value }
    return edited
  }
}

function withoutProduct({ product, ...component }: Component): Component {
  const copied = findProduct(product)?.options ?? {}
  const own = Object.fromEntries(
    Object.entries(component.options).filter(([key, value]) => copied[key] !== value),
  )
  const options = keepOptions(own, componentOptions({ kind: component.kind, options: own }))
  // The nodes of a replication group must not turn into shards.
  const isSameSize = modeOf(options) === modeOf(component.options) && !component.options.brokers
  return { ...component, options, count: isSameSize ? component.count : 1 }
}

function withProduct(component: Component, product: Product): Component {
  const { count, options } = component
  const hasOwnCount = count > 1 && !('shards' in options) && groupSizeOf(options) === null && !options.brokers
  return resolveComponent({
    ...component,
    product,
    count: hasOwnCount ? count : undefined,
    options: omit(options, listReplaced(component, product.options)),
  }).component
}

/** The options that give way to the product's own. */
function listReplaced({ kind }: Component, preset: Options): string[] {
  const keys = Object.keys(preset).filter((key) => !SIZE_OPTIONS.includes(key))
  if ('serviceUs' in preset) keys.push('capacity')
  if (preset.brokers) keys.push('managed')
  if (preset.managed) keys.push('brokers', 'replication')
  if (kind === 'store' && (preset.managed || preset.replication)) keys.push(...listUnfitting(preset))
  return keys
}

function listUnfitting(preset: Options): string[] {
  const fitting = componentOptions({ kind: 'store', options: preset })
  return optionsOfKind('store')
    .filter((spec) => !fitting.includes(spec) && !SIZE_OPTIONS.includes(spec.key))
    .map(({ key }) => key)
}

function replaceComponent(design: Design, next: Component): Design {
  return normalize({
    ...design,
    components: design.components.map((each) => (each.name === next.name ? next : each)),
  })
}
