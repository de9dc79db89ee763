// Renders "What happened" as text, for the tests of what each system contributes to it.

import { withoutFuture } from '../../src/lab/explain/account/picture.ts'
import type { Session } from '../../src/lab/session/session.ts'
import { open, play, type Setup, sandboxOf } from '../lab/explain/account/runs.ts'

/** Plays a script in a system's newest sandbox. Returns every line of the account, followed by its mechanism. */
export async function accountText(
  system: string,
  script: string,
  setup?: Setup & { readonly broken?: string[] },
): Promise<string> {
  const session = open(sandboxOf(system), setup)
  if (setup?.broken) session.setAtStart({ settings: setup.settings ?? {}, broken: setup.broken })
  play(session, script)
  const { actions, otherHarms = [] } = withoutFuture(await session.account(), session.state.frame.row)
  return [...actions.flatMap(({ consequences }) => consequences), ...otherHarms]
    .flatMap(({ text, mechanism }) => [text, mechanism ?? []].flat())
    .join('\n')
}

/** The account up to the playhead, with one line per action that includes the mechanism of each consequence. */
export async function explained(session: Session): Promise<string> {
  const { actions } = withoutFuture(await session.account(), session.state.frame.row)
  return actions
    .map(({ text, consequences }) =>
      [text, ...consequences.flatMap((line) => [line.text, line.mechanism ?? []].flat())].join(' → '),
    )
    .join('\n')
}
