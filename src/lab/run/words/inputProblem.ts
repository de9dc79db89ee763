// Formats an error for the page: a full sentence plus the original input. Error reasons are lowercase phrases, because
// the CLI prints them after "error:".

/** An input error: a one-sentence description, and the original input so that the user can copy it. */
export interface InputProblem {
  readonly sentence: string
  readonly original: string
  /** Set if nothing was opened and the previous run is still shown. */
  readonly isKept?: true
}

export function toInputProblem(reason: string, original: string): InputProblem {
  return { sentence: asSentence(reason), original }
}

/**
 * Capitalizes a phrase and adds a full stop. A leading identifier, such as a link parameter ("t"), a setting or a node,
 * is not capitalized.
 */
export function asSentence(reason: string): string {
  const [word = ''] = reason.split(' ')
  const isName = !/^[a-z]{2,}:?$/.test(word)
  const begun = isName ? reason : reason.charAt(0).toUpperCase() + reason.slice(1)
  return /[.?!]$/.test(begun) ? begun : `${begun}.`
}
