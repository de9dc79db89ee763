// Queues key presses that arrive faster than the lab replies. Each key is resolved to an action only after all earlier
// calls have completed, so that Undo reverts the action triggered by the previous key.

import type { Offers } from '../state/offers.ts'
import type { Action } from './action.ts'

export interface KeyQueueHost {
  /** True if no call is pending and the available actions are up to date. */
  readonly isSettled: () => boolean
  /**
   * True if a lesson step is queued but has not been sent to the lab yet. In that case even a seek must wait, or the
   * seek would run before the step.
   */
  readonly isStepping: () => boolean
  /** Waits for all pending calls, and resolves to the system actions available at that point. */
  readonly settle: () => Promise<Offers>
  /** Returns the action bound to a key, or null. `offers` defaults to the cached system actions. */
  readonly find: (name: string, offers?: Offers) => Action | null
  readonly run: (action: Action) => void
}

/** Commands that move the playhead need not wait for pending calls, because the lab executes calls in order anyway. */
function canRunImmediately({ id, why }: Action): boolean {
  return id.startsWith('move.') && why === null
}

/** Creates the queue. `press` returns whether the key is bound to an action. */
export function createKeyQueue(desk: KeyQueueHost): { readonly press: (name: string) => boolean } {
  const waiting: string[] = []

  async function work(): Promise<void> {
    for (;;) {
      const offers = await desk.settle()
      const action = desk.find(waiting[0] ?? '', offers)
      if (action !== null) desk.run(action)
      waiting.shift()
      if (waiting.length === 0) return
    }
  }

  return {
    press(name) {
      const action = desk.find(name)
      if (action === null) return false
      // Open the palette immediately. Otherwise the query that the user types next would be handled as shortcuts.
      if (action.id === 'page.palette') desk.run(action)
      else if (waiting.length === 0 && !desk.isStepping() && (canRunImmediately(action) || desk.isSettled()))
        desk.run(action)
      else if (waiting.push(name) === 1) void work()
      return true
    },
  }
}
