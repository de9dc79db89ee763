// Reads what Netsplit's own Mermaid export states about a node, so that nothing about it has to be guessed.

import type { Options } from '../design.ts'
import { KINDS } from '../kinds.ts'
import { formatOption, matchOptions } from '../options/match.ts'
import { tokenize } from '../options/quantity.ts'
import { checkValue, type OptionSpec } from '../options/spec.ts'
import { findProduct } from '../products/catalog.ts'
import type { DiagramNode } from './diagram.ts'
import { roleOfComponent } from './roleProducts.ts'

export const EXPORTED = 'Exported from Netsplit'
const MAX_SETTING_LENGTH = 100

/** The class names a kind or a product. A last line in parentheses lists the settings. */
export function readExported(className = '', label = ''): Partial<DiagramNode> {
  const type = /^:::netsplit-(.+)/.exec(className)?.[1]
  if (type === 'note') return { shape: 'note' }
  const product = findProduct(type)
  const kind = product?.kind ?? KINDS.find((spec) => spec.kind === type)?.kind
  if (kind === undefined) return {}
  const [line = '', settings = ''] = /\n\((.*)\)$/.exec(label) ?? []
  const role = roleOfComponent({ kind, ...(product && { product: product.id }) })
  return { ...(line && { label: label.slice(0, -line.length) }), exported: { role, product, settings } }
}

export function readExportedCount(settings: string): number | undefined {
  return Number(/^×(\d+)/.exec(settings)?.[1]) || undefined
}

export function readSettings(settings: string, specs: readonly OptionSpec[]): Options {
  const matches = settings
    .split(', ', specs.length + 1)
    .flatMap((phrase) => readSetting(phrase.slice(0, MAX_SETTING_LENGTH), specs))
  const valid = matches.filter(({ spec, value }) => checkValue(spec, value) === null)
  return Object.fromEntries(valid.map(({ spec, value }) => [spec.key, value]))
}

/** Inverts `formatOption`. The free-text matcher lacks the newer options, so it only reads settings edited by hand. */
function readSetting(phrase: string, specs: readonly OptionSpec[]) {
  const amount = tokenize(phrase).find((token) => typeof token !== 'string')?.value ?? 0
  const exact = specs
    .flatMap((spec) =>
      (spec.choices.length > 0 ? spec.choices : [{ value: amount }]).map(({ value }) => ({ spec, value })),
    )
    .find(({ spec, value }) => formatOption(spec, value) === phrase)
  return exact ? [exact] : (matchOptions(phrase, specs) ?? [])
}
