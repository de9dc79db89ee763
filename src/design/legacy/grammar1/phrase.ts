// Parses and formats option phrases such as "4 workers", "20ms" or "at most 100/s a user". The parser and the formatter
// share one template per phrase, such as "{count} workers", so they always agree.

const NUMBER = String.raw`(\d+(?:\.\d+)?)`

const UNIT_PATTERNS = {
  rate: String.raw`${NUMBER}\s*(k?)\s*/\s*s`,
  time: String.raw`${NUMBER}\s*(us|µs|ms|s|min)`,
  share: String.raw`${NUMBER}\s*(%?)`,
  count: String.raw`(\d+)()`,
} as const

type Unit = keyof typeof UNIT_PATTERNS

const UNIT_US: Readonly<Record<string, number>> = { us: 1, µs: 1, ms: 1_000, s: 1_000_000, min: 60_000_000 }

export interface Phrase {
  readonly template: string
  readonly unit: Unit | null
  readonly pattern: RegExp
}

export function phrase(template: string): Phrase {
  const unit = (/\{(\w+)\}/.exec(template)?.[1] ?? null) as Unit | null
  // Accept singular and plural: "worker" or "workers", "try" or "tries".
  const words = template
    .replace(/(\w{2,})ies\b/g, '$1(?:ies|y)')
    .replace(/(\w{3,})s\b/g, '$1s?')
    .replace(/ /g, String.raw`\s+`)
  const pattern = unit === null ? words : words.replace(`{${unit}}`, UNIT_PATTERNS[unit])
  return { template, unit, pattern: new RegExp(`^${pattern}$`, 'i') }
}

/**
 * Matches text against a phrase template. Returns the captured number (durations in µs, fractions from 0 to 1), true if
 * the template has no numeric placeholder, or null if the text does not match.
 */
export function readPhrase({ unit, pattern }: Phrase, text: string): number | true | null {
  const match = pattern.exec(text.trim())
  if (match === null) return null
  const [, digits = '', mark = ''] = match
  if (unit === null) return true
  const value = Number(digits)
  if (unit === 'rate') return mark === '' ? value : value * 1000
  if (unit === 'time') return Math.round(value * UNIT_US[mark.toLowerCase()]!)
  if (unit === 'share') return mark === '' ? value : value / 100
  return value
}

export function writePhrase({ template, unit }: Phrase, value: number | true): string {
  if (unit === null || value === true) return template
  const text = template.replace(`{${unit}}`, formatAmount(unit, value))
  if (value !== 1 || unit !== 'count') return text
  return /ies\b/.test(text) ? text.replace(/ies\b/, 'y') : text.replace(/(\w{3,})s\b/, '$1')
}

function formatAmount(unit: Unit, value: number): string {
  if (unit === 'rate') return `${value}/s`
  if (unit === 'share') return `${Number((value * 100).toFixed(4))}%`
  if (unit === 'count') return String(value)
  if (value % 60_000_000 === 0 && value > 0) return `${value / 60_000_000}min`
  if (value % 1_000_000 === 0 && value > 0) return `${value / 1_000_000}s`
  return value % 1_000 === 0 || value > 10_000 ? `${Number((value / 1_000).toFixed(3))}ms` : `${value}us`
}
