// "Why?" commands for an event, a message, a field or the selection, and navigation along a causal chain.

import type { WhyQuery } from '../../lab/explain/why/why.ts'
import { interventionsKeyOf, isPlayheadOnChain } from '../state/hooks/useChain.ts'
import type { RequestedChain, Selection } from '../state/view.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'
import { flightName, flightOf } from './names.ts'

/** Shows the causal chain for a query in the Events tab, without moving the playhead. */
export async function showCausalChain(
  workspace: Workspace,
  asked: WhyQuery,
  title: string | null,
): Promise<void> {
  const { lab, player, view } = workspace
  player.pause()
  const { lines } = await lab.why(asked)
  if (lines.length === 0) return view.set({ notice: 'Nothing has happened to it yet' })
  view.set({
    asked: chainFrom(workspace, lines, title),
    isInspecting: true,
    inspectTab: 'events',
  })
}

/** The E key explains the selected item, or the current event if nothing is selected. */
export function whyActions(workspace: Workspace): readonly Action[] {
  const { selection } = workspace.view.get()
  const { frame } = workspace.lab.getState()
  const nothingYet = frame.row < 0 ? 'nothing has happened yet' : null
  const make = (id: string, title: string, key: string, run: () => void, why: string | null) =>
    action({ id: `move.${id}`, title, keys: [key], run, why, group: 'Playback' })
  return [
    ...(selection === null || selection.kind === 'link' ? [] : [whyAction(workspace, selection)]),
    make(
      'why',
      'Why this event?',
      'e',
      () => showCausalChain(workspace, { row: frame.row }, null),
      nothingYet,
    ),
    make('cause', 'Go to the cause', '[', () => goToCause(workspace), nothingYet ?? noCause(workspace)),
    make('effect', 'Go to the effect', ']', () => goToEffect(workspace), nothingYet),
  ]
}

/** Returns the "Why?" action for the menu of a node or a message. */
export function whyAction(workspace: Workspace, target: Exclude<Selection, { kind: 'link' }>): Action {
  const { frame } = workspace.lab.getState()
  const make = (full: string, asked: WhyQuery, title: string) =>
    action({
      id: `why.${target.kind}.${target.id}`,
      title: 'Why?',
      full,
      keys: ['e'],
      group: 'Explore',
      run: () => showCausalChain(workspace, asked, title),
    })
  if (target.kind === 'node')
    return make(
      `Why the last event of ${target.id}?`,
      { node: target.id, path: [] },
      `the last event of ${target.id}`,
    )
  const flight = flightOf(frame, target.id)
  const name = flight === null ? 'the message' : flightName(flight)
  return make(`Why ${name}?`, { message: target.id }, name)
}

function chainFrom({ lab }: Workspace, lines: RequestedChain['lines'], title: string | null): RequestedChain {
  const { frame, run } = lab.getState()
  return { title, lines, fromRow: frame.row, past: interventionsKeyOf(run) }
}

/** Returns the displayed causal chain if it still applies to the current position, otherwise null. */
function current({ lab, view }: Workspace): RequestedChain | null {
  const { asked } = view.get()
  return asked !== null && isPlayheadOnChain(asked, lab.getState()) ? asked : null
}

function noCause(workspace: Workspace): string | null {
  const { row, now } = workspace.lab.getState().frame
  const asked = current(workspace)
  const isRoot = asked === null ? now?.cause === null : asked.lines.at(-1)?.row === row
  return isRoot ? 'this event has no earlier cause' : null
}

async function goToCause(workspace: Workspace): Promise<void> {
  const { lab, player, view } = workspace
  const { row } = lab.getState().frame
  const chain = current(workspace) ?? chainFrom(workspace, (await lab.why({ row })).lines, null)
  view.set({ asked: chain })
  const next = chain.lines[chain.lines.findIndex((line) => line.row === row) + 1]
  if (next !== undefined) player.seek({ row: next.row })
}

/**
 * Moves the playhead one step along the displayed causal chain, toward the event that the user asked about. If the
 * playhead is already on that event, moves to the first event that it caused.
 */
async function goToEffect(workspace: Workspace): Promise<void> {
  const { lab, player, view } = workspace
  const { row } = lab.getState().frame
  const lines = current(workspace)?.lines ?? []
  const before = lines[lines.findIndex((line) => line.row === row) - 1]
  if (before !== undefined) return player.seek({ row: before.row })
  const { effect } = await lab.why({ row })
  if (effect === null) view.set({ notice: 'Nothing has followed from this event' })
  else player.seek({ row: effect })
}
