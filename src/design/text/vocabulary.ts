// The words of design text. They are derived from the option catalog, so a new option needs no change here.

import type { Options } from '../design.ts'
import { KINDS, type Kind } from '../kinds.ts'
import type { Choice, OptionSpec } from '../options/spec.ts'
import { findProduct, productOptions, sizeForCapacity } from '../products/catalog.ts'

export const IDENTIFIER = /^[\p{L}_][\p{L}\p{N}_]*(?:-[\p{L}\p{N}_]+)*$/u

export function toKebabCase(text: string): string {
  return text
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .replace(/[ _]/g, '-')
    .toLowerCase()
}

export function optionName({ key, name }: OptionSpec): string {
  return name ?? toKebabCase(key.replace(/Us$/, ''))
}

export function choiceName({ type, isNamedByTitle }: OptionSpec, { title, value }: Choice): string {
  return toKebabCase(type === 'switch' || isNamedByTitle ? title : String(value))
}

export function kindName(kind: Kind): string {
  return kind === 'store' ? 'database' : kind
}

export function findKind(word: string): Kind | undefined {
  return KINDS.find(({ kind, title }) => word === kind || word === toKebabCase(title))?.kind
}

/** The options that a component inherits from its product, which depend on the options that it sets itself. */
export function inheritedOptions(id: string | undefined, kind: Kind, own: Options): Options {
  const product = findProduct(id)
  if (!product) return {}
  const applicable = productOptions({ ...product, kind }, own)
  const sized = sizeForCapacity(product.options, own.capacity)
  return Object.fromEntries(Object.entries(sized).filter(([key]) => key in applicable))
}
