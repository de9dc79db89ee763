// Number formats shared by all placement views.

import { withCommas } from '../shared/time.ts'

/** Formats a fraction, e.g. "18.9 %". */
export function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`
}

function chooseByteUnit(bytes: number): { readonly name: string; readonly size: number } {
  if (bytes < 1_000) return { name: 'B', size: 1 }
  return bytes < 1_000_000 ? { name: 'kB', size: 1_000 } : { name: 'MB', size: 1_000_000 }
}

/** Formats a size, e.g. "240 kB" or "1.2 MB". */
export function bytesText(bytes: number): string {
  return bytesProgressText(bytes, bytes)
}

/** Formats progress, e.g. "60 of 250 kB", or just "250 kB" when complete. */
export function bytesProgressText(bytes: number, of: number): string {
  const { name, size } = chooseByteUnit(of)
  const format = (amount: number) => withCommas(Math.round((10 * amount) / size) / 10)
  return `${bytes === of ? '' : `${format(bytes)} of `}${format(of)} ${name}`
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
