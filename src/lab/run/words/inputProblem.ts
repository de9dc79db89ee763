// Formats an error for the page: a full sentence plus the original input. Error reasons are lowercase phrases, because
// the CLI prints them after "error:".

/** An input error: a one-sentence description, and the original input so that the user can copy it. */
export interface InputProblem {
  readonly sentence: string
  readonly original: string
  /** Set if nothing was opened and the previous run is still shown. */
  readonly isKept?: true
  /** Set if a stored link was refused because it is damaged. */
  readonly isDamaged?: true
  /** Set for a refused action. It has no input to recover, so the message expires. */
  readonly isTransient?: true
}

export function toInputProblem(reason: string, original: string): InputProblem {
  return { sentence: asSentence(reason), original }
}

/**
 * Adds a full stop to a phrase, and capitalizes its first word if that word consists of two or more lowercase letters.
 * Identifiers such as "t", "n1" and "preVote" are therefore left unchanged.
 */
export function asSentence(reason: string): string {
  const [word = ''] = reason.split(' ')
  const isName = !/^[a-z]{2,}:?$/.test(word)
  const begun = isName ? reason : reason.charAt(0).toUpperCase() + reason.slice(1)
  return /[.?!]$/.test(begun) ? begun : `${begun}.`
}
