// Renders "What happened" as text, for the tests of what each system contributes to it.

import { withoutFuture } from '../../src/lab/explain/account/picture.ts'
import type { Session } from '../../src/lab/session/session.ts'

/** The account up to the playhead, with one line per action that includes the mechanism of each consequence. */
export async function explained(session: Session): Promise<string> {
  const { actions } = withoutFuture(await session.account(), session.state.frame.row)
  return actions
    .map(({ text, consequences }) =>
      [text, ...consequences.flatMap((line) => [line.text, line.mechanism ?? []].flat())].join(' → '),
    )
    .join('\n')
}
