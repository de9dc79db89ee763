// The keyboard shortcuts of a sandbox, a design or a puzzle.

import { useCallback } from 'react'
import type { Tools } from '../../../lab/session/sandbox/tools.ts'
import { type Action, action } from '../../actions/action.ts'
import { useModeCommands } from '../../actions/modeCommands.ts'
import { enlargeAction } from '../../actions/presenting.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { focusAccount } from './WhatHappened.tsx'

interface Props {
  readonly tools: Tools
  readonly onStep: (by: 1 | -1) => void
  /** Further commands of the mode. */
  readonly extra?: readonly Action[]
  /** Called for Escape when there is no tool to put down. Returns whether it had something to close. */
  readonly onEscape?: () => boolean
}

export function Keys({ tools, onStep, extra, onEscape }: Props) {
  const workspace = useWorkspace()
  const list = useCallback(() => {
    const { lab, view, player } = workspace
    const make = (id: string, title: string, key: string, run: () => void) =>
      action({ id, title, keys: [key], run, group: 'Playback' })
    const steps = [
      make('move.nextBeat', 'Next step', 'PageDown', () => onStep(1)),
      make('move.previousBeat', 'Previous step', 'PageUp', () => onStep(-1)),
      make('move.account', 'Go to “What happened”', 'a', () => focusAccount(player)),
      ...(extra ?? []),
    ]
    const cancel = make('tool.cancel', 'Put the tool down', 'Escape', () => {
      const { context, value } = tools.getSnapshot()
      const { traced, selection, isPresenting } = view.get()
      const isIdle = context.tool === 'select' && value === 'ready' && traced === null
      if (isIdle && !onEscape?.() && selection === null && isPresenting) enlargeAction(workspace).run()
      tools.send({ type: 'CANCEL' })
      view.set({ selection: null, traced: null })
    })
    // While a search is running or a node's local view is shown, Escape stops the search or leaves the local view
    // instead of cancelling the tool.
    return lab.getState().seen === null && view.get().search === null ? [...steps, cancel] : steps
  }, [workspace, tools, onStep, extra, onEscape])
  useModeCommands(list)
  return null
}
