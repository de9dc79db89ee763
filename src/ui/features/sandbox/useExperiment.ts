// What the sandbox and the Design page both follow while a run is broken: its account, its reruns and its steps.

import { useCallback, useEffect, useMemo } from 'react'
import { useIsWriting } from '../../actions/authoring.ts'
import { useCollision } from '../../state/hooks/useCollision.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { listCollisionSteps, stepThroughCollision } from './collisionSteps.ts'
import { stepThroughMoves } from './moves.ts'
import { useReruns } from './useReruns.ts'
import { useAccounts } from './useSandbox.ts'
import { stepThroughAccount } from './WhatHappened.tsx'

export type Experiment = ReturnType<typeof useExperiment>

/** `isReady` holds back the account, whose code would delay the first picture. `isSuspended` freezes it. */
export function useExperiment(isReady = true, isSuspended = false) {
  const workspace = useWorkspace()
  const accounts = useAccounts(isReady, false, isSuspended)
  const account = accounts.furthest
  const reruns = useReruns(
    useLabPart(({ tree, compare, frame }) => tree === accounts.tree && compare === null && !frame.manual)
      ? account
      : null,
  )
  const isInspecting = useViewPart((view) => view.isInspecting)
  // Deliberate extra dependency: the trace covers Inspect, so it closes when that is toggled.
  useEffect(() => workspace.view.set({ traced: null }), [workspace, isInspecting])
  const isWriting = useIsWriting()
  const isManual = useLabPart(({ frame }) => frame.manual !== undefined)
  const harm = useCollision()
  const collision = useMemo(
    () => harm && { harm, steps: listCollisionSteps(harm, account.actions) },
    [harm, account],
  )
  const step = useCallback(
    (by: 1 | -1) => {
      if (isWriting) return workspace.player.seek({ by: 'landmark', step: by })
      if (isManual) return stepThroughMoves(workspace, by)
      return collision
        ? stepThroughCollision(workspace, collision.steps, by)
        : stepThroughAccount(workspace, by)
    },
    [workspace, isWriting, isManual, collision],
  )
  const captioned = {
    ...accounts.atPlayhead,
    ...(reruns.table && !reruns.isStale && { reruns: reruns.table }),
  }
  return { accounts, reruns, collision, step, captioned }
}
