// Renders "What happened" as text, for the tests of each system's account.

import { withoutFuture } from '../../src/lab/explain/account/picture.ts'
import type { Session } from '../../src/lab/session/session.ts'

/** The lines of "What happened" up to the playhead, each followed by its mechanism. */
export async function explained(session: Session): Promise<string> {
  const { actions } = withoutFuture(await session.account(), session.state.frame.row)
  return actions
    .flatMap(({ consequences }) =>
      consequences.flatMap(({ text, mechanism }) => [text, mechanism ?? []].flat()),
    )
    .join('\n')
}
