// Parses durations on the command line. A bare number means milliseconds and prints a notice, since users often mean
// seconds.

import { readTimeUs } from '../kit/system/worldSpec.ts'
import { printError } from './output.ts'

/** Returns the duration in microseconds, or null if the text is not a duration. */
export function parseTimeOption(option: string, text: string): number | null {
  const us = readTimeUs(text, 'ms')
  const isBare = us !== null && us > 0 && /^[\d.\s]+$/.test(text)
  if (isBare) printError(`${option} ${text} has no unit: assuming ${text.trim()} ms`)
  return us
}
