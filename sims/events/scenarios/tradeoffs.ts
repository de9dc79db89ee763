// The rows that several trade-off tables share.

import { count } from '../../../src/kit/index.ts'
import type { Measure, NoteCode } from '../system.ts'
import { balanceInLog, shownAt } from './cluster.ts'

export function occurrences(title: string, code: NoteCode): Measure {
  return (story) => count(title, story.count(code))
}

export const staleReads: Measure = ({ truth }, outcome) =>
  count('Stale reads', outcome.staleReads, truth.reads)

export const balances: readonly Measure[] = [
  (story) => count('Balance in the log ($)', balanceInLog(story, story.at(story.endUs))),
  (story) => count('Balance in the read model ($)', shownAt(story, 'r1')),
  (story) => {
    const shown = shownAt(story, 'r1')
    return count(
      'Read model is off by ($)',
      shown === null ? null : Math.abs(shown - balanceInLog(story, story.at(story.endUs))),
    )
  },
]
