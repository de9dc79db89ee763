// Formats a setting's value for display: durations in milliseconds, fractions as percentages, and choices by name.

import type { SettingSpec } from './sim.ts'
import { milliseconds } from './words.ts'

export function settingText(spec: SettingSpec, value: number | boolean | string): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off'
  if (spec.type === 'choice') {
    // Drop the explanation after the colon in a title such as "Lease: the leader trusts its clock".
    const title = spec.choices.find((choice) => choice.value === value)?.title
    return title?.split(':')[0] ?? String(value)
  }
  if (typeof value === 'string') return value
  if (spec.type === 'time') return `${milliseconds(value)} ms`
  return spec.type === 'share' ? `${Math.round(value * 1000) / 10} %` : String(value)
}
