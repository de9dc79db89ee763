// Formats the numbers of a sampled run, which are estimates and so have at most three significant digits.

import { formatThousands } from './result.ts'

const UNITS = [
  { from: 1e9, size: 1e9, symbol: 'B' },
  { from: 1e6, size: 1e6, symbol: 'M' },
  { from: 1e5, size: 1e3, symbol: 'K' },
]

export function roundEstimate(value: number): number {
  return Number(Math.round(value).toPrecision(3))
}

/** "1,500", "43,200", "998K" or "1.2M". */
export function formatEstimate(value: number): string {
  const rounded = roundEstimate(value)
  const unit = UNITS.find(({ from }) => rounded >= from)
  return unit ? `${formatThousands(rounded / unit.size)}${unit.symbol}` : formatThousands(rounded)
}

/** "3 in the sample, about 1,500 in all". `counted` is the count in the sample, with or without its noun. */
export function withEstimate(counted: string, estimate: number): string {
  return `${counted} in the sample, about ${formatEstimate(estimate)} in all`
}

export function describeSampleFactor(factor: number): string {
  return `Simulating 1 request in ${formatThousands(factor)}`
}
