// Display data for one node's local view: the parts of a frame that replace the global view.

import type { Frame } from '../../run/frame.ts'

/** The viewing node's latest information about one peer. */
export interface PeerSummary {
  readonly node: string
  /** The peer's last known status, such as "leader, term 3". Null if no message has been received from the peer. */
  readonly caption: string | null
  /** A one-line description of the peer's last message. `agoUs` is the message's age in simulated µs. */
  readonly line: string | null
  readonly agoUs: number | null
}

export interface SeenPicture {
  readonly node: string
  /** The node's own status, such as "follower, term 3". */
  readonly caption: string
  /** A sentence that describes the node's most recent event. */
  readonly says: string
  readonly others: readonly PeerSummary[]
  readonly frame: Pick<
    Frame,
    | 'cluster'
    | 'table'
    | 'charts'
    | 'keys'
    | 'operations'
    | 'truth'
    | 'lanes'
    | 'holds'
    | 'clocks'
    | 'trails'
    | 'clients'
    | 'promises'
    | 'metrics'
    | 'changes'
  >
}
