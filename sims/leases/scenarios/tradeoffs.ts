// The rows that several trade-off tables share.

import { count, duration } from '../../../src/kit/index.ts'
import type { Measure, NoteCode } from '../system.ts'
import { finalFileValue, waitUs } from './cluster.ts'

export function occurrences(title: string, code: NoteCode): Measure {
  return (story) => count(title, story.count(code))
}

export const increments: Measure = (story) =>
  count('Increments in the file', finalFileValue(story), story.history.length)
export const doubleHolders: Measure = (_, { details }) =>
  duration('Time with two lock holders', Number(details.doubleHoldersMs) * 1000)
export const lockWait: Measure = (story) => duration('Lock wait for w2', waitUs(story, 'w2'))
export const wastedWork = occurrences('Attempts rejected and redone', 'isFenced')
export const fencedWrites = occurrences('Stale writes rejected', 'refusesToken')
