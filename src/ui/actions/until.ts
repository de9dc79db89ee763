// Runs forward or backward to the next event that matches a condition. Escape stops the search.

import type { UntilResult } from '../../lab/remote/runUntil.ts'
import type { MarkUntil, Until } from '../../lab/session/until/until.ts'
import { formatGroupedInteger, formatSimTime } from '../base/format.ts'
import { isQuestionOpen } from '../state/player.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

/** The phrases that complete "Run until …" and "Go back to …". */
export const MARK_TITLES: Readonly<Record<MarkUntil, readonly [until: string, back: string]>> = {
  'leader change': ['a leader change', 'the last leader change'],
  commit: ['a commit', 'the last commit'],
  'client error': ['a client error', 'the last client error'],
  violation: ['a guarantee breaks', 'where a guarantee broke'],
  divergence: ['the runs diverge', 'where the runs diverge'],
}

/** Searches for a matching event and seeks to it. Shows a notice with the result, whether or not there was a match. */
export async function runUntil(
  workspace: Workspace,
  wish: Until,
  step: 1 | -1 = 1,
  say = (notice: string) => workspace.view.set({ notice }),
): Promise<UntilResult['kind']> {
  const { lab, player, view, prefs } = workspace
  if (step === 1 && isQuestionOpen(lab.getState())) {
    say('What do you expect? Choose first, or step on twice to skip')
    return 'problem'
  }
  player.pause()
  view.get().search?.abort()
  const search = new AbortController()
  view.set({ search })
  const isHeeded = step === 1 && prefs.get().stopsAtViolation && wish.kind !== 'violation'
  const onProgress = ({ events, us }: { readonly events: number; readonly us: number }) =>
    say(`Looking: ${formatGroupedInteger(events)} events, ${formatSimTime(us)}. Esc stops`)
  const options = { step, signal: search.signal, onProgress, asksFirst: true }
  try {
    const reached = await lab.runUntil(isHeeded ? [wish, { kind: 'violation' }] : [wish], options)
    const isAskedFirst = reached.kind === 'found' && isQuestionOpen(reached.state)
    if (view.get().search === search) say(isAskedFirst ? 'A question comes first' : reached.says)
    return reached.kind
  } finally {
    if (view.get().search === search) view.set({ search: null })
  }
}

/** Lists palette actions that search forward and backward for each event kind of this system. */
export function untilMarkActions(workspace: Workspace): readonly Action[] {
  const { sim, compare } = workspace.lab.getState()
  const marks = sim.marks.filter((mark) => mark !== 'divergence' || compare !== null)
  return marks.flatMap((kind) => {
    const [until, back] = MARK_TITLES[kind]
    const make = (step: 1 | -1, title: string) =>
      action({
        id: `until.${step === 1 ? 'on' : 'back'}.${kind}`,
        title,
        group: 'Playback',
        run: () => void runUntil(workspace, { kind }, step),
      })
    return [make(1, `Run until ${until}`), make(-1, `Go back to ${back}`)]
  })
}
