// Parses the input of an option field, with the same units as the design grammar.

import type { OptionValue } from '../../../design/design.ts'
import type { OptionField } from '../../../design/model.ts'
import { tokenize } from '../../../design/options/quantity.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'

const EXAMPLES: Readonly<Record<string, string>> = {
  count: 'a whole number, such as 8 or 10k',
  time: 'a time with its unit, such as 200ms or 5s',
  rate: 'a rate, such as 500 or 2k req/s',
  share: 'a percentage, such as 10%',
}

/** Returns null for an empty field, which restores the default. */
export function parseField(
  { type, zero, min = 0 }: Pick<OptionField, 'type' | 'zero'> & { readonly min?: number },
  typed: string,
): Result<OptionValue | null> {
  const text = typed.trim()
  if (text === '') return { ok: true, value: null }
  if (type === 'region') return { ok: true, value: text }
  if (zero !== null && [zero, 'off'].includes(text.toLowerCase())) return { ok: true, value: 0 }
  if (min < 0 && /^[-−][1-9]\d*$/.test(text)) return { ok: true, value: -Number(text.slice(1)) }
  if (min >= 0 && /^[-−]\d/.test(text))
    return { ok: false, error: `“${quoted(text)}” is negative. Enter ${EXAMPLES[type]}` }
  // "m" means minutes only in a time field. Elsewhere "5m" is five million.
  const [token, ...rest] = tokenize(
    type === 'time' ? text : text.replace(/m$/, 'M').replace(/ ?rows\/s$/, '/s'),
  )
  if (typeof token === 'object' && rest.length === 0) {
    const { value } = token
    // A bare number is accepted as a fraction only if it is below 1, because 1 could mean 1% or 100%.
    const isBareClear = type === 'count' || type === 'rate' || value === 0 || (type === 'share' && value < 1)
    if (token.type === type || (token.type === 'number' && isBareClear)) return { ok: true, value }
  }
  return { ok: false, error: `“${quoted(text)}” is not ${EXAMPLES[type]}` }
}
