// Hooks that fetch the sandbox's controls and the "What happened" summary from the lab.

import { useEffect, useState } from 'react'
import { type Account, NO_HARM } from '../../../lab/explain/account/picture.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { labelProse } from '../../state/nodeLabels.ts'
import type { Player } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

const ACCOUNT_INTERVAL_MS = 250
const NO_ACCOUNT: Account = {
  untilUs: 0,
  summary: { ...NO_HARM, result: { text: '\u00a0', topic: null } },
  actions: [],
}

export interface Accounts {
  readonly atPlayhead: Account
  /** The account at the furthest moment that the user has seen, whose lines stay listed after a rewind. */
  readonly furthest: Account
  /** The version of the run that they describe. */
  readonly tree: LabState['tree'] | null
}

const NO_ACCOUNTS: Accounts = { atPlayhead: NO_ACCOUNT, furthest: NO_ACCOUNT, tree: null }

/** Returns the sandbox controls for the current system, or null while they are loading. */
export function useSandboxPicture(isReady = true): SandboxPicture | null {
  const { lab } = useWorkspace()
  const [loaded, setLoaded] = useState<{ system: string; picture: SandboxPicture } | null>(null)
  const system = useLabPart(({ sim }) => sim.id)
  const key = useLabPart(({ scenario, line, frame, run }) =>
    JSON.stringify([scenario.id, line, frame.settings, frame.manual ? null : run.interventions]),
  )
  // `key` is a deliberate extra dependency: the controls depend on the cluster and its settings, and the suggested
  // comparisons depend on the faults.
  useEffect(() => {
    if (isReady) void lab.sandbox().then((picture) => setLoaded({ system, picture }))
  }, [lab, system, key, isReady])
  return loaded?.system === system ? loaded.picture : null
}

/** With `isCompared`, the accounts of a comparison's second side. While `isSuspended`, the last accounts stay. */
export function useAccounts(isReady = true, isCompared = false, isSuspended = false): Accounts {
  const { lab, player } = useWorkspace()
  const [accounts, setAccounts] = useState(NO_ACCOUNTS)
  const target = useLabPart(({ compare }) => (isCompared ? JSON.stringify(compare?.against) : ''))
  useEffect(() => {
    if (!isReady || isSuspended || target === undefined) return
    const fetch = async () => (isCompared ? ((await lab.comparedAccount()) ?? NO_ACCOUNT) : lab.account())
    return followAccount(lab, player, fetch, (atPlayhead, tree) =>
      setAccounts(({ furthest, tree: before }) => {
        const isRewound = tree === before && isBefore(atPlayhead, furthest)
        return { atPlayhead, furthest: isRewound ? furthest : atPlayhead, tree }
      }),
    )
  }, [lab, player, isReady, isCompared, isSuspended, target])
  // Deliberate extra dependencies: the accounts belong to these.
  useEffect(() => () => setAccounts(NO_ACCOUNTS), [lab, isReady, isCompared, target])
  return accounts
}

/** Several actions can happen at one time. */
function isBefore(a: Account, b: Account): boolean {
  return (a.untilUs - b.untilUs || a.actions.length - b.actions.length) < 0
}

/**
 * Refetches the "What happened" summary immediately after an edit or a seek, and a few times per second during
 * playback. Returns an unsubscribe function.
 */
function followAccount(
  lab: Lab,
  player: Player,
  fetch: () => Promise<Account>,
  show: (account: Account, tree: LabState['tree']) => void,
): () => void {
  let asked = { tree: undefined as unknown, place: '', atMs: 0 }
  let isWaiting = false
  let isStopped = false
  const refresh = () => {
    const { tree, frame } = lab.getState()
    const place = `${frame.row} ${frame.atUs}`
    const isDue = !player.getPlaying().isPlaying || performance.now() - asked.atMs > ACCOUNT_INTERVAL_MS
    // Manual mode shows its moves instead.
    if (frame.manual) return
    if (isWaiting || (tree === asked.tree && (place === asked.place || !isDue))) return
    asked = { tree, place, atMs: performance.now() }
    isWaiting = true
    void fetch().then((account) => {
      if (isStopped) return
      isWaiting = false
      show(labelProse(lab.getState(), account), lab.getState().tree)
      refresh()
    })
  }
  const stops = [lab.subscribe(refresh), player.subscribe(refresh)]
  refresh()
  return () => {
    isStopped = true
    for (const stop of stops) stop()
  }
}
