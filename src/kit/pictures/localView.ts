// Types for a node's local view, which shows only what that node knows. The view is computed from the node's
// `LocalHistory` alone.

import type { Scalar } from '../../engine/json.ts'
import type { Operation } from '../../engine/observer.ts'
import type { Message, NodeId } from '../../engine/process.ts'
import type { AnySystem, SettingsOf, SystemTypes } from '../../engine/systemTypes.ts'
import type { PictureView } from '../system/sim.ts'
import type { Glyph, Hue, LanePicture, NodePicture, OperationPicture } from './picture.ts'
import type { TablePicture } from './tablePicture.ts'

/** A message delivered to the node. `atUs` is the arrival time; the node does not know the send time. */
export interface ReceivedMessage {
  readonly from: NodeId
  readonly message: Message
  readonly atUs: number
}

/** A message that the node sent. The node does not know whether it arrived. */
export interface SentMessage {
  readonly to: NodeId
  readonly message: Message
  readonly atUs: number
}

export interface LocalNote {
  readonly code: string
  readonly params: readonly Scalar[]
  readonly atUs: number
}

/**
 * A node's own history. Messages and notes go back only to its last start, because a crash loses everything that is not
 * on disk.
 */
export interface LocalHistory<S extends SystemTypes = AnySystem> {
  readonly nowUs: number
  readonly self: PictureView<S>['nodes'][number]
  /** The nodes in this node's configuration, including itself. */
  readonly nodes: readonly { readonly id: NodeId; readonly process: string }[]
  readonly settings: SettingsOf<S>
  readonly broken: PictureView<S>['broken']
  /** The time of the node's most recent boot or restart. */
  readonly startedUs: number
  /**
   * The last message received from each node in `nodes`, or null for a node from which no message has been received.
   */
  readonly lastHeard: readonly (ReceivedMessage | null)[]
  /** The most recent received messages, sent messages and notes, each oldest first. */
  readonly heard: readonly ReceivedMessage[]
  readonly sent: readonly SentMessage[]
  readonly noted: readonly LocalNote[]
  /** For a client, its own operations. They are numbered from 0 and carry no trace rows. */
  readonly operations: readonly Operation[]
}

/** A node's picture without the fields that the lab adds. */
export type KnownNode = Omit<NodePicture, 'id' | 'status' | 'badges' | 'unsyncedWrites' | 'isHearsay'>

/** What a message reveals about its sender's state at the time it was sent. */
export interface SenderClaim {
  readonly glyph: Glyph
  readonly letter: string
  readonly hue: Hue
  /** Role and term, such as "leader, term 3". */
  readonly caption: string
  readonly lane: LanePicture['style']
}

/** A system's hooks for drawing one node's local view. An omitted hook falls back to the generic drawing. */
export interface LocalViewRenderer<S extends SystemTypes = AnySystem> {
  /** Draws the node itself from its own state. Returns undefined for a node without a card. */
  readonly self?: (past: LocalHistory<S>) => KnownNode | undefined
  /** Infers the sender's state from a message. Returns null if the message reveals nothing about the sender's role. */
  readonly claim?: (message: Message, from: NodeId, past: LocalHistory<S>) => SenderClaim | null
  /** Draws the node's own data, and what it can infer about other nodes' data. */
  readonly table?: (past: LocalHistory<S>) => TablePicture | null
  /** Returns the client operations whose requests the node has received. */
  readonly operations?: (past: LocalHistory<S>) => readonly OperationPicture[]
}
