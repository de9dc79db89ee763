// Calls the nodes of a lesson or puzzle by the labels that its stage shows.

import { mapProse } from '../../lab/run/words/prose.ts'
import type { LabState } from '../../lab/session/state.ts'

const MENTION = /(\b(?:the|an?|its) )?(\w+(?:-\w+)*)(?:\.(\d+))?(=)?/gi

/** Replaces "c1" with "Alice", and "c1.2" with "Alice’s request 2". */
export function labelNodes({ frame }: Pick<LabState, 'frame'>, text: string): string {
  return text.replace(MENTION, (match, article = '', word: string, request?: string, equals?: string) => {
    const label = frame.cluster.nodes.find(({ id }) => id === word)?.label
    // An id can also be an ordinary word: "the lock", "file=1".
    const isWord = equals !== undefined || (article !== '' && !/\d/.test(word))
    if (label === undefined || isWord) return match
    return article + (request === undefined ? label : `${label}’s request ${request}`)
  })
}

/** The same for every sentence in a result of the lab, which has already labeled those of a design. */
export function labelProse<T>(state: Pick<LabState, 'frame' | 'board'>, value: T): T {
  const hasLabels = state.frame.cluster.nodes.some(({ id, label = id }) => label !== id)
  return hasLabels && state.board.design === null ? mapProse(value, (text) => labelNodes(state, text)) : value
}
