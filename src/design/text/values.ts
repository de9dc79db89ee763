// Prints and parses quantities, such as 200ms, 500/s and 99.5%. Printing loses no precision.

import { MS, S } from '../../kit/util/time.ts'
import type { OptionValue } from '../design.ts'
import type { NumberType, OptionSpec } from '../options/spec.ts'
import { choiceName } from './vocabulary.ts'

const UNITS_US = new Map(Object.entries({ d: 86_400 * S, h: 3_600 * S, min: 60 * S, s: S, ms: MS, us: 1 }))
const EXPONENTS = new Map(Object.entries({ k: 3, M: 6, B: 9 }))
const PERIODS_S = new Map(Object.entries({ '/s': 1, '/min': 60, '/h': 3_600, '/day': 86_400 }))

export function printValue(spec: OptionSpec, value: OptionValue): string {
  const choice = spec.choices.find((each) => each.value === value)
  if (choice) return choiceName(spec, choice)
  if (typeof value !== 'number') return String(value)
  return value === 0 && spec.zero && spec.min > 0 ? spec.zero : printQuantity(spec.type as NumberType, value)
}

export function printQuantity(type: NumberType, value: number): string {
  if (type === 'count') return String(value)
  if (type === 'share') return `${toDecimal(value, 2)}%`
  if (type === 'rate') return printRate(value)
  const whole = [...UNITS_US].find(([, us]) => value >= us && (us <= MS || value % us === 0))
  const [unit, us] = whole ?? ['ms', MS]
  return `${value / us}${unit}`
}

function printRate(perS: number): string {
  const whole = [...PERIODS_S].find(([, seconds]) => Math.round(perS * seconds) / seconds === perS)
  const isShort = Number(perS.toFixed(3)) === perS
  return isShort || !whole ? `${toDecimal(perS, 0)}/s` : `${Math.round(perS * whole[1])}${whole[0]}`
}

/** Moves the decimal point in the digits, because multiplying would turn 0.07 into 7.000000000000001. */
function toDecimal(value: number, shift: number): string {
  if (value === 0) return '0'
  const [digits = '', exponent] = value.toExponential().replace('.', '').split('e')
  const point = Number(exponent) + shift + 1
  if (point <= 0) return `0.${'0'.repeat(-point)}${digits}`
  return point >= digits.length
    ? digits.padEnd(point, '0')
    : `${digits.slice(0, point)}.${digits.slice(point)}`
}

/** Returns null if the text is not a number with a unit of this type. Zero needs no unit. */
export function parseQuantity(type: NumberType, text: string): number | null {
  const [, digits, scale, unit = ''] =
    /^(-?(?:\d+(?:_\d{3})*(?:\.\d+)?|\.\d+))([kMB]?)(.*)$/s.exec(text) ?? []
  if (digits === undefined || (scale && (type === 'time' || type === 'share'))) return null
  const exponent = type === 'share' ? -2 : (EXPONENTS.get(scale!) ?? 0)
  const value = Number(`${digits.replaceAll('_', '')}e${exponent}`) || 0
  if (value === 0 && unit === '') return 0
  if (type === 'count') return unit === '' && Number.isInteger(value) ? value : null
  if (type === 'share') return unit === '%' ? value : null
  const factor = (type === 'rate' ? PERIODS_S : UNITS_US).get(
    unit.replace(/^[µμ]/, 'u').replace(/^ ?req(?=\/)/, ''),
  )
  if (factor === undefined) return null
  if (type === 'rate') return value / factor
  const us = Number((value * factor).toPrecision(15))
  return Number.isInteger(us) ? us : null
}
