// Number formats shared by all placement views.

import { withCommas } from '../shared/time.ts'

/** Formats a fraction, e.g. "18.9 %". */
export function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`
}

/** Formats a size, e.g. "240 kB" or "1.2 MB". */
export function bytesText(bytes: number): string {
  if (bytes < 1_000) return `${bytes} B`
  if (bytes < 1_000_000) return `${withCommas(Math.round(bytes / 100) / 10)} kB`
  return `${withCommas(Math.round(bytes / 100_000) / 10)} MB`
}

/** Formats progress, e.g. "60 of 250 kB", or just "250 kB" when complete. */
export function bytesProgressText(bytes: number, of: number): string {
  const all = bytesText(of)
  if (bytes === of) return all
  const [, unit = ''] = all.split(' ')
  const units: Readonly<Record<string, number>> = { B: 1, kB: 1_000, MB: 1_000_000 }
  return `${withCommas(Math.round((10 * bytes) / units[unit]!) / 10)} of ${all}`
}

/** Formats a multiple of the fair share, e.g. "1.23". */
export function loadRatioText(ratio: number): string {
  return ratio.toFixed(2)
}

export function groupedNumberText(value: number): string {
  return withCommas(value)
}

/** Formats a difference, e.g. "+12", "−3" or "0". */
export function signedNumberText(value: number): string {
  return value > 0 ? `+${withCommas(value)}` : withCommas(value)
}
