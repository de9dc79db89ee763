// The actions available at the playhead, prefetched so that a keyboard shortcut does not have to wait for the lab.

import type { MenuItem } from '../../lab/run/frame.ts'

export interface Offers {
  /** Identifies the playhead position and the selection that these actions apply to. */
  readonly of: string
  readonly onSelection: readonly MenuItem[]
  /**
   * The actions of the first client, so that the user can send a write with one key press, regardless of the selection.
   */
  readonly onClient: { readonly id: string; readonly items: readonly MenuItem[] } | null
  readonly onAnything: readonly MenuItem[]
}

export const NO_OFFERS: Offers = { of: '', onSelection: [], onClient: null, onAnything: [] }
