// Asks the lab for a puzzle's link.

import { toAbsoluteLink } from '../../actions/links.ts'
import { useAnswer } from '../../state/hooks/useAnswer.ts'
import { useWorkspace } from '../../state/workspace.ts'

/** With a goal, the link is to a new puzzle. Without one, it is to the open puzzle. */
export function usePuzzleLink(
  goal?: string,
  faults = 0,
): { readonly link: string; readonly code: string; readonly error: string | null } {
  const { lab } = useWorkspace()
  const result = useAnswer(
    () => lab.puzzleLink(goal === undefined ? undefined : { goal, faults }),
    [lab, goal, faults],
  )
  return {
    link: result?.ok ? toAbsoluteLink(result.value) : '',
    code: result?.code ?? '',
    error: result?.ok === false ? result.error : null,
  }
}
