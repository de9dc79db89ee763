// Hooks that fetch the sandbox's controls and the "What happened" summary from the lab.

import { useEffect, useState } from 'react'
import type { Account } from '../../../lab/explain/account/picture.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { Player } from '../../state/player.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

const ACCOUNT_INTERVAL_MS = 250
const NO_ACCOUNT: Account = { actions: [] }
/** The placeholder until the lab's first reply, which can take a while for a long run. */
export const PENDING_ACCOUNT: Account = { actions: [] }

/** Returns the sandbox controls for the current system, or null while they are loading. */
export function useSandboxPicture(): SandboxPicture | null {
  const { lab } = useWorkspace()
  const [loaded, setLoaded] = useState<{ system: string; picture: SandboxPicture } | null>(null)
  const system = useLabPart(({ sim }) => sim.id)
  const key = useLabPart(({ scenario, line, frame, run }) =>
    JSON.stringify([scenario.id, line, frame.settings, run.interventions]),
  )
  // `key` is a deliberate extra dependency: the controls depend on the cluster and its settings, and the suggested
  // comparisons depend on the faults.
  useEffect(() => void lab.sandbox().then((picture) => setLoaded({ system, picture })), [lab, system, key])
  return loaded?.system === system ? loaded.picture : null
}

export function useAccount(): Account {
  const { lab, player } = useWorkspace()
  const [account, setAccount] = useState(PENDING_ACCOUNT)
  useEffect(() => {
    let shown = ''
    return followAccount(lab, player, (next) => {
      const text = JSON.stringify(next)
      if (text !== shown) setAccount(next)
      shown = text
    })
  }, [lab, player])
  return account
}

/**
 * Refetches the "What happened" summary immediately after an edit or a seek, and a few times per second during
 * playback. Returns an unsubscribe function.
 */
function followAccount(lab: Lab, player: Player, show: (account: Account) => void): () => void {
  let asked = { tree: undefined as unknown, row: Number.NaN, atMs: 0 }
  let isWaiting = false
  const refresh = () => {
    const { tree, frame } = lab.getState()
    const isDue = !player.getPlaying().isPlaying || performance.now() - asked.atMs > ACCOUNT_INTERVAL_MS
    if (isWaiting || (tree === asked.tree && (frame.row === asked.row || !isDue))) return
    asked = { tree, row: frame.row, atMs: performance.now() }
    isWaiting = true
    void lab.account().then((account) => {
      isWaiting = false
      show(account ?? NO_ACCOUNT)
      refresh()
    })
  }
  const stops = [lab.subscribe(refresh), player.subscribe(refresh)]
  refresh()
  return () => {
    for (const stop of stops) stop()
  }
}
